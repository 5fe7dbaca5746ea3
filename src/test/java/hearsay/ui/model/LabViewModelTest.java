package hearsay.ui.model;

import static hearsay.base.text.Wording.EVENT;
import static hearsay.base.text.Wording.EVENT_TEXT;
import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.run.RunController;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.model.setup.ClusterChoice;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The view model without any toolkit: the test pulses it.
class LabViewModelTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Link LINK = new Link("n1", "n2");

  private PulsedLab lab;
  private LabViewModel viewModel;

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab();
    viewModel = lab.model();
  }

  @AfterEach
  void stop() {
    lab.close();
  }

  @Test
  void aThousandNodesAreAMeshOnlyForWhoAsksForIt() {
    assertThat(started(150, null)).isEqualTo(Topology.MESH);
    assertThat(started(1_000, null)).isEqualTo(Topology.RANDOM);
    assertThat(started(1_000, Topology.MESH)).isEqualTo(Topology.MESH);
  }

  private static Topology started(int nodes, Topology asked) {
    return LabOptions.of(
            LabOptions.Setup.of(nodes, null, asked, null),
            LabOptions.Network.LOCAL,
            LabOptions.Source.BUILT_IN)
        .cluster(LabSettings.DEFAULT.start())
        .topology();
  }

  @Test
  void aClickSpreadsToAllAndTheVerdictSaysSo() {
    viewModel.operations().operate("n1", 1);

    lab.until(() -> verdict().equals(VERDICT.text("converged", 1)) && lab.value("n3") == 1);
  }

  @Test
  void aClickOnALinkCutsBothDirectionsAndAnotherHealsThem() {
    viewModel.links().toggle(LINK);
    lab.pulse();

    assertThat(isSevered(LINK)).isTrue();
    assertThat(isSevered(LINK.reversed())).isTrue();
    assertThat(lab.caption()).isEqualTo(Caption.NONE);
    assertThat(viewModel.links().somethingToHealProperty().get()).isTrue();

    viewModel.links().toggle(LINK);
    lab.pulse();

    assertThat(isSevered(LINK)).isFalse();
    assertThat(viewModel.links().somethingToHealProperty().get()).isFalse();
  }

  @Test
  void aClickOnAHalfCutLinkCutsTheOtherHalfToo() {
    viewModel.links().toggleDirection(LINK);
    viewModel.links().toggle(LINK);
    lab.pulse();

    assertThat(isSevered(LINK)).isTrue();
    assertThat(isSevered(LINK.reversed())).isTrue();
  }

  @Test
  void aKnifesCutIsOneStepToUndo() {
    viewModel.links().cut(Set.of(LINK, new Link("n1", "n3")));
    lab.pulse();
    assertThat(lab.now().cutLinks()).contains(LINK, new Link("n1", "n3"));

    viewModel.steps().back();
    lab.pulse();

    assertThat(isSevered(LINK)).isFalse();
    assertThat(isSevered(new Link("n3", "n1"))).isFalse();
    assertThat(viewModel.steps().listProperty().get().steps()).hasSize(1);
  }

  @Test
  void armingTheSameAgainDisarmsIt() {
    viewModel.operations().arm("n1", 1);
    viewModel.operations().arm("n2", 1);
    viewModel.operations().arm("n2", -1);
    viewModel.operations().arm("n1", 1);

    assertThat(viewModel.operations().armed())
        .containsExactlyInAnyOrderEntriesOf(Map.of("n2", Operation.of(-1)));
  }

  @Test
  void whatIsFiredTogetherIsConcurrent() {
    viewModel.operations().arm("n1", 1);
    viewModel.operations().arm("n3", 1);
    viewModel.operations().fireArmed();

    assertThat(viewModel.operations().armed()).isEmpty();
    lab.until(() -> verdict().equals(VERDICT.text("converged", 2)));
    assertThat(viewModel.verdict().verdictProperty().get().detail())
        .isEqualTo(LAB.text("story.count", EVENT.text("list.and", "n1", "n3"), 2) + ": 0 → 2");
  }

  @Test
  void aNodeThatCrashesIsArmedNoMore() {
    viewModel.operations().arm("n2", 1);

    viewModel.nodes().crash("n2");

    lab.until(() -> viewModel.operations().armed().isEmpty());
  }

  @Test
  void whoComesAndWhoIsRemovedIsSaid() {
    viewModel.choice().shape().addOne();
    lab.until(() -> lab.caption().text().equals(LAB.text("nodes.joined", 1, "n4")));

    viewModel.choice().shape().setNodes(3);
    lab.until(() -> lab.caption().text().equals(LAB.text("nodes.removed", 1, "n4")));

    viewModel.choice().shape().setNodes(1);
    lab.until(() -> lab.caption().text().equals(LAB.text("nodes.removed", 2, "")));
  }

  @Test
  void nodesThatHoldWhatNobodyElseHasHeardGoOnlyAfterAYesAndNoCrashIsBlamed() {
    viewModel.links().isolate("n1");
    viewModel.operations().operate("n3", 1);
    lab.until(() -> lab.value("n2") == 1);
    var confirmation = viewModel.gate().confirmation();

    viewModel.choice().shape().setNodes(1);
    lab.pulse();

    assertThat(confirmation.questionProperty().get())
        .isEqualTo(LAB.text("nodes.losing", EVENT.text("list.and", "n2", "n3"), "+1"));
    assertThat(lab.now().nodes()).hasSize(3);

    confirmation.confirm();

    var verdict = viewModel.verdict().verdictProperty();
    lab.until(() ->
        verdict
            .get()
            .text()
            .equals(LAB.text("verdict.removed", LAB.text("verdict.lost.of", "+1", "n3"))));
  }

  @Test
  void aKeyForANodeThatIsNotThereSaysSo() {
    viewModel.operations().arm("n7", 1);

    assertThat(lab.caption().text()).isEqualTo(LAB.text("gate.no_node", "n7"));
  }

  @Test
  void anotherFanoutIsOfferedBesideAClusterThatHasGrown() {
    viewModel.operations().operate("n1", 1);
    viewModel.choice().shape().setNodes(17);
    lab.until(() -> lab.caption().text().equals(LAB.text("nodes.joined", 14, "")));

    assertThat(viewModel.comparison().variants())
        .map(viewModel.comparison()::label)
        .contains(LAB.text("difference.fanout", 1));
  }

  @Test
  void thatManyWillComeIsSaidBeforeTheyDo() {
    viewModel.operations().operate("n1", 1);
    lab.pulse();
    viewModel.choice().shape().setNodes(13);

    assertThat(lab.caption().text()).isEqualTo(LAB.text("nodes.changing", 13));
    lab.until(() -> lab.caption().text().equals(LAB.text("nodes.joined", 10, "")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"abc", "5000", "0", ""})
  void whatIsNoNumberOfNodesIsAnsweredByWhatIs(String written) {
    assertThat(viewModel.choice().shape().setNodes(written)).isFalse();

    assertThat(lab.caption().text()).isEqualTo(LAB.text("nodes.count", "1000"));
  }

  @Test
  void aCaptionLeavesAfterItsTime() {
    viewModel.onNodeMoved("n1");
    lab.pulse();
    assertThat(lab.caption().text()).isEqualTo(LAB.text("moved", "n1"));

    lab.sleep(Captions.WITH_ACTION_SHOWN_NANOS);
    lab.pulse();

    assertThat(lab.caption().isShown()).isFalse();
  }

  @Test
  void restartingWithAnotherRuleKeepsTheNumberOfNodesAndStartsAtZero() {
    viewModel.choice().askFor(Rule.VERSIONED);

    assertThat(viewModel.gate().progressProperty().get())
        .isEqualTo(Texts.of(RunController.class).get("starting", 3));
    assertThat(lab.caption().text()).as("not before it did").isEmpty();
    lab.until(() -> viewModel.snapshotProperty().get().rule() == Rule.VERSIONED);
    assertThat(viewModel.gate().progressProperty().get()).isEmpty();
    assertThat(lab.caption().text())
        .isEqualTo(LAB.text("choice.fresh", LAB.text("rule.versioned"), 0));
    lab.until(() -> viewModel.snapshotProperty().get().nodes().size() == 3 && lab.value("n1") == 0);
  }

  @Test
  void aNodeThatIsBackNoLongerSaysThatItHasCrashed() {
    viewModel.cluster().crash("n2");
    viewModel.operations().operate("n2", 1);
    lab.until(() -> viewModel.operations().refusals().containsKey("n2"));

    viewModel.nodes().restart("n2");

    lab.until(() -> viewModel.operations().refusals().isEmpty());
  }

  @Test
  void aRefusalStaysOnTheNodeUntilItsNextOperation() {
    viewModel.choice().startOver(Rule.VERSIONED);
    lab.until(() -> viewModel.snapshotProperty().get().rule() == Rule.VERSIONED);

    viewModel.operations().operate("n1", -1);
    lab.until(() -> viewModel.operations().refusals().containsKey("n1"));
    assertThat(viewModel.operations().refusals()).containsValue(Detail.of("card.refused.zero"));
    viewModel.operations().operate("n1", 1);

    assertThat(viewModel.operations().refusals()).isEmpty();
  }

  @Test
  void whatOnlyOneNodeHoldsIsNamedUnderBothRules() {
    for (var rule : Rule.COUNTERS) {
      viewModel.choice().startOver(rule);
      lab.until(
          () -> lab.caption().text().equals(LAB.text("choice.fresh", ClusterChoice.name(rule), 0)));
      viewModel.links().isolate("n2");
      lab.until(() -> isSevered(new Link("n2", "n1")));
      viewModel.operations().operate("n2", 1);
      lab.until(() -> lab.value("n2") == 1);

      assertThat(viewModel.nodes().heldOnlyBy("n2"))
          .as(rule.name())
          .isEqualTo(LAB.text("held.alone", "+1", "n2"));
      assertThat(viewModel.nodes().heldOnlyBy("n1")).as(rule.name()).isEmpty();
    }
  }

  @Test
  void numberOfNodesChangesWhileTheOthersRunOn() {
    viewModel.operations().operate("n1", 1);
    viewModel.choice().shape().setNodes(5);

    lab.until(() -> viewModel.snapshotProperty().get().nodes().size() == 5 && lab.value("n5") == 1);
  }

  @Test
  void theNextStartIsAsTheFirstUnlessThisOneIsWantedAgain() {
    viewModel.appearance().levelProperty().set(DetailLevel.EXPLORE);
    lab.pulse();
    assertThat(viewModel.settings().start()).isEqualTo(LabSettings.DEFAULT.start());

    var size = new LabSettings.WindowSize(1900, 1000);
    viewModel.start().save(size);

    assertThat(viewModel.settings().start().size()).isEqualTo(size);
    assertThat(viewModel.settings().start().level()).isEqualTo(DetailLevel.EXPLORE);
    assertThat(viewModel.settings().start().cluster().nodes()).isEqualTo(3);
  }

  @Test
  void aStepWithNothingToLearnSaysSoAndTimeGoesOn() {
    lab.until(() -> verdict().equals(LAB.text("invite")));

    viewModel.pace().step();
    lab.pulse();

    assertThat(viewModel.pace().pausedProperty().get()).isFalse();
    assertThat(lab.caption().text()).startsWith(LAB.text("pace.nothing"));
  }

  @Test
  void asAtFirstStartThereAreFiveNodesThatSay0InALecture() {
    viewModel.appearance().levelProperty().set(DetailLevel.EXPLORE);
    viewModel.appearance().projectorProperty().set(true);
    viewModel.choice().shape().setTopology(Topology.RING);
    viewModel.operations().operate("n1", 1);
    lab.until(() -> lab.value("n1") == 1);

    viewModel.appearance().stageProperty().set(StageView.INSIDE);
    viewModel.panes().rightTabProperty().set(1);

    viewModel.start().resetToDefaults();
    viewModel.run().resetAll();

    assertThat(viewModel.panes().rightTabProperty().get()).isZero();
    assertThat(viewModel.appearance().stageProperty().get()).isEqualTo(StageView.GRAPH);
    lab.until(() -> lab.value("n5") == 0 && lab.value("n1") == 0);
    assertThat(viewModel.choice().shape().topologyProperty().get()).isEqualTo(Topology.MESH);
    assertThat(viewModel.appearance().levelProperty().get()).isEqualTo(DetailLevel.LECTURE);
    assertThat(viewModel.appearance().projectorProperty().get()).isFalse();
    assertThat(viewModel.timeline().script().runs()).hasSize(2);
    viewModel.appearance().levelProperty().set(DetailLevel.EXPLORE);
    assertThat(viewModel.appearance().stageProperty().get()).isEqualTo(StageView.GRAPH);
  }

  @Test
  void eachPressOfPausePausesOrPlaysHoweverQuickTheyAre() {
    viewModel.pace().togglePause();
    lab.pulse();
    assertThat(viewModel.pace().pausedProperty().get()).isTrue();

    viewModel.pace().togglePause();
    viewModel.pace().togglePause();
    viewModel.pace().togglePause();
    lab.pulse();
    assertThat(viewModel.pace().pausedProperty().get()).isFalse();
  }

  private String verdict() {
    return viewModel.verdict().verdictProperty().get().text();
  }

  private boolean isSevered(Link link) {
    return viewModel
        .snapshotProperty()
        .get()
        .link(link)
        .map(at -> at.faults().equals(LinkFaults.SEVERED))
        .orElseThrow();
  }

  @Test
  void anUpdateRemovesTheCaptionThatWouldHideItsStory() {
    viewModel.nodes().runRound("n1");
    lab.until(() -> lab.caption().isShown());

    viewModel.operations().operate("n1", 1);

    assertThat(lab.caption().isShown()).isFalse();
  }

  @Test
  void aRefusalIsSaidBelowTheGraphAsNotEveryCardHasRoomForIt() {
    viewModel.choice().startOver(Rule.VERSIONED);
    lab.until(() -> lab.now().rule() == Rule.VERSIONED && !viewModel.isBusy());

    viewModel.operations().operate("n2", -1);

    lab.until(
        () -> lab.caption().text().startsWith(EVENT_TEXT.text("operation.refused", "n2", "−1")));
  }
}
