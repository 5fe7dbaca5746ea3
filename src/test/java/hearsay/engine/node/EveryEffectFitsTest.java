package hearsay.engine.node;

import static hearsay.engine.node.Nodes.INTERVAL;
import static hearsay.engine.node.Nodes.actor;
import static hearsay.engine.node.Nodes.address;
import static hearsay.engine.node.Nodes.addresses;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.FrameDecoder;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.StateDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Whatever legal frames bring, a node says only what others can read: as many actors as a state
/// may have, with the longest names and the largest totals, in any order of events.
@Tag("long")
class EveryEffectFitsTest {
  private static final int EVENTS = Integer.getInteger("hearsay.events", 12);

  /// So many entries or actors with names of 255 bytes fill a frame, whatever their totals.
  private static final int MOST_LONG = 3_700;

  /// The same of actors with the smallest totals: when such news is passed on with totals that grew
  /// otherwise, it takes more room than it came with.
  private static final int MOST_LONG_SMALL = 3_940;

  private Random random = new Random();
  private List<ActorId> names = List.of();

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void everyMessageThatANodeSendsFitsInAFrameAndComesBack(long seed) {
    random = new Random(seed);
    names = names(seed % 3 == 0 ? "x" : "x".repeat(ActorId.MAX_NAME_BYTES));
    var core = Nodes.node(Rule.PN, 5);

    long nowNanos = 0;
    for (int i = 0; i < EVENTS; i++) {
      nowNanos += random.nextLong(INTERVAL);
      var event = event(core);
      @Nullable Message last = null;
      for (var send : Nodes.sends(core.step(event, nowNanos))) {
        if (send.message() != last) {
          last = send.message();
          assertComesBack(last, "seed %d, event %d".formatted(seed, i));
        }
      }
    }
  }

  private static void assertComesBack(Message message, String when) {
    var frame = new Frame(address(1), message);
    var bytes = Codec.encode(frame);
    var back = new ArrayList<Frame>();
    new FrameDecoder().feed(bytes, 0, bytes.length, back::add);
    assertThat(back.equals(List.of(frame))).as(when).isTrue();
  }

  private static List<ActorId> names(String name) {
    var names = new ArrayList<>(List.of(actor(1), actor(2)));
    IntStream.range(0, ActorLimit.MAX_ACTORS).forEach(i -> names.add(new ActorId(name, i)));
    return names;
  }

  private Event event(NodeCore core) {
    var peer = address(2 + random.nextInt(6));
    return switch (random.nextInt(12)) {
      case 0 -> new Event.Operate(random.nextInt(3), random.nextInt(3));
      case 1 -> new Event.Tick();
      case 2 -> new Event.PeerUnreachable(peer, "refused");
      case 3 -> new Event.LinkOpened(peer);
      case 4 -> new Event.PeersForgotten(List.of(peer));
      case 5 -> new Event.PeersLearned(addresses(2, 7));
      default -> new Event.FrameReceived(peer, message(core));
    };
  }

  private Message message(NodeCore core) {
    return switch (random.nextInt(8)) {
      case 0 -> new Message.Digest(StateDigest.of(actor(2), entries()));
      case 1 -> new Message.DigestAck(StateDigest.of(core.actor(), core.state().asCounter()));
      case 2 -> new Message.Request(null, null, PnCounter.empty());
      case 3 -> new Message.Request(null, null, entries());
      case 4 -> new Message.State(entries());
      case 5 -> new Message.Prune(some(MOST_LONG));
      case 6 -> new Message.Graft(some(MOST_LONG));
      default -> new Message.Delta(entries());
    };
  }

  private PnCounter entries() {
    return switch (random.nextInt(4)) {
      case 0 -> entries(MOST_LONG, Tally.MAX, 0);
      case 1 -> entries(MOST_LONG, 0, Tally.MAX);
      default -> entries(MOST_LONG_SMALL, 1 + random.nextInt(100), 0);
    };
  }

  private PnCounter entries(int most, long increments, long decrements) {
    var entries = new PnCounterBuilder(most);
    some(most).forEach(actor -> entries.add(actor, increments, decrements));
    return entries.build();
  }

  /// Some neighbours among all names, mostly as many as fit.
  private List<ActorId> some(int most) {
    int size = random.nextInt(4) == 0 ? random.nextInt(most) : most;
    int from = random.nextInt(3) * MOST_LONG_SMALL;
    return names.subList(from, from + size);
  }
}
