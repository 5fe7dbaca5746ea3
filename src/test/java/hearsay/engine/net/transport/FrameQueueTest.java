package hearsay.engine.net.transport;

import static hearsay.engine.net.transport.TransportContract.message;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.protocol.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FrameQueueTest {
  private final SendQueueBudget waiting = new SendQueueBudget();
  private final List<Message> lost = new ArrayList<>();
  private final FrameQueue queue = newQueue();

  private FrameQueue newQueue() {
    return new FrameQueue(waiting, lost::add);
  }

  private static Message large(int actors) {
    return new Message.Graft(
        IntStream.range(0, actors).mapToObj(i -> new ActorId("a", i)).toList());
  }

  @Test
  void handsOutInTheOrderOfComing() {
    queue.add(message(1), true);
    queue.add(message(2), true);

    assertThat(queue.poll()).isEqualTo(message(1));
    assertThat(queue.poll()).isEqualTo(message(2));
    assertThat(queue.poll()).isNull();
    assertThat(queue.isEmpty()).isTrue();
    assertThat(lost).isEmpty();
  }

  @Test
  void givesUpTheOldestForTheNewest() {
    for (var i = 1; i <= FrameQueue.MAX_FRAMES; i++) {
      queue.add(message(i), true);
    }

    queue.add(message(9_999), true);

    assertThat(lost).containsExactly(message(1));
    assertThat(queue.poll()).isEqualTo(message(2));
  }

  @Test
  void holdsNoMoreForOnePeerThanItsBoundHoweverMuchRoomThereIs() {
    for (var i = 0; i < 100; i++) {
      queue.add(large(2_000), true);
    }

    assertThat(waiting.sum())
        .isBetween(SendQueueBudget.MAX_PEER_BYTES / 2, SendQueueBudget.MAX_PEER_BYTES);
  }

  @Test
  void countsTheNamesThatOnlyAWaitingPruneKeeps() {
    var name = "x".repeat(ActorId.MAX_NAME_BYTES);
    var actors = IntStream.range(0, 100).mapToObj(i -> new ActorId(name, i)).toList();

    queue.add(new Message.Prune(actors), true);

    assertThat(waiting.sum()).isGreaterThan(100L * ActorId.MAX_NAME_BYTES);
  }

  @Test
  void holdsNoMoreForAllPeersTogetherThanTheirBoundAndLeavesRoomForOneMore() {
    var random = new SplittableRandom(1);
    var page = large(2_000);
    var queues = IntStream.range(0, 1_000).mapToObj(i -> newQueue()).toList();

    for (var i = 0; i < 20_000; i++) {
      queues.get(random.nextInt(queues.size())).add(page, false);
      assertThat(waiting.sum()).isLessThanOrEqualTo(SendQueueBudget.MAX_BYTES);
    }
    queue.add(message(1), false);
    assertThat(queue.poll()).isEqualTo(message(1));
    queue.add(page, true);
    assertThat(queue.poll()).isSameAs(page);

    queues.forEach(other -> {
      while (!other.isEmpty()) {
        other.poll();
      }
    });
    assertThat(waiting.sum()).isZero();
  }
}
