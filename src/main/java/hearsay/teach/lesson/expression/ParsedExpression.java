package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.Rule;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An expression's source text and syntax tree.
record ParsedExpression(String text, Term term) implements Expression {
  @Override
  public Value.Type type() {
    return term.type();
  }

  @Override
  public Value evaluate(Snapshots snapshots) {
    return new Evaluator(snapshots, "").evaluate(term);
  }

  @Override
  public boolean isConstant() {
    return term.isConstant();
  }

  @Override
  public Set<String> nodes() {
    return found(
        part ->
            part instanceof Term.Constant(Value.Node(var name)) ? Stream.of(name) : Stream.empty());
  }

  @Override
  public Set<String> snapshotNames() {
    return found(
        part -> part instanceof Term.At(_, var moment) ? Stream.of(moment) : Stream.empty());
  }

  @Override
  public List<String> functionsNotFor(Rule rule) {
    return functions(function -> !function.appliesTo(rule));
  }

  @Override
  public List<String> functionsOfHistory() {
    return functions(ClusterFunction::needsHistory);
  }

  @Override
  public boolean readsLogicalClocks() {
    return !functions(ClusterFunction::readsLogicalClocks).isEmpty();
  }

  private List<String> functions(Predicate<ClusterFunction> isWanted) {
    return found(
            part ->
                part instanceof Term.Call(var function, _) && isWanted.test(function)
                    ? Stream.of(function.keyword())
                    : Stream.empty())
        .stream()
        .sorted()
        .toList();
  }

  @Override
  public String explainUnmet(Snapshots snapshots, String language, boolean isDetailed) {
    return holds(snapshots)
        ? ""
        : new UnmetGoalExplainer(language, isDetailed).explain(term, new Evaluator(snapshots, ""));
  }

  private Set<String> found(Function<Term, Stream<String>> names) {
    return all(term).flatMap(names).collect(Collectors.toUnmodifiableSet());
  }

  private static Stream<Term> all(Term term) {
    return Stream.concat(Stream.of(term), term.parts().stream().flatMap(ParsedExpression::all));
  }

  @Override
  public String toString() {
    return text;
  }
}
