package hearsay.teach.lesson.record;

import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.ClusterStarted;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Requests;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.teach.lesson.expression.Value;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleConsumer;

/// Repeats a recording's actions on real nodes and sockets, and reports any difference in the final
/// state. The recording may come from a simulation. This class blocks and is not thread-safe.
public final class Rerun {
  private static final Texts TEXTS = Texts.of(Rerun.class);

  /// The maximum wait between two replayed actions, which is ample time for gossip to finish.
  private static final long MAX_GAP_NANOS = 400_000_000L;

  /// The maximum message delay in a rerun. A longer delay would slow down the cluster clock.
  private static final long MAX_HOP_NANOS = 40_000_000L;

  /// The timeout for reaching the recorded state after the last action.
  private static final long SETTLE_NANOS = 5_000_000_000L;

  private static final long POLL_MILLIS = 20;

  /// The progress value that is reported once all actions have been replayed.
  private static final double ACTIONS_FRACTION = 0.9;

  private final ClusterStarted start;
  private final ClusterSnapshot beginning;

  private final List<JournalEntry> entries;

  private final Journal journal;
  private final ClusterSnapshot end;

  /// How much longer the rerun may wait for the nodes to agree. All actions share this budget.
  private long waitBudgetNanos = SETTLE_NANOS;

  /// The rerun's journal, and messages that describe how the rerun differs from the recording.
  public record Outcome(
      Journal journal, List<String> differences, Optional<DivergencePoint> divergence) {}

  private Rerun(ClusterStarted start, Journal journal, List<JournalEntry> entries) {
    int begun = LessonRecorder.startupEnd(entries);
    this.start = start;
    this.journal = journal;
    this.beginning = journal.snapshotAt(begun);
    this.entries = entries.subList(begun, entries.size());
    this.end = journal.snapshotAt(entries.size());
  }

  /// Prepares a rerun, or throws if the recording lacks the cluster start event or initial nodes,
  /// or has a custom rule or manual delivery.
  public static Rerun of(Journal journal) throws IOException {
    var entries = LessonRecorder.entries(journal);
    if (entries.isEmpty() || !(entries.getFirst().event() instanceof ClusterStarted start)) {
      throw new IOException(TEXTS.get("again.forgotten"));
    }
    if (start.rule().isCustom()) {
      throw new IOException(TEXTS.get("again.custom"));
    }
    if (entries.stream().anyMatch(entry -> entry.event() instanceof JournalEvent.Moved)) {
      throw new IOException(TEXTS.get("again.manual"));
    }
    var rerun = new Rerun(start, journal, entries);
    if (rerun.beginning.running().isEmpty()) {
      throw new IOException(TEXTS.get("again.foreign"));
    }
    return rerun;
  }

  /// Whether the recording has faults that a rerun omits: disk faults, stalls or forged messages.
  public boolean isPartial() {
    return entries.stream()
        .anyMatch(
            entry -> entry.event() instanceof JournalEvent.Warned(var node, _) && !node.isEmpty());
  }

  private ClusterSettings settings() {
    var settings =
        new ClusterSettings(
                beginning.running().size(),
                start.rule(),
                Topology.parse(start.topology()),
                start.hopNanos(),
                start.seed())
            .withLog(start.isLogged())
            .withGossip(beginning.environment().gossip());
    var bug = start.bug();
    return bug == null ? settings : settings.withBug(bug);
  }

  /// Reruns the recording on a new cluster. Throws if ports or write-ahead logs cannot be opened.
  public Outcome play() throws IOException, InterruptedException {
    return play(Duration.ZERO, part -> {});
  }

  /// Reruns the recording, reporting progress from 0 to 1.
  ///
  /// @param rest extra time to record at the end, so that the last snapshot shows no animation
  public Outcome play(Duration rest, DoubleConsumer progress)
      throws IOException, InterruptedException {
    try (var cluster = begin()) {
      var actions = perform(cluster, progress);
      var differences = compare(cluster);
      Thread.sleep(rest);
      var real = cluster.journal().recordedUntil(cluster.journal().end());
      return new Outcome(
          real,
          differences,
          differences.isEmpty()
              ? Optional.empty()
              : DivergencePoint.find(actions, journal, end, real));
    }
  }

