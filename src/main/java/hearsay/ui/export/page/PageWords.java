package hearsay.ui.export.page;

import hearsay.base.text.Direction;
import hearsay.story.Cue;
import hearsay.story.Press;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// What the author has written for a scene of a page: words, boards and questions.
final class PageWords {
  private final Pool<List<String>> boards = new Pool<>();
  private final ArrayNode questions = PageJson.object().arrayNode();

  /// The [LinkedText#parts] of each text that has a link.
  private final Set<List<String>> linkedTexts = new LinkedHashSet<>();

  private boolean isBoardOnly;

  /// Adds the fields of the next press to its JSON object.
  void add(PagePress press, ObjectNode json) {
    var words = press.words();
    words.ifPresent(it ->
        json.put("words", withLinks(it.text()))
            .put("kind", it.kind().name().toLowerCase(Locale.ROOT)));
    isBoardOnly |= press.board().isAlone();
    if (!press.board().lines().isEmpty()) {
      var lines = press.board().lines().stream().map(Direction::marked).toList();
      json.put("board", boards.indexOf(lines));
      addLinks(String.join("\n", lines));
    }
    if (press.question().isPresent()) {
      var question = press.question().get();
      boolean isAsking = words.filter(it -> it.kind() == Press.Kind.ASK).isPresent();
      if (!isAsking) {
        json.put("asked", Direction.marked(question.text()));
      }
      if (!question.choices().isEmpty()) {
        if (isAsking) {
          add(question);
        }
        json.put("question", questions.size() - 1).put("isRevealed", question.isRevealed());
      }
    }
  }

  private void add(Press.Question question) {
    var choices =
        questions.addObject().put("text", Direction.marked(question.text())).putArray("choices");
    for (var choice : question.choices()) {
      var letter = Cue.Choice.letter(choices.size());
      choices
          .addObject()
          .put("letter", letter)
          .put("text", withLinks(choice.text()))
          .put("isRight", choice.isRight())
          .put("why", withLinks(choice.why()));
    }
  }

  /// Returns a text as the page shows it, and notes its links.
  private String withLinks(String text) {
    var marked = Direction.marked(text);
    addLinks(marked);
    return marked;
  }

  private void addLinks(String shown) {
    var parts = LinkedText.parts(shown);
    if (parts.size() > 1) {
      linkedTexts.add(parts);
    }
  }

  void writeTo(ObjectNode scene) {
    scene
        .put("isBoardOnly", isBoardOnly)
        .putPOJO("boards", boards.values())
        .putPOJO("linkedTexts", linkedTexts)
        .set("questions", questions);
  }
}
