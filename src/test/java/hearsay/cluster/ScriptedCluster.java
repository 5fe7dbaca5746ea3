package hearsay.cluster;

import hearsay.base.text.Detail;
import hearsay.cluster.observe.ExternalNodes;
import hearsay.cluster.observe.FrameMatcher;
import hearsay.cluster.observe.NodeAddresses;
import hearsay.cluster.observe.NodeJournaler;
import hearsay.cluster.observe.WaitingMessages;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.node.Agenda;
import hearsay.engine.node.Effect;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.node.SimulatedDisk;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The cores of a few nodes on one thread in virtual time. What they do is journalled by the same
/// [NodeJournaler] as in a cluster of real sockets. Each frame takes [#HOP_NANOS], each write as
/// long; nothing is left to chance.
final class ScriptedCluster {
  static final long HOP_NANOS = 1_000_000L;

  private static final int FIRST_PORT = 7_000;

  private final Rule rule;
  private final boolean isLogged;
  private final Map<String, Life> lives = new LinkedHashMap<>();
  private final Map<String, SimulatedDisk> disks = new HashMap<>();
  private final Set<Link> cut = new HashSet<>();
  private final Map<Link, Long> connections = new HashMap<>();
  private final Map<Long, Long> framesSent = new HashMap<>();
  private final Agenda agenda = new Agenda();
  private final Journal journal = new Journal(this::nowNanos);
  private final NodeAddresses addresses = new NodeAddresses();
  private final FrameMatcher matcher = new FrameMatcher(journal, System::nanoTime);
  private final ExternalNodes foreign;
  private long nowNanos;
  private int births;

  /// One node from its start to its crash.
  private record Life(String name, NodeCore core, NodeJournaler watch) {}

  ScriptedCluster(int nodes, Rule rule, boolean isLogged) {
    this.rule = rule;
    this.isLogged = isLogged;
    this.foreign =
        new ExternalNodes(addresses, journal, rule, RecoveredState.empty(rule).asCounter());
    for (var i = 1; i <= nodes; i++) {
      addresses.add(address("n" + i), "n" + i);
    }
    for (var i = 1; i <= nodes; i++) {
      start("n" + i, nodes);
    }
  }

  private static PeerAddress address(String node) {
    return new PeerAddress(
        ClusterSettings.LOOPBACK, FIRST_PORT + Integer.parseInt(node.substring(1)));
  }

  private void start(String node, int nodes) {
    var actor = new ActorId(node, ++births);
    var settings = NodeSettings.of(actor, address(node), rule);
    if (isLogged) {
      var disk = disks.computeIfAbsent(node, name -> new SimulatedDisk(actor));
      settings =
          NodeSettings.of(disk.actor(), address(node), rule)
              .with(new RecoveredState(disk.state(), RecoveredState.Kind.LOG));
    }
    var core = new NodeCore(settings, new Random(births), nowNanos);
    var waiting = new WaitingMessages(addresses, matcher, this::nowNanos, _ -> true);
    var journaler = new NodeJournaler(node, addresses, journal, matcher, foreign, waiting);
    var life = new Life(node, core, journaler);
    journal.append(
        new JournalEvent.NodeStarted(
            node, address(node), core.actor(), settings.recovered().state(), false));
    lives.put(node, life);
    var others = new ArrayList<PeerAddress>();
    for (var i = 1; i <= nodes; i++) {
      if (i != Integer.parseInt(node.substring(1))) {
        others.add(address("n" + i));
      }
    }
    step(life, new Event.PeersLearned(others), null);
  }

  long nowNanos() {
    return nowNanos;
  }

  /// What happened since a position.
  List<JournalEntry> since(long position) {
    return journal.read(position, Integer.MAX_VALUE);
  }

  long position() {
    return journal.end();
  }

  void count(String node, int amount) {
    journal.append(new JournalEvent.OperationClicked(node, Operation.of(amount), journal.end()));
    step(alive(node), new Event.Operate(Math.max(amount, 0), Math.max(-amount, 0)), null);
  }

  void crash(String node) {
    alive(node).watch().stopped();
    lives.remove(node);
    connections.keySet().removeIf(link -> link.from().equals(node) || link.to().equals(node));
    matcher.nodeDown(node);
    each(other -> step(other, new Event.ConnectionLost(address(node)), null));
  }

  void restart(String node) {
    start(node, addressesCount());
    each(other -> {
      if (!other.name().equals(node) && !cut.contains(new Link(other.name(), node))) {
        step(other, new Event.LinkOpened(address(node)), null);
      }
    });
  }

  private int addressesCount() {
    var count = 0;
    while (addresses.isLocal(address("n" + (count + 1)))) {
      count++;
    }
    return count;
  }

