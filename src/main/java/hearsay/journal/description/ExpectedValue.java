package hearsay.journal.description;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.event.CartNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import java.math.BigInteger;
import java.util.function.Function;

/// What a state should show for the updates that it has seen: their total, or the expected cart.
///
/// @param isMet whether it does; the texts of two large numbers can be equal although they differ
public record ExpectedValue(String text, boolean isMet) {
  public static ExpectedValue of(
      ClusterSnapshot snapshot, ReplicaState state, Function<BigInteger, String> format) {
    return switch (state) {
      case CounterState counter -> {
        var total = counter.history().value();
        yield new ExpectedValue(format.apply(total), total.equals(counter.value()));
      }
      case CartState cart -> {
        var expected = ExpectedCart.compare(snapshot, cart);
        yield new ExpectedValue(CartNames.items(expected.items()), expected.isMet());
      }
    };
  }
}
