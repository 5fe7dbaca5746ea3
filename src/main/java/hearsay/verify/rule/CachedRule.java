package hearsay.verify.rule;

import hearsay.engine.crdt.Update;
import hearsay.engine.rule.MergeRule;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/// A built-in rule that remembers its results, because a search meets the same states repeatedly.
class CachedRule<S, V> implements Subject<S> {
  /// A cache that reaches this size is emptied.
  private static final int MAX_ENTRIES = 200_000;

  private record Arguments(Object first, Object second) {}

  private final MergeRule<S, V> rule;
  private final Function<V, Value> shown;
  private final Meaning meaning;
  private final Function<S, String> describer;
  private final Map<Arguments, S> results = new HashMap<>();
  private final Map<S, Value> values = new HashMap<>();

  /// One instance of each state, which saves memory and makes most comparisons trivial.
  private final Map<S, S> states = new HashMap<>();

  CachedRule(
      MergeRule<S, V> rule,
      Function<V, Value> shown,
      Meaning meaning,
      Function<S, String> describer) {
    this.rule = rule;
    this.shown = shown;
    this.meaning = meaning;
    this.describer = describer;
  }

  @Override
  public Meaning meaning() {
    return meaning;
  }

  @Override
  public String text(S state) {
    return describer.apply(state);
  }

  @Override
  public S empty() {
    return rule.empty();
  }

  @Override
  public S apply(S state, Update update) {
    return cached(results, new Arguments(state, update), _ -> shared(rule.apply(state, update)));
  }

  @Override
  public S merge(S own, S other) {
    return cached(results, new Arguments(own, other), _ -> shared(rule.merge(own, other)));
  }

  @Override
  public Value value(S state) {
    return cached(values, state, _ -> shown.apply(rule.value(state)));
  }

  private S shared(S state) {
    return cached(states, state, _ -> state);
  }

  private static <K, R> R cached(Map<K, R> cache, K key, Function<K, R> compute) {
    if (cache.size() >= MAX_ENTRIES) {
      cache.clear();
    }
    return cache.computeIfAbsent(key, compute);
  }
}
