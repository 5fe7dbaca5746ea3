package hearsay.teach.practice;

import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.rule.CartRules;
import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.expression.Value;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The solvers for the labels that only a teacher's story has.
final class StorySolvers {
  private StorySolvers() {}

  /// Returns empty if no rule can be stated for these labels.
  ///
  /// @param labels versions or states, for which `rule` has no [PracticeTopic]
  static Optional<Solver<?>> of(EventLabels labels, Rule rule, Vectors nodes) {
    boolean isVersion = labels == EventLabels.VERSION;
    var order = rule.deliveryOrder().orElse(null);
    return Optional.ofNullable(
        switch (rule.type()) {
          case PN ->
              order == null
                  ? new CounterVersions(new MergeSolver(nodes))
                  : new DeliveredValues(new BufferSolver(nodes, order));
          case VERSIONED -> isVersion ? null : new VersionedValues();
          case CART -> rule.isCustom() ? null : new CartItems(nodes, rule);
          case CUSTOM_COUNTER -> null;
        });
  }

  /// The versions of a PN-counter, which spread like its entries.
  private record CounterVersions(MergeSolver counter) implements Solver<MergeSolver.State> {
    @Override
    public MergeSolver.State start() {
      return counter.start();
    }

    @Override
    public MergeSolver.State next(
        Event event, MergeSolver.State own, MergeSolver.@Nullable State message) {
      return counter.next(event, own, message, _ -> new Tally(1, 0));
    }

    @Override
    public Value answer(MergeSolver.State state) {
      return counter.nodes().value(state.entries());
    }

    @Override
    public void rules(List<Event> events, Consumer<String> keys) {
      keys.accept("counter_version");
      MergeSolver.messageRules(events, keys);
    }
  }

  private record CartItems(Vectors nodes, Rule rule) implements Solver<CartNode> {
    @Override
    public CartNode start() {
      return CartNode.empty(CartRules.unencoded(rule));
    }

    @Override
    public CartNode next(Event event, CartNode own, @Nullable CartNode message) {
      return own.next(CartRules.unencoded(rule), nodes, event, message);
    }

    @Override
    public Value answer(CartNode state) {
      return new Value.Cart(state.items());
    }

    @Override
    public void rules(List<Event> events, Consumer<String> keys) {
      keys.accept(rule.keyword());
      var times = events.stream().filter(it -> it.update() != null).map(Event::timeMillis).toList();
      if (rule.usesClocks() && Set.copyOf(times).size() < times.size()) {
        keys.accept("equal_times");
      }
    }
  }

  private record VersionedValues() implements Solver<VersionedCounter> {
    @Override
    public VersionedCounter start() {
      return VersionedCounter.ZERO;
    }

    @Override
    public VersionedCounter next(
        Event event, VersionedCounter own, @Nullable VersionedCounter message) {
      if (event.update() instanceof Operation.OnCounter update) {
        int amount = Math.toIntExact(update.signedAmount());
        return new VersionedCounter(own.versionBits() + Math.abs(amount), own.counter() + amount);
      }
      return message != null && own.adopts(message) ? message : own;
    }

    @Override
    public Value answer(VersionedCounter state) {
      return new Value.Count(state.value());
    }

    @Override
    public void rules(List<Event> events, Consumer<String> keys) {
      keys.accept("versioned");
    }
  }

  private record Delivered(DeliveryBuffer.Result buffer, long sum) {}

  /// The values of the operation-based counter.
  private record DeliveredValues(BufferSolver buffers) implements Solver<Delivered> {
    @Override
    public Delivered start() {
      return new Delivered(buffers.start(), 0);
    }

    @Override
    public Delivered next(Event event, Delivered own, @Nullable Delivered message) {
      var next = buffers.next(event, own.buffer, message == null ? null : message.buffer);
      var applied = next.handled().stream().filter(Handling::isApplied);
      return new Delivered(next, own.sum + applied.mapToLong(it -> it.operation().amount()).sum());
    }

    @Override
    public Value answer(Delivered state) {
      return new Value.Count(BigInteger.valueOf(state.sum));
    }

    @Override
    public void rules(List<Event> events, Consumer<String> keys) {
      keys.accept("delivered_value");
      buffers.rules(events, keys);
    }
  }
}
