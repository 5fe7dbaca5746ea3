package hearsay.verify.simulation.scale;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.Effect;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A contiguous range of simulated nodes. A hop depends only on the messages of the previous hop,
/// so shards can run in parallel.
final class Shard {
  /// The maximum number of nodes per shard. Small shards balance the load across threads and allow
  /// a simulation to be cancelled promptly.
  static final int MAX_NODES = 5_000;

  private static final Event TICK = new Event.Tick();

  private final int first;
  private final Addresses addresses;
  private final SplittableRandom random;

  /// The shard's nodes, with null for each killed node.
  private final @Nullable NodeCore[] cores;

  private final long[] wakeNanos;

  /// Messages sent in this hop and the previous one, indexed by destination shard.
  private List<FrameBatch> sent;

  private List<FrameBatch> sentBefore;
  private Traffic traffic = new Traffic();
  private long nowNanos;

  Shard(int first, int nodes, int shards, Addresses addresses, SplittableRandom random) {
    this.first = first;
    this.addresses = addresses;
    this.random = random;
    cores = new NodeCore[nodes];
    wakeNanos = new long[nodes];
    sent = batches(shards);
    sentBefore = batches(shards);
  }

  private static List<FrameBatch> batches(int shards) {
    return Stream.generate(FrameBatch::new).limit(shards).toList();
  }

  void start(PeerGraph graph) {
    for (int node = first; node < first + cores.length; node++) {
      var actor = new ActorId("n" + (node + 1), random.nextLong());
      var settings = NodeSettings.of(actor, addresses.of(node), Rule.PN);
      var core = new NodeCore(settings, random.split(), nowNanos);
      cores[node - first] = core;
      var known = Arrays.stream(graph.of(node)).mapToObj(addresses::of).toList();
      step(node, core, new Event.PeersLearned(known));
    }
  }

  ActorId actor(int node) {
    return core(node).actor();
  }

  /// Kills a node and returns whether it was alive.
  boolean kill(int node) {
    boolean wasAlive = cores[node - first] != null;
    cores[node - first] = null;
    return wasAlive;
  }

  void operate(int node) {
    step(node, core(node), new Event.Operate(1, 0));
  }

  private NodeCore core(int node) {
    return Objects.requireNonNull(cores[node - first], "the node must be running");
  }

  Traffic traffic() {
    return traffic;
  }

  void resetTraffic() {
    traffic = new Traffic();
  }

  /// Swaps the message buffers. Must be called on every shard before any shard runs [#hop].
  void beginHop(long atNanos) {
    nowNanos = atNanos;
    var arriving = sent;
    sent = sentBefore;
    sentBefore = arriving;
  }

  void hop(List<Shard> all, DeliveryTracker tracker) {
    int own = first / MAX_NODES;
    var batches = all.stream().map(shard -> shard.sentBefore.get(own)).toList();
    var arrived = new Delivery(batches, first, cores.length);
    for (int node = first; node < first + cores.length; node++) {
      var core = cores[node - first];
      if (core != null && wakeNanos[node - first] <= nowNanos) {
        step(node, core, TICK);
      }
      arrived.to(node, (sender, receiver, message) -> receive(sender, receiver, message, tracker));
    }
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged state is the same instance
  private void receive(
      int sender, int receiver, @Nullable Message message, DeliveryTracker tracker) {
    var core = cores[receiver - first];
    if (core == null) {
      if (message != null) {
        sent.get(sender / MAX_NODES).add(/* sender= */ receiver, /* receiver= */ sender, null);
      }
    } else if (message == null) {
      step(receiver, core, new Event.PeerUnreachable(addresses.of(sender), "nobody listens there"));
    } else {
      var before = core.state();
      step(receiver, core, new Event.FrameReceived(addresses.of(sender), message));
      if (core.state() != before) {
        tracker.stateChanged(receiver, sender, core.state().asCounter());
      }
    }
  }

  private void step(int node, NodeCore core, Event event) {
    for (var effect : core.step(event, nowNanos)) {
      if (effect instanceof Effect.Send(var to, var message)) {
        int receiver = Addresses.node(to);
        sent.get(receiver / MAX_NODES).add(node, receiver, message);
        traffic.add(new Frame(addresses.of(node), message));
      }
    }
    wakeNanos[node - first] = core.nextWakeNanos();
  }

  /// The messages of one hop, sorted by receiver. Sorting improves cache locality, which halves the
  /// time to flood a million nodes.
  private static final class Delivery {
    private final int first;

    /// The offset of each receiver's first message. The last element is the total number of
    /// messages.
    private final int[] starts;

    private final int[] senders;
    private final @Nullable Message[] messages;

    /// Moves the messages out of the batches and sorts them. `first` is the lowest receiver index.
    Delivery(List<FrameBatch> batches, int first, int nodes) {
      this.first = first;
      starts = new int[nodes + 1];
      for (var batch : batches) {
        batch.forEach((_, receiver, _) -> starts[receiver - first + 1]++);
      }
      for (int i = 0; i < nodes; i++) {
        starts[i + 1] += starts[i];
      }
      senders = new int[starts[nodes]];
      messages = new Message[starts[nodes]];
      var next = starts.clone();
      for (var batch : batches) {
        batch.forEach((sender, receiver, message) -> {
          int place = next[receiver - first]++;
          senders[place] = sender;
          messages[place] = message;
        });
        batch.clear();
      }
    }

    void to(int receiver, FrameBatch.Reader reader) {
      for (int i = starts[receiver - first]; i < starts[receiver - first + 1]; i++) {
        reader.read(senders[i], receiver, messages[i]);
      }
    }
  }

  /// The messages that arrive in the same hop, in the order in which they were sent. They are
  /// stored in parallel arrays to save memory.
  static final class FrameBatch {
    private int[] senders = new int[16];
    private int[] receivers = new int[16];
    private @Nullable Message[] messages = new Message[16];
    private int size;

    /// Consumer of messages. A null message means that `sender` was unreachable.
    interface Reader {
      void read(int sender, int receiver, @Nullable Message message);
    }

    void add(int sender, int receiver, @Nullable Message message) {
      if (size == senders.length) {
        senders = Arrays.copyOf(senders, 2 * size);
        receivers = Arrays.copyOf(receivers, 2 * size);
        messages = Arrays.copyOf(messages, 2 * size);
      }
      senders[size] = sender;
      receivers[size] = receiver;
      messages[size++] = message;
    }

    void forEach(Reader reader) {
      for (int i = 0; i < size; i++) {
        reader.read(senders[i], receivers[i], messages[i]);
      }
    }

    void clear() {
      Arrays.fill(messages, 0, size, null);
      size = 0;
    }
  }
}
