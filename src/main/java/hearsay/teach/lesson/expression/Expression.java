package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.Rule;
import java.util.List;
import java.util.Set;

/// A parsed and type-checked query on the state of a cluster.
public interface Expression {
  /// The condition that is always true, used by pages that have nothing to wait for.
  Expression ALWAYS = parse("1 = 1");

  /// The condition that every update has been delivered to all reachable nodes.
  Expression SETTLED = parse("settled");

  /// Parses an expression, or throws a [hearsay.story.syntax.SyntaxException].
  static Expression parse(String text) {
    return new ParsedExpression(text, new ExpressionParser(text).parse());
  }

  /// Returns an expression that yields the one-based index of the first true condition. The
  /// expression yields 0 if no condition is true.
  static Expression choice(List<Expression> conditions) {
    return new OptionsExpression(false, conditions);
  }

  /// Returns an expression that yields the one-based indices of `counts`, sorted by ascending
  /// count.
  static Expression order(List<Expression> counts) {
    return new OptionsExpression(true, counts);
  }

  String text();

  Value.Type type();

  /// Evaluates the expression. Evaluation never fails.
  Value evaluate(Snapshots snapshots);

  /// Whether the expression has the same value in every cluster state.
  boolean isConstant();

  Set<String> nodes();

  Set<String> snapshotNames();

  /// Returns the names of the expression's functions that have no meaning for a rule.
  List<String> functionsNotFor(Rule rule);

  /// Returns the names of the expression's functions that depend on the run's history.
  List<String> functionsOfHistory();

  /// Whether the expression depends on Lamport or vector clocks.
  boolean readsLogicalClocks();

  default boolean holds(Snapshots snapshots) {
    return evaluate(snapshots) instanceof Value.Bool(boolean isTrue) && isTrue;
  }

  /// Returns a detailed English explanation if this condition is false, or else an empty string.
  default String explainUnmet(Snapshots snapshots) {
    return explainUnmet(snapshots, "en", true);
  }

  /// Explains why the condition is false. `language` is a language tag such as `de`.
  ///
  /// @param isDetailed whether to also say which updates are missing and what to do about it
  String explainUnmet(Snapshots snapshots, String language, boolean isDetailed);
}
