package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Guesses what a line without words was meant to be: prose, Markdown or a mistyped [Keyword]. A
/// guess only explains an error or gives [Advice], and never refuses a line.
final class LineSlips {
  /// The first word, its optional number and colon, as in `Scene 2:`.
  private static final Pattern START =
      Pattern.compile("([\\p{L}\\p{M}]{2,}+)(?![-+>=_])\\h*+\\d*+\\h*+(:(?!\\h*+(?i:restart)))?");

  private static final Pattern EMBEDDED = Pattern.compile("\\b(" + Keyword.ANY + ")\\h*+:");

  /// A sign that steps have and sentences lack.
  private static final Pattern STEP =
      Pattern.compile("(?i)[\\p{Sm}@]|:restart|^\\S+\\h?-\\h?\\S+$|\\bn\\d+-");

  /// The name of a side, whose colon is no slip.
  private static final Pattern SIDE_NAME =
      Pattern.compile("(?iU)(?<=\\bsplit\\h|\\|)\\h*+\\w++(?:\\h++\\w++)?\\h*+:");

  /// A ruler or a code fence, which means nothing.
  private static final Pattern DECORATION =
      Pattern.compile("\\h*+(?:(?:[-*_=–—]\\h*+){3,}+|—|(?:```|~~~)\\w*+)\\h*+");

  /// Bullets, a list's number, a quotation, emphasis, a table's row or a link. Word copies its
  /// bullet as a private character.
  private static final Pattern MARK =
      Pattern.compile("(?:(?:[-+•‣◦▪·\\uf0b7]\\h|\\d{1,3}[.)]\\h|[>*_|]|!?\\[[^]]*+]\\()\\h*+)++");

  private static final Pattern LETTERED = Pattern.compile("(?i)\\(?[a-e][.)]\\h");
  private static final Pattern FOREIGN_COMMENT = Pattern.compile("//|/\\*|<!-|%|--\\h");
  private static final Pattern FIRST_WORD = Pattern.compile("\\P{L}*+([\\p{L}\\p{M}]*+)");
  private static final Pattern NODE_OR_MESSAGE = Pattern.compile("(?i)\\b[nm]\\d");

  /// A message's name, or an update that sends messages without naming them.
  private static final Pattern SENDS =
      Pattern.compile("(?i)\\bm\\d|^(together|add|subtract|remove)");

  /// The commands that change what later steps may do.
  private static final Pattern SETUP =
      Pattern.compile(String.join("|", Opening.VERBS) + "|join|leave|start");

  private static final Pattern OPEN_SENTENCE = Pattern.compile(".*[\\p{L}\\p{N},]\\h*+");

  /// A single word, or the lower-case end of a sentence.
  private static final Pattern SENTENCE_END = Pattern.compile("\\p{L}++[.?!]?|\\p{Ll}[^;]*[.?!]");

  private static final Pattern WORD = Pattern.compile("(?<![=\\w])" + ProcessNames.WORD);

  /// A command that lists nodes.
  private static final Pattern LIST = Pattern.compile("(?i)\\b(?:names|split|leave|keep)\\h[^;]*+");

  private LineSlips() {}

  static boolean isDecoration(String line) {
    return DECORATION.matcher(ShortNotation.normalized(line)).matches();
  }

  /// Whether words end without a full stop or the like.
  static boolean isOpen(String words) {
    return OPEN_SENTENCE.matcher(words).matches();
  }

  /// Whether a line reads as the end of the words above it, as "round." does below "Watch the
  /// next".
  ///
  /// @param needsFullStop whether the words would have one if they were complete
  static boolean mayEndSentence(String line, String above, boolean needsFullStop) {
    var text = StoryParser.withoutComment(line);
    return isOpen(above)
        && !STEP.matcher(text).find()
        && (needsFullStop || SENTENCE_END.matcher(text).matches());
  }

  /// Returns the first word of a command that is one of some names.
  static Optional<String> nameIn(String command, ProcessNames names) {
    return WORD.matcher(command)
        .results()
        .map(MatchResult::group)
        .filter(it -> names.node(it).isPresent() && !StoryParser.VERBS.contains(it))
        .findFirst();
  }

  /// Finds two names that follow each other in `names` and in a line, where only one can stand.
  static Optional<String> splitName(String line, ProcessNames names) {
    var text = LIST.matcher(ShortNotation.plain(StoryParser.withoutComment(line))).replaceAll("");
    // In `m1>Ana Ben+1`, one name ends a step and the other begins the next.
    return names.list().stream()
        .gather(Gatherers.windowSliding(2))
        .filter(pair -> pair.size() == 2)
        .map(pair -> String.join(" ", pair))
        .filter(it ->
            Pattern.compile("(?iU)(?<![>=])\\b%1$s\\b|\\b%1$s\\b(?!\\h*+[-+>=:])".formatted(it))
                .matcher(text)
                .find())
        .findFirst();
  }

