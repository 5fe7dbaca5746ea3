package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.steps.StepLog;
import hearsay.run.RunController;
import hearsay.run.StepTargets;
import hearsay.ui.model.TypedStory;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackAndNextTest {
  private static final Texts TEXTS = Texts.of(Steps.class);

  private Presenter user;

  @BeforeEach
  void start() throws IOException {
    user = new Presenter(5, Rule.PN);
  }

  @AfterEach
  void stop() {
    user.close();
  }

  private void switchManual(boolean isOn) {
    user.act(it -> it.delivery().setManual(isOn));
  }

  @Test
  void aNodeThatJoinedAfterARemovalKeepsItsNameWhenAStepIsTakenBack() {
    user.act(it -> it.nodes().remove("n5"));
    switchManual(true);
    user.act(it -> it.choice().shape().addOne());
    user.increment("n1");
    user.increment("n1");

    user.back();
    user.increment("n6");

    assertThat(user.lab.now().nodes().keySet())
        .containsExactlyInAnyOrder("n1", "n2", "n3", "n4", "n6");
    assertThat(user.values()).containsExactly(1L, 0L, 0L, 0L, 1L);
    assertThat(user.lab.now().waiting()).anyMatch(it -> it.link().equals(new Link("n1", "n6")));
  }

  @Test
  void twoCutsInARowAreTwoSteps() {
    switchManual(true);
    user.act(it -> it.links().toggle(new Link("n1", "n2")));
    user.act(it -> it.links().toggle(new Link("n3", "n4")));

    user.back();

    assertThat(user.lab.now().cutLinks())
        .containsExactlyInAnyOrder(new Link("n1", "n2"), new Link("n2", "n1"));
  }

  @Test
  void theListNamesEachStepForWhatItWas() {
    user.increment("n1");
    user.act(it -> it.links().apply(it.partitions().halves().cut()));
    user.act(it -> it.operations().updateConcurrently(List.of("n1", "n5")));
    user.act(it -> it.links().healAll());

    assertThat(user.taken())
        .containsExactly(
            "add 1 at n1", "split n1 n2 n3 | n4 n5", "together n1 +1, n5 +1", "heal everything");
  }

  @Test
  void theListUsesAStorysProcessNames() {
    user.act(it -> assertThat(TypedStory.open(it, "names P Q; P+1>m1 m1>Q n3+1")).isEmpty());

    assertThat(user.model.steps().listProperty().get().labels())
        .containsExactly("P+1 > m1", "m1 > Q", "n3+1");
  }

  @Test
  void backAndNextExecuteNothing() {
    user.increment("n1");
    user.increment("n2");
    var cluster = user.model.cluster();

    user.back();
    user.back();
    assertThat(user.values()).containsOnly(0L);
    user.next();
    assertThat(user.values()).containsOnly(1L);
    user.next();

    assertThat(user.values()).containsOnly(2L);
    assertThat(user.model.timeline().isLive()).isTrue();
    assertThat(user.model.cluster()).isSameAs(cluster);
    assertThat(StepLog.of(cluster.journal())).hasSize(2);
  }

  @Test
  void nextShowsTheMessagesOfAStepInFlight() throws IOException {
    try (var slow = new Presenter(new ClusterSettings(3, Rule.PN, Topology.MESH, 200_000_000, 1))) {
      slow.increment("n1");
      slow.back();

      slow.model.steps().next();
      slow.lab.until(() ->
          slow.lab.now().flights().values().stream().anyMatch(slow.lab.now()::wouldChangeReceiver));

      assertThat(slow.values()).containsExactly(1L, 0L, 0L);
      assertThat(slow.model.timeline().playingProperty().get()).isTrue();
    }
  }

  @Test
  void anActionInThePastKeepsTheReplicaIdsAndTheEarlierHistory() {
    user.increment("n1");
    user.increment("n2");
    user.back();
    var past = user.lab.now();
    var earlier = user.model.timeline().journal().read(0, (int) past.position());

    user.increment("n1");

    assertThat(user.values()).containsOnly(2L);
    assertThat(user.lab.now().node("n1").orElseThrow().actor())
        .isEqualTo(past.node("n1").orElseThrow().actor());
    assertThat(user.model.timeline().journal().read(0, earlier.size()))
        .extracting(JournalEntry::event)
        .isEqualTo(earlier.stream().map(JournalEntry::event).toList());
  }

  @Test
  void goingBackOverAQuestionReturnsToTheScript() {
    user.open("nodes 3; manual off; n1+1; isolate n3; n1+1; heal everything");
    user.next();
    user.act(it -> it.nodes().crash("n2"));
    user.increment("n3");
    assertThat(user.taken()).hasSize(3);
    assertThat(user.list().steps()).hasSize(6);

    user.back();
    user.back();
    assertThat(user.list().steps()).hasSize(4);
    user.next();
    user.next();
    assertThat(user.values()).containsExactly(2L, 2L, 1L);
    user.next();

    assertThat(user.values()).containsExactly(2L, 2L, 2L);
    assertThat(user.lab.now().down()).isEmpty();
  }

  @Test
  void aCaptionLeadsIntoAStoryAndNextBackToIt() {
    user.open("nodes 3; manual off; n1+1; n2+1");
    assertThat(user.lab.caption().content()).isEqualTo(TEXTS.phrase("story.opened"));
    user.next();
    user.increment("n3");

    user.next();
    assertThat(user.taken()).containsExactly("add 1 at n1");
    user.next();

    assertThat(user.taken()).containsExactly("add 1 at n1", "add 1 at n2");
  }

  @Test
  void copyingSaysThatLaterStepsAreLeftOut() {
    user.open("nodes 3; manual off; n1+1; n2+1; n3+1");
    user.next();
    user.next();
    user.back();

    assertThat(user.copy()).contains("n1+1").doesNotContain("n2+1");
    assertThat(user.lab.caption().text()).contains(TEXTS.get("story.part", 1, 3));
  }

  @Test
  void quickPressesLetTheGossipOfEachStepSettle() throws IOException {
    try (var slow =
        new Presenter(new ClusterSettings(3, Rule.VERSIONED, Topology.MESH, 2_000_000_000L, 1))) {
      slow.open("nodes 3; manual off; n1+1; n2+1; isolate n3");

      slow.act(it -> IntStream.range(0, 3).forEach(_ -> it.steps().next()));

      assertThat(slow.values()).containsOnly(2L);
      assertThat(slow.lab.now().hopNanos()).isEqualTo(2_000_000_000L);
    }
  }

  @Test
  void aRefusedActionInThePastReplacesNothing() {
    user.act(it -> it.nodes().crash("n2"));
    user.increment("n1");
    user.back();

    user.increment("n2");

    assertThat(user.list().steps()).hasSize(2);
    user.next();
    assertThat(user.lab.value("n1")).isEqualTo(1);
  }

  @Test
  void backTakesBackTheManualSwitchWithItsWaitingMessages() {
    switchManual(true);
    user.increment("n1");
    switchManual(false);
    assertThat(user.values()).containsOnly(1L);

    user.back();
    user.act(it -> it.links().messages().deliver(user.lab.now().waiting().getFirst()));

    assertThat(user.lab.now().isManual()).isTrue();
    assertThat(user.lab.now().waiting()).hasSize(3);
    assertThat(user.values()).containsExactlyInAnyOrder(1L, 1L, 0L, 0L, 0L);
  }

  @Test
  void backTakesBackAChangeOfDataTypeWhichNeedsNoConfirmation() {
    user.increment("n1");
    user.act(it -> it.choice().askFor(Rule.OR_SET));
    assertThat(user.lab.now().rule()).isEqualTo(Rule.OR_SET);

    user.back();
    assertThat(user.values()).containsOnly(1L);
    user.next();
    assertThat(user.lab.now().rule()).isEqualTo(Rule.OR_SET);
    user.back();
    user.increment("n2");

    assertThat(user.values()).containsExactly(2L, 2L, 2L, 2L, 2L);
    assertThat(user.taken()).containsExactly("add 1 at n1", "add 1 at n2");
  }

  @Test
  void aSecondStartOverDoesNotHideTheRun() {
    user.increment("n1");
    user.act(it -> it.run().startOver());
    user.act(it -> it.run().startOver());

    user.back();

    assertThat(user.values()).containsOnly(1L);
  }

  @Test
  void startOverKeepsTheSetupAndResetAllDoesNot() {
    user.open("rule siblings; nodes 2; n1+milk");

    user.act(it -> it.run().startOver());
    assertThat(user.lab.now().rule()).isEqualTo(Rule.SIBLINGS);
    assertThat(user.lab.now().nodes()).hasSize(2);
    assertThat(user.lab.now().isManual()).isTrue();
    user.act(it -> it.run().resetAll());

    assertThat(user.lab.now().rule()).isEqualTo(Rule.PN);
    assertThat(user.lab.now().nodes()).hasSize(5);
    assertThat(user.lab.now().isManual()).isFalse();
  }

  @Test
  void afterTheLastStepNextLetsTheOldestMessageArrive() {
    switchManual(true);
    user.increment("n2");
    user.increment("n1");

    user.next();

    assertThat(user.taken().getLast()).startsWith("m1>");
  }

  @Test
  void afterTheLastStepNextRunsAPausedClusterToItsNextChange() {
    user.act(it -> it.pace().togglePause());
    user.increment("n1");

    user.next();

    user.lab.until(() -> user.lab.now().isPaused() && Collections.frequency(user.values(), 1L) > 1);
    assertThat(user.taken()).hasSize(1);
  }

  @Test
  void aPressThatCanDoNothingSaysWhy() {
    user.next();
    assertThat(user.lab.caption().content()).isEqualTo(TEXTS.phrase("next.none"));
    user.back();
    assertThat(user.lab.caption().content())
        .isEqualTo(Texts.of(RunController.class).phrase("back.none"));
    switchManual(true);
    user.next();
    assertThat(user.lab.caption().content()).isEqualTo(TEXTS.phrase("next.manual"));
  }

  @Test
  void aMessageNameMeansTheSameOnBothSidesOfAComparison() {
    switchManual(true);
    user.act(it -> it.choice().askFor(ComparisonVariant.of(Consistency.MAJORITY)));
    user.increment("n1");
    user.next();
    user.increment("n2");
    var reply =
        user.sides().getLast().waiting().stream()
            .filter(it -> "m2".equals(it.name()))
            .findAny()
            .orElseThrow();
    var before = user.pictures();

    user.act(it -> it.comparison().shownProperty().get().links().messages().deliver(reply));

    assertThat(user.pictures()).isEqualTo(before);
    assertThat(
            user.model.comparison().shownProperty().get().captions().currentProperty().get().text())
        .isEqualTo(Texts.of(StepTargets.class).get("sides.message", "m2", "n1"));
    assertThat(user.sides())
        .allSatisfy(side ->
            assertThat(StepTargets.waiting(side, "m3", "n3")).contains(new Link("n2", "n3")));
  }
}
