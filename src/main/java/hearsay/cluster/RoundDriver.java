package hearsay.cluster;

import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.link.LinkControl;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.cluster.member.ResumePoint;
import hearsay.cluster.settings.CommandLock;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.net.transport.Clock;
import hearsay.engine.net.transport.HeldFrame;
import hearsay.engine.node.Event;
import hearsay.engine.node.gossip.PeerDraw;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Settling;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Keeps the nodes' gossip rounds in step. It tells them when a round begins and ends, and each
/// node's [Gossiper] decides the rest. Unless *Manual* is on, rounds follow each other until the
/// gossip is over.
///
/// Thread-safe. Rounds advance on the clock thread, except during a step. Nothing waits while it
/// holds this object's lock.
public final class RoundDriver {
  /// The cluster time between two checks whether a round has ended.
  private static final long POLL_NANOS = 500_000;

  /// The message delays from a step to the first automatic round, so that the class sees the step
  /// by itself.
  private static final double LEAD_HOPS = 0.5;

  /// The least message delays between the beginnings of two automatic rounds: a call, a reply and a
  /// pause. It is the same for every style, so that of two compared styles the one with fewer
  /// rounds finishes first.
  private static final double ROUND_HOPS = 2.5;

  private enum Phase {
    BETWEEN,
    CALLING,
    ENDING
  }

  private final Members members;
  private final LinkControl links;
  private final ClusterClock clock;
  private final NodeWaits waits;
  private final Journal journal;
  private final Quiescence quiescence;
  private Phase phase = Phase.BETWEEN;
  private int suspensions;
  private long nextRoundNanos;
  private Clock.@Nullable Timer timer;

  RoundDriver(NodeWaits waits, LinkControl links, Journal journal) {
    this.members = waits.members();
    this.links = links;
    this.clock = waits.clock();
    this.waits = waits;
    this.journal = journal;
    this.quiescence = new Quiescence(members, journal);
  }

  /// Whether the nodes gossip in rounds. It does not block.
  public boolean isOn() {
    return members.gossipMode().hasRounds();
  }

  /// Takes a step, during which no round begins or ends by itself. A cut applies at once. Any other
  /// step first [finishes][#finishRound] the round in progress.
  <T> CompletableFuture<T> take(Step step, CommandLock.Change<CompletableFuture<T>> action)
      throws IOException {
    if (step.needsTree()) {
      throw CommandRefusal.because("refused.gossip.step");
    }
    suspend();
    try {
      if (!step.interruptsRound()) {
        finishRound();
        delayNextRound(LEAD_HOPS);
      }
      var result = action.make();
      var deadline = waits.forMove();
      if (!deadline.await(result)) {
        throw deadline.missed("timeout.move", step.nodes());
      }
      return result;
    } finally {
      resume();
    }
  }

  /// Skips the rest of the message delay, so that the round in progress ends now with the same
  /// result. It blocks, and works while the cluster is paused.
  ///
  /// @throws ClusterTimeout if a node or socket stays busy
  public void finishRound() {
    suspend();
    try {
      var deadline = waits.forMove();
      if (!deadline.await(this::hasten)) {
        throw deadline.missed("timeout.round");
      }
    } finally {
      resume();
    }
  }

  /// Like [#finishRound], but also plays all rounds that would follow by themselves.
  public void finishGossip() {
    suspend();
    try {
      finishRound();
      while (isRoundDue()) {
        clock.advanceTo(dueNanos());
        beginRound();
        finishRound();
      }
    } finally {
      resume();
    }
  }

  /// Makes a change that is no step. It first [finishes][#finishRound] any round in progress.
  void betweenRounds(Runnable change) {
    suspend();
    try {
      if (isOn()) {
        finishRound();
      }
      change.run();
    } finally {
      resume();
    }
  }

  private boolean hasten() {
    if (tryEndRound()) {
      return true;
    }
    // A message that is still in its socket would begin its delay only after the skip.
    if (quiescence.awaitsOnlyDelays()) {
      for (var frame :
          quiescence.delayed().sorted(Comparator.comparingLong(HeldFrame::dueNanos)).toList()) {
        clock.advanceTo(frame.dueNanos());
        frame.finish();
      }
    }
    return tryEndRound();
  }