  /// Starts a cluster in the recording's initial state. The initial state can already contain
  /// updates if the recording began with a fork, log recovery or a simulation.
  private Cluster begin() throws IOException {
    return LessonRecorder.isBlank(beginning) && beginning.trackedRequests() == null
        ? Cluster.start(settings())
        : Cluster.resume(journal, beginning.position(), settings());
  }

  /// Whether an entry cuts a link that has just been added, which keeps a partition. Simulations
  /// and some recordings let new links bridge a partition instead.
  private boolean cutsNewLink(JournalEntry entry) {
    long before = entry.position() - 1;
    return before >= beginning.position()
        && entry.event() instanceof JournalEvent.LinkFaultsChanged(var link, var faults)
        && faults.isSevered()
        && journal.entry(before).event() instanceof JournalEvent.TopologyChanged
        && journal.snapshotAt(before).link(link).isEmpty();
  }

  private List<DivergencePoint> perform(Cluster cluster, DoubleConsumer progress)
      throws IOException, InterruptedException {
    var faults = new LinkedHashMap<Link, LinkFaults>();
    long lastNanos = beginning.atNanos();
    double hopNanos = beginning.hopNanos() * beginning.clockRate();
    var topology = start.topology();
    long actions = entries.stream().filter(entry -> isAction(entry.event(), "")).count();
    var done = new ArrayList<DivergencePoint>();
    if (entries.stream().noneMatch(this::cutsNewLink)) {
      cluster.steps().letNewLinksBridge();
    }
    cluster.time().pause();
    cluster.time().setHopNanos(Math.min(start.hopNanos(), MAX_HOP_NANOS));
    for (var entry : entries) {
      var event = entry.event();
      if (event instanceof JournalEvent.LinkFaultsChanged(var link, var linkFaults)) {
        // Updates that spread before this fault need time to spread in the rerun too.
        if (entry.atNanos() - lastNanos > hopNanos) {
          applyFaults(cluster, faults);
          waitForAction(cluster, entry, lastNanos, hopNanos);
          lastNanos = entry.atNanos();
        }
        faults.put(link, linkFaults);
      } else if (event instanceof JournalEvent.PaceChanged(long hop, double rate)) {
        hopNanos = hop * rate;
      } else if (isAction(event, topology)) {
        applyFaults(cluster, faults);
        waitForAction(cluster, entry, lastNanos, hopNanos);
        lastNanos = entry.atNanos();
        done.add(new DivergencePoint(entry, cluster.journal().end()));
        perform(cluster, entry);
        progress.accept(ACTIONS_FRACTION * done.size() / actions);
        topology = event instanceof JournalEvent.TopologyChanged next ? next.topology() : topology;
      }
    }
    applyFaults(cluster, faults);
    cluster.time().resume();
    return done;
  }

  private static boolean isAction(JournalEvent event, String topology) {
    return switch (event) {
      case JournalEvent.OperationClicked _,
          JournalEvent.NodeCrashed _,
          JournalEvent.NodeRemoved _,
          JournalEvent.ConsistencyChanged _,
          JournalEvent.ClockChanged _,
          JournalEvent.AmnesiaChanged _ ->
          true;
      case JournalEvent.RequestStarted(var request) -> request.isRead();
      case JournalEvent.NodeStarted started -> !started.isExternal();
      case JournalEvent.TopologyChanged changed -> !changed.topology().equals(topology);
      default -> false;
    };
  }

  private static void applyFaults(Cluster cluster, Map<Link, LinkFaults> faults) {
    faults.keySet().retainAll(cluster.links());
    if (!faults.isEmpty()) {
      cluster.steps().setFaults(Map.copyOf(faults), "As in the recording");
      faults.clear();
    }
  }

