package hearsay.ui.export.page;

import static hearsay.ui.export.page.HandoutMoments.is;

import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import hearsay.ui.draw.SvgSurface;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// A page's lecture as plain HTML, for paper and for viewers that run no scripts. It is written
/// from the page's data, and so has the same words and conceals the same things.
///
/// It keeps the lecture's order, and each question ends its sheet. So a sheet shows nothing that
/// the class would not have seen before the question, whatever the author's later words give away.
final class PageHandout {
  private static final Texts TEXTS = Texts.of(PageHandout.class, "handout");

  /// The most paragraphs on either side of a caption that stay on the page of its picture.
  private static final int MAX_ATTACHED = 3;

  /// The most characters that a picture may have with it and still share a row with another.
  private static final int MAX_PAIRED_CHARACTERS = 480;

  /// A paragraph, a board or a question.
  private record Words(String style, String text, String html) {
    Words(String style, String text) {
      this(style, text, element("p", style, LinkedText.html(text)));
    }
  }

  /// A picture with the words that lead to it, and those that comment on it.
  private record Passage(List<Words> before, HandoutFigure figure, List<Words> after) {
    boolean canShareRow() {
      return figure.fitsColumn()
          && length(attached()) + length(comments()) <= MAX_PAIRED_CHARACTERS;
    }

    List<Words> lead() {
      return before.subList(0, before.size() - attached().size());
    }

    List<Words> attached() {
      return last(before, MAX_ATTACHED + 1);
    }

    List<Words> comments() {
      return after.subList(0, Math.min(MAX_ATTACHED, after.size()));
    }

    List<Words> rest() {
      return after.subList(comments().size(), after.size());
    }
  }

  private final JsonNode page;
  private final StringBuilder html = new StringBuilder();
  private final HandoutFigure.Shared shared = new HandoutFigure.Shared();

  /// Counts the questions that have choices.
  private int questions;

  private PageHandout(JsonNode page) {
    this.page = page;
  }

  static String of(JsonNode page, List<StillCalls> calls) {
    var handout = new PageHandout(page);
    var scenes = page.path("scenes");
    for (int index = 0; index < scenes.size(); index++) {
      handout.addScene(
          scenes.path(index), calls.get(index), scenes.size() > 1 ? (index + 1) + ". " : "");
    }
    var made = SvgSurface.escaped(Texts.of(PageHandout.class).get("made"));
    var start =
        element("p", "status made", made)
            + element("h1", "", SvgSurface.escaped(page.path("title").asString()))
            + element("p", "status no-script", text("no_script"))
            + element("p", "status", handout.questions > 0 ? text("guide") : "");
    return "<div role=\"main\">%s%s</div>".formatted(start, handout.html);
  }

  private void addScene(JsonNode scene, StillCalls calls, String number) {
    var all = scene.path("presses").valueStream().toList();
    // A recording may have thousands of steps, and has no words.
    var presses = page.path("isStory").asBoolean() ? all : List.of(all.getLast());
    var moments = HandoutMoments.of(page, scene, presses);
    var picture = new HandoutPicture(page, scene, calls, moments.presses());
    var title = scene.path("title").asString("");
    var heading = number + (title.isEmpty() ? scene.path("rule").asString("") : title);
    html.append("<section>").append(element("h2", "", SvgSurface.escaped(heading)));
    var passages = new ArrayList<Passage>();
    var shown = new HashSet<HandoutFigure>();
    var words = new ArrayList<Words>();
    boolean hasWords = HandoutMoments.hasWords(scene);
    int captionEnd = 0;
    int board = -1;
    for (var press : presses) {
      if (press.path("board").asInt(board) != board) {
        board = press.path("board").asInt();
        words.add(board(scene.path("boards").path(board)));
      }
      boolean isAsking = is(press, "ask");
      var choices = scene.path("questions").path(press.path("question").asInt(-1)).path("choices");
      if (isAsking) {
        words.add(question(press.path("words").asString(), choices));
      } else {
        words.addAll(hasWords ? written(press) : narrated(scene, press));
      }
      if (HandoutMoments.advances(scene, press)) {
        captionEnd = words.size() - (isAsking ? 1 : 0);
      }
      var figure = moments.presses().contains(press) ? picture.at(press) : null;
      if (figure != null && (shown.add(figure) || isAsking)) {
        passages.add(passage(words, captionEnd, figure));
        words.clear();
        captionEnd = 0;
      }
      if (isAsking) {
        flush(passages, words);
        captionEnd = 0;
        html.append("<hr>\n");
        addAnswer(choices);
      }
    }
    flush(passages, words);
    if (moments.omitted() > 0) {
      html.append(element("p", "status", text("omitted", moments.omitted())));
    }
    html.append("</section>\n");
  }

  /// Writes some passages and the words after them, and empties both lists.
  private void flush(List<Passage> passages, List<Words> words) {
    addPassages(passages);
    html.append(html(words));
    passages.clear();
    words.clear();
  }

