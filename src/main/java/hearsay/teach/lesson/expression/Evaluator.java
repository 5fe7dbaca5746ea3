package hearsay.teach.lesson.expression;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The interpreter for [Term] trees. The `every` component names the node to which the quantifier
/// variable is bound, and is empty outside a quantifier.
record Evaluator(Snapshots snapshots, String every) {
  ClusterSnapshot cluster() {
    return snapshots.now();
  }

  Value evaluate(Term term) {
    return switch (term) {
      case Term.Constant(var value) -> value;
      case Term.Every _ -> new Value.Node(every);
      case Term.Call(var function, var nodes) -> function.evaluate(snapshots, names(nodes));
      case Term.Arithmetic(var sign, var left, var right) ->
          new Value.Count(calculated(sign, number(left), number(right)));
      case Term.Comparison(var relation, var left, var right) ->
          new Value.Bool(relation.holds(evaluate(left), evaluate(right)));
      case Term.Not(var part) -> new Value.Bool(!holds(part));
      case Term.Junction(boolean isAnd, var parts) ->
          new Value.Bool(
              isAnd ? parts.stream().allMatch(this::holds) : parts.stream().anyMatch(this::holds));
      case Term.At(var part, var moment) -> at(moment).evaluate(part);
      case Term.ForEvery(var part) ->
          new Value.Bool(!cluster().running().isEmpty() && firstViolation(part).isEmpty());
      case Term.Extreme(boolean isHighest, var measure) -> extreme(isHighest, measure);
      case Term.Options(boolean isOrder, var options) -> answer(isOrder, options);
    };
  }

  boolean holds(Term term) {
    return evaluate(term) instanceof Value.Bool(boolean isTrue) && isTrue;
  }

  /// Returns an evaluator for the named snapshot, or for an empty cluster if the name is unknown.
  Evaluator at(String moment) {
    return new Evaluator(
        snapshots.at(snapshots.remembered().getOrDefault(moment, ClusterSnapshot.EMPTY)), every);
  }

  /// Finds the first running node for which the term is false, and returns an evaluator in which
  /// `every` is bound to that node. Returns empty if there is no such node.
  Optional<Evaluator> firstViolation(Term term) {
    return cluster().running().stream()
        .map(this::with)
        .filter(each -> !each.holds(term))
        .findFirst();
  }

  private Evaluator with(NodeSnapshot node) {
    return new Evaluator(snapshots, node.name());
  }

  /// Returns the names of the nodes and the keywords of the items.
  List<String> names(List<Term> arguments) {
    return arguments.stream()
        .map(this::evaluate)
        .map(value -> value instanceof Value.Node(var name) ? name : value.text())
        .toList();
  }

  private Value answer(boolean isOrder, List<Term> options) {
    var numbers = IntStream.rangeClosed(1, options.size()).boxed();
    return isOrder
        ? new Value.Ranking(
            numbers.sorted(Comparator.comparing(it -> number(options.get(it - 1)))).toList())
        : ClusterQueries.count(
            numbers.filter(it -> holds(options.get(it - 1))).findFirst().orElse(0));
  }

  private Value extreme(boolean isHighest, Term measure) {
    var order = Comparator.comparing((Evaluator each) -> each.number(measure));
    return new Value.Node(
        cluster().running().stream()
            .map(this::with)
            .min(isHighest ? order.reversed() : order)
            .map(Evaluator::every)
            .orElse(""));
  }

  private BigInteger number(Term term) {
    return evaluate(term) instanceof Value.Count(var number) ? number : BigInteger.ZERO;
  }

  private static BigInteger calculated(String sign, BigInteger left, BigInteger right) {
    return switch (sign) {
      case "+" -> left.add(right);
      case "-" -> left.subtract(right);
      default -> left.multiply(right);
    };
  }
}