  /// Returns what a refused command may have been meant to set up.
  static Mistakes.Doubt doubt(Story.Place place) {
    var command = place.command();
    // A word among short steps is rarely a mistyped verb.
    var verb = place.context().isEmpty() ? meantVerb(command) : ShortNotation.lowerCase(command);
    if (verb.equals(NameList.VERB)) {
      return Mistakes.Doubt.NAMES;
    }
    if (SETUP.matcher(verb).matches() || mayBeWords(command)) {
      return Mistakes.Doubt.SETUP;
    }
    return SENDS.matcher(command).find() ? Mistakes.Doubt.MESSAGES : Mistakes.Doubt.NONE;
  }

  /// Whether a refused command was meant as a step, rather than as setup or words.
  static boolean isStep(String command) {
    var verb = meantVerb(command);
    return !Opening.VERBS.contains(verb)
        && !verb.equals(StoryParser.SHOW)
        && !mayBeWords(command)
        && !isSentence(command, verb)
        && (!verb.isEmpty()
            || STEP.matcher(command).find()
            || NODE_OR_MESSAGE.matcher(command).find());
  }

  private static String firstWord(String command) {
    var first = FIRST_WORD.matcher(command);
    return first.lookingAt() ? first.group(1) : "";
  }

  private static String meantVerb(String command) {
    var word = firstWord(Usage.synonym(command).orElse(command));
    return word.length() < 2 ? "" : Usage.verb(word).orElse("");
  }

  private static boolean mayBeWords(String command) {
    var start = START.matcher(command);
    return firstWord(command).matches(Keyword.ANY) || (start.lookingAt() && start.group(2) != null);
  }

  /// Returns a better error for a refused line, without its number.
  ///
  /// @param above the words of the last line that is not blank, or null if it has none
  /// @param earlier the names that an earlier scene has given
  static Optional<StoryException> find(
      String line, @Nullable String above, ProcessNames names, ProcessNames earlier) {
    var typed = StoryParser.withoutComment(line);
    if (typed.length() > Story.MAX_CHARS) {
      return Optional.empty();
    }
    var text =
        SIDE_NAME.matcher(names.joined(ShortNotation.plain(typed)).strip()).replaceAll(" _ ");
    var mark = MARK.matcher(text);
    if (mark.lookingAt()) {
      return slip("slip.markdown", typed.replace('\t', ' '), mark.group().strip());
    }
    if (LETTERED.matcher(text).lookingAt()) {
      return slip("slip.choice", typed);
    }
    if (FOREIGN_COMMENT.matcher(text).lookingAt()) {
      return slip("slip.comment", typed);
    }
    var start = START.matcher(text);
    var word = start.lookingAt() && names.node(start.group(1)).isEmpty() ? start.group(1) : "";
    var verb = ShortNotation.lowerCase(word);
    if (verb.matches(Keyword.ANY)) {
      return slip("slip.colon", verb);
    }
    if (!word.isEmpty() && start.group(2) != null) {
      return slip(StoryParser.VERBS.contains(verb) ? "slip.command" : "slip.keyword", word);
    }
    var embedded = EMBEDDED.matcher(text.split(";", 2)[0]);
    if (embedded.find() && names.node(embedded.group(1)).isEmpty()) {
      return slip("slip.embedded", embedded.group(1));
    }
    var name = nameIn(text, names.isEmpty() ? earlier : ProcessNames.NONE);
    if (name.isPresent() && !(isLong(text) && isSentence(text, verb))) {
      return slip("names.earlier", name.get(), String.join(" ", earlier.list()));
    }
    var synonym = Usage.synonym(text).filter(_ -> !isSentence(text, verb) && !text.contains(";"));
    if (synonym.isPresent()) {
      return slip("story.synonym", typed, names.inNotation(synonym.get()));
    }
    if (above != null && (isSentence(text, verb) || mayEndSentence(line, above, false))) {
      return slip("slip.wrapped", typed);
    }
    // A single word may be what a shell has left of a step.
    return isSentence(text, verb) && text.contains(" ")
        ? slip("slip.unknown", typed)
        : Optional.empty();
  }

  private static boolean isSentence(String text, String verb) {
    boolean isLong = isLong(text);
    boolean mayBeCommand =
        StoryParser.VERBS.contains(verb)
            || ((!isLong || text.contains(";")) && Usage.verb(verb).isPresent())
            || Usage.synonym(text).isPresent()
            || verb.startsWith("compar");
    return (isLong && text.matches(".*[.?!]")) || !(mayBeCommand || STEP.matcher(text).find());
  }

  private static boolean isLong(String text) {
    return text.split("\\h+", -1).length > 3;
  }

  private static Optional<StoryException> slip(String key, String quoted, String... details) {
    var arguments = Stream.concat(Stream.of(Printable.shortened(quoted)), Stream.of(details));
    return Optional.of(StoryException.of(ErrorKind.SYNTAX, key, arguments.toArray()));
  }
}
