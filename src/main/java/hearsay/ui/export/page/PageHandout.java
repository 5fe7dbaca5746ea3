package hearsay.ui.export.page;

import static hearsay.ui.export.page.HandoutMoments.is;

import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import hearsay.ui.draw.SvgSurface;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// A page's lecture as plain HTML, for paper and for viewers that run no scripts. It is written
/// from the page's data, and so has the same words and conceals the same things.
///
/// The scenes teach first. A question keeps its words there, because they often introduce the
/// experiment. Its choices follow after all scenes, away from the result, and the answers come
/// last. A demo has too few questions for that, so their choices stay in its text.
final class PageHandout {
  private static final Texts TEXTS = Texts.of(PageHandout.class, "handout");

  /// The most paragraphs on either side of a caption that stay on the page of its picture.
  private static final int MAX_ATTACHED = 3;

  /// The most characters that a picture may have with it and still share a row with another.
  private static final int MAX_PAIRED_CHARACTERS = 480;

  /// How many of the paragraphs that lead to a question are repeated with it.
  private static final int MAX_CONTEXT = 3;

  private static final String EM_SPACE = "\u2003";

  /// The fewest questions that get pages of their own.
  private static final int MIN_QUIZ = 3;

  /// A paragraph or a board.
  private record Words(String tag, String style, String text) {
    String html() {
      // HTML drops a line break that follows the start of a pre element.
      return element(tag, style, (tag.equals("pre") ? "\n" : "") + LinkedText.html(text));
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

  /// @param place the question's index in its scene
  /// @param context the HTML of the words that are needed to answer it
  private record Question(
      int place, String scene, String context, List<HandoutFigure> figures, JsonNode json) {}

  private final JsonNode page;
  private final boolean hasQuiz;
  private final StringBuilder html = new StringBuilder();
  private final HandoutFigure.Shared shared = new HandoutFigure.Shared();
  private final List<Question> questions = new ArrayList<>();

  private PageHandout(JsonNode page) {
    this.page = page;
    hasQuiz =
        page.path("scenes").valueStream().mapToInt(it -> it.path("questions").size()).sum()
            >= MIN_QUIZ;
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
            + element("p", "status no-script", text("no_script"));
    if (handout.hasQuiz) {
      start += element("p", "status", link("questions", text("guide")));
      handout.addQuiz();
    }
    if (!handout.questions.isEmpty()) {
      handout.addAnswers();
    }
    return "<div role=\"main\">%s%s</div>".formatted(start, handout.html);
  }

  private void addScene(JsonNode scene, StillCalls calls, String number) {
    var all = scene.path("presses").valueStream().toList();
    // A recording may have thousands of steps, and has no words.
    var presses = page.path("isStory").asBoolean() ? all : List.of(all.getLast());
    var moments = HandoutMoments.of(page, scene, presses);
    var picture = new HandoutPicture(page, scene, calls, moments.presses());
    var title = scene.path("title").asString("");
    var heading =
        SvgSurface.escaped(number + (title.isEmpty() ? scene.path("rule").asString("") : title));
    var passages = new ArrayList<Passage>();
    var shown = new HashSet<HandoutFigure>();
    var words = new ArrayList<Words>();
    var told = new ArrayList<Words>();
    boolean hasWords = HandoutMoments.hasWords(scene);
    int captionEnd = 0;
    int board = -1;
    boolean hasBegun = false;
    for (var press : presses) {
      if (press.path("board").asInt(board) != board) {
        board = press.path("board").asInt();
        words.add(board(scene, press));
      }
      var said = hasWords ? written(press) : narrated(scene, press);
      words.addAll(said);
      if (HandoutMoments.advances(scene, press)) {
        captionEnd = words.size();
        hasBegun = true;
      }
      if (is(press, "ask") && press.has("question")) {
        int place = press.path("question").asInt();
        // Before the first step, a picture would show only the initial values.
        var figures = hasBegun ? List.of(picture.at(press)) : List.<HandoutFigure>of();
        var json = scene.path("questions").path(place);
        questions.add(
            new Question(place, heading, context(told, board(scene, press)), figures, json));
        if (!hasQuiz) {
          var choices = json.path("choices").valueStream().map(PageHandout::lettered);
          words.add(new Words("p", "", choices.collect(Collectors.joining(EM_SPACE))));
        }
      } else {
        told.addAll(said);
      }
      var figure = moments.presses().contains(press) ? picture.at(press) : null;
      if (figure != null && shown.add(figure)) {
        passages.add(passage(words, captionEnd, figure));
        words.clear();
        captionEnd = 0;
      }
    }
    html.append("<section>").append(element("h2", "", heading));
    addPassages(passages);
    html.append(html(words));
    if (moments.omitted() > 0) {
      html.append(element("p", "status", text("omitted", moments.omitted())));
    }
    html.append("</section>\n");
  }

  /// Returns the author's words for a press, if any. The style is their kind.
  private static List<Words> written(JsonNode press) {
    return press.has("words") && !is(press, "scene")
        ? List.of(new Words("p", press.path("kind").asString(), press.path("words").asString()))
        : List.of();
  }

  /// Returns the steps of a press, if any, and what the message bar says about them.
  private static List<Words> narrated(JsonNode scene, JsonNode press) {
    var step = press.path("step").asString();
    var result = Track.at(scene.path("captions"), press.path("time").asLong()).asString("");
    var text = result.isEmpty() ? step : step + " – " + Direction.isolated(result);
    return step.isEmpty() ? List.of() : List.of(new Words("p", "step", text));
  }

  private static Words board(JsonNode scene, JsonNode press) {
    var lines = scene.path("boards").path(press.path("board").asInt(-1)).valueStream();
    return new Words("pre", "", lines.map(JsonNode::asString).collect(Collectors.joining("\n")));
  }

  /// @param captionEnd how many of the words reach up to the step that is pictured
  private static Passage passage(List<Words> words, int captionEnd, HandoutFigure figure) {
    var before = new ArrayList<>(words.subList(0, captionEnd));
    if (captionEnd > 0 && before.getLast().style.equals("step")) {
      var caption = before.removeLast();
      before.add(new Words(caption.tag, "caption", caption.text));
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

  /// Returns a scene's opening words, which usually state its rule, the latest words and the board.
  private static String context(List<Words> told, Words board) {
    var words = new ArrayList<>(last(told, MAX_CONTEXT));
    if (told.size() > MAX_CONTEXT + 1) {
      words.addFirst(new Words("p", "", "[…]"));
    }
    if (told.size() > MAX_CONTEXT) {
      words.addFirst(told.getFirst());
    }
    var text =
        words.stream().map(it -> Direction.isolated(it.text)).collect(Collectors.joining(" "));
    return new Words("p", "context", text).html() + (board.text.isEmpty() ? "" : board.html());
  }

  /// A scene's later question shows the result of its earlier one. To keep them apart, the first
  /// questions of all scenes come first.
  private void addQuiz() {
    questions.sort(Comparator.comparingInt(Question::place));
    var scenes = page.path("scenes");
    boolean followsResult = !scenes.path(scenes.size() - 1).path("questions").isEmpty();
    html.append("<section id=\"questions\"%s>".formatted(followsResult ? " class=\"apart\"" : ""));
    html.append(element("h2", "", text("questions")));
    var explained = new HashSet<String>();
    for (int number = 1; number <= questions.size(); number++) {
      addQuestion(questions.get(number - 1), number, explained);
    }
    html.append("</section>\n");
  }

  private void addAnswers() {
    html.append("<section id=\"answers\"%s>".formatted(hasQuiz ? " class=\"apart\"" : ""));
    html.append(element("h2", "", text("answers"))).append("<div>");
    for (int number = 1; number <= questions.size(); number++) {
      addAnswer(questions.get(number - 1).json, number);
    }
    html.append("</div></section>\n");
  }

  private void addQuestion(Question question, int number, Set<String> explained) {
    boolean isBeside = question.figures.stream().anyMatch(HandoutFigure::fitsColumn);
    html.append(
        "<div class=\"question passage%s\" id=\"question-%s\"><div>"
            .formatted(isBeside ? " beside" : "", number));
    html.append(
        element(
            "h3",
            "",
            text("question", number) + " " + element("small", "", "· " + question.scene)));
    html.append(question.context).append("</div>");
    question.figures.forEach(figure -> html.append(figure.html(shared, explained)));
    html.append("<div>")
        .append(new Words("p", "ask", question.json.path("text").asString()).html());
    html.append("<div class=\"choices\">");
    question
        .json
        .path("choices")
        .forEach(it -> html.append(new Words("p", "", lettered(it)).html()));
    html.append("</div>")
        .append(element("p", "onward", link("answer-" + number, text("to_answer", number))))
        .append("</div></div>\n");
  }

  private void addAnswer(JsonNode question, int number) {
    html.append("<div class=\"answer\" id=\"answer-%s\">".formatted(number));
    if (hasQuiz) {
      html.append(element("h3", "", link("question-" + number, text("question", number))));
    }
    html.append(new Words("p", "ask", question.path("text").asString()).html());
    for (var choice : question.path("choices")) {
      boolean isRight = choice.path("isRight").asBoolean();
      var verdict = new Words("b", "", (isRight ? "✓ " : "✗ ") + lettered(choice));
      var why = new Words("span", "", choice.path("why").asString());
      html.append(element("p", isRight ? "right" : "wrong", verdict.html() + " " + why.html()));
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

  private static String link(String id, String content) {
    return "<a href=\"#%s\">%s</a>".formatted(id, content);
  }

  /// Returns an element around some HTML, or nothing if it would be empty.
  private static String element(String tag, String style, String content) {
    return content.isEmpty()
        ? ""
        : "<%1$s%2$s dir=\"auto\">%3$s</%1$s>"
            .formatted(tag, style.isEmpty() ? "" : " class=\"" + style + "\"", content);
  }
}
