package hearsay.engine.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Handling.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class DeliveryBufferTest {
  private static final ActorId N1 = new ActorId("n1", 1);

  /// Plays updates and arrivals on one buffer for each node.
  private static final class Nodes {
    final Map<String, DeliveryBuffer> buffers = new HashMap<>();
    final Map<String, StampedOperation> messages = new HashMap<>();
    final Map<StampedOperation, String> names = new HashMap<>();
    final List<Handling> atN3 = new ArrayList<>();

    Nodes(DeliveryOrder order, String story) {
      List.of("n1", "n2", "n3").forEach(node -> buffers.put(node, DeliveryBuffer.empty(order)));
      for (var step : story.split(" ", -1)) {
        var left = step.substring(0, 2);
        var right = step.substring(step.length() - 2);
        if (left.startsWith("m")) {
          receive(right, messages.get(left));
        } else {
          int amount = Integer.parseInt(step.substring(2, step.indexOf('>')));
          var operation = buffers.get(left).stamp(new ActorId(left, 1), amount);
          messages.put(right, operation);
          names.put(operation, right);
          receive(left, operation);
        }
      }
    }

    private void receive(String node, StampedOperation operation) {
      var result = buffers.get(node).receive(operation);
      buffers.put(node, result.buffer());
      if (node.equals("n3")) {
        atN3.addAll(result.handled());
      }
    }

    List<String> events() {
      return atN3.stream().map(it -> it.outcome() + " " + names.get(it.operation())).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("hearsay.engine.crdt.DeliveryStories#all")
  void storyGivesTheTextbookResult(String story, DeliveryOrder order, String expected) {
    var nodes = new Nodes(order, story);

    int value =
        nodes.atN3.stream()
            .filter(Handling::isApplied)
            .mapToInt(it -> it.operation().amount())
            .sum();
    var buffered = nodes.buffers.get("n3").buffered().stream().map(nodes.names::get).toList();
    assertThat(value + " " + buffered).isEqualTo(expected);
  }

  @Test
  void bufferIsSearchedAgainAfterEachDelivery() {
    var nodes =
        new Nodes(DeliveryOrder.CAUSAL, "n1+1>m1 m1>n2 n2+1>m2 m2>n1 n1+1>m3 m3>n3 m2>n3 m1>n3");

    assertThat(nodes.events())
        .containsExactly(
            "BUFFERED m3", "BUFFERED m2", "DELIVERED m1", "RELEASED m2", "RELEASED m3");
  }

  @ParameterizedTest
  @EnumSource(names = {"FIFO", "CAUSAL"})
  void duplicateOfABufferedOperationIsDiscarded(DeliveryOrder order) {
    var nodes = new Nodes(order, "n1+1>m1 n1+1>m2 m2>n3 m2>n3 m1>n3");

    assertThat(nodes.events())
        .containsExactly("BUFFERED m2", "DISCARDED m2", "DELIVERED m1", "RELEASED m2");
  }

  @Test
  void fullBufferRejectsEarlyOperationsButStillDeliversTheNextOne() {
    var buffer = DeliveryBuffer.empty(DeliveryOrder.FIFO);
    for (int number = 2; number < 2 + DeliveryBuffer.MAX_BUFFERED; number++) {
      buffer = buffer.receive(numbered(number)).buffer();
    }

    var overflow = buffer.receive(numbered(2 + DeliveryBuffer.MAX_BUFFERED));
    var emptied = buffer.receive(numbered(1)).buffer();

    assertThat(overflow.buffer()).isEqualTo(buffer);
    assertThat(overflow.handled())
        .extracting(Handling::outcome)
        .containsExactly(Outcome.OVERFLOWED);
    assertThat(emptied.buffered()).isEmpty();
    assertThat(emptied.delivered(N1)).isEqualTo(1 + DeliveryBuffer.MAX_BUFFERED);
  }

  private static StampedOperation numbered(int number) {
    return new StampedOperation(N1, 1, PnCounter.empty().plus(N1, number, 0));
  }
}