  /// Sets whether each round waits for the user.
  void setManual(boolean isManual) {
    var rounds = journal.latest().rounds();
    if (isManual != rounds.isManual()) {
      journal.append(new JournalEvent.GossipChanged(rounds.mode(), isManual, rounds.seed()));
    }
  }

  /// Begins a round, unless one is in progress.
  synchronized void beginRound() {
    if (phase != Phase.BETWEEN) {
      return;
    }
    phase = Phase.CALLING;
    delayNextRound(ROUND_HOPS);
    var rounds = journal.latest().rounds();
    int round = rounds.round() + 1;
    journal.append(new JournalEvent.GossipRoundBegan(round));
    var all = members.all();
    // No message overtakes an event that a node was offered before it.
    all.forEach(it -> it.offer(new Event.BeginRound(neighbours(it))));
    // A frozen clock holds even undelayed messages, so every node sends its calls before any reply.
    // Their order on a link decides which of them the seeded loss drops.
    clock.freeze();
    try {
      all.forEach(
          it -> it.offer(new Event.MakeCalls(new PeerDraw(rounds.seed(), it.number(), round))));
    } finally {
      clock.unfreeze();
    }
  }

  private List<PeerAddress> neighbours(Member member) {
    return links.neighbours(member.name()).stream()
        .map(members::get)
        .sorted(Comparator.comparingInt(Member::number))
        .map(Member::address)
        .toList();
  }

  /// Returns whether no round is in progress any more.
  private synchronized boolean tryEndRound() {
    if (phase == Phase.CALLING && quiescence.isReached()) {
      phase = Phase.ENDING;
      members.all().forEach(it -> it.offer(new Event.EndRound()));
    }
    if (phase == Phase.ENDING && quiescence.isReached()) {
      phase = Phase.BETWEEN;
      journal.append(new JournalEvent.GossipRoundEnded(journal.latest().rounds().round()));
    }
    return phase == Phase.BETWEEN;
  }

  private boolean isRoundDue() {
    return isOn()
        && members.all().stream().anyMatch(Member::isRunning)
        && !Settling.isSettled(journal.latest());
  }

  private synchronized void delayNextRound(double hops) {
    nextRoundNanos = clock.nowNanos() + (long) (hops * clock.hopClusterNanos());
  }

  /// Returns when the next round may begin, or when the one in progress may have ended.
  private synchronized long dueNanos() {
    return phase == Phase.BETWEEN
        ? nextRoundNanos
        : quiescence
                .moving()
                .mapToLong(InFlightMessage::dueNanos)
                .reduce(clock.nowNanos(), Math::max)
            + POLL_NANOS;
  }

  /// Goes on with the rounds of a resumed run, before its clock runs.
  synchronized void start(ResumePoint point) {
    var rounds = point.snapshot().rounds();
    if (isOn() && rounds.isOpen()) {
      phase = Phase.CALLING;
      var beginning = journal.snapshotAt(point.past().lastRoundPosition());
      for (var member : members.all()) {
        var name = member.name();
        member.offer(
            new Event.ResumeRound(
                neighbours(member),
                beginning.node(name).map(NodeSnapshot::state).orElseGet(member::state),
                beginning.rounds().uselessRounds(name),
                hasReply(rounds, name)));
      }
    }
    delayNextRound(ROUND_HOPS);
    schedule();
  }

  private boolean hasReply(GossipRounds rounds, String caller) {
    return links.neighbours(caller).stream()
        .map(peer -> rounds.calls().get(new Link(caller, peer)))
        .anyMatch(call -> call != null && call.hasReplyArrived());
  }

  /// Lets no round begin or end by itself until [#resume]. Calls may nest.
  synchronized void suspend() {
    suspensions++;
  }

  synchronized void resume() {
    suspensions--;
    schedule();
  }

  /// Sets the timer for the next thing to do, if there is any.
  private synchronized void schedule() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
    if (suspensions == 0 && (phase != Phase.BETWEEN || isRoundDue())) {
      timer = clock.at(Math.max(clock.nowNanos(), dueNanos()), this::onTimer);
    }
  }

  private synchronized void onTimer() {
    if (suspensions > 0) {
      return;
    }
    if (phase != Phase.BETWEEN) {
      tryEndRound();
    } else if (isRoundDue()) {
      beginRound();
    }
    schedule();
  }
}
