package hearsay.journal.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.Journal;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.importer.RecordingLoader;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.StepText;
import hearsay.teach.lesson.LessonCommands;
import hearsay.verify.simulation.Schedule;
import hearsay.verify.simulation.ScheduledAction;
import hearsay.verify.simulation.Simulation;
import hearsay.verify.simulation.SimulationSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class StepLogTest {
  private static final Path RELEASED = Path.of("src/test/resources/hearsay/released");

  private static Cluster start(Rule rule, int nodes, boolean isManual) throws IOException {
    return Cluster.start(
        new ClusterSettings(nodes, rule, Topology.MESH, 0, 1).withManual(isManual));
  }

  private static List<String> notation(Journal journal) {
    return StepLog.of(journal).stream().map(it -> it.step().toString()).toList();
  }

  /// Returns the run as an older release would have recorded a user who takes 20 s for each step.
  /// Another event takes the place of each `Stepped`, so that all positions stay the same.
  private static Journal asOlderRecording(Journal journal) {
    var steps = StepLog.of(journal);
    var entries = new ArrayList<JournalEntry>();
    for (var entry : journal.read(0, Integer.MAX_VALUE)) {
      long begun = steps.stream().filter(it -> it.begin() <= entry.position()).count();
      var event =
          entry.event() instanceof JournalEvent.Stepped
              ? new JournalEvent.RoundRescheduled("n1", 0)
              : entry.event();
      entries.add(
          new JournalEntry(entry.position(), entry.atNanos(), 1_000_000 + 20_000 * begun, event));
    }
    return Journal.recorded(ClusterSnapshot.EMPTY, entries);
  }

  @Test
  void olderRecordingNamesEachStepForWhatItWas() throws IOException {
    var commands =
        List.of(
            "consistency majority",
            "add 2 at n1",
            "read at n2",
            "consistency eventual",
            "together n1 +1, n3 -2",
            "cut n1-n2",
            "cut n3-n4",
            "heal n1-n2",
            "isolate n5",
            "heal everything",
            "split n1 n2 | n3 n4 n5",
            "join 2",
            "leave n6",
            "leave n7",
            "topology ring",
            "heal everything",
            "lose 30 % everywhere",
            "crash n2",
            "restart n2",
            "amnesia on");
    try (var cluster = start(Rule.PN, 5, false)) {
      for (var command : commands) {
        StepRunner.perform(cluster, LessonCommands.parse(command));
      }

      assertThat(notation(asOlderRecording(cluster.journal()))).isEqualTo(commands);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PN, false, 1",
    "PN, true, 2",
    "PN, true, 3",
    "LWW, false, 4",
    "LWW, true, 5",
    "OPERATIONS_CAUSAL, true, 6"
  })
  @Tag("long")
  void inferredStepsOfARandomRunAreTheJournalledOnes(Rule rule, boolean isManual, long seed)
      throws IOException {
    var random = new Random(seed);
    try (var cluster = start(rule, 4, isManual)) {
      for (int i = 0; i < 50; i++) {
        try {
          StepRunner.perform(cluster, randomStep(random, cluster));
        } catch (IllegalArgumentException refused) {
          continue; // a step that is not possible is in neither list
        }
      }
      var journal = cluster.journal().recordedUntil(cluster.journal().end());
      var journalled =
          StepLog.of(journal).stream().filter(it -> changesSomething(journal, it)).toList();
      var inferred = StepLog.of(asOlderRecording(journal));

      assertThat(journalled).hasSizeGreaterThan(20);
      for (int i = 0; i < journalled.size(); i++) {
        assertThat(meaning(journal, inferred.get(i), isManual))
            .as("seed %d: %s", seed, journalled.get(i))
            .isEqualTo(meaning(journal, journalled.get(i), isManual));
      }
      assertThat(inferred).hasSameSizeAs(journalled);
    }
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aMessageOrSocketThatIsLostWhileACutIsJournalledDoesNotSplitIt(boolean isMessage)
      throws IOException {
    try (var cluster = start(Rule.PN, 2, false)) {
      cluster.operate("n1", 1).join();
      var link = new Link("n1", "n2");
      var journal = cluster.journal();

      journal.append(new JournalEvent.LinkFaultsChanged(link, LinkFaults.SEVERED));
      journal.append(
          isMessage
              ? new JournalEvent.FrameLost(
                  new FrameKey(999, 0, 0), link.reversed(), Detail.of("cut"))
              : new JournalEvent.SocketClosed(link.reversed(), 999, Detail.of("cut")));
      journal.append(new JournalEvent.LinkFaultsChanged(link.reversed(), LinkFaults.SEVERED));

      assertThat(notation(asOlderRecording(journal.recordedUntil(journal.end()))))
          .containsExactly("add 1 at n1", "cut n1-n2");
    }
  }

  @Test
  void aMessageThatWasLostLongAgoDoesNotMoveACutBeforeAnEarlierStep() throws IOException {
    try (var cluster = start(Rule.PN, 3, false)) {
      StepRunner.perform(cluster, LessonCommands.parse("crash n3"));
      var link = new Link("n3", "n1");
      var journal = cluster.journal();
      journal.append(
          new JournalEvent.FrameLost(new FrameKey(999, 0, 0), link.reversed(), Detail.of("down")));
      StepRunner.perform(cluster, LessonCommands.parse("cut n1-n2"));
      long begin = journal.end();
      journal.append(new JournalEvent.LinkFaultsChanged(link, LinkFaults.SEVERED));
      journal.append(new JournalEvent.LinkFaultsChanged(link.reversed(), LinkFaults.SEVERED));
      journal.append(new JournalEvent.Stepped(new Step.Cut(Set.of(link, link.reversed())), begin));

      assertThat(notation(asOlderRecording(journal.recordedUntil(journal.end()))))
          .containsExactly("crash n3", "cut n1-n2", "cut n1-n3");
    }
  }

  private static boolean changesSomething(Journal journal, TakenStep taken) {
    return switch (taken.step()) {
      case Step.Cut _, Step.Split _, Step.Isolate _, Step.Heal _, Step.SetFaults _ ->
          !faults(journal.snapshotAt(taken.begin()))
              .equals(faults(journal.snapshotAt(taken.end())));
      case Step _ -> true;
    };
  }

  /// A change of links can have several names. In manual mode, the moments before and after a step
  /// do not depend on timing.
  private static List<Object> meaning(Journal journal, TakenStep taken, boolean isManual) {
    Object step =
        switch (taken.step()) {
          case Step.Cut _, Step.Split _, Step.Isolate _, Step.Heal _, Step.SetFaults _ -> "links";
          case Step other -> other;
        };
    return List.of(
        step,
        summary(journal.snapshotAt(taken.begin()), isManual),
        summary(journal.snapshotAt(taken.end()), isManual));
  }

  private static List<Object> summary(ClusterSnapshot moment, boolean isManual) {
    return List.of(
        moment.links().size(),
        faults(moment),
        moment.running().stream().map(it -> it.name() + (isManual ? it.state() : "")).toList(),
        moment.waiting().stream().map(it -> it.name() + it.link()).toList());
  }

  private static List<String> faults(ClusterSnapshot moment) {
    return moment.links().values().stream()
        .filter(it -> !it.faults().equals(LinkFaults.NONE))
        .map(it -> it.link() + (it.faults().isSevered() ? "x" : "") + it.faults().latencyNanos())
        .sorted()
        .toList();
  }

  private static Step randomStep(Random random, Cluster cluster) {
    var now = cluster.journal().latest();
    var nodes = cluster.nodes();
    int index = random.nextInt(nodes.size());
    var node = nodes.get(index);
    var other = nodes.get((index + 1) % nodes.size());
    var link = new Link(node, other);
    Operation update =
        now.rule().type().isCounter()
            ? Operation.of(1 + random.nextInt(3))
            : new Operation.Add(random.nextBoolean() ? Item.MILK : Item.EGGS);
    if (!now.waiting().isEmpty() && random.nextInt(3) == 0) {
      var message = now.waiting().get(random.nextInt(now.waiting().size()));
      var to = message.link().to();
      return switch (cluster.isRunning(to) ? random.nextInt(4) : 0) {
        case 0 -> new Step.Drop(message.name(), to);
        case 1 -> new Step.Duplicate(message.name(), to);
        case 2 -> new Step.DeliverCopy(message.name(), to);
        default -> new Step.Deliver(message.name(), to);
      };
    }
    boolean isOpen =
        cluster.isRunning(other) && now.link(link).filter(it -> it.isPassable()).isPresent();
    return switch (random.nextInt(16)) {
      case 0 -> new Step.Cut(Set.of(link, link.reversed()));
      case 1 -> new Step.Split(List.of(Set.of(node, other)));
      case 2 -> new Step.Isolate(node);
      case 3, 4 -> new Step.Heal(Set.of());
      case 5 -> Step.SetFaults.of(Map.of(link, new LinkFaults(false, 1_000, 0, 0, 0, 0)));
      case 6 -> cluster.isRunning(node) ? new Step.Crash(node) : new Step.Restart(node);
      case 7 -> cluster.isRunning(node) ? new Step.Reset(node) : new Step.Restart(node);
      case 8 -> nodes.size() > 4 ? new Step.Leave(node) : new Step.Join(1 + random.nextInt(2));
      case 9 ->
          new Step.Rewire(cluster.topology() == Topology.MESH ? Topology.RING : Topology.MESH);
      case 10 -> new Step.SetClock(node, 1_000L * (1 + random.nextInt(10_000)));
      case 11 -> new Step.Read(cluster.isRunning(node) ? node : "nobody");
      case 12 ->
          now.isManual()
              ? new Step.Merge(node, isOpen ? other : "nobody", 1)
              : new Step.Together(Map.of(node, update, other, update));
      default -> new Step.Operate(node, update);
    };
  }

  @Test
  void liveClusterShowsNoStepUntilOneIsJournalled() throws IOException {
    try (var cluster = start(Rule.PN, 3, true)) {
      var log = new StepLog(cluster.journal());
      cluster.setConsistency(Consistency.MAJORITY); // the effects of a step in progress
      cluster.crash("n1");
      assertThat(log.steps()).isEmpty();

      StepRunner.perform(cluster, new Step.Restart("n1"));
      assertThat(log.steps()).map(TakenStep::step).containsExactly(new Step.Restart("n1"));
      assertThat(log.steps()).isSameAs(log.steps());
    }
  }

  @Test
  void continuedOlderRecordingHasItsInferredStepsAndThenTheJournalledOnes() throws Exception {
    var older = RecordingFile.read(RELEASED.resolve("d2558802/amnesia.hearsay"), _ -> {}).journal();
    var restart = StepLog.of(older).get(3);

    try (var cluster = Cluster.resume(older, restart.begin(), ClusterSettings.of(1))) {
      var log = new StepLog(cluster.journal());
      cluster.crash("n2"); // the effect of a step in progress
      assertThat(log.steps())
          .map(TakenStep::step)
          .hasToString("[add 1 at n1, cut n1-n2, crash n1]");

      StepRunner.perform(cluster, new Step.Restart("n2"));
      assertThat(log.steps())
          .hasSize(4)
          .isEqualTo(StepLog.of(cluster.journal().recordedUntil(cluster.journal().end())));
    }
  }

  @Test
  void startUpAndFailuresAreNoSteps() throws IOException {
    var settings = new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1);
    try (var cluster =
        Cluster.start(settings.withManual(true).withConsistency(Consistency.MAJORITY))) {
      cluster.journal().append(new JournalEvent.NodeFailed("n1", Detail.NONE));

      assertThat(notation(asOlderRecording(cluster.journal()))).isEmpty();
    }
  }

  @Test
  void simulatedActionsAreStepsHoweverCloseTheyAre() {
    var plan = new ArrayList<Schedule.Planned>();
    for (var action :
        List.of(
            new ScheduledAction.Operate("n1", 2, 0),
            new ScheduledAction.Sever(new Link("n1", "n3")),
            new ScheduledAction.Sever(new Link("n2", "n3")),
            new ScheduledAction.Split(Set.of("n1", "n2")),
            new ScheduledAction.HealAll(),
            new ScheduledAction.Crash("n2"),
            new ScheduledAction.Restart("n2"),
            new ScheduledAction.Join(),
            new ScheduledAction.Leave("n3"))) {
      plan.add(new Schedule.Planned(1_000_000L * (plan.size() + 1), action));
    }
    var settings = SimulationSettings.of(4, Rule.PN, false, 1);
    var entries = Simulation.record(new Schedule(settings, plan)).entries();

    assertThat(notation(Journal.recorded(ClusterSnapshot.EMPTY, entries)))
        .containsExactly(
            "add 2 at n1",
            "cut n1->n3",
            "cut n2->n3",
            "split n1 n2 | n3 n4",
            "heal everything",
            "crash n2",
            "restart n2",
            "join",
            "leave n3");
  }

  @Test
  void recordedStoryHasOneStepForEachOfItsOwn() throws Exception {
    var session = RecordingFile.read(RELEASED.resolve("d2558802/manual.hearsay"), _ -> {});

    assertThat(notation(session.journal()))
        .isEqualTo(session.bookmarks().stream().map(it -> it.name()).toList());
  }

  static List<Path> releasedRecordings() throws IOException {
    try (var files = Files.walk(RELEASED)) {
      return files.filter(it -> it.toString().endsWith(".hearsay")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("releasedRecordings")
  @Tag("long")
  void stepsOfAReleasedRecordingAreInOrderAndHoldEveryUpdate(Path file) throws Exception {
    var journal = RecordingFile.read(file, _ -> {}).journal();
    var steps = StepLog.of(journal);

    assertThat(steps).map(TakenStep::begin).isSorted().doesNotHaveDuplicates();
    assertThat(steps).allMatch(it -> it.begin() < it.end() && it.end() <= journal.end());
    assertThat(steps).noneMatch(it -> StepText.label(it.step()).isBlank());
    long clicks = 0;
    for (var entry : journal.read(0, Integer.MAX_VALUE)) {
      clicks += entry.event() instanceof JournalEvent.OperationClicked ? 1 : 0;
      clicks -= entry.event() instanceof JournalEvent.OperationsRefused ? 1 : 0;
    }
    assertThat(steps.stream().mapToLong(it -> it.step().updates().size()).sum())
        .isGreaterThanOrEqualTo(clicks);
  }

  @Test
  void localEventsOfATraceAreStepsInItsOwnWords(@TempDir Path folder) throws Exception {
    var file = folder.resolve("trace.log");
    Files.writeString(file, "a {\"a\":1}\nstarted\na {\"a\":2}\nelected\nb {\"b\":1}\nvoted\n");

    assertThat(StepLog.of(RecordingLoader.read(file, _ -> {}).journal()))
        .map(TakenStep::note)
        .containsExactlyInAnyOrder("a: started", "a: elected", "b: voted");
  }
}
