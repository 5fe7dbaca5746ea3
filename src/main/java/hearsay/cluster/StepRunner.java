package hearsay.cluster;

import static java.util.stream.Collectors.toMap;

import hearsay.base.text.Detail;
import hearsay.cluster.link.LinkEditor;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.event.Command;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.StoredText;
import hearsay.journal.snapshot.NodeSnapshot;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Executes one step on a cluster and journals it in [JournalEvent.Stepped]. The window, stories,
/// lessons, comparisons and reruns all act through this class.
public final class StepRunner {
  private final Engine engine;
  private final long begin;

  private StepRunner(Engine engine) {
    this.engine = engine;
    begin = engine.journal().end();
  }

  /// Takes a step. It blocks, except that an update in automatic mode is applied in the background.
  /// It never waits for a message's delay: the result of a quorum or a join appears in the journal
  /// later.
  ///
  /// @return a future that completes once the step is in the journal. It holds the reason if a node
  ///   refuses an update, which is then no step, or if a rule fails to merge a message.
  /// @throws IllegalArgumentException if the step is not possible, with a message for the user
  /// @throws IOException if a port or write-ahead log cannot be opened
  public static CompletableFuture<Optional<Detail>> start(Engine engine, Step step)
      throws IOException {
    if (step instanceof Step.OnTime) { // it completes nothing that is in progress
      return new StepRunner(engine).take(step);
    }
    finishJoining(engine);
    if (engine instanceof Cluster cluster && !(step instanceof Step.Crash)) {
      cluster.startups().finish(); // a crash may interrupt a replay
    }
    return engine instanceof Cluster cluster
            && (cluster.rounds().isOn() || step instanceof Step.SetGossip)
        ? cluster.rounds().take(step, () -> new StepRunner(engine).take(step))
        : new StepRunner(engine).take(step);
  }

  private static void finishJoining(Engine engine) {
    if (engine instanceof Cluster cluster) {
      cluster.finishJoining();
    }
  }

  private static Optional<Detail> complete(Engine engine, Step step) throws IOException {
    var refusal = start(engine, step).join();
    finishJoining(engine);
    return refusal;
  }

  /// Like [#start], but waits for the result, and a join ends at once. The caller must handle
  /// `start over`, `wait` and `remember`. A pause is no step here, as in the window.
  ///
  /// @throws IllegalArgumentException also if a node refuses a step of a story, because the later
  ///   ones rely on it
  public static Optional<Detail> perform(Engine engine, Command command) throws IOException {
    switch (command) {
      case Step.OnTime it -> setTime(engine, it);
      case Step step -> {
        return complete(engine, step);
      }
      case Command.StoryStep(var written, var step, var name) -> {
        long begin = engine.journal().end();
        var refusal = complete(engine, step);
        if (refusal.isPresent()) {
          throw CommandRefusal.because(
              "refused.step", written.toString(), StoredText.translate(refusal.get()));
        }
        name(engine, step, begin, name);
      }
      case Command.StartExternalNode _ -> engine.asCluster().startExternalNode();
      case Command.StartOver _, Command.Wait _, Command.Remember _ ->
          throw new IllegalStateException("the player must handle '" + command + "'");
    }
    return Optional.empty();
  }

  /// Names the event of a step that has just been taken from `begin` on, unless `name` is empty. Of
  /// the two events of a merge, that is the arrival; of the parts of an update, the last.
  public static void name(Engine engine, Step step, long begin, String name) {
    if (!name.isEmpty()) {
      engine.journal().read(begin, Integer.MAX_VALUE).stream()
          .filter(entry -> isEventOf(step, entry.event()))
          .reduce((first, later) -> step.updates().isEmpty() ? first : later)
          .ifPresent(
              it -> engine.journal().append(new JournalEvent.EventNamed(it.position(), name)));
    }
  }

  private static boolean isEventOf(Step step, JournalEvent event) {
    return switch (step) {
      case Step.Operate _, Step.Update _ -> event instanceof JournalEvent.OperationsApplied;
      case Step.Send _ -> event instanceof JournalEvent.Moved;
      case Step _ ->
          event instanceof JournalEvent.FrameDelivered arrival
              && arrival.link().to().equals(step.nodes().getLast());
    };
  }

