package hearsay.teach.lesson.expression;

import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Explanation;
import hearsay.journal.verdict.Verdict;
import java.math.BigInteger;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;

/// Explains to students why a condition is false.
///
/// @param language a language tag; untranslated texts fall back to English
/// @param isDetailed whether to also say which updates are missing and what to do about it
record UnmetGoalExplainer(String language, boolean isDetailed) {
  String explain(Term term, Evaluator evaluator) {
    return switch (term) {
      case Term.Junction(_, var parts) ->
          parts.stream()
              .filter(part -> !evaluator.holds(part))
              .findFirst()
              .map(part -> explain(part, evaluator))
              .orElse("");
      case Term.ForEvery(var part) ->
          evaluator
              .firstViolation(part)
              .map(node -> explain(part, node))
              .orElseGet(() -> format("nobody_runs"));
      case Term.At(var part, var moment) ->
          format("at", moment, explain(part, evaluator.at(moment)));
      case Term.Comparison comparison -> ofComparison(comparison, evaluator);
      case Term.Call(var function, var nodes) when function.type() == Value.Type.TRUTH ->
          NearMisses.of(function, evaluator.snapshots())
              .map(reason -> format(reason.key(), reason.arguments().toArray()))
              .orElseGet(() -> ofStatement(function, nodes, evaluator));
      case Term.Not(Term.Call(var function, var nodes)) ->
          format(key(function) + ".still", labels(nodes, evaluator));
      case Term.Options _ -> "";
      case Term.Call _,
          Term.Not _,
          Term.Constant _,
          Term.Every _,
          Term.Arithmetic _,
          Term.Extreme _ ->
          format("not_yet", term);
    };
  }

  private String ofStatement(ClusterFunction function, List<Term> nodes, Evaluator evaluator) {
    var waiting = evaluator.cluster().requests().waiting();
    if (function == ClusterFunction.SETTLED && !waiting.isEmpty()) {
      return format("waiting", waiting.size());
    }
    if (function.isClusterWide()) {
      return missingUpdates(evaluator.cluster(), List.of())
          .orElseGet(() -> format(state(evaluator.cluster())));
    }
    var statement = format(key(function) + ".not_yet", labels(nodes, evaluator));
    return function.dependsOnDelivery()
        ? withMissingUpdates(statement, evaluator.cluster(), evaluator.names(nodes))
        : statement;
  }

  private static Object[] labels(List<Term> arguments, Evaluator evaluator) {
    return arguments.stream().map(evaluator::evaluate).map(Value::label).toArray();
  }

  private static String state(ClusterSnapshot cluster) {
    return switch (Verdict.of(cluster)) {
      case Verdict.Converged _,
          Verdict.CartConverged _,
          Verdict.Spreading _,
          Verdict.AwaitingPeers _,
          Verdict.Partitioned _ ->
          "unfinished";
      case Verdict.Stuck _,
          Verdict.Full _,
          Verdict.Diverged _,
          Verdict.CartDiverged _,
          Verdict.CounterDiverged _,
          Verdict.MergeFailed _ ->
          "stuck";
      case Verdict.Stalled _ -> "stalled";
      case Verdict.Miscounted _ -> "miscounted";
      case Verdict.Overcounted _ -> "overcounted";
      case Verdict.HeldOnlyByCrashed _, Verdict.StoppedByError _ -> "held_by_crashed";
      case Verdict.AgreeButWrong _,
          Verdict.AgreeWithExternal _,
          Verdict.LostWithCrash _,
          Verdict.CartLostWithCrash _,
          Verdict.LostToAmnesia _ ->
          "lost_some";
      case Verdict.NoneRunning _, Verdict.NotChecked _ -> "nobody_runs";
      case Verdict.CartAnomaly _ -> "unexpected_cart";
    };
  }

  private String ofComparison(Term.Comparison comparison, Evaluator evaluator) {
    var sentence =
        describeActual(comparison.left(), evaluator)
            + " "
            + describeExpected(comparison, evaluator.evaluate(comparison.right()));
    return withMissingUpdates(sentence, evaluator.cluster(), relevantNodes(comparison, evaluator));
  }

