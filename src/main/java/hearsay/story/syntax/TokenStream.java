package hearsay.story.syntax;

import hearsay.base.text.NearestWord;
import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// The token stream of one line. Methods that expect a token throw [SyntaxException] on a mismatch.
public final class TokenStream {
  public static final int MAX_CHARACTERS = 1_000;

  private static final Pattern TOKEN =
      Pattern.compile(
          "[\\s\\h]*(?:(?<word>"
              + ProcessNames.WORD
              + ")"
              + "|(?<number>[0-9]+(?:\\.[0-9]+|,[0-9]+(?=\\h*%))?)"
              + "|(?<sign>->|==|!=|<=|>=|<>|&&|\\|\\||[-+*=<>(),|%@!–−→≠≤≥×])|(?<end>$))");

  /// The valid spelling to suggest for each typographic sign.
  private static final Map<String, String> SIGNS = Map.of("–", "-", "−", "-", "→", "->");

  private final Map<String, String> operators;
  private final List<Token> tokens;
  private int next;

  /// Tokenises a line, throwing [SyntaxException] if it is too long or has an illegal character.
  public TokenStream(String text) {
    this(text, Map.of());
  }

  /// @param operators the valid spelling to suggest for unsupported ones, such as `and` for `&&`
  public TokenStream(String text, Map<String, String> operators) {
    this.operators = operators;
    if (text.length() > MAX_CHARACTERS) {
      throw new SyntaxException(
          MAX_CHARACTERS, "the line is longer than " + MAX_CHARACTERS + " characters: split it");
    }
    tokens = tokens(text);
  }

  private static List<Token> tokens(String text) {
    var found = new ArrayList<Token>();
    var matcher = TOKEN.matcher(text);
    while (matcher.lookingAt()) {
      for (var kind : Token.Kind.values()) {
        var group = kind.name().toLowerCase(Locale.ROOT);
        if (matcher.group(group) != null) {
          var written = matcher.group(group);
          var normalized = kind == Token.Kind.NUMBER ? written.replace(',', '.') : written;
          found.add(new Token(kind, normalized, matcher.start(group) + 1));
        }
      }
      if (found.getLast().kind() == Token.Kind.END) {
        return found;
      }
      matcher.region(matcher.end(), text.length());
    }
    int column = matcher.regionStart() + 1;
    while (text.substring(column - 1, column).matches("[\\s\\h]")) {
      column++;
    }
    var character = Character.toString(text.codePointAt(column - 1));
    throw new SyntaxException(
        column, "'" + Printable.line(character) + "' is not allowed here: remove it");
  }

  public Token peek() {
    return tokens.get(next);
  }

  /// Returns the token after [#peek].
  public Token peekSecond() {
    return tokens.get(Math.min(next + 1, tokens.size() - 1));
  }

  /// Consumes and returns the next token. At the end of the line, every call returns the end token.
  public Token take() {
    var token = peek();
    next = Math.min(next + 1, tokens.size() - 1);
    return token;
  }

  public boolean takeIf(String expected) {
    boolean isThere = peek().is(expected);
    if (isThere) {
      take();
    }
    return isThere;
  }

  public void expect(String expected) {
    if (!takeIf(expected)) {
      throw unexpected("'" + expected + "'");
    }
  }

  /// Consumes a word. `what` is a phrase such as "a node" that tells the author what was expected.
  public Token word(String what) {
    if (peek().kind() != Token.Kind.WORD) {
      throw unexpected(what);
    }
    return take();
  }

  /// Consumes a whole number within the given bounds.
  public long number(long least, long most) {
    var token = peek();
    var isWhole = token.kind() == Token.Kind.NUMBER && !token.text().contains(".");
    var number = isWhole ? new BigDecimal(token.text()) : null;
    if (number == null
        || number.compareTo(BigDecimal.valueOf(least)) < 0
        || number.compareTo(BigDecimal.valueOf(most)) > 0) {
      throw unexpected("a whole number from " + least + " to " + most);
    }
    take();
    return number.longValueExact();
  }

  public String oneOf(Collection<String> known) {
    var token = peek();
    if (token.kind() != Token.Kind.WORD || !known.contains(token.text())) {
      throw unknown(token, known);
    }
    return take().text();
  }

  public void expectEnd() {
    if (peek().kind() != Token.Kind.END) {
      throw unexpected("the end of the line");
    }
  }

  public SyntaxException unexpected(String expected) {
    var replacement = operators.getOrDefault(peek().text(), SIGNS.get(peek().text()));
    return new SyntaxException(
        peek().column(),
        replacement == null
            ? "expected " + expected + ", found " + peek().describe()
            : "use '%s' instead of %s".formatted(replacement, peek().describe()));
  }

  /// Creates the error for an unknown word, suggesting the closest known word.
  public static SyntaxException unknown(Token token, Collection<String> known) {
    var hint = token.kind() == Token.Kind.WORD ? NearestWord.hint(token.text(), known) : "";
    return new SyntaxException(
        token.column(),
        hint.isEmpty()
            ? "expected one of %s; found %s".formatted(String.join(", ", known), token.describe())
            : "unknown word " + token.describe() + hint);
  }
}
