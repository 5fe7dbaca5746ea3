package hearsay.cluster;

import hearsay.base.text.Detail;
import hearsay.cluster.link.LinkControl;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.cluster.observe.WaitingMessages;
import hearsay.cluster.observe.WaitingMessages.Waiting;
import hearsay.cluster.settings.CommandLock;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.crdt.Operation;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.HeldFrame;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.node.Event;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.InFlightMessage;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The commands with which the user is the network. During manual delivery, nodes send nothing of
/// their own accord. The messages of an update, a read, a round or [#send] cross the real sockets
/// and then wait under a name, as `ClusterSnapshot.waiting()` lists them.
///
/// - A message keeps waiting if its sender or its receiver crashes or restarts, but it cannot be
///   delivered while the receiver is down. A message for a node that is already down is not sent.
/// - Cutting a link, or removing it or one of its nodes, loses its messages. A link's other faults
///   do not apply.
/// - A node that joins gets nothing until a neighbour sends it something.
/// - Messages from external nodes are dropped.
///
/// Thread-safe. Each command blocks until its effects are in the journal, even while the cluster is
/// paused, and so waits for a custom rule. A command that is not possible throws an
/// [IllegalArgumentException] with a message for the user, and one whose effects do not come in
/// time throws a [ClusterTimeout].
public final class ManualDelivery {
  /// The most messages that may wait, counting each receiver and each duplicate. Only the messages
  /// that a delivery causes can exceed it.
  public static final int MAX_WAITING = 256;

  private final Cluster cluster;
  private final CommandLock commands;
  private final Members members;
  private final NodeWaits waits;
  private final DeliverySwitch toggle;
  private final LinkControl links;
  private final OperationDispatcher operations;
  private final NodeClocks clocks;
  private final WaitingMessages messages;

  ManualDelivery(
      Cluster cluster,
      CommandLock commands,
      NodeWaits waits,
      DeliverySwitch toggle,
      LinkControl links,
      OperationDispatcher operations,
      NodeClocks clocks) {
    this.cluster = cluster;
    this.commands = commands;
    this.members = waits.members();
    this.waits = waits;
    this.toggle = toggle;
    this.links = links;
    this.operations = operations;
    this.clocks = clocks;
    this.messages = members.waitingMessages();
  }

  /// Whether delivery is manual. It does not block.
  public boolean isOn() {
    return members.isManual();
  }

  /// Turns manual delivery on, which first delivers the messages in flight, or off, which delivers
  /// the waiting messages and restarts gossip. It allows at most 12 nodes.
  public synchronized void setOn(boolean isManual) {
    if (isManual != isOn()) {
      commands.run(isManual ? toggle::toManual : toggle::toAutomatic);
    }
  }

  /// Skips the message names that a compared cluster has used.
  public void alignNames(ManualDelivery other) {
    messages.skipTo(other.messages.nextName());
  }

  /// Makes a node send its whole state to all its neighbours, and returns the message's name.
  public String send(String node) {
    return send(node, neighbours(node));
  }

  /// Makes a node send its whole state to some of its neighbours, and returns the message's name.
  public synchronized String send(String node, Collection<String> to) {
    var move = new Step.Send(node, messages.nextName(), List.copyOf(to));
    play(move);
    return move.message();
  }

  /// Makes a message that is in flight in automatic mode wait. Returns false if it has arrived, is
  /// lost or is already waiting.
  public synchronized boolean hold(FrameKey frame) {
    requireRoom(1);
    return takeMoving(
        frame,
        (held, receiver) ->
            messages.hold(held, new Link(members.nameOf(held.frame().sender()), receiver.name())));
  }

  /// Delivers a waiting or moving message now. Returns false if it has arrived or is lost.
  public synchronized boolean deliver(FrameKey frame) {
    return onWaiting(frame, Step.Deliver::new)
        || takeMoving(
            frame,
            (held, receiver) -> {
              receiver.transport().deliver(held.id(), held.frame());
              settle(receiver);
            });
  }

  /// Drops a waiting or moving message. Returns false if it has arrived or is lost.
  public synchronized boolean drop(FrameKey frame) {
    return onWaiting(frame, Step.Drop::new) || cluster.linkEditor().dropFrame(frame);
  }

  /// Duplicates a waiting or moving message. Returns false if it has arrived or is lost.
  public synchronized boolean duplicate(FrameKey frame) {
    return onWaiting(frame, Step.Duplicate::new) || cluster.linkEditor().duplicateFrame(frame);
  }

