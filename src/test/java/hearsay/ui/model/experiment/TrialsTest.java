package hearsay.ui.model.experiment;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.session.RecentRuns;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialsTest {
  private PulsedLab lab;

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab();
  }

  @AfterEach
  void stop() {
    lab.close();
  }

  @Test
  void twentyOperationsReachAllAndEachIsTimed() {
    lab.model().trials().start("n2");

    lab.until(() -> lab.model().trials().runs().size() == Trials.RUNS);

    assertThat(lab.model().trials().progressProperty().get()).isEmpty();
    assertThat(lab.model().trials().runs())
        .noneMatch(Trials.Run::isDisturbed)
        .allSatisfy(run -> assertThat(run.seconds()).isPositive())
        .allSatisfy(run -> assertThat(run.hops()).isBetween(1, 2));
    // Trials read on in the journal; the picture follows with the next pulse.
    lab.until(() -> lab.value("n1") == Trials.RUNS);

    lab.model().trials().start("n2");

    assertThat(lab.model().trials().runs()).isEmpty();
  }

  @Test
  void whoCancelsKeepsWhatIsOver() {
    lab.model().links().isolate("n3");
    lab.pulse();
    lab.model().trials().start("n1");
    lab.until(
        () ->
            lab.model()
                .trials()
                .progressProperty()
                .get()
                .matches(LAB.pattern("trials.heard", ANY, ANY, 2, 3)));

    lab.model().trials().cancel();
    lab.pulse();

    assertThat(lab.model().trials().progressProperty().get()).isEmpty();
    assertThat(lab.model().trials().runs()).isEmpty();
  }

  @Test
  void whileThePastIsShownTheNextRunWaitsAndThenAllAreMade() {
    lab.model().trials().start("n2");
    var journal = lab.model().cluster().journal();
    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> Verdict.of(journal.latest()).text().equals(VERDICT.text("converged", 1)));
    lab.model().timeline().seek(0);
    lab.until(() -> !lab.model().trials().runs().isEmpty());
    lab.pulse();
    assertThat(journal.latest().operations().value()).isOne();
    assertThat(lab.caption().text()).isEmpty();

    lab.model().timeline().backToLive();

    lab.until(() -> lab.model().trials().runs().size() == Trials.RUNS);
  }

  @Test
  void ifTheNodeThatCountsCrashesMeasuringEndsAndSaysWhy() {
    lab.model().links().isolate("n3");
    lab.pulse();
    lab.model().trials().start("n1");
    lab.until(
        () ->
            lab.model()
                .trials()
                .progressProperty()
                .get()
                .matches(LAB.pattern("trials.heard", ANY, ANY, 2, 3)));

    lab.model().cluster().crash("n1");

    lab.until(() -> lab.model().trials().progressProperty().get().isEmpty());
    assertThat(lab.caption().text()).isEqualTo(LAB.text("trials.broken", "n1", 0));
  }

  @Test
  void nodesThatGossipOtherwiseKeepWhatTheyHold() {
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n3") == 1);
    var wanted = new GossipSettings(2, 500, 1);

    lab.model().choice().gossip(wanted);

    lab.until(() -> lab.model().choice().gossipProperty().get().equals(wanted));
    assertThat(lab.model().cluster().settings().gossip()).isEqualTo(wanted);
    lab.until(() -> lab.value("n1") == 1 && lab.value("n3") == 1);
  }

  @Test
  void clicksWhileTheNodesStartAgainCount() {
    lab.model().operations().operate("n1", 1);
    lab.model().choice().gossip(new GossipSettings(2, 500, 1));
    lab.model().operations().operate("n2", 1);

    lab.until(() -> lab.model().choice().gossipProperty().get().fanout() == 2);
    lab.until(() -> lab.value("n1") == 2 && lab.value("n3") == 2);
  }

  @Test
  void aForkInWhichOneOnlyHealedIsKeptAndSoIsTheRunThatItCameFrom() {
    var model = lab.model();
    model.links().apply(model.partitions().halves().cut());
    lab.until(() -> !lab.now().cutLinks().isEmpty());
    model.operations().operate("n1", 1);
    lab.until(() -> lab.value("n1") == 1);
    model.choice().gossip(new GossipSettings(2, 500, 1));
    lab.until(() -> model.choice().gossipProperty().get().fanout() == 2 && !model.isBusy());
    model.links().healAll();
    lab.until(() -> lab.now().cutLinks().isEmpty() && lab.now().isAgreed());
    var counted = model.sessions().recentRuns().lastRun().orElseThrow();

    model.choice().startOver();

    lab.until(() -> lab.value("n1") == 0);
    var away = model.sessions().recentRuns();
    assertThat(away.lastRun().orElseThrow()).isNotSameAs(counted);
    assertThat(away.others()).map(RecentRuns.Item::session).containsExactly(counted.session());
  }

  @Test
  void theRunInWhichOneCountedOutlastsTwoChangesOfGossipWithANodeDown() {
    var model = lab.model();
    model.operations().operate("n1", 1);
    lab.until(() -> lab.value("n3") == 1);
    model.nodes().crash("n2");
    lab.until(() -> !lab.now().down().isEmpty());

    for (int fanout : new int[] {1, 2}) {
      model.choice().gossip(new GossipSettings(fanout, 500, 1));
      lab.until(() -> model.choice().gossipProperty().get().fanout() == fanout && !model.isBusy());
    }

    assertThat(model.sessions().recentRuns().others())
        .map(run -> run.session().get().journal().latest().operations().recent())
        .singleElement()
        .satisfies(counted -> assertThat(counted).hasSize(1));
  }

  @Test
  void aSeriesSaysIfTheClusterChangedUnderIt() {
    var trials = lab.model().trials();
    lab.model().links().isolate("n3");
    lab.until(() -> !lab.now().cutLinks().isEmpty());
    trials.start("n1");
    lab.until(
        () -> trials.progressProperty().get().matches(LAB.pattern("trials.heard", ANY, ANY, 2, 3)));

    lab.model().nodes().crash("n3");

    lab.until(() -> !trials.runs().isEmpty());
    assertThat(trials.runs()).allMatch(Trials.Run::isDisturbed);
  }

  @ParameterizedTest
  @CsvSource({"VERSIONED, NONE, 1", "VERSIONED, NONE, -1", "PN, CLOCK, 1", "PN, SUMS, 5"})
  void measuringEndsWhenItsClickIsLost(Rule rule, InjectedBug mistake, int other)
      throws IOException {
    lab.close();
    lab = new PulsedLab(new ClusterSettings(2, rule, Topology.MESH, 0, 1).withBug(mistake));
    var trials = lab.model().trials();
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n2") == 1);
    lab.model().links().isolate("n2");
    lab.until(() -> lab.now().cutLinks().size() == 2);
    trials.start("n1");
    lab.until(() -> lab.value("n1") == 2);
    lab.model().cluster().operate("n2", other).join();

    lab.model().cluster().steps().healAll();

    lab.until(() -> trials.progressProperty().get().isEmpty());
    assertThat(lab.caption().text()).startsWith(LAB.text("trials.lost", "n1", 0));
  }

  @ParameterizedTest
  @CsvSource({"VERSIONED, NONE", "PN, CLOCK", "PN, SUMS", "PN, SILENCE", "PN, AMNESIA"})
  void aWrongRuleAloneEndsNoSeries(Rule rule, InjectedBug mistake) throws IOException {
    lab.close();
    lab = new PulsedLab(new ClusterSettings(3, rule, Topology.MESH, 0, 1).withBug(mistake));
    var trials = lab.model().trials();

    trials.start("n1");

    lab.until(() -> trials.progressProperty().get().isEmpty());
    assertThat(trials.runs()).hasSize(Trials.RUNS);
  }
}