  private CompletableFuture<Optional<Detail>> take(Step step) throws IOException {
    switch (step) {
      case Step.Operate it -> {
        return operate(it);
      }
      case Step.Together it -> {
        return together(it);
      }
      case Step.Update it when it.message() == null && !isManual() -> {
        var time = it.timeMillis();
        var correctTime = time == null ? null : time - offsetMillis(it.node());
        return operate(new Step.Operate(it.node(), it.operation(), correctTime));
      }
      case Step.Update it -> {
        return update(it);
      }
      case Step.Send(var node, var message, var to) -> {
        var send = new Step.Send(node, message, receivers(node, message, to));
        return play(send, send);
      }
      case Step.OnMessage it -> {
        return play(it, it);
      }
      case Step.DeliverCopy(var message, var to) -> {
        requireRunning(to);
        return play(step, new Step.Duplicate(message, to), new Step.Deliver(message, to));
      }
      case Step.Merge(var from, var to, long lowest) -> {
        return merge(from, to, lowest);
      }
      case Step.Join(int count, _) -> {
        return join(count);
      }
      case Step.Local(var node, _) -> requireRunning(node);
      case Step.Intercept it -> manual().intercept(it);
      case Step.Read(var node) -> {
        var _ = engine.read(node);
      }
      case Step.Timeout _ -> manual().timeOutOldest();
      case Step.Round _ when rounds().isOn() -> rounds().beginRound();
      case Step.Round(var node) ->
          (node == null ? engine.nodes() : List.of(node)).forEach(engine.asCluster()::runRound);
      case Step.Cut(var links) -> linkEditorFor(step).sever(links);
      case Step.Split it -> split(it);
      case Step.Isolate(var node) -> linkEditorFor(step).partition(List.of(Set.of(node)));
      case Step.Heal(var links) when links.isEmpty() -> engine.linkEditor().healAll();
      case Step.Heal(var links) -> engine.linkEditor().heal(links);
      case Step.Lose(double loss, var links) -> lose(loss, links);
      case Step.SetFaults(var groups) -> setFaults(groups);
      case Step.Rewire(var topology) -> engine.asCluster().setTopology(topology);
      case Step.Crash(var node) -> crash(node);
      case Step.Restart(var node) -> engine.restart(node);
      case Step.Erase(var node) -> engine.erase(node);
      case Step.Reset(var node) -> reset(node);
      case Step.CrashDiscovery _ -> engine.asCluster().stopDiscovery();
      case Step.RestartDiscovery _ -> {
        engine.asCluster().admission().startServer(() -> journal(step));
        return CompletableFuture.completedFuture(Optional.empty());
      }
      case Step.Leave(var nodes) -> engine.removeNodes(nodes);
      case Step.SetClock(var node, long millis) -> engine.setClockOffset(node, millis);
      case Step.SetConsistency(var levels) -> engine.setConsistency(levels);
      case Step.Amnesia(boolean isOn) -> engine.asCluster().setAmnesia(isOn);
      case Step.SetGossip(var mode) -> engine.asCluster().setGossip(mode);
      case Step.OnTime it -> setTime(engine, it);
      case Step.SetManual(boolean isOn) when rounds().isOn() -> rounds().setManual(isOn);
      case Step.SetManual(boolean isOn) -> manual().setOn(isOn);
    }
    return journaled(step, Optional.empty());
  }

  private CompletableFuture<Optional<Detail>> journaled(Step taken, Optional<Detail> failure) {
    journal(taken);
    return CompletableFuture.completedFuture(failure);
  }

  private CompletableFuture<Optional<Detail>> join(int count) throws IOException {
    if (engine instanceof Cluster cluster) {
      cluster.admission().add(count, names -> journal(new Step.Join(count, names)));
    } else {
      journal(new Step.Join(count, engine.addNodes(count)));
    }
    return CompletableFuture.completedFuture(Optional.empty());
  }

  private void journal(Step taken) {
    engine.journal().append(new JournalEvent.Stepped(taken, begin));
  }

  /// Journals updates as a step, unless every node has refused.
  private CompletableFuture<Optional<Detail>> journaledUnlessRefused(
      Step taken, Collection<Outcome> outcomes) {
    var reason = outcomes.stream().flatMap(it -> ManualDelivery.reason(it).stream()).findFirst();
    return outcomes.stream().allMatch(Outcome.Refused.class::isInstance)
        ? CompletableFuture.completedFuture(reason)
        : journaled(taken, reason);
  }

  private CompletableFuture<Optional<Detail>> operate(Step.Operate step) {
    long clockMillis = clockMillis(step.clockMillis());
    if (isManual()) {
      return update(manual().push(step.node(), step.operation(), clockMillis));
    }
    var taken = new Step.Operate(step.node(), step.operation(), ifTimed(clockMillis));
    return engine
        .operate(step.node(), step.operation(), clockMillis)
        .thenCompose(outcome -> journaledUnlessRefused(taken, List.of(outcome)));
  }

  private CompletableFuture<Optional<Detail>> together(Step.Together step) {
    long clockMillis = clockMillis(step.clockMillis());
    var taken = new Step.Together(step.operations(), ifTimed(clockMillis));
    return engine
        .operateConcurrently(step.operations(), clockMillis)
        .thenCompose(outcomes -> journaledUnlessRefused(taken, outcomes.values()));
  }

