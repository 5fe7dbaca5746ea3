package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.StepTargets;
import hearsay.story.StoryException;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.TypedStory;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Taking back, copying and playing steps on real nodes.
class StepsTest {
  private static final Texts TEXTS = Texts.of(Steps.class);

  private PulsedLab lab;
  private LabViewModel model;

  @BeforeEach
  void startThreeNodes() throws IOException {
    lab = new PulsedLab(ClusterSettings.of(3));
    model = lab.model();
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void quickBacksRestoreValuesAndWaitingMessagesAndKeepTheDelay() {
    switchToManual();
    model.operations().operate("n1", 1);
    var afterUpdate = waiting(now());
    deliver("m1", "n2");
    model.operations().operate("n2", -1);
    deliver("m2", "n3");
    model.pace().setHopNanos(1_000_000_000);
    long hopNanos = model.pace().hopNanos();
    lab.pulse();
    var animated = new ArrayList<JournalEvent>();
    model.pulses().add(moment -> moment.fresh().forEach(entry -> animated.add(entry.event())));

    model.steps().back();
    model.steps().back();
    model.steps().back();

    assertThat(waiting(now())).isEqualTo(afterUpdate).hasSize(2);
    assertThat(values()).containsExactly(1L, 0L, 0L);
    assertThat(labels()).containsExactly("manual on", "n1+1>m1");
    model.nodes().crash("n3");
    lab.pulse();
    assertThat(List.of(model.pace().hopNanos(), now().hopNanos())).containsOnly(hopNanos);
    assertThat(animated).noneMatch(JournalEvent.Moved.class::isInstance);
  }

  @Test
  void runThatBeganWithGossipIsCopiedAndTakenBack() {
    model.operations().operate("n1", 1);
    lab.until(() -> lab.value("n2") == 1 && lab.value("n3") == 1);
    switchToManual();
    model.links().isolate("n3");
    model.operations().operate("n2", 1);
    model.nodes().crash("n1");
    assertThat(copied().getFirst())
        .containsSubsequence(
            "manual off", "n1+1", "manual on", "isolate n3", "n2+1>m1", "crash n1");

    for (int press = 0; press < 4; press++) {
      model.steps().back();
    }

    assertThat(values()).containsExactly(1L, 1L, 1L);
    assertThat(now().cutLinks()).isEmpty();
    assertThat(now().down()).isEmpty();
    assertThat(now().isManual()).isFalse();
  }

  @Test
  void storyWaitsAndMovesOneWholeStepPerPress() {
    TypedStory.open(model, "n1+1 n1>n2 n2:restart n1>n3");
    assertThat(labels()).isEmpty();

    press(3);
    assertThat(labels()).containsExactly("n1+1", "n1>n2", "n2:restart");
    assertThat(values()).containsExactly(1L, 0L, 0L);
    model.steps().back();
    assertThat(values()).containsExactly(1L, 1L, 0L);
    model.steps().back();
    assertThat(values()).containsExactly(1L, 0L, 0L);
    assertThat(now().waiting()).isEmpty();

    model.operations().operate("n3", 5);
    model.steps().back();
    press(4);
    assertThat(values()).containsExactly(1L, 0L, 1L);
    assertThat(lab.caption().content()).isEqualTo(TEXTS.phrase("story.end"));

    ((Caption.Run) lab.caption().action()).command().run();
    lab.until(() -> lab.value("n2") == 1);
  }

  @Test
  void storyForAnotherDataTypeNamesTheStepAndKeepsTheCluster() {
    var before = model.cluster();

    assertThat(TypedStory.open(model, "n1+1 n2+milk"))
        .contains(Texts.of(StoryException.class).get("step.counter", 2, "n2+milk"));

    lab.pulse();
    assertThat(model.cluster()).isSameAs(before);
  }

  @Test
  void comparedRulesShareStepsAndRefuseOneThatOnlyOneOfThemCanTake() {
    model.choice().askFor(Rule.SIBLINGS);
    lab.pulse();
    model.choice().askFor(ComparisonVariant.of(Rule.OR_SET));
    lab.pulse();
    TypedStory.open(model, "n1+milk n1>n2 n1-milk n2+eggs n2>n1");
    press(5);
    assertThat(model.comparison().differingProperty().get()).containsExactly("n1");

    model.operations().operate("n1", new Operation.Remove(Item.MILK));
    settle();
    assertThat(lab.caption().text())
        .isEqualTo(Texts.of(StepTargets.class).get("sides.item", "n1", CartNames.item(Item.MILK)));
    comparison().operations().operate("n2", new Operation.Add(Item.BREAD));
    settle();
    assertThat(waiting(now())).isEqualTo(waiting(twinNow())).hasSize(1);

    model.steps().back();
    settle();
    assertThat(waiting(now())).isEqualTo(waiting(twinNow())).isEmpty();
    assertThat(model.comparison().differingProperty().get()).containsExactly("n1");
    model.steps().back();
    settle();
    assertThat(model.comparison().differingProperty().get()).isEmpty();
    assertThat(comparison().steps().listProperty().get().taken())
        .isEqualTo(labels().size())
        .isEqualTo(4);
  }

  @Test
  void gossipChangeKeepsWaitingMessages() {
    switchToManual();
    model.operations().operate("n1", 1);
    var moment = now();
    var before = model.cluster();
    model.choice().gossip().changeTree(_ -> new GossipSettings(1, 5_000, 1));
    assertThat(waiting(now())).isEqualTo(waiting(moment));
    assertThat(model.cluster()).isNotSameAs(before);
  }

  private void switchToManual() {
    model.delivery().toggle();
    lab.pulse();
  }

  private void press(int times) {
    lab.pulse();
    for (int press = 0; press < times; press++) {
      model.steps().next();
    }
    lab.pulse();
    model.timeline().finishStep();
    settle();
  }

  private void settle() {
    lab.until(() -> !model.comparison().isRunning() || !comparison().isBusy());
    lab.pulse();
  }

  private void deliver(String message, String to) {
    lab.pulse();
    model.gate().take(new Step.Deliver(message, to));
  }

  private LabViewModel comparison() {
    return Objects.requireNonNull(model.comparison().shownProperty().get());
  }

  private ClusterSnapshot twinNow() {
    return model.comparison().snapshot().orElseThrow();
  }

  private ClusterSnapshot now() {
    lab.pulse();
    return lab.now();
  }

  private List<Long> values() {
    lab.pulse();
    return List.of(lab.value("n1"), lab.value("n2"), lab.value("n3"));
  }

  private List<String> labels() {
    lab.pulse();
    var list = model.steps().listProperty().get();
    return list.steps().stream()
        .limit(list.taken())
        .map(Object::toString)
        .map(it -> it.replaceAll("@\\d+", ""))
        .toList();
  }

  private List<String> copied() {
    lab.pulse();
    var clipboard = new ArrayList<String>();
    model.storyPlayer().copy(clipboard::add);
    return clipboard;
  }

  private static List<String> waiting(ClusterSnapshot snapshot) {
    return snapshot.waiting().stream().map(it -> it.name() + " " + it.link()).sorted().toList();
  }
}