  /// Cuts or heals both directions.
  void setCut(String one, String other, boolean isCut) {
    for (var link : List.of(new Link(one, other), new Link(other, one))) {
      if (isCut) {
        cut.add(link);
        connections.remove(link);
      } else {
        cut.remove(link);
      }
      journal.append(
          new JournalEvent.LinkFaultsChanged(link, isCut ? LinkFaults.SEVERED : LinkFaults.NONE));
    }
    for (var link : List.of(new Link(one, other), new Link(other, one))) {
      var peer = address(link.to());
      step(
          alive(link.from()),
          isCut ? new Event.PeerUnreachable(peer, "link cut") : new Event.LinkOpened(peer),
          null);
    }
  }

  private Life alive(String node) {
    var life = lives.get(node);
    if (life == null) {
      throw new IllegalArgumentException(node + " does not run");
    }
    return life;
  }

  private void each(Consumer<Life> action) {
    List.copyOf(lives.values()).forEach(action);
  }

  /// Lets time pass.
  void run(long spanNanos) {
    var endNanos = nowNanos + spanNanos;
    while (nowNanos < endNanos) {
      var wake = Long.MAX_VALUE;
      for (var life : lives.values()) {
        wake = Math.min(wake, life.core().nextWakeNanos());
      }
      var next = agenda.next(Math.min(endNanos, wake));
      if (next != null) {
        nowNanos = next.atNanos();
        next.action().run();
      } else if (wake <= endNanos) {
        nowNanos = Math.max(nowNanos, wake);
        each(life -> wakeIfDue(life));
      } else {
        nowNanos = endNanos;
      }
    }
  }

  private void wakeIfDue(Life life) {
    if (life.core().nextWakeNanos() <= nowNanos) {
      step(life, new Event.Tick(), null);
    }
  }

  private void step(Life life, Event event, @Nullable FrameId cause) {
    var failed = new LinkedHashMap<PeerAddress, Detail>();
    for (var effect : life.core().step(event, nowNanos)) {
      switch (effect) {
        case Effect.Publish(NodeObservation fact) ->
            life.watch().stepped(cause, List.of(fact), nowNanos);
        case Effect.Send(var to, var message) -> {
          var obstacle = send(life, to, message);
          if (obstacle != null) {
            failed.put(to, obstacle.detail());
          }
        }
        case Effect.Persist write -> later(life, () -> persisted(life, write));
        case Effect.Disconnect(var peer) ->
            connections.remove(new Link(life.name(), addresses.of(peer)));
        case Effect.Acknowledge _,
            Effect.Refuse _,
            Effect.ReportUnknown _ -> {} // the facts say it too
      }
    }
    failed.forEach((peer, reason) -> step(life, new Event.PeerUnreachable(peer, reason), null));
  }

  private void persisted(Life life, Effect.Persist write) {
    disks.get(life.name()).write(write);
    life.watch().logged(write.actor(), write.state());
    step(life, new Event.Persisted(), null);
  }

  private void later(Life life, Runnable action) {
    agenda.add(
        nowNanos + HOP_NANOS,
        () -> {
          if (lives.get(life.name()) == life) {
            action.run();
          }
        });
  }

  /// Returns why the message was not sent; null if it was.
  private @Nullable LossReason send(Life from, PeerAddress to, Message message) {
    var link = new Link(from.name(), addresses.of(to));
    var receiver = lives.get(link.to());
    if (cut.contains(link) || receiver == null) {
      var obstacle = cut.contains(link) ? LossReason.SEVERED : LossReason.UNREACHABLE;
      from.watch().unsent(to, message, obstacle);
      return obstacle;
    }
    var connection = connections.computeIfAbsent(link, each -> open(from, receiver));
    var id = new FrameId(connection, framesSent.merge(connection, 1L, Long::sum));
    var frame = new Frame(address(from.name()), message);
    from.watch().sent(id, to, message, Codec.encode(frame).length);
    agenda.add(nowNanos + HOP_NANOS, () -> arrive(id, link, receiver, frame));
    return null;
  }

  private long open(Life from, Life to) {
    long connection = framesSent.size() + 1L;
    framesSent.put(connection, 0L);
    from.watch().dialled(connection, address(to.name()), 0, null);
    to.watch().accepted(connection, address(from.name()), 0, null);
    return connection;
  }

  private void arrive(FrameId id, Link link, Life receiver, Frame frame) {
    if (cut.contains(link)) {
      receiver.watch().lost(id, frame.sender(), LossReason.SEVERED);
    } else if (lives.get(receiver.name()) == receiver) {
      step(receiver, new Event.FrameReceived(frame.sender(), frame.message()), id);
    }
  }
}
