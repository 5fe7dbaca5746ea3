package hearsay.story;

import hearsay.journal.event.Command;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes the words out of a text and splits it at its `scene:` lines. One [StoryParser] for each
/// scene reads the commands.
final class LectureParser {
  /// The longest text, with its words and comments. The last line end does not count.
  static final int MAX_CHARS = 1_000_000;

  private static final String GAP = "[\\h\\p{Cf}]*+";

  /// The start of words, or else of a comment.
  private static final Pattern KEYWORD =
      Pattern.compile("(?i)#|(?<![^;；])" + GAP + "(" + Keyword.ANY + ")" + GAP + "[:：]");

  private static final Pattern MARGINS = Pattern.compile("^\\h++|(?<!\\h)\\h++$");

  /// The longest explanation of a choice.
  private static final int MAX_WHY_CHARS = 300;

  private static final int TAB_COLUMNS = 4;

  private final List<String> lines;
  private final Predicate<String> mayBeGarbled;
  private final int maxNode;
  private final List<Story> stories = new ArrayList<>();
  private final BitSet linesWithWords = new BitSet();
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
    commands = new StoryParser(maxNode);
  }

  /// @param mayBeGarbled whether words depend on a guess about the file's encoding
  static Lecture parse(String text, Predicate<String> mayBeGarbled) throws StoryException {
    if (text.length() - (text.endsWith("\n") ? 1 : 0) > MAX_CHARS) {
      throw StoryException.of("text.long", MAX_CHARS);
    }
    var parser = new LectureParser(text, mayBeGarbled);
    try {
      return parser.readAll();
    } catch (StoryException wrong) {
      throw parser.explain(wrong);
    }
  }

  private Lecture readAll() throws StoryException {
    for (int index = 0; index < lines.size(); index++) {
      try {
        read(index);
      } catch (StoryException wrong) {
        throw wrong.orAtLine(number(index));
      }
    }
    endScene();
    return new Lecture(stories);
  }

  /// Replaces an error about commands if their line was probably meant as words.
  private StoryException explain(StoryException wrong) {
    int index = lines.size() == 1 ? 0 : wrong.line() - 1;
    if (index < 0 || linesWithWords.get(index)) {
      return wrong;
    }
    int words = linesWithWords.previousSetBit(index);
    boolean followsWords =
        words >= 0 && lines.subList(words + 1, index).stream().allMatch(String::isBlank);
    return LineSlips.find(lines.get(index), followsWords, commands.names())
        .map(it -> it.orAtLine(wrong.line()))
        .orElse(wrong);
  }

  private int number(int index) {
    return lines.size() == 1 ? 0 : index + 1;
  }

  private void read(int index) throws StoryException {
    var line = lines.get(index);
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
    switch (keyword) {
      case TITLE -> readTitle(required(typed, written), line);
      case SCENE -> beginScene(limited(typed, trimmed(written)), line);
      case NOTE -> cues.add(new Cue.Note(limited(typed, trimmed(written))), line);
      case SAY, ASK ->
          cues.add(
              new Cue.Words(required(typed, written), keyword == Keyword.ASK, List.of()), line);
      case RIGHT, WRONG -> cues.add(choice(typed, written), typed);
      case CAPTION -> cues.add(new Cue.Caption(required(typed, written), 0), line);
      case BOARD ->
          cues.add(new Cue.Board(List.of(limited(typed, boardLine(written))), false), line);
    }
  }

  private static String trimmed(String written) {
    return MARGINS.matcher(written).replaceAll("");
  }

  private static String required(String keyword, String written) throws StoryException {
    var words = trimmed(written);
    if (words.isEmpty()) {
      throw StoryException.of("words.empty", keyword);
    }
    return limited(keyword, words);
  }

  private static String limited(String keyword, String words) throws StoryException {
    int most = Keyword.of(keyword).maxChars;
    if (length(words) > most) {
      throw StoryException.of("words.long", keyword, most, length(words));
    }
    return words;
  }

  private static int length(String words) {
    return words.codePointCount(0, words.length());
  }

  private static Cue.Choice choice(String keyword, String written) throws StoryException {
    var parts = written.split("[|｜]", 2);
    var why = parts.length == 1 ? "" : trimmed(parts[1]);
    int most = Keyword.of(keyword).maxChars;
    if (length(trimmed(parts[0])) > most || length(why) > MAX_WHY_CHARS) {
      throw StoryException.of("choice.long", most, MAX_WHY_CHARS);
    }
    return new Cue.Choice(required(keyword, parts[0]), Keyword.of(keyword) == Keyword.RIGHT, why);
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
      throw StoryException.of("scenes.preamble");
    }
    commands = new StoryParser(maxNode);
    title = next;
    firstLine = line;
  }

  private void endScene() throws StoryException {
    try {
      var story = commands.story(title, firstLine, text.toString());
      stories.add(
          stories.isEmpty() && lectureTitle != null
              ? story.with(story.prose().startingWith(lectureTitle))
              : story);
      text.setLength(0);
      if (title != null) {
        requireRoom(0);
      }
    } catch (StoryException wrong) {
      throw wrong.orAtLine(firstLine);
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
