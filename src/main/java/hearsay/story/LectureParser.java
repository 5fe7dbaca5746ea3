package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.journal.event.Command;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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
  private static final Pattern KEYWORD =
      Pattern.compile("(?i)#|(?<![^;；])" + GAP + "(" + Keyword.ANY + ")" + GAP + "[:：]");

  private static final Pattern MARGINS = Pattern.compile("^\\h++|(?<!\\h)\\h++$");

  /// The keys of the errors that prose causes when it is read as commands.
  private static final Pattern SPELLING =
      Pattern.compile(
          "step\\.(form|incomplete|item|verb|name|unknown|time)|slip\\.unknown|side.*"
              + "|story\\.(usage|verb|synonym|lesson|opening|names.*)");

  /// The longest explanation of a choice.
  private static final int MAX_WHY_CHARS = 300;

  private static final int TAB_COLUMNS = 4;

  private final List<String> lines;
  private final Predicate<String> mayBeGarbled;
  private final int maxNode;
  private final List<Story> stories = new ArrayList<>();
  private final Mistakes mistakes = new Mistakes(this::explain);
  private final BitSet linesWithWords = new BitSet();

  /// The scenes whose setup is known in spite of any mistakes.
  private final List<Story> certain = new ArrayList<>();

  private @Nullable Cue lectureTitle;

  // The scene that is being read
  private final StringBuilder text = new StringBuilder();
  private StoryParser commands;
  private @Nullable String title;
  private int firstLine;

  private LectureParser(String whole, Predicate<String> mayBeGarbled) {
    this.mayBeGarbled = mayBeGarbled;
    lines = List.of(whole.split("\\R", -1));
    maxNode = StoryParser.maxNode(lines);
    commands = new StoryParser(maxNode, mistakes);
  }

  /// @param mayBeGarbled whether words depend on a guess about the file's encoding
  static Lecture parse(String text, Predicate<String> mayBeGarbled) throws StoryException {
    if (text.length() - (text.endsWith("\n") ? 1 : 0) > MAX_CHARS) {
      throw StoryException.of("text.long", MAX_CHARS);
    }
    return new LectureParser(text, mayBeGarbled).readAll();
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
    return new Lecture(stories);
  }

  /// Replaces an error about commands if their line was probably meant as words.
  private StoryException explain(StoryException wrong) {
    int index = lines.size() == 1 ? 0 : wrong.line() - 1;
    if (index < 0 || linesWithWords.get(index) || !SPELLING.matcher(wrong.key()).matches()) {
      return wrong;
    }
    int words = linesWithWords.previousSetBit(index);
    boolean followsWords =
        words >= 0 && lines.subList(words + 1, index).stream().allMatch(String::isBlank);
    return LineSlips.find(
            lines.get(index), followsWords ? lines.get(words) : null, commands.names())
        .map(it -> it.orAtLine(wrong.line()))
        .orElse(wrong);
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
    read(index, withoutMarkdown(index));
  }

  /// Refuses Markdown at the start of a line, and returns the rest. A list may be meant as words or
  /// as steps, so neither is assumed.
  private String withoutMarkdown(int index) {
    var line = lines.get(index);
    var plain = ShortNotation.plain(line.substring(0, Math.min(line.length(), Story.MAX_CHARS)));
    var mark = LineSlips.mark(plain);
    if (mark.isEmpty() || commands.continuesStep(StoryParser.withoutComment(plain))) {
      return line;
    }
    mistakes.add(
        StoryException.of(
                "slip.markdown",
                Printable.shortened(line.strip().replace('\t', ' ')),
                mark.get().strip())
            .orAtLine(number(index)));
    return plain.substring(mark.get().length()).replace("*", "");
  }

  private void read(int index, String line) throws StoryException {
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
      linesWithWords.set(index);
      readWords(found.group(1), line.substring(found.end()), number(index));
    } else {
      commands.read(number(index), line.substring(from));
    }
    text.append(line, from, line.length()).append(index + 1 < lines.size() ? "\n" : "");
  }

  private void readWords(String typed, String rest, int line) throws StoryException {
    commands.closeStep();
    if (mayBeGarbled.test(rest)) {
      throw StoryException.of("words.encoding", typed);
    }
    // Some editors save accents apart from their letters. Composing them can take quadratic time.
    var written =
        rest.length() > Story.MAX_CHARS ? rest : Normalizer.normalize(rest, Normalizer.Form.NFC);
    var keyword = Keyword.of(typed);
    var cues = commands.cues();
    try {
      checkLength(typed, written);
    } catch (StoryException wrong) {
      // The line still counts, or the choices below a long question would have none.
      mistakes.add(wrong.orAtLine(line));
    }
    switch (keyword) {
      case TITLE -> readTitle(trimmed(written), line);
      case SCENE -> beginScene(trimmed(written), line);
      case NOTE -> cues.add(new Cue.Note(trimmed(written)), line);
      case SAY, ASK ->
          cues.add(new Cue.Words(trimmed(written), keyword == Keyword.ASK, List.of()), line);
      case RIGHT, WRONG -> cues.add(choice(keyword, written), typed);
      case CAPTION -> cues.add(new Cue.Caption(trimmed(written), 0), line);
      case BOARD -> cues.add(new Cue.Board(List.of(boardLine(written)), false), line);
    }
  }

  private static String trimmed(String written) {
    return MARGINS.matcher(written).replaceAll("");
  }

  private static void checkLength(String typed, String written) throws StoryException {
    var keyword = Keyword.of(typed);
    var words = keyword == Keyword.BOARD ? boardLine(written) : trimmed(written);
    if (keyword == Keyword.RIGHT || keyword == Keyword.WRONG) {
      var choice = choice(keyword, written);
      words = choice.text();
      if (length(words) > keyword.maxChars || length(choice.why()) > MAX_WHY_CHARS) {
        throw StoryException.of("choice.long", keyword.maxChars, MAX_WHY_CHARS);
      }
    }
    if (words.isEmpty() && !keyword.mayBeEmpty()) {
      throw StoryException.of("words.empty", typed);
    }
    if (length(words) > keyword.maxChars) {
      throw StoryException.of("words.long", typed, keyword.maxChars, length(words));
    }
  }

  private static int length(String words) {
    return words.codePointCount(0, words.length());
  }

  private static Cue.Choice choice(Keyword keyword, String written) {
    var parts = written.split("[|｜]", 2);
    var why = parts.length == 1 ? "" : trimmed(parts[1]);
    return new Cue.Choice(trimmed(parts[0]), keyword == Keyword.RIGHT, why);
  }

  /// Keeps the spaces after the first one, and turns tabs into spaces.
  private static String boardLine(String written) {
    var line = new StringBuilder();
    for (char sign : written.replaceAll("^\\h|(?<!\\h)\\h++$", "").toCharArray()) {
      line.append(sign == '\t' ? " ".repeat(TAB_COLUMNS - line.length() % TAB_COLUMNS) : sign);
    }
    return trimmed(line.toString()).isEmpty() ? "" : line.toString();
  }

  private void readTitle(String words, int line) throws StoryException {
    if (lectureTitle != null || title != null || !commands.isEmpty()) {
      throw StoryException.of("title.first");
    }
    lectureTitle = new Cue(0, new Cue.Title(words), line);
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
    commands = new StoryParser(maxNode, mistakes);
    title = next;
    firstLine = line;
  }

  private void endScene() {
    try {
      var story = commands.story(title, firstLine, text.toString());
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
      throw StoryException.of("scenes.many", Lecture.MAX_SCENES);
    }
  }
}
