package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.story.StoryException;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.setup.TwinVariant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Undoing, copying and playing steps on real nodes.
class StepsTest {
  private static final Texts TEXTS = Texts.of(Steps.class);
  private static final String SKETCH = "n1+1>m1 m1>n2 n2-1>m2 m2>n3";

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
  void quickUndosRestoreValuesAndWaitingMessagesAndKeepTheDelay() {
    model.nodes().runRound("n1");
    switchToManual();
    model.operations().operate("n1", 1);
    var afterUpdate = waiting(now());
    deliver("m1", "n2");
    model.operations().operate("n2", -1);
    deliver("m2", "n3");
    assertThat(copied()).containsExactly(SKETCH);
    model.pace().setHopNanos(1_000_000_000);
    long hopNanos = model.pace().hopNanos();
    lab.pulse();
    var animated = new ArrayList<JournalEvent>();
    model.pulses().add(moment -> moment.fresh().forEach(entry -> animated.add(entry.event())));

    model.steps().undo();
    model.steps().undo();
    model.steps().undo();

    assertThat(waiting(now())).isEqualTo(afterUpdate).hasSize(2);
    assertThat(values()).containsExactly(1L, 0L, 0L);
    assertThat(labels()).containsExactly("n1+1>m1");
    assertThat(List.of(model.pace().hopNanos(), now().hopNanos())).containsOnly(hopNanos);
    assertThat(model.sessions().hasLastRun()).isFalse();
    assertThat(animated).noneMatch(JournalEvent.Moved.class::isInstance);
  }

  @Test
  void rewindDoesNotListTheUpdateThatIsYetToCome() {
    switchToManual();
    model.operations().operate("n1", 1);
    deliver("m1", "n2");
    model.operations().operate("n2", -1);
    deliver("m2", "n3");
    lab.pulse();

    model.timeline().rewind();
    assertThat(labels()).containsExactly("n1+1>m1", "m1>n2");
    model.timeline().rewind();
    assertThat(labels()).isEmpty();
  }

  @Test
  void runAfterGossipIsUndoneButNotCopied() {
    model.operations().operate("n1", 1);
    lab.until(() -> lab.value("n2") == 1 && lab.value("n3") == 1);
    assertThat(copied()).isEmpty();
    assertThat(lab.caption().content()).isEqualTo(TEXTS.phrase("copy.automatic"));
    switchToManual();
    model.links().isolate("n3");
    lab.pulse();
    model.operations().operate("n2", 1);
    lab.pulse();
    model.cluster().crash("n1");
    assertThat(copied()).isEmpty();
    assertThat(lab.caption().text()).startsWith(TEXTS.get("copy.failed", ""));

    for (int press = 0; press < 4; press++) {
      model.steps().undo();
    }

    assertThat(values()).containsExactly(1L, 1L, 1L);
    assertThat(now().cutLinks()).isEmpty();
    assertThat(now().down()).isEmpty();
    assertThat(lab.caption().content()).isEqualTo(TEXTS.phrase("undo.none"));
  }

  @Test
  void storyWaitsAndMovesOneWholeStepPerPress() {
    model.storyPlayer().open("n1+1 n1>n2 n2:restart n1>n3");
    assertThat(labels()).isEmpty();

    press(3);
    assertThat(labels()).containsExactly("n1+1", "n1>n2", "n2:restart");
    assertThat(values()).containsExactly(1L, 0L, 0L);
    model.steps().undo();
    assertThat(values()).containsExactly(1L, 1L, 0L);
    model.steps().undo();
    assertThat(values()).containsExactly(1L, 0L, 0L);
    assertThat(now().waiting()).isEmpty();

    model.operations().operate("n3", 5);
    press(1);
    assertThat(lab.caption().content()).isEqualTo(TEXTS.phrase("story.left"));
    model.steps().undo();
    press(4);
    assertThat(values()).containsExactly(1L, 0L, 1L);
    assertThat(lab.caption().content()).isEqualTo(TEXTS.phrase("story.end"));

    ((Caption.Run) lab.caption().action()).command().run();
    lab.until(() -> lab.value("n2") == 1 && !model.storyPlayer().isOpen());
  }

  @Test
  void storyForAnotherDataTypeNamesTheStepAndKeepsTheCluster() {
    var before = model.cluster();

    assertThat(model.storyPlayer().open("n1+1 n2+milk"))
        .contains(Texts.of(StoryException.class).get("step.counter", 2, "n2+milk"));

    lab.pulse();
    assertThat(model.cluster()).isSameAs(before);
  }

  @Test
  void comparedRulesShareStepsEvenAfterOneRefusesAnUpdate() {
    model.choice().askFor(Rule.SIBLINGS);
    lab.pulse();
    model.choice().askFor(TwinVariant.of(Rule.OR_SET));
    lab.pulse();
    model.storyPlayer().open("n1+milk n1>n2 n1-milk n2+eggs n2>n1");
    press(5);
    assertThat(model.twin().differingProperty().get()).containsExactly("n1");

    model.operations().operate("n1", new Operation.Remove(Item.MILK));
    settle();
    var refusedBeside = twin().cluster().journal().latest().waiting();
    assertThat(refusedBeside).as("the OR-Set shows no milk").isEmpty();
    twin().operations().operate("n2", new Operation.Add(Item.BREAD));
    settle();
    assertThat(waiting(now())).containsAll(waiting(twinNow())).hasSize(2);

    model.steps().undo();
    settle();
    assertThat(waiting(now())).hasSize(1);
    assertThat(waiting(twinNow())).isEmpty();
    model.steps().undo();
    settle();
    assertThat(model.twin().differingProperty().get()).containsExactly("n1");
    model.steps().undo();
    settle();
    assertThat(labels()).hasSize(4);
    assertThat(twin().steps().listProperty().get().labels()).hasSize(5);
  }

  @Test
  void forkAndGossipChangeKeepWaitingMessages() {
    switchToManual();
    model.operations().operate("n1", 1);
    var moment = now();
    deliver("m1", "n2");

    model.choice().askForFork(moment, "then");
    model.gate().confirmation().confirm();
    assertThat(waiting(now())).isEqualTo(waiting(moment));

    var before = model.cluster();
    model.choice().gossip(new GossipSettings(1, 5_000, 1));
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
      model.storyPlayer().next();
    }
    settle();
  }

  private void settle() {
    lab.until(() -> !model.twin().isRunning() || !twin().isBusy());
    lab.pulse();
  }

  private void deliver(String message, String to) {
    lab.pulse();
    model.cluster().manual().play(new Step.Deliver(message, to));
  }

  private LabViewModel twin() {
    return Objects.requireNonNull(model.twin().shownProperty().get());
  }

  private ClusterSnapshot twinNow() {
    return model.twin().snapshot().orElseThrow();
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
    return model.steps().listProperty().get().labels();
  }

  private List<String> copied() {
    lab.pulse();
    var clipboard = new ArrayList<String>();
    model.steps().copyStory(clipboard::add);
    return clipboard;
  }

  private static List<String> waiting(ClusterSnapshot snapshot) {
    return snapshot.waiting().stream().map(it -> it.name() + " " + it.link()).sorted().toList();
  }
}
