package hearsay.ui.model.setup;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.StepTargets;
import hearsay.story.StoryException;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.TypedStory;
import hearsay.ui.model.command.MessageCommands;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Choosing and comparing delivery orders, starting from a logged PN-counter of five nodes.
class DeliveryOrderChoiceTest {
  private static final String STORY = "n1+1>m1 m1>n2 n2-1>m2 m2>n3";

  private PulsedLab lab;
  private LabViewModel model;

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab(ClusterSettings.of(5).withLog(true));
    model = lab.model();
    lab.pulse();
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void operationsStartWithThreeNodesAndTheCounterGetsItsOwnSetupBack() {
    choose(Rule.OPERATIONS_FIFO);
    assertThat(lab.now().nodes()).hasSize(3);
    assertThat(model.choice().shape().maxNodes()).isEqualTo(12);

    choose(Rule.PN);
    assertThat(lab.now().nodes()).hasSize(5);
    assertThat(lab.now().environment().isLogged()).isTrue();
  }

  @Test
  void anotherOrderRepeatsTheStepsAndTheStoryGoesOn() {
    choose(Rule.OPERATIONS_FIFO);
    play(STORY + " m1>n3", 4);
    assertThat(atN3(lab.now())).isEqualTo("-1, 0 buffered");

    choose(Rule.OPERATIONS_CAUSAL);
    assertThat(atN3(lab.now())).isEqualTo("0, 1 buffered");

    model.steps().next();
    settle();
    assertThat(atN3(lab.now())).isEqualTo("0, 0 buffered");
    model.steps().back();
    settle();
    assertThat(atN3(lab.now())).isEqualTo("0, 1 buffered");
    var clipboard = new ArrayList<String>();
    model.storyPlayer().copy(clipboard::add);
    assertThat(clipboard)
        .singleElement()
        .asString()
        .contains("causal", STORY)
        .doesNotContain("m1>n3");
  }

  @Test
  void anotherOrderInThePastKeepsTheLaterStepsForNext() {
    choose(Rule.OPERATIONS_FIFO);
    play(STORY + " n3+1>m3", 4);
    var steps = model.steps().listProperty().get().steps();
    model.steps().back();
    settle();

    choose(Rule.OPERATIONS_CAUSAL);

    assertThat(model.steps().listProperty().get().taken()).isEqualTo(3);
    assertThat(model.steps().listProperty().get().steps()).isEqualTo(steps);
    model.steps().next();
    settle();
    assertThat(atN3(lab.now())).isEqualTo("0, 1 buffered");
  }

  @Test
  void comparisonRepeatsTheStepsOnBothSidesAndNamesTheOrders() {
    choose(Rule.OPERATIONS_FIFO);
    play(STORY, 4);

    compareWith(Rule.OPERATIONS_CAUSAL);

    assertThat(atN3(lab.now())).isEqualTo("-1, 0 buffered");
    assertThat(atN3(other())).isEqualTo("0, 1 buffered");
    assertThat(model.comparison().mainTitle()).isEqualTo(ClusterChoice.name(Rule.OPERATIONS_FIFO));
    assertThat(model.comparison().otherTitle())
        .isEqualTo(ClusterChoice.name(Rule.OPERATIONS_CAUSAL));

    model.steps().back();
    settle();
    choose(Rule.OPERATIONS_ARRIVAL);
    assertThat(other().rule()).isEqualTo(Rule.OPERATIONS_CAUSAL);
    assertThat(List.of(atN3(lab.now()), atN3(other()))).containsOnly("0, 0 buffered");

    model.choice().askFor(Rule.OPERATIONS_CAUSAL);
    settle();
    model.choice().confirmation().confirm(); // the comparison ends
    settle();
    assertThat(model.comparison().isRunning()).isFalse();
    assertThat(lab.now().waiting()).hasSize(1);
  }

  @Test
  void historyShowsBothSidesAfterTheSameRepeatedStep() {
    choose(Rule.OPERATIONS_FIFO);
    play(STORY, 4);
    compareWith(Rule.OPERATIONS_CAUSAL);
    var moves = model.timeline().run().steps();
    var n2 = new ArrayList<Integer>();

    for (var made : moves) {
      model.timeline().seek(made.begin());
      lab.pulse();
      n2.add(other().node("n2").orElseThrow().state().version().intValue());
    }

    assertThat(n2).containsExactly(0, 0, 1, 2);
    assertThat(atN3(other())).isEqualTo("0, 0 buffered");
  }

