package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.Item;
import hearsay.story.syntax.SyntaxException;
import hearsay.story.syntax.Token;
import hearsay.story.syntax.TokenStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The recursive-descent parser and type checker for expressions. `or` has the lowest precedence.
final class ExpressionParser {
  /// The maximum nesting depth of an expression. The limit prevents a stack overflow.
  private static final int MAX_DEPTH = 30;

  private static final List<String> KEYWORDS =
      List.of("every", "highest", "lowest", "and", "or", "not", "at");

  private static final Pattern NODE = Pattern.compile("n[1-9][0-9]{0,3}");

  /// The spelling to suggest for the operators of other languages.
  private static final Map<String, String> OPERATORS =
      Map.of(
          "==", "=", "<>", "!=", "≠", "!=", "≤", "<=", "≥", ">=", "&&", "and", "||", "or", "!",
          "not", "×", "*");

  private final TokenStream line;
  private int depth;

  ExpressionParser(String text) {
    line = new TokenStream(text, OPERATORS);
  }

  static List<String> words() {
    return Stream.concat(
            Arrays.stream(ClusterFunction.values()).map(ClusterFunction::keyword),
            KEYWORDS.stream())
        .distinct()
        .toList();
  }

  Term parse() {
    var term = expression();
    if (term.hasUnboundEvery()) {
      throw new SyntaxException(
          1, "'every' must be part of a comparison, such as value(every) = 5");
    }
    line.expectEnd();
    return term;
  }

  private Term expression() {
    if (++depth > MAX_DEPTH) {
      throw new SyntaxException(
          line.peek().column(), "the expression is nested too deeply: simplify it");
    }
    var term = junction(false);
    depth--;
    return term;
  }

  private Term junction(boolean isAnd) {
    int column = line.peek().column();
    var parts = new ArrayList<>(List.of(isAnd ? negation() : junction(true)));
    while (line.takeIf(isAnd ? "and" : "or")) {
      require(parts.getLast(), Value.Type.TRUTH, column);
      column = line.peek().column();
      parts.add(isAnd ? negation() : junction(true));
      require(parts.getLast(), Value.Type.TRUTH, column);
    }
    return parts.size() == 1 ? parts.getFirst() : new Term.Junction(isAnd, parts);
  }

  private Term negation() {
    boolean isNegated = false;
    boolean isTruth = false;
    while (line.takeIf("not")) {
      isNegated = !isNegated;
      isTruth = true;
    }
    int column = line.peek().column();
    var term = comparison();
    if (isTruth) {
      require(term, Value.Type.TRUTH, column);
    }
    return isNegated ? new Term.Not(term) : term;
  }

  private Term comparison() {
    var left = sum();
    var sign = line.peek();
    var relation = Relation.BY_SIGN.get(sign.text());
    var term = left;
    if (relation != null) {
      line.take();
      int column = line.peek().column();
      var right = sum();
      if (relation.isOrdering()) {
        require(left, Value.Type.COUNT, sign.column());
      }
      require(right, left.type(), column);
      term = new Term.Comparison(relation, left, right);
    }
    return term.type() == Value.Type.TRUTH && term.hasUnboundEvery()
        ? new Term.ForEvery(term)
        : term;
  }

  private Term sum() {
    return chain(List.of("+", "-"), () -> chain(List.of("*"), this::atSnapshot));
  }

  private Term chain(List<String> signs, Supplier<Term> operand) {
    int column = line.peek().column();
    var left = operand.get();
    while (signs.contains(line.peek().text())) {
      require(left, Value.Type.COUNT, column);
      var sign = line.take().text();
      int next = line.peek().column();
      var right = operand.get();
      require(right, Value.Type.COUNT, next);
      left = new Term.Arithmetic(sign, left, right);
    }
    return left;
  }

  private Term atSnapshot() {
    var term = atom();
    return line.takeIf("at")
        ? new Term.At(term, line.word("a name defined by 'remember'").text())
        : term;
  }

  private Term atom() {
    var token = line.peek();
    if (line.takeIf("(")) {
      var term = expression();
      line.expect(")");
      return term;
    }
    if (line.takeIf("-")) {
      return new Term.Constant(new Value.Count(integer().negate()));
    }
    return switch (token.kind()) {
      case NUMBER -> new Term.Constant(new Value.Count(integer()));
      case WORD -> named(line.take());
      case SIGN, END -> throw line.unexpected("a value, such as value(n1) or 5");
    };
  }

  private BigInteger integer() {
    var token = line.peek();
    if (token.kind() != Token.Kind.NUMBER || token.text().contains(".")) {
      throw line.unexpected("a whole number");
    }
    return new BigInteger(line.take().text());
  }

  private Term named(Token word) {
    if (word.is("every")) {
      return new Term.Every();
    }
    if (NODE.matcher(word.text()).matches()) {
      return new Term.Constant(new Value.Node(word.text()));
    }
    if (word.is("highest") || word.is("lowest")) {
      return extreme(word);
    }
    return call(word);
  }

  private Term extreme(Token word) {
    line.expect("(");
    int column = line.peek().column();
    var measure = expression();
    require(measure, Value.Type.COUNT, column);
    if (!measure.hasUnboundEvery()) {
      throw new SyntaxException(
          column, "the argument must use 'every', as in %s(value(every))".formatted(word.text()));
    }
    line.expect(")");
    return new Term.Extreme(word.is("highest"), measure);
  }

  private Term call(Token word) {
    var named =
        Arrays.stream(ClusterFunction.values())
            .filter(function -> function.keyword().equals(word.text()))
            .toList();
    if (Item.parse(word.text()).isPresent()) {
      throw new SyntaxException(
          word.column(),
          "an item must be an argument: use items(%1$s) or has(n1, %1$s)".formatted(word.text()));
    }
    if (named.isEmpty()) {
      throw TokenStream.unknown(word, words());
    }
    var nodes = new ArrayList<Term>();
    boolean isOneWay = false;
    if (line.takeIf("(")) {
      do {
        int column = line.peek().column();
        var type = named.getFirst().argumentType(nodes.size());
        nodes.add(type == Value.Type.ITEM ? item() : expression());
        require(nodes.getLast(), type, column);
        isOneWay |= line.peek().is("->");
      } while (line.takeIf(",") || line.takeIf("->"));
      line.expect(")");
    }
    boolean isArrow = isOneWay;
    return named.stream()
        .filter(function -> function.acceptsArity(nodes.size()) && function.isOneWay() == isArrow)
        .findFirst()
        .map(function -> new Term.Call(function, nodes))
        .orElseThrow(
            () -> new SyntaxException(word.column(), "wrong arguments: use " + usages(named)));
  }

  private Term item() {
    var keyword = line.oneOf(Arrays.stream(Item.values()).map(Item::keyword).toList());
    return new Term.Constant(new Value.OneItem(Item.parse(keyword).orElseThrow()));
  }

  private static String usages(List<ClusterFunction> functions) {
    return String.join(" or ", functions.stream().map(ClusterFunction::usage).toList());
  }

  private static void require(Term term, Value.Type type, int column) {
    if (term.type() != type) {
      throw new SyntaxException(
          column, "expected %s, but '%s' is %s".formatted(type.text(), term, term.type().text()));
    }
  }
}
