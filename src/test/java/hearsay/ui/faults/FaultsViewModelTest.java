package hearsay.ui.faults;

import static hearsay.base.text.Wording.CLUSTER;
import static hearsay.base.text.Wording.EVENT_TEXT;
import static hearsay.base.text.Wording.FAULTS;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Step.Intercept.Action;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.BlockedHistory;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.selection.Selection;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FaultsViewModelTest {
  private static final Link LINK = new Link("n1", "n2");

  private PulsedLab pulsed;
  private LabViewModel lab;
  private FaultsViewModel faults;

  @BeforeEach
  void start() throws IOException {
    pulsed = new PulsedLab();
    lab = pulsed.model();
    faults =
        new FaultsViewModel(
            lab.links(),
            lab.partitions(),
            lab.gate(),
            lab.selection(),
            lab.snapshotProperty(),
            lab.pulses());
    pulsed.pulse();
  }

  @AfterEach
  void close() {
    lab.close();
  }

  private void select(Link link) {
    lab.selection().selectionProperty().set(new Selection.Direction(link));
    pulsed.pulse();
  }

  private void type(String name, String text) {
    faults.form().fields().stream()
        .filter(field -> field.name().startsWith(name))
        .forEach(field -> field.textProperty().set(text));
    pulsed.pulse();
  }

  private String text(String name) {
    return faults.form().fields().stream()
        .filter(field -> field.name().startsWith(name))
        .map(field -> field.textProperty().get())
        .findAny()
        .orElseThrow();
  }

  @Test
  void followsTheLinkThatIsSelected() {
    assertThat(faults.scopeProperty().get()).isEqualTo(Scope.ALL);

    select(LINK);

    assertThat(faults.scopeProperty().get()).isEqualTo(Scope.ONE_WAY);
    assertThat(faults.scopeProperty().get().text(LINK)).isEqualTo("n1→n2");
    assertThat(Scope.BOTH_WAYS.text(LINK)).isEqualTo("n1–n2");
  }

  @Test
  void previewsThenAppliesThenTakesBack() {
    select(LINK);
    type(FAULTS.text("field.loss"), "20");

    assertThat(faults.previewProperty().get())
        .isEqualTo(
            CLUSTER.text(
                    "preview",
                    LINK,
                    CLUSTER.text(
                        "preview.loss",
                        EVENT_TEXT.text("percent", 0),
                        EVENT_TEXT.text("percent", 20)))
                + "\n"
                + CLUSTER.text("effect.lost", EVENT_TEXT.text("share.few", 5)));
    assertThat(lab.cluster().faults(LINK)).isEqualTo(LinkFaults.NONE);
    faults.apply();
    pulsed.pulse();

    assertThat(lab.cluster().faults(LINK).loss()).isEqualTo(0.2);
    assertThat(lab.captions().currentProperty().get().text())
        .isEqualTo("n1→n2: " + EVENT_TEXT.text("faults.loses", EVENT_TEXT.text("percent", 20)));
    assertThat(faults.faultyLinks())
        .containsExactly(
            new FaultyLinkRow(
                LINK, "n1→n2", EVENT_TEXT.text("faults.loses", EVENT_TEXT.text("percent", 20))));
    assertThat(faults.applicableProperty().get()).isFalse();
    lab.steps().back();
    pulsed.pulse();
    assertThat(faults.faultyLinks()).isEmpty();
    assertThat(text(FAULTS.text("field.loss"))).isEqualTo("0");
    lab.steps().next();
    pulsed.until(() -> !faults.faultyLinks().isEmpty());
    assertThat(text(FAULTS.text("field.loss"))).isEqualTo("20");
  }

  @Test
  void allLinksAreOneStep() {
    type(FAULTS.text("field.latency"), "5");
    faults.apply();
    pulsed.pulse();

    assertThat(faults.faultyLinks()).hasSize(6);
    lab.steps().back();
    pulsed.pulse();
    assertThat(faults.faultyLinks()).isEmpty();
    assertThat(lab.steps().listProperty().get().steps()).hasSize(1);
  }

  @Test
  void presetsApplyAtOnceAndNoFaultsIsOneOfThem() {
    faults.apply(FaultPreset.WIFI);
    pulsed.pulse();
    assertThat(lab.cluster().faults(LINK)).isEqualTo(FaultPreset.WIFI.faults());
    assertThat(lab.captions().currentProperty().get().text())
        .startsWith(FAULTS.text("preset.wifi") + " · ");

    faults.apply(FaultPreset.NONE);
    pulsed.pulse();

    assertThat(faults.faultyLinks()).isEmpty();
    assertThat(faults.applicableProperty().get()).isFalse();
  }

  @Test
  void ofAllLinksOnlyThoseBetweenTheHalvesJoinTwoContinents() {
    faults.apply(FaultPreset.CONTINENTS);
    pulsed.pulse();

    assertThat(lab.cluster().faults(new Link("n1", "n3")))
        .isEqualTo(FaultPreset.CONTINENTS.faults());
    assertThat(lab.cluster().faults(new Link("n1", "n2"))).isEqualTo(LinkFaults.NONE);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void aPartitionOutlastsBadWeather(FaultPreset preset) {
    lab.links().isolate("n1");
    pulsed.until(() -> !faults.faultyLinks().isEmpty());

    faults.apply(preset);
    pulsed.until(() -> !lab.isBusy());

    assertThat(lab.cluster().faults(new Link("n1", "n3")))
        .isEqualTo(preset.faults().withSevered(true));
    assertThat(lab.cluster().faults(new Link("n2", "n3")).isSevered()).isFalse();
  }

  @Test
  void aSingleNodeIsNotSaidToBeTwoContinents() {
    lab.operations().operate("n1", 1);
    lab.choice().shape().setNodes(1);
    pulsed.until(() -> lab.snapshotProperty().get().links().isEmpty() && !lab.isBusy());

    faults.apply(FaultPreset.CONTINENTS);
    pulsed.pulse();

    assertThat(lab.captions().currentProperty().get().text())
        .isEqualTo(LAB.text("nodes.removed", 2, ""));
  }

  @Test
  void bothWaysCutsBothWays() {
    select(LINK);
    faults.scopeProperty().set(Scope.BOTH_WAYS);
    faults.form().cutProperty().set(true);
    pulsed.pulse();

    assertThat(faults.previewProperty().get())
        .startsWith(
            CLUSTER.text(
                "preview",
                "n1–n2",
                CLUSTER.text(
                    "preview.change", CLUSTER.text("preview.open"), CLUSTER.text("preview.cut"))));
    faults.apply();
    pulsed.pulse();

    assertThat(lab.cluster().faults(LINK.reversed()).isSevered()).isTrue();
  }

  @Test
  void whatIsTypedWronglyIsNotApplied() {
    select(LINK);
    type(FAULTS.text("field.loss"), "120");

    assertThat(faults.applicableProperty().get()).isFalse();
    assertThat(faults.previewProperty().get()).isEmpty();
    faults.apply();

    assertThat(lab.cluster().faults(LINK)).isEqualTo(LinkFaults.NONE);
  }

  @Test
  void anotherLinkForgetsWhatWasTypedForTheFirst() {
    select(LINK);
    type(FAULTS.text("field.loss"), "20");

    select(LINK.reversed());

    assertThat(text(FAULTS.text("field.loss"))).isEqualTo("0");
  }

  @Test
  void timesAreTheOnesThatAreSeenAtThePace() {
    lab.cluster().time().setHopNanos(1_200_000_000L);
    pulsed.pulse();
    select(LINK);
    assertThat(faults.timeProperty().get()).contains(FAULTS.text("time.slower"));
    type(FAULTS.text("field.latency"), "600");
    faults.apply();
    pulsed.pulse();

    assertThat(lab.cluster().faults(LINK).latencyNanos()).isEqualTo(20_000_000);
    assertThat(text(FAULTS.text("field.latency"))).isEqualTo("600");
    lab.cluster().time().setHopNanos(0);
    pulsed.pulse();
    assertThat(text(FAULTS.text("field.latency"))).isEqualTo("20");
  }

  @Test
  void faultsAppliedInThePastContinueTheRunFromThere() {
    lab.links().isolate("n3");
    pulsed.until(() -> !faults.faultyLinks().isEmpty());
    lab.steps().back();
    select(LINK);
    type(FAULTS.text("field.loss"), "20");

    faults.apply();

    pulsed.until(() -> lab.timeline().isLive() && lab.cluster().faults(LINK).loss() == 0.2);
    pulsed.pulse();
    assertThat(faults.faultyLinks()).extracting(FaultyLinkRow::link).containsExactly(LINK);
  }

  @Test
  void aPastThatCannotContinueIsNotChanged() {
    select(LINK);
    type(FAULTS.text("field.loss"), "20");

    lab.timeline().seek(3);
    lab.gate().follow(new BlockedHistory());
    pulsed.pulse();

    assertThat(faults.obstacleProperty().get()).isEqualTo(BlockedHistory.REASON);
    assertThat(faults.applicableProperty().get()).isFalse();
    faults.apply();
    assertThat(lab.cluster().faults(LINK)).isEqualTo(LinkFaults.NONE);
  }

  @Test
  void aRowOfTheListSelectsItsLink() {
    faults.select(LINK);

    assertThat(lab.selection().selectionProperty().get()).isEqualTo(new Selection.Direction(LINK));
  }

  @Test
  void aLinkThatGoesIsChosenNoMore() {
    select(LINK);

    lab.cluster().removeNode("n2");
    pulsed.pulse();

    assertThat(faults.linkProperty().get()).isNull();
    assertThat(faults.scopeProperty().get()).isEqualTo(Scope.ALL);
  }

  @Test
  void aFrameOnItsWayIsDroppedAndDuplicated() {
    lab.cluster().time().pause();
    lab.cluster().operate("n1", 1).join();
    pulsed.until(() -> !lab.snapshotProperty().get().flights().isEmpty());
    pulsed.until(() -> pick().isPresent());
    var flight = pick().orElseThrow();
    lab.selection()
        .selectionProperty()
        .set(new Selection.Frame(flight.frame(), flight.link(), flight.position()));
    pulsed.pulse();
    assertThat(faults.frame().textProperty().get())
        .isEqualTo(FAULTS.text("frame.flying", "delta n1→n2"));
    assertThat(faults.linkProperty().get()).isEqualTo(LINK);

    pulsed.until(() -> {
      faults.frame().duplicate();
      return !lab.steps().listProperty().get().steps().isEmpty();
    });
    faults.frame().drop();
    pulsed.pulse();

    assertThat(lab.steps().listProperty().get().steps())
        .startsWith(new Step.Intercept(Action.DUPLICATE, LINK, flight.frame()))
        .endsWith(new Step.Intercept(Action.DROP, LINK, flight.frame()));
    assertThat(faults.frame().inFlightProperty().get()).isFalse();
    assertThat(faults.frame().textProperty().get())
        .isEqualTo(FAULTS.text("frame.landed", "delta n1→n2"));
    lab.links().messages().drop(flight);
    pulsed.pulse();
    assertThat(lab.captions().currentProperty().get().text()).startsWith(LAB.text("frame.late"));
  }

  private Optional<InFlightMessage> pick() {
    return lab.snapshotProperty().get().flights().values().stream()
        .filter(flight -> flight.link().equals(LINK))
        .filter(flight -> flight.message().kind().name().equals("DELTA"))
        .findAny();
  }

  @Test
  void sidesGetTheLettersThatThePreviewNames() {
    lab.choice().shape().setNodes(6);
    pulsed.until(() -> lab.cluster().journal().latest().links().size() == 30);
    pulsed.pulse();
    type(FAULTS.text("field.loss"), "100");
    var preview = faults.previewProperty().get();

    faults.apply();

    pulsed.until(() -> lab.cluster().journal().latest().groups().size() == 6);
    for (var side : lab.cluster().journal().latest().groups()) {
      assertThat(preview).contains(side.letter() + ": " + side.members().iterator().next());
    }
  }
}
