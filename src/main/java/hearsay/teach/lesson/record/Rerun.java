package hearsay.teach.lesson.record;

import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent.ClusterStarted;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Requests;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.steps.ExplicitRounds;
import hearsay.journal.steps.StepLog;
import hearsay.journal.steps.TakenStep;
import hearsay.journal.verdict.Settling;
import hearsay.journal.verdict.Verdict;
import hearsay.run.Callback;
import hearsay.run.RunController;
import hearsay.teach.lesson.expression.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// Repeats a recording's steps on real nodes and sockets, and reports any difference in the final
/// state. The recording may come from a simulation. This class blocks and is not thread-safe.
public final class Rerun {
  /// The maximum wait between two steps, which is ample time for gossip to finish.
  private static final long MAX_GAP_NANOS = 400_000_000L;

  /// The maximum message delay in a rerun. A longer delay would slow down the cluster clock.
  private static final long MAX_HOP_NANOS = 40_000_000L;

  /// The timeout for reaching the recorded state after the last step.
  private static final long SETTLE_NANOS = 5_000_000_000L;

  private static final long POLL_MILLIS = 20;

  private final ClusterStarted start;
  private final Journal journal;
  private final List<TakenStep> steps;
  private final ClusterSnapshot end;

  /// How much longer the rerun may wait for the nodes to agree. All steps share this budget.
  private long waitBudgetNanos = SETTLE_NANOS;

  /// The rerun's journal, and messages that describe how the rerun differs from the recording.
  public record Outcome(
      Journal journal, List<String> differences, Optional<DivergencePoint> divergence) {}

  private Rerun(ClusterStarted start, Journal journal) {
    this.start = start;
    this.journal = journal;
    this.steps = ExplicitRounds.among(StepLog.of(journal), journal);
    this.end = journal.latest();
  }

  /// Prepares the rerun of a run of a built-in rule, whose journal still has its start.
  public static Rerun of(Journal journal) {
    var copy = journal.recordedUntil(journal.end());
    if (!(copy.entry(0).event() instanceof ClusterStarted start)) {
      throw new IllegalArgumentException("the journal must include the start of the run");
    }
    return new Rerun(start, copy);
  }

  /// Continues the recording on real nodes from the moment before its first step, and takes its
  /// steps. Throws if ports or write-ahead logs cannot be opened.
  public Outcome play() throws IOException, InterruptedException {
    var beginning = journal.snapshotAt(steps.isEmpty() ? journal.end() : steps.getFirst().begin());
    var settings =
        new ClusterSettings(
                1,
                start.rule(),
                Topology.MESH,
                start.hopNanos(),
                end.trackedRounds() == null ? start.seed() : end.rounds().seed())
            .withLog(start.isLogged())
            .withGossip(beginning.environment().gossip());
    var cluster = Cluster.resume(journal, beginning.position(), settings);
    try (var run = RunController.headless(cluster)) {
      var taken = takeSteps(run, cluster, beginning.atNanos());
      var differences = compare(cluster);
      var real = cluster.journal().recordedUntil(cluster.journal().end());
      return new Outcome(
          real,
          differences,
          differences.isEmpty()
              ? Optional.empty()
              : DivergencePoint.find(taken, journal, end, real));
    }
  }

  private List<DivergencePoint> takeSteps(RunController run, Cluster cluster, long beginNanos)
      throws IOException, InterruptedException {
    if (steps.stream().noneMatch(this::cutsNewLinks)) {
      cluster.linkEditor().letNewLinksBridge();
    }
    cluster.time().pause();
    cluster.time().setHopNanos(Math.min(start.hopNanos(), MAX_HOP_NANOS));
    var taken = new ArrayList<DivergencePoint>();
    long lastNanos = beginNanos;
    for (var step : steps) {
      long atNanos = journal.entry(step.begin()).atNanos();
      waitUntil(cluster, journal.snapshotAt(step.begin()), atNanos - lastNanos);
      lastNanos = atNanos;
      taken.add(new DivergencePoint(step, cluster.journal().end()));
      var failure = new AtomicReference<Throwable>();
      run.act("", sides -> sides.take(step.step()), new Callback<>(_ -> {}, failure::set));
      Callback.rethrow(failure.get());
    }
    if (end.rounds().isOn() && !Settling.isSettled(end)) {
      playLastRounds(cluster);
    } else {
      waitUntil(cluster, end, 0);
      cluster.time().resume();
    }
    return taken;
  }

  /// Stops after the recording's last round, although the gossip is not over by then.
  private void playLastRounds(Cluster cluster) throws IOException {
    while (cluster.journal().latest().rounds().round() < end.rounds().round()) {
      StepRunner.perform(cluster, new Step.Round(null));
    }
    cluster.rounds().finishRound();
  }

  /// Whether a step adds links that are cut at once, which keeps a partition. Simulations and some
  /// recordings let new links bridge a partition instead.
  private boolean cutsNewLinks(TakenStep step) {
    var before = journal.snapshotAt(step.begin());
    return journal.snapshotAt(step.end()).cutLinks().stream()
        .anyMatch(link -> before.link(link).isEmpty());
  }

  /// Lets as much cluster time pass as the recording did before it reached `recorded`. If that is
  /// less than the message delay, no message arrives, so that concurrent steps remain concurrent.
  /// Rounds need no time, because those before an early step are steps themselves.
  private void waitUntil(Cluster cluster, ClusterSnapshot recorded, long nanos)
      throws InterruptedException {
    if (recorded.rounds().isOn()) {
      if (Settling.isSettled(recorded)) {
        cluster.rounds().finishGossip();
      }
    } else if (nanos > recorded.hopNanos() * recorded.clockRate()) {
      cluster.time().resume();
      TimeUnit.NANOSECONDS.sleep(Math.min(nanos, MAX_GAP_NANOS));
      // On a busy machine, real nodes take longer to agree.
      boolean wasAgreed = recorded.isAgreed();
      while (wasAgreed && waitBudgetNanos > 0 && !cluster.journal().latest().isAgreed()) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        waitBudgetNanos -= TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS);
      }
      // Requests that had ended by now must end here too. Their timeouts bound this wait.
      while (!recorded.isManual()
          && cluster.journal().latest().requests().open().size()
              > recorded.requests().open().size()) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
      cluster.time().pause();
    } else if (nanos > 0) {
      cluster.time().advanceOneNano();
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
