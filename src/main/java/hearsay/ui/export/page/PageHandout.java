package hearsay.ui.export.page;

import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/// A page's lecture as plain HTML, for paper and for viewers that run no scripts. It is written
/// from the page's data, and so has the same words and conceals the same things.
final class PageHandout {
  private static final Texts TEXTS = Texts.of(PageHandout.class);

  /// The most pictures of one scene.
  private static final int MAX_PICTURES = 3;

  private final JsonNode page;
  private final StringBuilder html = new StringBuilder();

  private PageHandout(JsonNode page) {
    this.page = page;
  }

  static String of(JsonNode page, List<StillCalls> calls) {
    var handout = new PageHandout(page);
    handout.add("h1", "", page.path("title").asString());
    handout.add("p", "no-script", TEXTS.get("no_script"));
    var scenes = page.path("scenes");
    for (int index = 0; index < scenes.size(); index++) {
      handout.addScene(
          scenes.path(index), calls.get(index), scenes.size() > 1 ? (index + 1) + ". " : "");
    }
    handout.add("p", "status", TEXTS.get("made"));
    return handout.html.toString();
  }

  private void addScene(JsonNode scene, StillCalls calls, String number) {
    var all = scene.path("presses").valueStream().toList();
    // A recording may have thousands of steps, and has no words.
    var presses = page.path("isStory").asBoolean() ? all : List.of(all.getLast());
    var picture = new HandoutPicture(page, scene, calls);
    var pictured =
        scene.path("isBoardOnly").asBoolean() ? List.<JsonNode>of() : keyPresses(presses);
    var title = scene.path("title").asString("");
    add("h2", "", number + (title.isEmpty() ? scene.path("rule").asString("") : title));
    int board = -1;
    for (var press : presses) {
      if (press.has("board") && press.path("board").asInt() != board) {
        board = press.path("board").asInt();
        add(
            "pre",
            "",
            scene
                .path("boards")
                .path(board)
                .valueStream()
                .map(JsonNode::asString)
                .collect(Collectors.joining("\n")));
      }
      // A step comes before its result, and words come after what they refer to.
      if (press.path("hasSteps").asBoolean()) {
        addStep(scene, press);
      }
      if (pictured.contains(press)) {
        html.append(picture.at(press));
      }
      addWords(scene, press);
    }
  }

  /// Returns the last press and, evenly chosen, others at which the author speaks of new steps.
  /// Before the first step, only a question gets a picture.
  private static List<JsonNode> keyPresses(List<JsonNode> presses) {
    var candidates = new ArrayList<JsonNode>();
    boolean isChanged = false;
    for (var press : presses) {
      var kind = press.path("kind").asString("");
      isChanged |= press.path("hasSteps").asBoolean();
      boolean isLast = press.equals(presses.getLast());
      boolean isFirst = candidates.isEmpty() && (kind.equals("ask") || isLast);
      if (isFirst || (isChanged && (kind.equals("say") || kind.equals("ask") || isLast))) {
        candidates.add(press);
        isChanged = false;
      }
    }
    // The words on the Inside stage explain its details, so they need a picture more than a
    // question does.
    candidates.stream()
        .filter(it -> it.path("stage").asString().equals("inside"))
        .filter(it -> it.path("kind").asString("").equals("ask"))
        .limit(Math.max(0, candidates.size() - MAX_PICTURES))
        .toList()
        .forEach(candidates::remove);
    int count = Math.min(MAX_PICTURES, candidates.size());
    return IntStream.rangeClosed(1, count)
        .mapToObj(it -> candidates.get(it * candidates.size() / count - 1))
        .toList();
  }

  private void addStep(JsonNode scene, JsonNode press) {
    var step = press.path("step").asString();
    var words =
        press.has("words")
            ? press.path("words")
            : Track.at(scene.path("captions"), press.path("time").asLong());
    var text = words.asString("");
    add(
        "p",
        press.has("words") ? "" : "status",
        step.isEmpty() || text.isEmpty() ? step + text : step + " – " + Direction.isolated(text));
  }

  private void addWords(JsonNode scene, JsonNode press) {
    var kind = press.path("kind").asString("");
    var choices = scene.path("questions").path(press.path("question").asInt(-1)).path("choices");
    if (kind.equals("say")) {
      add("p", "", press.path("words").asString());
    } else if (kind.equals("ask")) {
      html.append("<div class=\"question\">");
      add("h3", "", press.path("words").asString());
      choices.forEach(choice -> add("p", "", lettered(choice)));
      html.append("</div>\n");
    }
    if (press.path("isRevealed").asBoolean(false)) {
      html.append("<div class=\"answer\">");
      add("h3", "", TEXTS.get("handout.answer"));
      for (var choice : choices) {
        boolean isRight = choice.path("isRight").asBoolean();
        add("p", isRight ? "right" : "wrong", (isRight ? "✓ " : "✗ ") + lettered(choice));
        add("p", "why", choice.path("why").asString());
      }
      html.append("</div>\n");
    }
  }

  private static String lettered(JsonNode choice) {
    return Direction.labelled(
        choice.path("letter").asString() + ": ", choice.path("text").asString());
  }

  /// Adds an element, unless it would be empty.
  private void add(String tag, String style, String text) {
    if (!text.isEmpty()) {
      // HTML drops a line break that follows the start of a pre element.
      var content = (tag.equals("pre") ? "\n" : "") + LinkedText.html(text);
      html.append("<%1$s class=\"%2$s\" dir=\"auto\">%3$s</%1$s>\n".formatted(tag, style, content));
    }
  }
}
