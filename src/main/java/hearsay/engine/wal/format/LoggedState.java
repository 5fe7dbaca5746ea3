package hearsay.engine.wal.format;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The state obtained by applying log records in order. It is used both when writing a log and when
/// recovering one. Not thread-safe.
public final class LoggedState {
  private static final class Totals {
    private long increments;
    private long decrements;
  }

  private final Rule rule;
  private final Map<ActorId, Totals> entries = new HashMap<>();
  private VersionedCounter versioned = VersionedCounter.ZERO;
  private @Nullable ActorId own;

  public LoggedState(Rule rule) {
    this.rule = rule;
  }

  public Rule rule() {
    return rule;
  }

  /// Returns the node's own replica ID, or empty for a new or repaired log.
  public Optional<ActorId> actor() {
    return Optional.ofNullable(own);
  }

  public CounterState state() {
    return switch (rule.type()) {
      case PN -> sorted();
      case VERSIONED -> versioned;
      case CART, CUSTOM_COUNTER -> throw Feature.LOG.refused();
    };
  }

  /// Replaces the whole state with a snapshot. `actor` is null if the node needs a new replica ID.
  public void replace(@Nullable ActorId actor, CounterState whole) {
    clear();
    own = actor;
    putAll(whole);
  }

  /// Applies a change record, which replaces only the entries that it contains.
  public void put(ActorId actor, CounterState changed) {
    own = actor;
    putAll(changed);
  }

  void clear() {
    entries.clear();
    versioned = VersionedCounter.ZERO;
    own = null;
  }

  void own(@Nullable ActorId actor) {
    own = actor;
  }

  void put(ActorId actor, long increments, long decrements) {
    var totals = entries.computeIfAbsent(actor, absent -> new Totals());
    totals.increments = increments;
    totals.decrements = decrements;
  }

  void put(VersionedCounter state) {
    versioned = state;
  }

  private void putAll(CounterState state) {
    require(state.rule().equals(rule), "the state has the wrong counter type");
    switch (state) {
      case PnCounter counter -> {
        for (int i = 0; i < counter.size(); i++) {
          put(counter.actorAt(i), counter.incrementsAt(i), counter.decrementsAt(i));
        }
      }
      case VersionedCounter counter -> put(counter);
      case CustomCounterState _ -> throw Feature.LOG.refused();
    }
  }

  private PnCounter sorted() {
    var builder = new PnCounterBuilder(entries.size());
    entries.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .forEach(entry ->
            builder.add(entry.getKey(), entry.getValue().increments, entry.getValue().decrements));
    return builder.build();
  }
}