  /// Acts on a message that is moving in automatic mode.
  synchronized void intercept(Step.Intercept step) {
    var now = cluster.journal().latest();
    var frame =
        now.flights().values().stream()
            .filter(it -> it.link().equals(step.link()) && !it.waits())
            .filter(it -> step.frame() == null || it.frame().equals(step.frame()))
            .min(
                Comparator.comparing((InFlightMessage it) -> !now.wouldChangeReceiver(it))
                    .thenComparingLong(InFlightMessage::position))
            .map(InFlightMessage::frame);
    Predicate<FrameKey> action =
        switch (step.action()) {
          case HOLD -> this::hold;
          case RECEIVE -> this::deliver;
          case DROP -> this::drop;
          case DUPLICATE -> this::duplicate;
        };
    if (frame.filter(action).isEmpty()) {
      throw CommandRefusal.because("refused.moving", step.link().toString());
    }
  }

  /// Whether a message of this name waits. See [WaitingMessages#named] for those of a round.
  boolean isWaiting(String message) {
    return messages.find(it -> it.name().equals(message) && !it.opensExchange()).isPresent();
  }

  /// Returns why an update was not acknowledged.
  static Optional<Detail> reason(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Acknowledged _ -> Optional.empty();
      case Outcome.Refused(_, var reason) -> Optional.of(reason);
      case Outcome.Unknown(var reason) -> Optional.of(reason);
    };
  }

  /// Makes a move whose receivers are named. Returns the reason if the node refuses an update.
  public synchronized Optional<Detail> play(Step.Move move) {
    switch (move) {
      case Step.Update update -> {
        return reason(update(update));
      }
      case Step.Send send -> {
        var node = send.node();
        var to = send.receivers();
        requireOn();
        if (!cluster.settings().rule().sendsStates()) {
          throw CommandRefusal.because("refused.manual.state");
        }
        requireLinks(node, to);
        requireRunning(node);
        requireRoom(to.size());
        cluster.journal().append(new JournalEvent.Moved(move));
        share(node, send.message(), to, true);
      }
      case Step.OnMessage it ->
          act(
              it,
              messages
                  .named(it.message(), it.to())
                  .orElseThrow(() ->
                      CommandRefusal.because("refused.manual.absent", it.message(), it.to())));
    }
    return Optional.empty();
  }

  synchronized Outcome operate(String node, Operation operation, long clockMillis) {
    return update(push(node, operation, clockMillis));
  }

  /// Returns the move that applies an update at the correct time `clockMillis`, and pushes it to
  /// every neighbour. The requests of a quorum write take the place of the push.
  Step.Update push(String node, Operation operation, long clockMillis) {
    long timeMillis = clockMillis + clocks.offsetMillis(node);
    return cluster.consistency().waitsForWrites()
        ? new Step.Update(node, operation, timeMillis, null, List.of())
        : new Step.Update(node, operation, timeMillis, messages.nextName(), neighbours(node));
  }

  /// Starts a read, and returns once its requests are waiting.
  synchronized <T> T read(String node, Supplier<T> start) {
    requireRoom(cluster.consistency().readQuorum(members.size()) > 1 ? neighbours(node).size() : 0);
    messages.beginMove(null);
    var request = start.get();
    settle(members.get(node));
    return request;
  }

  /// Starts a node's anti-entropy round with all its peers, and returns once its messages wait.
  synchronized void runRound(String node) {
    requireRoom(neighbours(node).size());
    messages.beginMove(null);
    var member = members.get(node);
    member.offer(new Event.RoundRequested());
    settle(member);
  }

  synchronized Outcome update(Step.Update move) {
    requireOn();
    var node = move.node();
    requireLinks(node, move.receivers());
    operations.target(node, move.operation());
    int sends = cluster.consistency().waitsForWrites() ? neighbours(node).size() : 0;
    if (!hasRoom(sends + move.receivers().size())) {
      return operations.refuse(node, move.operation(), Detail.of("manual.full", MAX_WAITING));
    }
    if (members.get(node).isRunning()) {
      cluster.journal().append(new JournalEvent.Moved(move));
    }
    messages.beginMove(null);
    var answer =
        operations.operateAt(node, move.operation(), Objects.requireNonNull(move.timeMillis()));
    var deadline = waits.forMove();
    if (!deadline.await(answer)) {
      throw deadline.missed("timeout.move", List.of(node));
    }
    var outcome = answer.join();
    settle(members.get(node));
    var name = move.message();
    if (name != null && outcome instanceof Outcome.Acknowledged) {
      share(node, name, move.receivers(), false);
    }
    return outcome;
  }

  private void share(String node, String name, List<String> to, boolean isWhole) {
    messages.beginMove(name);
    var sender = members.get(node);
    sender.offer(new Event.Share(to.stream().map(cluster::address).toList(), isWhole));
    settle(sender);
  }

  private boolean onWaiting(FrameKey frame, BiFunction<String, String, Step.OnMessage> move) {
    var found = messages.find(it -> it.key().equals(frame));
    found.ifPresent(it -> act(move.apply(it.name(), it.link().to()), it));
    return found.isPresent();
  }

  private void act(Step.OnMessage move, Waiting copy) {
    var receiver = members.get(move.to());
    commands.run(() -> {
      switch (move) {
        case Step.Deliver _ -> {
          requireRunning(move.to());
          begin(move);
          if (messages.take(copy)) {
            if (wantsAnswer(copy)) {
              receiver.offer(new Event.AnswerAllowed());
            }
            receiver.transport().deliver(copy.id(), copy.frame());
          }
        }
        case Step.Drop _ -> {
          begin(move);
          messages.lose(copy, LossReason.DROPPED);
        }
        case Step.Duplicate _ -> {
          requireRoom(1);
          begin(move);
          messages.duplicate(copy);
        }
      }
    });
    settle(receiver);
  }

  /// Whether a message asks for an answer in a round that began in manual mode. One that was held
  /// before gets none.
  private boolean wantsAnswer(Waiting copy) {
    if (!copy.opensExchange() && copy.frame().message().kind() != MessageKind.REQUEST) {
      return false;
    }
    var now = cluster.journal().latest();
    var since = now.environment().manualSince();
    var flight = now.flights().get(copy.key());
    return since != null && flight != null && flight.position() >= since;
  }

  private void begin(Step.OnMessage move) {
    messages.beginMove(null);
    if (isOn()) {
      cluster.journal().append(new JournalEvent.Moved(move));
    }
  }

  private boolean takeMoving(FrameKey frame, BiConsumer<HeldFrame, Member> action) {
    var id = new FrameId(frame.connection(), frame.ordinal(), frame.copy());
    for (var member : members.all()) {
      var taken = member.transport().held(id).filter(HeldFrame::take);
      if (taken.isPresent()) {
        action.accept(taken.get(), member);
        return true;
      }
    }
    return false;
  }

  /// Waits until all nodes have finished their work.
  void settleAll() {
    members.all().forEach(this::settle);
  }

  /// Waits until the node has finished its work, and what it has sent is waiting.
  private void settle(Member member) {
    var runner = member.runner();
    var deadline = waits.forMove();
    if (!runner.awaitHandled(deadline.remainingNanos())
        || !deadline.await(() -> !isOn() || !runner.isRunning() || runner.isSettled())) {
      throw deadline.missed("timeout.move", List.of(member.name()));
    }
    if (!deadline.await(messages.arrivals()) && !Thread.currentThread().isInterrupted()) {
      var receivers = messages.giveUpArrivals();
      if (!receivers.isEmpty()) {
        throw deadline.missed("timeout.message", receivers);
      }
    }
  }

  /// Lets the oldest waiting request time out, if there is one. It works in automatic mode too.
  void timeOutOldest() {
    for (var request : cluster.journal().latest().requests().waiting().stream().limit(1).toList()) {
      var member = members.get(request.node());
      settle(member); // a write waits for replicas only after its node has applied it
      member.runner().timeOutOldest();
      settle(member);
    }
  }

  /// Returns the lowest number above those of all messages so far.
  public long nextMessageNumber() {
    return messages.nextNumber();
  }

  /// Returns the nodes to which `node` has a link, in name order.
  public List<String> neighbours(String node) {
    return NodeNames.sorted(
        links.topology().stream().filter(it -> it.from().equals(node)).map(Link::to).toList());
  }

  private void requireOn() {
    if (!isOn()) {
      throw CommandRefusal.because("refused.manual.off");
    }
  }

  private void requireLinks(String node, List<String> receivers) {
    for (var to : receivers) {
      if (!links.topology().contains(new Link(node, to))) {
        throw CommandRefusal.noLink(new Link(node, to));
      }
    }
  }

  private void requireRunning(String node) {
    if (!members.get(node).isRunning()) {
      throw CommandRefusal.because("refused.manual.down", node);
    }
  }

  private boolean hasRoom(int more) {
    return more == 0 || messages.size() + more <= MAX_WAITING;
  }

  private void requireRoom(int more) {
    if (!hasRoom(more)) {
      throw CommandRefusal.because("refused.manual.full", MAX_WAITING);
    }
  }
}