  private CompletableFuture<Optional<Detail>> update(Step.Update step) {
    var node = step.node();
    var message = step.message();
    long time =
        step.timeMillis() == null
            ? engine.nextClockMillis() + offsetMillis(node)
            : step.timeMillis();
    var to = message == null ? List.<String>of() : receivers(node, message, step.to());
    var outcome = manual().update(new Step.Update(node, step.operation(), time, message, to));
    return journaledUnlessRefused(
        new Step.Update(node, step.operation(), ifTimed(time), message, to), List.of(outcome));
  }

  private CompletableFuture<Optional<Detail>> merge(String from, String to, long lowest) {
    requireRunning(to);
    if (engine.links().contains(new Link(from, to))
        && engine.faults(new Link(from, to)).isSevered()) {
      throw CommandRefusal.noLink(new Link(from, to));
    }
    long number = Math.max(lowest, manual().nextMessageNumber());
    var send = new Step.Send(from, "m" + number, List.of(to));
    return play(new Step.Merge(from, to, number), send, new Step.Deliver(send.message(), to));
  }

  private List<String> receivers(String node, String message, @Nullable List<String> named) {
    if (manual().isWaiting(message)) {
      throw CommandRefusal.because("refused.manual.taken", message);
    }
    return named == null ? manual().neighbours(node) : named;
  }

  /// A step of two moves checks this before the first, so that no half of it happens.
  private void requireRunning(String node) {
    if (!engine.asCluster().isRunning(node)) {
      throw CommandRefusal.because("refused.manual.down", node);
    }
  }

  private CompletableFuture<Optional<Detail>> play(Step taken, Step.Move... moves) {
    for (var move : moves) {
      manual().play(move);
    }
    return journaled(taken, refusedMerge());
  }

  /// A versioned counter refuses an older state as part of its rule, which is no failure.
  private Optional<Detail> refusedMerge() {
    if (!engine.settings().rule().type().isReplicatedWhole()) {
      return Optional.empty();
    }
    for (var entry : engine.journal().read(begin, Integer.MAX_VALUE)) {
      if (entry.event() instanceof JournalEvent.FrameDelivered frame
          && frame.reception() == Reception.REFUSED) {
        return Optional.of(frame.reason());
      }
    }
    return Optional.empty();
  }

  /// A newcomer has no links to cut, and will join the largest side whatever the step says.
  private LinkEditor linkEditorFor(Step cut) {
    var server = engine.journal().latest().environment().discovery();
    for (var node : cut.nodes()) {
      if (server != null && server.withoutPeers().contains(node)) {
        throw CommandRefusal.because("refused.newcomer", node);
      }
    }
    return engine.linkEditor();
  }

  private void split(Step.Split step) {
    var editor = linkEditorFor(step);
    if (step.names() != null) {
      // A refused step must name nothing.
      step.nodes().forEach(editor::requireNode);
      engine.journal().append(JournalEvent.SidesNamed.of(step));
    }
    editor.partition(step.groups());
  }

  private void lose(double loss, Collection<Link> links) {
    var lossy =
        orAll(links).stream().collect(toMap(it -> it, it -> engine.faults(it).withLoss(loss)));
    engine.linkEditor().setFaults(lossy);
  }

  private void setFaults(List<Step.SetFaults.Group> groups) {
    var faults = new LinkedHashMap<Link, LinkFaults>();
    groups.forEach(group -> orAll(group.links()).forEach(link -> faults.put(link, group.faults())));
    engine.linkEditor().setFaults(faults);
  }

  private Collection<Link> orAll(Collection<Link> links) {
    return links.isEmpty() ? engine.links() : links;
  }

  /// A node logs what it receives after a delay, but in manual mode and in rounds the user's pace
  /// must not matter. The bug that acknowledges too early needs that delay.
  private void crash(String node) {
    if (engine instanceof Cluster cluster && (isManual() || rounds().isOn())) {
      cluster.flushLog(node);
    }
    engine.crash(node);
  }

  private void reset(String node) throws IOException {
    crash(node);
    engine.restart(node);
  }

  private static void setTime(Engine engine, Step.OnTime step) {
    switch (step) {
      case Step.Pause _ -> engine.asCluster().time().pause();
      case Step.Play _ -> engine.asCluster().time().resume();
    }
  }

  private long clockMillis(@Nullable Long given) {
    return given == null ? engine.nextClockMillis() : given;
  }

  /// A time belongs to a step only if the rule can see it.
  private @Nullable Long ifTimed(long millis) {
    return engine.settings().rule().type().isReplicatedWhole() ? millis : null;
  }

  private long offsetMillis(String node) {
    return engine.journal().latest().node(node).map(NodeSnapshot::clockOffsetMillis).orElse(0L);
  }

  private boolean isManual() {
    return engine instanceof Cluster cluster && cluster.manual().isOn();
  }

  private RoundDriver rounds() {
    return engine.asCluster().rounds();
  }

  private ManualDelivery manual() {
    return engine.asCluster().manual();
  }
}
