package hearsay.cluster.process;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Converts the reports of node processes into journal events. The reports of each process arrive
/// in order. A send is matched to its receipt by message number. Thread-safe.
///
/// A message with new updates counts as in flight until the receiver's clients can see the updates.
final class ProcessJournaler {
  /// Real time after which an unreceived message counts as lost.
  private static final long LOST_AFTER_NANOS = 5_000_000_000L;

  private final Journal journal;
  private final Map<String, Instance> instances = new HashMap<>();
  private final Map<PeerAddress, String> names = new HashMap<>();
  private final Map<FrameKey, Unmatched> unmatched = new HashMap<>();
  private long lastInstance;

  private static final class Instance {
    final long number;
    final ActorId actor;

    /// The state visible to the node's clients.
    PnCounter visible;

    /// Received messages whose updates are not visible yet.
    final List<Receipt> waiting = new ArrayList<>();

    /// Links assumed to have an open socket because they have carried a message.
    final Set<Link> open = new HashSet<>();

    Instance(long number, ActorId actor, PnCounter shown) {
      this.number = number;
      this.actor = actor;
      this.visible = shown;
    }
  }

  /// A message reported so far by only its sender or only its receiver.
  private record Unmatched(Link link, boolean isReceived, long sinceNanos) {}

  private record Receipt(FrameKey frame, Link link, MessageKind kind, PnCounter entries) {}

  ProcessJournaler(Journal journal) {
    this.journal = journal;
  }

  synchronized void started(String node, NodeProcess process) {
    names.put(process.address(), node);
    var instance =
        new Instance(
            ++lastInstance, withNodeNames(process.actor()), withNodeNames(process.state()));
    instances.put(node, instance);
    journal.append(
        new JournalEvent.NodeStarted(
            node, process.address(), instance.actor, instance.visible, false));
  }

  /// Journals that a node has stopped and that its messages in flight are lost.
  synchronized void ended(String node, JournalEvent.NodeEvent how) {
    var instance = instances.remove(node);
    if (instance != null) {
      instances.values().forEach(other -> other.open.removeIf(link -> link.to().equals(node)));
      instance.open.forEach(link ->
          journal.append(new JournalEvent.SocketClosed(link, instance.number, Detail.of("down"))));
      instance.waiting.forEach(receipt ->
          journal.append(
              new JournalEvent.FrameLost(receipt.frame(), receipt.link(), Detail.of("down"))));
      lose(
          pending -> pending.link().to().equals(node) || pending.link().from().equals(node),
          Detail.of("down"));
    }
    journal.append(how);
  }

  synchronized void cut(Link link) {
    lose(pending -> pending.link().equals(link), Detail.of("cut"));
  }

  private void lose(Predicate<Unmatched> which, Detail reason) {
    unmatched
        .entrySet()
        .removeIf(entry -> {
          var pending = entry.getValue();
          var isLost = which.test(pending);
          if (isLost && !pending.isReceived()) {
            journal.append(new JournalEvent.FrameLost(entry.getKey(), pending.link(), reason));
          }
          return isLost;
        });
  }

  synchronized void accept(String node, NodeReport report) {
    var instance = instances.get(node);
    if (instance == null) {
      return;
    }
    switch (report) {
      case NodeReport.Sent(var number, var to, var kind, var bytes, var entries) -> {
        if (names.containsKey(to)) {
          var link = new Link(node, name(to));
          sent(
              new FrameKey(instance.number, number, 0),
              link,
              message(instance, kind, withNodeNames(entries)),
              bytes);
        }
      }
      case NodeReport.Received(var number, var from, var kind, var bytes, var entries) -> {
        var sender = instances.get(name(from));
        if (sender != null) {
          var frame = new FrameKey(sender.number, number, 0);
          var link = new Link(name(from), node);
          received(instance, new Receipt(frame, link, kind, withNodeNames(entries)), sender, bytes);
        }
      }
      case NodeReport.Applied(var increments, var decrements, var state) ->
          applied(node, instance, new Tally(increments, decrements), withNodeNames(state));
      case NodeReport.Visible(var state) -> makeVisible(node, instance, withNodeNames(state));
      case NodeReport.PeerChanged(var peer, var state) ->
          journal.append(
              new JournalEvent.PeerChanged(node, name(peer), state, Detail.of("peer.told")));
    }
    var now = System.nanoTime();
    lose(pending -> now - pending.sinceNanos() > LOST_AFTER_NANOS, Detail.of("never"));
  }

