package hearsay.verify.maelstrom;

import hearsay.base.text.Printable;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.MalformedJsonException;
import hearsay.engine.net.transport.Clock;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.wal.WalException;
import hearsay.engine.wal.WriteAheadLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A node for Maelstrom's *pn-counter* and *g-counter* workloads, serving `init`, `add` and `read`.
/// Thread-safe; output lines are written one at a time.
public final class MaelstromNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MaelstromNode.class);

  /// A placeholder for the port in peer addresses. Maelstrom identifies nodes by name and has no
  /// ports.
  private static final int PORT = 1;

  private final MaelstromSettings settings;
  private final Function<String, @Nullable WriteAheadLog> logs;
  private final Clock clock;
  private final RandomGenerator random;
  private final Consumer<String> out;
  private @Nullable Replica replica;

  /// Peers that have not been passed to the replica yet.
  private List<PeerAddress> peers = List.of();

  private Clock.@Nullable Timer timer;

  /// Creates a node that waits for `init`.
  ///
  /// @param logs opens the named node's write-ahead log, or returns null for no log
  /// @param out receives output lines without line terminators
  public MaelstromNode(
      MaelstromSettings settings,
      Function<String, @Nullable WriteAheadLog> logs,
      Clock clock,
      RandomGenerator random,
      Consumer<String> out) {
    this.settings = settings;
    this.logs = logs;
    this.clock = clock;
    this.random = random;
    this.out = out;
  }

  /// Handles one input line. If a message is invalid and no error reply can be sent, it is logged
  /// and ignored.
  public synchronized void receive(String line) {
    try {
      receive(Envelope.parse(line));
    } catch (MalformedJsonException e) {
      LOG.warn("ignoring an invalid message: {}: {}", e.getMessage(), Printable.shortened(line));
    }
    rearm();
  }

  /// Shuts down gracefully, preserving acknowledged operations in the log.
  @Override
  public synchronized void close() {
    if (timer != null) {
      timer.cancel();
    }
    if (replica != null) {
      replica.close();
    }
  }

  private void receive(Envelope message) {
    if (replica != null && !replica.hasName(message.destination())) {
      // An error reply would claim that nothing happened, but the addressed node may have acted.
      LOG.warn(
          "ignoring {} from {} because it is addressed to {}",
          message.type(),
          message.source(),
          message.destination());
      return;
    }
    try {
      var answer = answer(message);
      if (answer != null && !message.id().isMissingNode()) {
        out.accept(message.reply(answer).line());
      }
    } catch (RefusedRequestException e) {
      if (message.id().isMissingNode()) {
        LOG.warn("{} from {}: {}", message.type(), message.source(), e.getMessage());
        return;
      }
      var error =
          Json.object()
              .put("type", "error")
              .put("code", e.code().number)
              .put("text", e.getMessage());
      out.accept(message.reply(error).line());
    }
  }

  /// Handles a message and returns the reply body, or null if it needs no reply.
  private @Nullable ObjectNode answer(Envelope message) {
    var body = message.body();
    if (FrameBatcher.isBatch(body)) {
      take(body);
      return null;
    }
    return switch (message.type()) {
      case "init" -> {
        start(body);
        yield Json.object().put("type", "init_ok");
      }
      case "topology" -> Json.object().put("type", "topology_ok"); // nodes choose their peers
      case "add" -> {
        add(body.path("delta"));
        yield Json.object().put("type", "add_ok");
      }
      case "read" -> Json.object().put("type", "read_ok").put("value", replica().value());
      default ->
          throw new RefusedRequestException(
              ErrorCode.NOT_SUPPORTED, "unsupported message type: use init, add or read");
    };
  }

  private void start(ObjectNode body) {
    if (replica != null) {
      throw new RefusedRequestException(ErrorCode.ABORT, "this node is already initialised");
    }
    var own = address(body.path("node_id"));
    var others = new ArrayList<PeerAddress>();
    body.path("node_ids").forEach(id -> others.add(address(id)));
    try {
      var log = logs.apply(own.host());
      replica = new Replica(own, settings, log, random, out, clock.nowNanos());
    } catch (WalException e) {
      throw new RefusedRequestException(ErrorCode.ABORT, String.valueOf(e.getMessage()));
    }
    peers = neighbours(own, others);
  }

  private static PeerAddress address(JsonNode id) {
    if (!id.isString() || !PeerAddress.isHost(id.asString())) {
      throw malformed("a node ID may contain only letters, digits, '.', '-' and '_'; found " + id);
    }
    return new PeerAddress(id.asString(), PORT);
  }

  private void add(JsonNode delta) {
    if (!delta.isIntegralNumber() || !delta.canConvertToInt()) {
      throw malformed("delta must be a 32-bit integer");
    }
    long by = delta.asInt();
    replica().operate(Math.max(by, 0), Math.max(-by, 0), clock.nowNanos());
  }

  private void take(ObjectNode body) {
    try {
      for (var frame : FrameBatcher.frames(body)) {
        replica().step(new Event.FrameReceived(frame.sender(), frame.message()), clock.nowNanos());
      }
    } catch (IllegalArgumentException e) {
      throw malformed(String.valueOf(e.getMessage()));
    }
  }

  /// Returns the replica. The first call also starts gossip. Gossip must not start during `init`,
  /// when some peers may not be running yet. Maelstrom permanently silences a node that sends to
  /// such a peer.
  private Replica replica() {
    if (replica == null) {
      throw new RefusedRequestException(
          ErrorCode.TEMPORARILY_UNAVAILABLE, "this node has not received init yet");
    }
    if (!peers.isEmpty()) {
      var learned = new Event.PeersLearned(peers);
      peers = List.of();
      replica.step(learned, clock.nowNanos());
    }
    return replica;
  }

  private synchronized void wake() {
    if (replica != null) {
      replica.wake(clock.nowNanos());
    }
    rearm();
  }

  private void rearm() {
    if (timer != null) {
      timer.cancel();
    }
    if (replica != null && replica.nextWakeNanos() != Long.MAX_VALUE) {
      timer = clock.at(replica.nextWakeNanos(), this::wake);
    }
  }

  private static RefusedRequestException malformed(String reason) {
    return new RefusedRequestException(ErrorCode.MALFORMED_REQUEST, reason);
  }

  /// Peer selection under Maelstrom. Small clusters form a full mesh. Large clusters form a
  /// circulant graph of degree four, which four random failures rarely partition.
  ///
  /// In a graph of diameter *k*, node *i* is linked to *i* ± *k* and *i* ± (*k* + 1). The peer
  /// graph holds up to 2*k*² + 2*k* + 1 nodes at diameter *k*, the optimum for circulant graphs of
  /// degree four (Boesch and Wang: Reliable Circulant Networks with Minimum Transmission Delay,
  /// 1985).
  ///
  /// @param all must be in the same order on every node
  private static List<PeerAddress> neighbours(PeerAddress own, List<PeerAddress> all) {
    int size = all.size();
    if (size <= NodeSettings.FEW_PEERS + 1) {
      return all.stream().filter(node -> !node.equals(own)).toList();
    }
    int hops = hops(size);
    int at = all.indexOf(own);
    return Stream.of(-hops - 1, -hops, hops, hops + 1)
        .map(offset -> all.get(Math.floorMod(at + offset, size)))
        .toList();
  }

  /// Returns the smallest diameter *k* for which the peer graph can hold `size` nodes.
  private static int hops(int size) {
    int hops = 1;
    while (2 * hops * (hops + 1) + 1 < size) {
      hops++;
    }
    return hops;
  }
}
