package hearsay.ui.export.page;

import hearsay.base.text.Direction;
import hearsay.story.Cue;
import hearsay.story.Press;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// What the author has written for a scene of a page: words, boards and questions.
final class PageWords {
  private final Pool<List<String>> boards = new Pool<>();
  private final ArrayNode questions = PageJson.object().arrayNode();
  private boolean isBoardOnly;

  /// Adds the fields of the next press to its JSON object.
  void add(PagePress press, ObjectNode json) {
    var words = press.words();
    words.ifPresent(
        it ->
            json.put("words", Direction.marked(it.text()))
                .put("kind", it.kind().name().toLowerCase(Locale.ROOT)));
    isBoardOnly |= press.board().isAlone();
    if (!press.board().lines().isEmpty()) {
      json.put(
          "board", boards.indexOf(press.board().lines().stream().map(Direction::marked).toList()));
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
          .put("text", Direction.marked(choice.text()))
          .put("isRight", choice.isRight())
          .put("why", Direction.marked(choice.why()));
    }
  }

  void writeTo(ObjectNode scene) {
    scene
        .put("isBoardOnly", isBoardOnly)
        .putPOJO("boards", boards.values())
        .set("questions", questions);
  }
}