  /// Returns the author's words for a press, if any. The style is their kind.
  private static List<Words> written(JsonNode press) {
    return press.has("words") && !is(press, "scene")
        ? List.of(new Words(press.path("kind").asString(), press.path("words").asString()))
        : List.of();
  }

  /// Returns the steps of a press, if any, and what the message bar says about them.
  private static List<Words> narrated(JsonNode scene, JsonNode press) {
    var step = press.path("step").asString();
    var result = Track.at(scene.path("captions"), press.path("time").asLong()).asString("");
    var text = result.isEmpty() ? step : step + " – " + Direction.isolated(result);
    return step.isEmpty() ? List.of() : List.of(new Words("step", text));
  }

  private static Words board(JsonNode lines) {
    var text = lines.valueStream().map(JsonNode::asString).collect(Collectors.joining("\n"));
    // HTML drops a line break that follows the start of a pre element.
    return new Words("", text, element("pre", "", "\n" + LinkedText.html(text)));
  }

  /// @param captionEnd how many of the words reach up to the step that is pictured
  private static Passage passage(List<Words> words, int captionEnd, HandoutFigure figure) {
    var before = new ArrayList<>(words.subList(0, captionEnd));
    if (captionEnd > 0 && before.getLast().style.equals("step")) {
      var caption = before.removeLast();
      before.add(new Words("caption", caption.text));
    }
    return new Passage(before, figure, List.copyOf(words.subList(captionEnd, words.size())));
  }

  /// Two pictures with few words share a row, in which they read as "before" and "after".
  private void addPassages(List<Passage> passages) {
    var explained = new HashSet<String>();
    for (int index = 0; index < passages.size(); index++) {
      var passage = passages.get(index);
      var next = index + 1 < passages.size() ? passages.get(index + 1) : null;
      if (next != null
          && passage.canShareRow()
          && passage.rest().isEmpty()
          && next.canShareRow()
          && next.lead().isEmpty()) {
        var attached =
            last(passage.before, 2).stream().dropWhile(it -> !it.style.equals("caption")).toList();
        addLead(passage.before.subList(0, passage.before.size() - attached.size()));
        html.append("<div class=\"pair\">");
        addPassage(passage, attached, explained);
        addPassage(next, next.before, explained);
        html.append("</div>\n").append(html(next.rest()));
        index++;
      } else {
        addLead(passage.lead());
        addPassage(passage, passage.attached(), explained);
        html.append(html(passage.rest()));
      }
    }
  }

  private void addLead(List<Words> words) {
    html.append(element("div", "lead", html(words)));
  }

  private void addPassage(Passage passage, List<Words> before, Set<String> explained) {
    html.append(
        "<div class=\"passage%s\"><div>%s</div>%s<div>%s</div></div>\n"
            .formatted(
                passage.figure.fitsColumn() ? " beside" : "",
                html(before),
                passage.figure.html(shared, explained),
                html(passage.comments())));
  }

  private Words question(String text, JsonNode choices) {
    var block = new Words("ask", text).html;
    if (!choices.isEmpty()) {
      questions++;
      block =
          element("h3", "", text("question", questions))
              + block
              + html(choices.valueStream().map(it -> new Words("", lettered(it))).toList())
              + "<a class=\"onward\" href=\"#answer-%s\">%s</a>"
                  .formatted(questions, text("answer", questions));
    }
    return new Words("", text, element("div", "question", block));
  }

  /// Marks and explains the choices of the latest question, if it has any.
  private void addAnswer(JsonNode choices) {
    if (choices.isEmpty()) {
      return;
    }
    html.append("<div class=\"answer\" id=\"answer-%s\">".formatted(questions));
    html.append(element("h3", "", text("answer", questions)));
    for (var choice : choices) {
      boolean isRight = choice.path("isRight").asBoolean();
      var verdict = element("b", "", LinkedText.html((isRight ? "✓ " : "✗ ") + lettered(choice)));
      var why = element("span", "", LinkedText.html(choice.path("why").asString()));
      html.append(element("p", isRight ? "right" : "wrong", verdict + " " + why));
    }
    html.append("</div>\n");
  }

  private static String lettered(JsonNode choice) {
    return Direction.labelled(
        choice.path("letter").asString() + ": ", choice.path("text").asString());
  }

  private static List<Words> last(List<Words> words, int count) {
    return words.subList(Math.max(0, words.size() - count), words.size());
  }

  private static int length(List<Words> words) {
    return words.stream().mapToInt(it -> it.text.length()).sum();
  }

  private static String html(List<Words> words) {
    return words.stream().map(Words::html).collect(Collectors.joining("\n"));
  }

  private static String text(String key, Object... arguments) {
    return SvgSurface.escaped(TEXTS.get(key, arguments));
  }

  /// Returns an element around some HTML, or nothing if it would be empty.
  private static String element(String tag, String style, String content) {
    return content.isEmpty()
        ? ""
        : "<%1$s%2$s dir=\"auto\">%3$s</%1$s>"
            .formatted(tag, style.isEmpty() ? "" : " class=\"" + style + "\"", content);
  }
}
