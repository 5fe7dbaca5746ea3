package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.Rule;
import hearsay.journal.spacetime.EventLabels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A parsed and type-checked query on the state of a cluster: its source text and syntax tree.
public record Expression(String text, Term term) {
  /// The condition that is always true, used by pages that have nothing to wait for.
  public static final Expression ALWAYS = parse("1 = 1");

  /// The condition that every update has been delivered to all reachable nodes.
  public static final Expression SETTLED = parse("settled");

  private static final Map<ClusterFunction, EventLabels> LABELS =
      Map.of(
          ClusterFunction.LAMPORT, EventLabels.LAMPORT,
          ClusterFunction.VECTOR_TIME, EventLabels.VECTOR,
          ClusterFunction.VERSIONS, EventLabels.VERSION,
          ClusterFunction.DELIVERED, EventLabels.VERSION,
          ClusterFunction.VALUE, EventLabels.STATE,
          ClusterFunction.CART_OF, EventLabels.STATE);

  /// The label of a node's latest event on the space–time diagram.
  public record Label(EventLabels kind, String node) {}

  /// Parses an expression, or throws a [hearsay.story.syntax.SyntaxException].
  public static Expression parse(String text) {
    return new Expression(text, new ExpressionParser(text).parse());
  }

  /// Returns an expression that yields the one-based index of the first true condition. The
  /// expression yields 0 if no condition is true.
  public static Expression choice(List<Expression> conditions) {
    return ofOptions(false, conditions);
  }

  /// Returns an expression that yields the one-based indices of `counts`, sorted by ascending
  /// count.
  public static Expression order(List<Expression> counts) {
    return ofOptions(true, counts);
  }

  private static Expression ofOptions(boolean isOrder, List<Expression> options) {
    return new Expression(
        options.stream().map(Expression::text).collect(Collectors.joining("; ")),
        new Term.Options(isOrder, options.stream().map(Expression::term).toList()));
  }

  public Value.Type type() {
    return term.type();
  }

  /// Evaluates the expression. Evaluation never fails.
  public Value evaluate(Snapshots snapshots) {
    return new Evaluator(snapshots, "").evaluate(term);
  }

  public boolean holds(Snapshots snapshots) {
    return new Evaluator(snapshots, "").holds(term);
  }

  /// Whether the expression has the same value in every cluster state.
  public boolean isConstant() {
    return term.isConstant();
  }

  /// Whether the condition is [#SETTLED], alone or joined to others by `and`.
  public boolean requiresSettled() {
    return term.equals(SETTLED.term)
        || (term instanceof Term.Junction(boolean isAnd, var parts)
            && isAnd
            && parts.contains(SETTLED.term));
  }

  /// Returns the label that the expression asks for, if it is a call such as `vector(n3)`.
  public Optional<Label> label() {
    if (!(term instanceof Term.Call(var function, var arguments))
        || arguments.size() != 1
        || !(arguments.getFirst() instanceof Term.Constant(Value.Node(var node)))) {
      return Optional.empty();
    }
    return Optional.ofNullable(LABELS.get(function)).map(kind -> new Label(kind, node));
  }

  public Set<String> nodes() {
    return found(part ->
        part instanceof Term.Constant(Value.Node(var name)) ? Stream.of(name) : Stream.empty());
  }

  public Set<String> snapshotNames() {
    return found(
        part -> part instanceof Term.At(_, var moment) ? Stream.of(moment) : Stream.empty());
  }

  /// Returns the names of the expression's functions that have no meaning for a rule.
  public List<String> functionsNotFor(Rule rule) {
    return functions(function -> !function.appliesTo(rule));
  }

  /// Returns the names of the expression's functions that depend on the run's history.
  public List<String> functionsOfHistory() {
    return functions(ClusterFunction::needsHistory);
  }

  /// Whether the expression depends on Lamport or vector clocks.
  public boolean readsLogicalClocks() {
    return !functions(ClusterFunction::readsLogicalClocks).isEmpty();
  }

  /// Returns a detailed English explanation if this condition is false, or else an empty string.
  public String explainUnmet(Snapshots snapshots) {
    return explainUnmet(snapshots, "en", true);
  }

  /// Explains why the condition is false. `language` is a language tag such as `de`.
  ///
  /// @param isDetailed whether to also say which updates are missing and what to do about it
  public String explainUnmet(Snapshots snapshots, String language, boolean isDetailed) {
    if (holds(snapshots)) {
      return "";
    }
    var explainer = new UnmetGoalExplainer(language, isDetailed);
    return snapshots.now().names().in(explainer.explain(term, new Evaluator(snapshots, "")));
  }

  private List<String> functions(Predicate<ClusterFunction> isWanted) {
    return found(part ->
            part instanceof Term.Call(var function, _) && isWanted.test(function)
                ? Stream.of(function.keyword())
                : Stream.empty())
        .stream()
        .sorted()
        .toList();
  }

  private Set<String> found(Function<Term, Stream<String>> names) {
    return all(term).flatMap(names).collect(Collectors.toUnmodifiableSet());
  }

  private static Stream<Term> all(Term term) {
    return Stream.concat(Stream.of(term), term.parts().stream().flatMap(Expression::all));
  }

  @Override
  public String toString() {
    return text;
  }
}