  /// Waits as long before the next action as the recording did, measured in cluster time. If this
  /// interval is shorter than the message delay, no messages are delivered in between, so that
  /// concurrent actions remain concurrent.
  private void waitForAction(Cluster cluster, JournalEntry next, long lastNanos, double hopNanos)
      throws InterruptedException {
    long nanos = next.atNanos() - lastNanos;
    if (nanos > hopNanos) {
      cluster.time().resume();
      TimeUnit.NANOSECONDS.sleep(Math.min(nanos, MAX_GAP_NANOS));
      // On a busy machine, real nodes take longer to agree.
      var recorded = journal.snapshotAt(next.position());
      boolean wasAgreed = recorded.isAgreed();
      while (wasAgreed && waitBudgetNanos > 0 && !cluster.journal().latest().isAgreed()) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        waitBudgetNanos -= TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS);
      }
      // Requests that had ended by now must end here too. Their timeouts bound this wait.
      while (cluster.journal().latest().requests().open().size()
          > recorded.requests().open().size()) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
      cluster.time().pause();
    } else if (nanos > 0) {
      cluster.time().advanceOneNano();
    }
  }

  /// Returns the correct time of a recorded click, or 0 without clocks. Reusing it keeps the order
  /// of the timestamps, although a rerun shortens the pauses.
  private long clockMillis(JournalEntry click, String node) {
    if (!start.rule().type().hasClocks()) {
      return 0;
    }
    var then = journal.snapshotAt(click.position());
    for (var entry :
        entries.subList((int) (click.position() - beginning.position()), entries.size())) {
      if (entry.event() instanceof JournalEvent.OperationsApplied applied
          && applied.node().equals(node)
          && applied.update() != null) {
        return applied.update().timeMillis()
            - then.node(node).map(NodeSnapshot::clockOffsetMillis).orElse(0L);
      }
    }
    return then.clockMillis();
  }

  private void perform(Cluster cluster, JournalEntry entry) throws IOException {
    var event = entry.event();
    switch (event) {
      case JournalEvent.OperationClicked(var node, var operation, _) -> {
        if (cluster.isRunning(node)) {
          cluster.operate(node, operation, clockMillis(entry, node)).join();
        }
      }
      case JournalEvent.ConsistencyChanged(var levels) -> cluster.setConsistency(levels);
      case JournalEvent.RequestStarted(var read) -> {
        var _ = cluster.read(read.node());
      }
      case JournalEvent.ClockChanged(var node, long millis) -> cluster.setClockOffset(node, millis);
      case JournalEvent.AmnesiaChanged(boolean isOn) -> cluster.setAmnesia(isOn);
      case JournalEvent.TopologyChanged(var words, _) -> cluster.setTopology(Topology.parse(words));
      case JournalEvent.NodeCrashed(var node) -> cluster.crash(node);
      case JournalEvent.NodeRemoved(var node) -> cluster.removeNode(node);
      case JournalEvent.NodeStarted started -> {
        if (cluster.nodes().contains(started.node())) {
          cluster.restart(started.node());
        } else {
          cluster.addNode();
        }
      }
      default -> throw new IllegalArgumentException("not a replayable action: " + event);
    }
  }

  private List<String> compare(Cluster cluster) throws InterruptedException {
    var differences = differences(cluster.journal().latest());
    for (long waited = 0; waited < SETTLE_NANOS && !differences.isEmpty(); ) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      waited += TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS);
      differences = differences(cluster.journal().latest());
    }
    return differences;
  }

  private List<String> differences(ClusterSnapshot real) {
    var lines = new ArrayList<String>();
    for (var name : NodeNames.sorted(end.nodes().keySet())) {
      var then = end.node(name).map(Rerun::text).orElse("is gone");
      var now = real.node(name).map(Rerun::text).orElse("is gone");
      if (!then.equals(now)) {
        lines.add("%s %s in the recording, and %s on real sockets".formatted(name, then, now));
      }
    }
    if (end.requests().open().isEmpty() && !text(end.requests()).equals(text(real.requests()))) {
      lines.add(
          "\"%s\" in the recording, and \"%s\" on real sockets"
              .formatted(text(end.requests()), text(real.requests())));
    }
    // Equal values are inconclusive while updates are in flight.
    var recorded = Verdict.of(end);
    var found = Verdict.of(real);
    if (lines.isEmpty()
        && !(recorded instanceof Verdict.Spreading)
        && !recorded.getClass().equals(found.getClass())) {
      lines.add(
          "\"%s\" in the recording, and \"%s\" on real sockets"
              .formatted(recorded.text(), found.text()));
    }
    return lines;
  }

  private static String text(Requests requests) {
    return "writes: %d confirmed, %d unknown; reads: %d stale, %d failed"
        .formatted(
            requests.confirmed(),
            requests.unknown(),
            requests.staleReads(),
            requests.failedReads());
  }

  private static String text(NodeSnapshot node) {
    var shown =
        switch (node.state()) {
          case CounterState counter -> counter.value().toString();
          case CartState cart -> new Value.Cart(cart.items()).text();
        };
    return node.isRunning()
        ? "shows %s at version %s".formatted(shown, node.state().version())
        : "is down";
  }
}