  private String describeActual(Term term, Evaluator evaluator) {
    var value = evaluator.evaluate(term);
    if (!(term instanceof Term.Call(var function, var nodes))
        || !texts().containsKey(key(function))) {
      return format("found", term, value.label());
    }
    if (function == ClusterFunction.READ
        && !evaluator.holds(new Term.Call(ClusterFunction.ANSWERED, nodes))) {
      return ofStatement(ClusterFunction.ANSWERED, nodes, evaluator);
    }
    var parts = new ArrayList<Object>();
    parts.add(value instanceof Value.Count(var number) ? number : value.label());
    evaluator.names(nodes).forEach(node -> parts.add(evaluator.cluster().displayName(node)));
    return format(key(function), parts.toArray());
  }

  /// Describes the required value. Strict bounds become inclusive, so `> 0` reads "at least 1".
  private String describeExpected(Term.Comparison comparison, Value value) {
    var of = comparison.left();
    return switch (comparison.relation()) {
      case EQUAL -> format("equal", withUnit(of, number(value), value.label()));
      case DIFFERENT -> format("different", withUnit(of, number(value), value.label()));
      case LESS -> format("at_most", withUnit(of, number(value).subtract(BigInteger.ONE)));
      case AT_MOST -> format("at_most", withUnit(of, number(value)));
      case MORE -> format("at_least", withUnit(of, number(value).add(BigInteger.ONE)));
      case AT_LEAST -> format("at_least", withUnit(of, number(value)));
    };
  }

  private Object withUnit(Term of, BigInteger number) {
    return withUnit(of, number, number);
  }

  /// Adds a unit where a bare number could be mistaken for a counter value.
  private Object withUnit(Term of, BigInteger number, Object bare) {
    return of instanceof Term.Call(var function, _)
            && texts().containsKey(key(function) + ".wanted")
        ? format(key(function) + ".wanted", number)
        : bare;
  }

  private static BigInteger number(Value value) {
    return value instanceof Value.Count(var number) ? number : BigInteger.ZERO;
  }

  private static List<String> relevantNodes(Term term, Evaluator evaluator) {
    if (term instanceof Term.Call(var function, var nodes)) {
      return function.dependsOnDelivery() ? evaluator.names(nodes) : List.of("");
    }
    var all = new ArrayList<String>(List.of(""));
    if (!(term instanceof Term.At)) {
      term.parts().forEach(part -> all.addAll(relevantNodes(part, evaluator)));
    }
    return all;
  }

  private String withMissingUpdates(String sentence, ClusterSnapshot cluster, List<String> nodes) {
    return isDetailed
        ? missingUpdates(cluster, nodes).map(lack -> sentence + " " + lack).orElse(sentence)
        : sentence;
  }

  /// Describes the updates missing from any of `nodes`, or from any node if `nodes` is empty.
  private Optional<String> missingUpdates(ClusterSnapshot cluster, List<String> nodes) {
    return Explanation.of(cluster).missing().stream()
        .filter(lack -> nodes.isEmpty() || lack.nodes().stream().anyMatch(nodes::contains))
        .findFirst()
        .map(lack -> text(lack, cluster) + (isDetailed ? remedy(cluster) : ""));
  }

  private String text(Explanation.Missing lack, ClusterSnapshot cluster) {
    return format(
        isDetailed && cluster.rule().type().isCounter() ? "lack.told" : "lack",
        lack.nodes().size(),
        NodeNames.list(lack.nodes()),
        NodeNames.printable(lack.origin()),
        NodeNames.signed(lack.operations()));
  }

  private String remedy(ClusterSnapshot cluster) {
    return Verdict.of(cluster) instanceof Verdict.Partitioned(var heal, _) && !heal.isEmpty()
        ? " " + format("heal", NodeNames.links(heal))
        : "";
  }

  private static String key(ClusterFunction function) {
    return function.name().toLowerCase(Locale.ROOT);
  }

  private ResourceBundle texts() {
    return ResourceBundle.getBundle(
        "hearsay.teach.lesson.expression.shortfall", Locale.of(language));
  }

  private String format(String key, Object... parts) {
    return new MessageFormat(texts().getString(key), Locale.of(language)).format(parts);
  }
}
