package hearsay.ui.model.experiment;

import hearsay.base.text.Texts;
import hearsay.cluster.Engine;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.analysis.Rumour;
import hearsay.journal.analysis.RumourQuery;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.message.Captions;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/// An experiment that repeatedly increments one node's counter and measures how long each update
/// takes to reach all nodes. Application thread only.
public final class Trials {
  private static final Texts TEXTS = Texts.of(Trials.class);

  public static final int RUNS = 20;

  private static final int MAX_ENTRIES_PER_PULSE = 20_000;

  /// The result of one trial: the real time and the maximum number of hops that an update needed to
  /// reach all running nodes.
  ///
  /// @param isDisturbed whether the message delay, links or nodes have changed since the first
  ///   trial
  public record Run(double seconds, int hops, boolean isDisturbed) {}

  private final CommandGate gate;
  private final Captions captions;
  private final ObservableList<Run> runs = FXCollections.observableArrayList();
  private final ObservableList<Run> earlier = FXCollections.observableArrayList();
  private final ReadOnlyStringWrapper progress = new ReadOnlyStringWrapper("");
  private final ReadOnlyStringWrapper refusal = new ReadOnlyStringWrapper("");

  /// The name of the node whose counter the trials increment; empty when no trials are running.
  private String node = "";

  private @Nullable RumourQuery query;

  /// Whether the next trial is waiting to start. Trials wait while the user views history.
  private boolean isDue;

  /// The journal position at which the current series of trials began.
  private long startPosition;

  private boolean isDisturbed;

  public Trials(CommandGate gate, Captions captions) {
    this.captions = captions;
    this.gate = gate.requiring(Control.PLUS_MINUS);
  }

  public ObservableList<Run> runs() {
    return runs;
  }

  /// The results of the previous series of trials, possibly from another cluster.
  public ObservableList<Run> earlier() {
    return earlier;
  }

  /// A text describing the progress of the trials; empty when no trials are running.
  public ReadOnlyStringProperty progressProperty() {
    return progress.getReadOnlyProperty();
  }

  /// The reason why the running data type allows no trials; empty if it allows them.
  public ReadOnlyStringProperty refusalProperty() {
    return refusal.getReadOnlyProperty();
  }

  /// Starts a series of trials on node `wanted`, or on the first running node if `wanted` is down.
  public void start(String wanted) {
    var running = running(gate.latest());
    if (!refusal.get().isEmpty()) {
      captions.showText(refusal.get());
    } else if (gate.isOpen() && !running.isEmpty()) {
      clear();
      node = running.contains(wanted) ? wanted : running.getFirst();
      startPosition = gate.latest().position();
      isDisturbed = false;
      next();
    }
  }

  /// Stops the trials and keeps the results so far.
  public void cancel() {
    node = "";
    query = null;
    progress.set("");
  }

  /// Stops the trials and moves their results to [#earlier].
  public void clear() {
    cancel();
    if (!runs.isEmpty()) {
      earlier.setAll(runs);
    }
    runs.clear();
  }

  private void next() {
    query = null;
    progress.set(TEXTS.get("trials", runs.size() + 1, RUNS));
    isDue = true;
    incrementIfDue();
  }

  private void incrementIfDue() {
    if (isDue && gate.obstacleProperty().get().isEmpty()) {
      isDue = false;
      var counting = node;
      gate.operate(cluster -> cluster.operate(counting, 1));
    }
  }

  public void onFrame(ClusterSnapshot now, List<JournalEntry> fresh) {
    var reason = now.rule().type().isCounter() ? "trials.custom" : "trials.counter";
    refusal.set(Rule.COUNTERS.contains(now.rule()) ? "" : TEXTS.get(reason));
    if (node.isEmpty()) {
      return;
    }
    if (!running(now).contains(node) || fresh.stream().anyMatch(this::isRefusal)) {
      giveUp("trials.broken");
      return;
    }
    isDisturbed |= fresh.stream().anyMatch(this::disturbs);
    incrementIfDue();
    if (query == null) {
      query =
          fresh.stream()
              .filter(this::isTrialUpdate)
              .findFirst()
              .flatMap(this::startQuery)
              .orElse(null);
    }
    if (query != null) {
      query.advance(MAX_ENTRIES_PER_PULSE);
      checkProgress(query.result(), now, query.hasRead(now.position()));
    }
  }

  private void giveUp(String why) {
    captions.showText(TEXTS.phrase(why, node, runs.size()));
    cancel();
  }

  private boolean disturbs(JournalEntry entry) {
    var event = entry.event();
    return entry.position() >= startPosition
        && (event instanceof JournalEvent.PaceChanged
            || event instanceof JournalEvent.LinkFaultsChanged
            || event instanceof JournalEvent.TopologyChanged
            || event instanceof JournalEvent.NodeStarted
            || event instanceof JournalEvent.NodeCrashed
            || event instanceof JournalEvent.NodeFailed);
  }

  /// Whether the measured update has stopped spreading. Always false for a bug-free PN-counter.
  private static boolean hasEnded(ClusterSnapshot now) {
    if ((now.rule().type().hasHistory() && now.environment().bug() == InjectedBug.NONE)
        || now.flights().values().stream().anyMatch(now::wouldChangeReceiver)) {
      return false;
    }
    var verdict = Verdict.of(now);
    return now.isAgreed()
        || verdict instanceof Verdict.Stuck
        || verdict instanceof Verdict.Diverged;
  }

  private boolean isTrialUpdate(JournalEntry entry) {
    return entry.event() instanceof JournalEvent.OperationsApplied applied
        && applied.node().equals(node);
  }

  private boolean isRefusal(JournalEntry entry) {
    return (entry.event() instanceof JournalEvent.OperationsRefused refused
            && refused.node().equals(node))
        || (entry.event() instanceof JournalEvent.OperationsInDoubt doubt
            && doubt.node().equals(node));
  }

  private Optional<RumourQuery> startQuery(JournalEntry entry) {
    return gate.find()
        .map(Engine::journal)
        .flatMap(journal -> RumourQuery.of(journal, entry.position()));
  }

  private void checkProgress(Rumour rumour, ClusterSnapshot now, boolean isUpToDate) {
    var running = running(now);
    var heard = running.stream().filter(rumour.receipts()::containsKey).count();
    if (heard < running.size()) {
      progress.set(TEXTS.get("trials.heard", runs.size() + 1, RUNS, heard, running.size()));
      if (isUpToDate && hasEnded(now)) {
        giveUp("trials.lost");
      }
      return;
    }
    runs.add(run(rumour));
    if (runs.size() < RUNS) {
      next();
    } else {
      cancel();
    }
  }

  private Run run(Rumour rumour) {
    var all = rumour.receipts().values();
    var hops = all.stream().mapToInt(Rumour.Receipt::hop).max().orElse(0);
    return new Run(Rumour.seconds(all), hops, isDisturbed);
  }

  private static List<String> running(ClusterSnapshot now) {
    return now.running().stream().map(NodeSnapshot::name).toList();
  }
}