  @Test
  void pnCounterBesideOperationsIgnoresADuplicateAndSendsNoState() {
    compareWith(Rule.OPERATIONS_ARRIVAL);
    assertThat(lab.now().environment().isLogged()).isFalse();
    assertThat(model.choice().shape().maxNodes()).isEqualTo(12);
    assertThat(model.nodes().canRead()).isFalse();
    assertThat(TypedStory.open(model, "n1+1>m1 n1>n2"))
        .contains(Texts.of(StoryException.class).get("step.state", 2, "n1>n2", "m1>n2"));

    play("n1+1>m1 m1>n3 m1>n3", 3);
    model.links().messages().send("n1", "n2");
    settle();

    assertThat(lab.value("n3")).isEqualTo(1);
    assertThat(atN3(other())).isEqualTo("2, 0 buffered");
    assertThat(lab.now().waiting()).isEmpty();
    assertThat(lab.caption().text()).isEqualTo(Texts.of(StepTargets.class).get("sides.state"));
  }

  @Test
  void continuingKeepsTheOrderAndTheBuffer() {
    choose(Rule.OPERATIONS_CAUSAL);
    play(STORY, 4);
    choose(Rule.PN);

    model.steps().back();
    settle();
    model.operations().operate("n1", 1);
    settle();

    assertThat(model.timeline().isLive()).isTrue();
    assertThat(lab.now().rule()).isEqualTo(Rule.OPERATIONS_CAUSAL);
    assertThat(atN3(lab.now())).isEqualTo("0, 1 buffered");
  }

  @Test
  void onlyComparisonsThatBothSidesSupportAreOffered() {
    var fifo = ClusterSettings.of(3).withRule(Rule.OPERATIONS_FIFO);
    assertThat(ComparisonVariant.offers(fifo, 3))
        .map(offer -> offer.change().apply(fifo))
        .containsExactly(
            fifo.withRule(Rule.PN),
            fifo.withRule(Rule.OPERATIONS_ARRIVAL),
            fifo.withRule(Rule.OPERATIONS_CAUSAL),
            fifo.withTopology(Topology.RING),
            fifo.withTopology(Topology.STAR));

    assertThat(offeredRules(ClusterSettings.of(12), 12)).containsAll(Rule.OPERATIONS);
    assertThat(offeredRules(ClusterSettings.of(5), 13)).noneMatch(Rule::isOperationBased);
    assertThat(offeredRules(ClusterSettings.of(5).withBug(InjectedBug.EARLY_ACK), 5))
        .noneMatch(Rule::isOperationBased);
  }

  private static List<Rule> offeredRules(ClusterSettings settings, int nodes) {
    return ComparisonVariant.offers(settings, nodes).stream()
        .map(offer -> offer.change().apply(settings).rule())
        .toList();
  }

  @Test
  void roundIsAnnouncedOnlyIfItRuns() {
    var texts = Texts.of(MessageCommands.class);
    choose(Rule.OPERATIONS_ARRIVAL);
    assertThat(runRound()).isEqualTo(texts.phrase("round.none"));

    choose(Rule.OPERATIONS_FIFO);
    assertThat(runRound()).isEqualTo(texts.phrase("round.all"));

    play(STORY, 1);
    int waiting = model.snapshotProperty().get().waiting().size();
    runRound();
    assertThat(model.snapshotProperty().get().waiting()).hasSizeGreaterThan(waiting);
  }

  private Object runRound() {
    model.nodes().runRound("");
    settle();
    return lab.caption().content();
  }

  private void choose(Rule rule) {
    model.choice().askFor(rule);
    settleWithoutAQuestion();
    assertThat(lab.now().rule()).isEqualTo(rule);
  }

  private void compareWith(Rule rule) {
    model.choice().askFor(ComparisonVariant.of(rule));
    settleWithoutAQuestion();
  }

  private void settleWithoutAQuestion() {
    assertThat(model.gate().confirmation().questionProperty().get()).isEmpty();
    settle();
  }

  private void play(String story, int steps) {
    assertThat(TypedStory.open(model, story)).isEmpty();
    settle();
    for (int step = 0; step < steps; step++) {
      model.steps().next();
    }
    settle();
  }

  private void settle() {
    lab.pulse();
    lab.until(() ->
        !model.comparison().isRunning()
            || !Objects.requireNonNull(model.comparison().shownProperty().get()).isBusy());
    lab.pulse();
  }

  private ClusterSnapshot other() {
    return model.comparison().snapshot().orElseThrow();
  }

  private static String atN3(ClusterSnapshot snapshot) {
    var n3 = snapshot.node("n3").orElseThrow();
    int buffered = snapshot.broadcasts().orElseThrow().buffer(n3).buffered().size();
    return n3.state().asCounter().value() + ", " + buffered + " buffered";
  }
}
