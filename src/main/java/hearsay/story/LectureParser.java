package hearsay.story;

import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Command;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes the words out of a text and splits it at its `scene:` lines. One [StoryParser] for each
/// scene reads the commands. It reads on after a mistake, to report all wrong lines.
final class LectureParser {
  /// The longest text, with its words and comments. The last line end does not count.
  static final int MAX_CHARS = 1_000_000;

  private static final String GAP = "[\\h\\p{Cf}]*+";

  /// The start of words, or else of a comment.
  static final Pattern KEYWORD =
      Pattern.compile("(?i)#|(?<![^;；])" + GAP + "(" + Keyword.ANY + ")" + GAP + "[:：]");

  /// The longest explanation of a choice.
  private static final int MAX_WHY_CHARS = 300;

  private final List<String> lines;
  private final int maxNode;
  private final @Nullable Rule chosen;
  private final List<Story> stories = new ArrayList<>();
  private final Mistakes mistakes = new Mistakes(this::explain);

  /// By their index in [#lines].
  private final NavigableMap<Integer, WordsLine> words = new TreeMap<>();

  /// The scenes whose setup is known in spite of any mistakes.
  private final List<Story> certain = new ArrayList<>();

  private @Nullable Cue lectureTitle;

  /// The latest names before the present scene.
  private ProcessNames earlierNames = ProcessNames.NONE;

  // The scene that is being read
  private final StringBuilder text = new StringBuilder();
  private StoryParser commands;
  private @Nullable String title;
  private int firstLine;

  private LectureParser(String whole, @Nullable Rule chosen) {
    this.chosen = chosen;
    lines = List.of(whole.split("\\R", -1));
    maxNode = StoryParser.maxNode(lines);
    commands = new StoryParser(maxNode, mistakes);
  }

  static Lecture parse(String text, @Nullable Rule chosen) throws StoryException {
    if (text.length() - (text.endsWith("\n") ? 1 : 0) > MAX_CHARS) {
      throw StoryException.of("text.long", MAX_CHARS);
    }
    return new LectureParser(text, chosen).readAll();
  }

  private Lecture readAll() throws StoryException {
    for (int index = 0; index < lines.size() && !mistakes.isFull(); index++) {
      try {
        read(index);
      } catch (StoryException wrong) {
        mistakes.add(wrong.orAtLine(number(index)));
        mistakes.doubt(Mistakes.Doubt.SETUP);
      }
    }
    if (!mistakes.isFull()) {
      endScene();
    }
    if (!mistakes.isEmpty()) {
      // Otherwise the caller checks the fit, since it may choose another rule.
      mistakes.beginScene();
      try {
        new Lecture(certain).check(it -> Optional.ofNullable(it.rule()));
      } catch (StoryException unsuited) {
        mistakes.add(unsuited);
      }
    }
    mistakes.raise();
    return new Lecture(stories, Advice.on(new Lecture(stories), lines, words));
  }

  /// Replaces an error about commands if their line was probably meant as words.
  private StoryException explain(StoryException wrong) {
    int index = lines.size() == 1 ? 0 : wrong.line() - 1;
    if (index < 0 || words.containsKey(index) || !wrong.kind().mayBeProse()) {
      return wrong;
    }
    var above =
        Optional.ofNullable(words.lowerEntry(index))
            .filter(it -> lines.subList(it.getKey() + 1, index).stream().allMatch(String::isBlank))
            .map(it -> it.getValue().text());
    var line = lines.get(index);
    var error =
        LineSlips.find(line, above.orElse(null), commands.names(), earlierNames)
            .map(it -> it.orAtLine(wrong.line()))
            .orElse(wrong);
    return LineSlips.splitName(line, commands.names())
        .map(it -> error.withHint("names.split", it, it.replace(' ', '_')))
        .orElse(error);
  }

  private int number(int index) {
    return lines.size() == 1 ? 0 : index + 1;
  }

  private void read(int index) throws StoryException {
    var line = lines.get(index);
    if (line.length() <= Story.MAX_CHARS && LineSlips.isDecoration(line)) {
      text.append(line).append(index + 1 < lines.size() ? "\n" : "");
      return;
    }
    var found = KEYWORD.matcher(line);
    int from = 0;
    boolean hasWords = false;
    while (!hasWords && found.find() && found.group(1) != null) {
      commands.read(number(index), line.substring(from, found.start()));
      text.append(line, from, found.start());
      from = found.start();
      var rest =
          Stream.concat(
              Stream.of(line.substring(found.end())),
              lines.subList(index + 1, lines.size()).stream());
      hasWords = !commands.isRestart(found.group(1), rest);
    }
    if (hasWords) {
      readWords(found.group(1), line.substring(found.end()), index);
    } else {
      commands.read(number(index), line.substring(from));
    }
    text.append(line, from, line.length()).append(index + 1 < lines.size() ? "\n" : "");
  }

