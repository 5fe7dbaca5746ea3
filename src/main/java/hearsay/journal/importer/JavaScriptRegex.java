package hearsay.journal.importer;

import static java.util.regex.Matcher.quoteReplacement;

import hearsay.journal.file.MalformedValueException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Time-bounded matching of user-supplied regular expressions in JavaScript syntax.
final class JavaScriptRegex {
  private static final long BASE_STEPS = 50_000_000;
  private static final long STEPS_PER_CHAR = 200;

  /// Matches an alternation of single characters, as in `(\w|\s)*`. Single-character alternations
  /// are rewritten as character classes, because Java's matcher would recurse for each repetition.
  private static final String CHOICE =
      "(?<group>\\((?:\\?:)?)(?<choice>(?:(?:\\\\[wWsSdDnrt.]|[\\w"
          + " .,:;/-])(?:\\|(?!\\))|(?=\\))))++)\\)";

  private static final String ESCAPE = "\\\\(?:x\\p{XDigit}{2}|u\\p{XDigit}{4}|c[A-Z]|.)";
  private static final Pattern CLASS_TOKEN = Pattern.compile(ESCAPE + "|[\\[&]");
  private static final Pattern TOKEN =
      Pattern.compile(
          CHOICE
              + "|(?<open>\\(\\?P?|\\\\k)<(?<name>\\w+)>|\\[(?<set>(?:[^]\\\\]|\\\\.)*+)]"
              + "|\\{(?!\\d+(?:,\\d*)?})|\\\\[pP]\\{\\w+}|"
              + ESCAPE);

  private JavaScriptRegex() {}

  /// Compiles a JavaScript regex in multiline mode, renaming groups whose names Java rejects.
  static Pattern compile(String expression) throws BadLineException {
    var translated =
        TOKEN.matcher(expression).replaceAll(token -> quoteReplacement(translate(token)));
    try {
      return Pattern.compile(translated, Pattern.MULTILINE | Pattern.UNIX_LINES);
    } catch (PatternSyntaxException e) {
      throw new BadLineException(
          "trace.syntax", MalformedValueException.excerpt(e.getDescription()));
    }
  }

  private static String translate(MatchResult token) {
    if (token.group("choice") != null) {
      return Stream.of(token.group("choice").split("\\|"))
          .map(one -> one.equals(".") ? "[^\\n]" : "[" + escape(one) + "]")
          .collect(Collectors.joining("", token.group("group") + "[", "])"));
    }
    var name = token.group("name");
    if (name != null) {
      var legal = name.matches("[a-zA-Z][^_]*") ? name : "G" + name.replace("_", "U0");
      return token.group("open").replace("P", "") + "<" + legal + ">";
    }
    return switch (token.group("set")) {
      case null -> escape(token.group());
      case "" -> "(?!)";
      case "^" -> "[\\s\\S]";
      case String set -> "[" + CLASS_TOKEN.matcher(set).replaceAll(JavaScriptRegex::member) + "]";
    };
  }

  private static String member(MatchResult token) {
    return quoteReplacement(token.group().equals("\\b") ? "\\x08" : escape(token.group()));
  }

  private static String escape(String token) {
    return switch (token) {
      case "{", "[", "&" -> "\\" + token;
      case "\\0" -> "\\x00";
      case "\\v" -> "\\x0B";
      case "\\s" -> "[\\s\\h]";
      default -> token.matches("\\\\[a-zA-Z&&[^bBdDfnrStwWpP]]") ? token.substring(1) : token;
    };
  }

  /// Returns the non-empty matches. The search stops as soon as the number of matches exceeds the
  /// limit on events per trace.
  static List<MatchResult> findAll(Pattern pattern, String text) throws BadLineException {
    try {
      return pattern
          .matcher(new BoundedText(text))
          .results()
          .filter(match -> match.end() > match.start())
          .limit(TraceCollector.MAX_EVENTS + 1L)
          .toList();
    } catch (StackOverflowError e) {
      throw new BadLineException("trace.deep");
    } catch (IllegalStateException e) {
      throw new BadLineException("trace.slow");
    }
  }

  /// Text that limits how often its characters can be read, to stop catastrophic backtracking.
  private static final class BoundedText implements CharSequence {
    private final String text;
    private long stepsLeft;

    BoundedText(String text) {
      this.text = text;
      stepsLeft = BASE_STEPS + STEPS_PER_CHAR * text.length();
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public char charAt(int index) {
      if (--stepsLeft < 0) {
        throw new IllegalStateException("step limit reached");
      }
      return text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.substring(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
