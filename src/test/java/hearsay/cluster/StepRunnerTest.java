package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Command;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class StepRunnerTest {
  private static final Link OPEN = new Link("n1", "n2");
  private static final Link CUT = new Link("n2", "n3");
  private static final Operation ONE = Operation.of(1);

  /// Starts a manual run in which m1 waits for n2, n3 and n4, one link is cut and n4 is down.
  private static Cluster manualRun() throws IOException {
    var cluster = Cluster.start(Clusters.settings(4).withManual(true));
    cluster.operate("n1", 1).join();
    cluster.linkEditor().sever(Set.of(CUT));
    cluster.crash("n4");
    return cluster;
  }

  /// Each step that is possible in [#manualRun], and one of its effects.
  static Stream<Arguments> manualSteps() {
    var faults = JournalEvent.LinkFaultsChanged.class;
    var delivered = JournalEvent.FrameDelivered.class;
    return Stream.of(
        arguments(
            new Step.Together(Map.of("n1", ONE, "n2", ONE)), JournalEvent.OperationsApplied.class),
        arguments(
            new Step.Update("n1", ONE, null, "m2", List.of("n2")),
            JournalEvent.OperationsApplied.class),
        arguments(new Step.Send("n1", "m2", List.of("n2")), JournalEvent.FrameSent.class),
        arguments(new Step.Local("n1", "a"), JournalEvent.Stepped.class),
        arguments(new Step.Deliver("m1", "n2"), delivered),
        arguments(new Step.DeliverCopy("m1", "n2"), delivered),
        arguments(new Step.Drop("m1", "n2"), JournalEvent.FrameLost.class),
        arguments(new Step.Duplicate("m1", "n2"), JournalEvent.FrameHeld.class),
        arguments(new Step.Merge("n1", "n2", 2), delivered),
        arguments(new Step.Read("n1"), JournalEvent.RequestStarted.class),
        arguments(new Step.Timeout(), JournalEvent.Stepped.class),
        arguments(new Step.Cut(Set.of(OPEN)), faults),
        arguments(new Step.Split(List.of(Set.of("n1", "n2"), Set.of("n3", "n4"))), faults),
        arguments(new Step.Isolate("n1"), faults),
        arguments(new Step.Heal(Set.of(CUT)), faults),
        arguments(new Step.Heal(Set.of()), faults),
        arguments(new Step.Lose(0.5, Set.of()), faults),
        arguments(Step.SetFaults.of(Map.of(OPEN, LinkFaults.SEVERED)), faults),
        arguments(new Step.Rewire(Topology.RING), JournalEvent.TopologyChanged.class),
        arguments(new Step.Crash("n1"), JournalEvent.NodeCrashed.class),
        arguments(new Step.Restart("n4"), JournalEvent.NodeStarted.class),
        arguments(new Step.Erase("n4"), JournalEvent.Stepped.class),
        arguments(new Step.Reset("n1"), JournalEvent.NodeCrashed.class),
        arguments(new Step.Join(1, List.of("n5")), JournalEvent.NodeStarted.class),
        arguments(new Step.CrashDiscovery(), JournalEvent.DiscoveryStopped.class),
        arguments(new Step.RestartDiscovery(), JournalEvent.DiscoveryStarted.class),
        arguments(new Step.Leave("n3"), JournalEvent.NodeRemoved.class),
        arguments(
            new Step.SetConsistency(Consistency.MAJORITY), JournalEvent.ConsistencyChanged.class),
        arguments(new Step.Pause(), JournalEvent.Paused.class),
        arguments(new Step.Amnesia(true), JournalEvent.AmnesiaChanged.class),
        arguments(new Step.SetManual(false), JournalEvent.DeliveryChanged.class));
  }

  /// Each step that needs automatic mode to be journalled as itself, and one of its effects.
  static Stream<Arguments> automaticSteps() {
    return Stream.of(
        arguments(
            new Step.SetGossip(GossipMode.of(GossipStyle.PULL)), JournalEvent.GossipChanged.class),
        arguments(new Step.Operate("n2", ONE), JournalEvent.OperationsApplied.class),
        arguments(new Step.Round("n2"), JournalEvent.RoundStarted.class),
        arguments(new Step.Play(), JournalEvent.Resumed.class),
        arguments(
            new Step.Intercept(Step.Intercept.Action.DROP, OPEN, null),
            JournalEvent.FrameLost.class));
  }

  static Stream<Arguments> cartSteps() {
    return Stream.of(arguments(new Step.SetClock("n1", 30_000), JournalEvent.ClockChanged.class));
  }

  @Test
  void theTablesHoldEveryKindOfStep() {
    var tested =
        Stream.of(manualSteps(), automaticSteps(), cartSteps())
            .flatMap(table -> table)
            .<Class<?>>map(it -> it.get()[0].getClass());

    assertThat(tested).hasSameElementsAs(kinds(Step.class).toList());
  }

  private static Stream<Class<?>> kinds(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(StepRunnerTest::kinds)
        : Stream.of(type);
  }

  @ParameterizedTest
  @MethodSource("manualSteps")
  void aManualStepIsJournalledOnceWithThePositionBeforeItsEffects(Step step, Class<?> effect)
      throws IOException {
    try (var cluster = manualRun()) {
      assertJournalled(cluster, step, effect);
    }
  }

  @ParameterizedTest
  @MethodSource("automaticSteps")
  void anAutomaticStepIsJournalledOnceWithThePositionBeforeItsEffects(Step step, Class<?> effect)
      throws IOException {
    try (var cluster = Clusters.start(2)) {
      cluster.time().pause();
      cluster.operate("n1", 1).join();
      Clusters.eventually()
          .until(() ->
              cluster.journal().latest().flights().values().stream()
                  .filter(cluster.journal().latest()::wouldChangeReceiver)
                  .anyMatch(it ->
                      Clusters.events(cluster, JournalEvent.FrameHeld.class)
                          .anyMatch(held -> held.frame().equals(it.frame()))));

      assertJournalled(cluster, step, effect);
    }
  }

  @ParameterizedTest
  @MethodSource("cartSteps")
  void aCartStepIsJournalledOnceWithThePositionBeforeItsEffects(Step step, Class<?> effect)
      throws IOException {
    try (var cluster = Cluster.start(Clusters.settings(2).withRule(Rule.LWW))) {
      assertJournalled(cluster, step, effect);
    }
  }

  private static void assertJournalled(Cluster cluster, Step step, Class<?> effect)
      throws IOException {
    long before = cluster.journal().end();

    // Only a story journals its pauses, and it does not use `perform`.
    assertThat(
            step instanceof Step.OnTime
                ? StepRunner.start(cluster, step).join()
                : StepRunner.perform(cluster, step))
        .isEmpty();

    var journalled = steps(cluster);
    assertThat(journalled).extracting(JournalEvent.Stepped::step).containsExactly(step);
    // A round and a read start in the background.
    Clusters.eventually().until(() -> effects(cluster, before, effect).findAny().isPresent());
    long firstEffect = effects(cluster, before, effect).findFirst().orElseThrow().position();
    assertThat(journalled.getFirst().begin()).isBetween(before, firstEffect);
  }

  private static Stream<JournalEntry> effects(Cluster cluster, long from, Class<?> kind) {
    return cluster.journal().read(from, Integer.MAX_VALUE).stream()
        .filter(it -> kind.isInstance(it.event()));
  }

  private static List<JournalEvent.Stepped> steps(Cluster cluster) {
    return Clusters.events(cluster, JournalEvent.Stepped.class).toList();
  }

  @Test
  void theJournalHoldsWhatTheClusterChose() throws IOException {
    try (var cluster = Cluster.start(Clusters.settings(2).withManual(true))) {
      StepRunner.perform(cluster, new Step.Operate("n1", ONE));
      StepRunner.perform(cluster, new Step.Join(1));
      StepRunner.perform(cluster, new Step.Send("n2", "m2", null));
      StepRunner.perform(cluster, new Step.Merge("n1", "n3", 1));

      assertThat(steps(cluster))
          .extracting(JournalEvent.Stepped::step)
          .containsExactly(
              new Step.Update("n1", ONE, null, "m1", List.of("n2")),
              new Step.Join(1, List.of("n3")),
              new Step.Send("n2", "m2", List.of("n1", "n3")),
              new Step.Merge("n1", "n3", 3));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUpdateIsAStepUnlessEveryNodeRefusesIt(boolean isManual) throws IOException {
    var remove = new Operation.Remove(Item.MILK);
    var refused = new Step.Operate("n1", remove);
    var settings = Clusters.settings(2).withRule(Rule.OR_SET).withManual(isManual);
    try (var cluster = Cluster.start(settings)) {
      assertThat(StepRunner.perform(cluster, refused)).isPresent();
      assertThat(StepRunner.perform(cluster, new Step.Together(Map.of("n1", remove, "n2", remove))))
          .isPresent();
      assertThatIllegalArgumentException()
          .isThrownBy(() -> StepRunner.perform(cluster, new Command.StoryStep(refused, refused)));
      assertThat(steps(cluster)).isEmpty();

      var mixed = new Step.Together(Map.of("n1", remove, "n2", new Operation.Add(Item.EGGS)));
      assertThat(StepRunner.perform(cluster, mixed)).isPresent();
      assertThat(steps(cluster)).hasSize(1);
    }
  }

  static Stream<Step> impossibleSteps() {
    return Stream.of(
        new Step.Operate("n9", ONE),
        new Step.Send("n1", "m1", null),
        new Step.Send("n4", "m2", null),
        new Step.Deliver("m9", "n2"),
        new Step.Deliver("m1", "n4"),
        new Step.DeliverCopy("m1", "n4"),
        new Step.Merge("n1", "n4", 2),
        new Step.Merge("n2", "n3", 2),
        new Step.Intercept(Step.Intercept.Action.DROP, OPEN, null),
        new Step.Cut(Set.of(OPEN, new Link("n1", "n9"))),
        new Step.Isolate("n9"),
        new Step.Crash("n9"),
        new Step.Erase("n1"),
        new Step.Leave(List.of("n3", "n9")));
  }

  @ParameterizedTest
  @MethodSource("impossibleSteps")
  void anImpossibleStepChangesNothingAndIsNotJournalled(Step step) throws IOException {
    try (var cluster = manualRun()) {
      var before = cluster.journal().latest();

      assertThatIllegalArgumentException().isThrownBy(() -> StepRunner.perform(cluster, step));

      var after = cluster.journal().latest();
      assertThat(steps(cluster)).isEmpty();
      assertThat(after.waiting()).isEqualTo(before.waiting());
      assertThat(after.cutLinks()).isEqualTo(before.cutLinks());
      assertThat(after.nodes().keySet()).isEqualTo(before.nodes().keySet());
    }
  }
}
