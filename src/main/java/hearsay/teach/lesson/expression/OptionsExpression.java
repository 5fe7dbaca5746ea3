package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.Rule;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// An expression that computes a question's answer from the answer options, numbered from 1. If
/// `isOrder` is true, it yields a ranking of the options. Otherwise, it yields the number of the
/// first option that evaluates to true.
record OptionsExpression(boolean isOrder, List<Expression> options) implements Expression {
  OptionsExpression {
    options = List.copyOf(options);
  }

  @Override
  public String text() {
    return options.stream().map(Expression::text).collect(Collectors.joining("; "));
  }

  @Override
  public Value.Type type() {
    return isOrder ? Value.Type.RANKING : Value.Type.COUNT;
  }

  @Override
  public Value evaluate(Snapshots snapshots) {
    var numbers = IntStream.rangeClosed(1, options.size()).boxed();
    if (isOrder) {
      return new Value.Ranking(
          numbers.sorted(Comparator.comparing(number -> count(number, snapshots))).toList());
    }
    int first =
        numbers.filter(number -> options.get(number - 1).holds(snapshots)).findFirst().orElse(0);
    return new Value.Count(BigInteger.valueOf(first));
  }

  private BigInteger count(int number, Snapshots snapshots) {
    return options.get(number - 1).evaluate(snapshots) instanceof Value.Count(var count)
        ? count
        : BigInteger.ZERO;
  }

  @Override
  public boolean isConstant() {
    return options.stream().allMatch(Expression::isConstant);
  }

  @Override
  public Set<String> nodes() {
    return options.stream()
        .flatMap(option -> option.nodes().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public Set<String> snapshotNames() {
    return options.stream()
        .flatMap(option -> option.snapshotNames().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public List<String> functionsNotFor(Rule rule) {
    return options.stream()
        .flatMap(option -> option.functionsNotFor(rule).stream())
        .distinct()
        .toList();
  }

  @Override
  public boolean readsLogicalClocks() {
    return options.stream().anyMatch(Expression::readsLogicalClocks);
  }

  @Override
  public List<String> functionsOfHistory() {
    return options.stream()
        .flatMap(option -> option.functionsOfHistory().stream())
        .distinct()
        .toList();
  }

  @Override
  public String explainUnmet(Snapshots snapshots, String language, boolean isDetailed) {
    return "";
  }
}