  private void readWords(String typed, String rest, int index) throws StoryException {
    // Some editors save accents apart from their letters. Composing them can take quadratic time.
    var written =
        new WordsLine(
            Keyword.of(typed),
            rest.length() > Story.MAX_CHARS
                ? rest
                : Normalizer.normalize(rest, Normalizer.Form.NFC));
    words.put(index, written);
    commands.closeStep();
    if (written.keyword().isChoice() && written.text().isEmpty()) {
      return; // the author has not needed this line of a WordsTemplate
    }
    int line = number(index);
    var cues = commands.cues();
    try {
      checkLength(typed, written);
    } catch (StoryException wrong) {
      // The line still counts, or the choices below a long question would have none.
      mistakes.add(wrong.orAtLine(line));
    }
    switch (written.keyword()) {
      case TITLE -> readTitle(written.text(), line);
      case SCENE -> beginScene(written.text(), line);
      case NOTE -> cues.add(new Cue.Note(written.text()), line);
      case SAY -> cues.add(new Cue.Words(written.text(), false, List.of()), line);
      case ASK -> cues.add(new Cue.Words(written.text(), true, List.of()), line);
      case RIGHT, WRONG -> cues.add(written.choice(), typed);
      case CAPTION -> cues.add(new Cue.Caption(written.text(), 0), line);
      case BOARD -> cues.add(new Cue.Board(List.of(written.text()), false), line);
    }
  }

  private static void checkLength(String typed, WordsLine written) throws StoryException {
    var keyword = written.keyword();
    var shown = keyword.isChoice() ? written.choice().text() : written.text();
    if (keyword.isChoice()
        && (length(shown) > keyword.maxChars || length(written.choice().why()) > MAX_WHY_CHARS)) {
      throw StoryException.of(ErrorKind.WORDS, "choice.long", keyword.maxChars, MAX_WHY_CHARS);
    }
    if (shown.isEmpty() && !keyword.mayBeEmpty()) {
      var key = written.text().isEmpty() ? "words.empty" : "choice.empty";
      throw StoryException.of(ErrorKind.WORDS, key, typed);
    }
    if (length(shown) > written.maxChars()) {
      boolean hasAddress = written.maxChars() == Keyword.BOARD.maxChars && shown.contains("://");
      var key = hasAddress ? "board.address" : "words.long";
      throw StoryException.of(ErrorKind.WORDS, key, typed, written.maxChars(), length(shown));
    }
  }

  private static int length(String shown) {
    return shown.codePointCount(0, shown.length());
  }

  private void readTitle(String shown, int line) throws StoryException {
    if (lectureTitle != null || title != null || !commands.isEmpty()) {
      throw StoryException.of("title.first");
    }
    lectureTitle = new Cue(0, new Cue.Title(shown), line);
  }

  private void beginScene(String next, int line) throws StoryException {
    if (title != null || commands.hasPress()) {
      endScene();
      requireRoom(1);
    } else if (!commands.isEmpty()) {
      // The author probably expects these lines to apply to every scene.
      mistakes.add(StoryException.of("scenes.preamble").orAtLine(line));
    }
    mistakes.beginScene();
    earlierNames = commands.names().isEmpty() ? earlierNames : commands.names();
    commands = new StoryParser(maxNode, mistakes);
    title = next;
    firstLine = line;
  }

  private void endScene() {
    try {
      var story = commands.story(title, firstLine, text.toString(), chosen);
      stories.add(
          stories.isEmpty() && lectureTitle != null
              ? story.with(story.prose().startingWith(lectureTitle))
              : story);
      text.setLength(0);
      if (mistakes.isSetupCertain()) {
        certain.add(story);
      }
      if (title != null) {
        requireRoom(0);
      }
    } catch (StoryException wrong) {
      mistakes.add(wrong.orAtLine(firstLine));
    }
  }

  private void requireRoom(int more) throws StoryException {
    long restarts =
        stories.stream()
            .flatMap(it -> it.entries().stream())
            .filter(it -> it.command() instanceof Command.StartOver)
            .count();
    if (stories.size() + restarts + more > Lecture.MAX_SCENES) {
      throw StoryException.of(ErrorKind.FATAL, "scenes.many", Lecture.MAX_SCENES);
    }
  }
}