  /// Journals a send, unless the receiver reported the message first.
  private void sent(FrameKey frame, Link link, Message message, int bytes) {
    var known = unmatched.remove(frame);
    if (known == null) {
      open(frame.connection(), link);
      journal.append(new JournalEvent.FrameSent(frame, link, message, bytes));
      unmatched.put(frame, new Unmatched(link, false, System.nanoTime()));
    }
  }

  private void open(long connection, Link link) {
    var instance = instances.get(link.from());
    if (instance != null && instance.open.add(link)) {
      journal.append(new JournalEvent.SocketOpened(link, connection, 0));
    }
  }

  /// Records a received message, first journalling its send if the sender has not reported it yet.
  private void received(Instance instance, Receipt receipt, Instance sender, int bytes) {
    if (unmatched.remove(receipt.frame()) == null) {
      open(sender.number, receipt.link());
      var message = message(sender, receipt.kind(), receipt.entries());
      journal.append(new JournalEvent.FrameSent(receipt.frame(), receipt.link(), message, bytes));
      unmatched.put(receipt.frame(), new Unmatched(receipt.link(), true, System.nanoTime()));
    }
    if (instance.visible.covers(receipt.entries())) {
      deliver(instance, receipt);
    } else {
      instance.waiting.add(receipt);
    }
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged state is the same instance
  private void deliver(Instance instance, Receipt receipt) {
    var before = instance.visible;
    instance.visible = before.merge(receipt.entries());
    journal.append(
        new JournalEvent.FrameDelivered(
            receipt.frame(),
            receipt.link(),
            receipt.kind(),
            instance.visible == before ? Reception.KNEW : Reception.CHANGED,
            Detail.NONE,
            before,
            instance.visible));
  }

  private void applied(String node, Instance instance, Tally made, PnCounter after) {
    var total = after.tally(instance.actor);
    var before = new TreeMap<ActorId, Tally>();
    after.forEach(before::put);
    before.put(
        instance.actor,
        new Tally(total.increments() - made.increments(), total.decrements() - made.decrements()));
    makeVisible(node, instance, PnCounter.of(before));
    journal.append(
        new JournalEvent.OperationsApplied(
            node, made.increments(), made.decrements(), instance.visible, after));
    instance.visible = after;
  }

  /// Updates the state that a node's clients see. Messages whose updates are now visible are
  /// journalled as delivered.
  private void makeVisible(String node, Instance instance, PnCounter state) {
    for (var each = instance.waiting.iterator(); each.hasNext(); ) {
      var receipt = each.next();
      if (state.covers(receipt.entries())) {
        deliver(instance, receipt);
        each.remove();
      }
    }
    if (!instance.visible.covers(state)) {
      instance.visible = instance.visible.merge(state);
      journal.append(new JournalEvent.Warned(node, Detail.of("unreported")));
    }
  }

  private static Message message(Instance sender, MessageKind kind, PnCounter entries) {
    return switch (kind) {
      case DELTA -> new Message.Delta(entries);
      case STATE -> new Message.State(entries);
      case REQUEST -> new Message.Request(null, null, entries);
      case WRITE -> new Message.Write(0, entries);
      case WRITE_ACK -> new Message.WriteAck(0);
      case READ -> new Message.Read(0, entries);
      case READ_REPLY -> new Message.ReadReply(0, entries.hash(), entries);
      case DIGEST -> new Message.Digest(StateDigest.of(sender.actor, sender.visible));
      default -> new Message.DigestAck(StateDigest.of(sender.actor, sender.visible));
    };
  }

  private String name(PeerAddress address) {
    return names.getOrDefault(address, address.toString());
  }

  synchronized PnCounter withNodeNames(PnCounter state) {
    var entries = new TreeMap<ActorId, Tally>();
    state.forEach((actor, tally) -> entries.put(withNodeNames(actor), tally));
    return PnCounter.of(entries);
  }

  private ActorId withNodeNames(ActorId actor) {
    return new ActorId(name(PeerAddress.parse(actor.name())), actor.incarnation());
  }
}
