package hearsay.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.journal.event.Gossip;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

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
    lab.until(() -> lab.model().trials().progressProperty().get().endsWith("2 of 3 have heard"));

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
        .until(() -> Verdict.of(journal.latest()).words().equals("Converged on 1"));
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
    lab.until(() -> lab.model().trials().progressProperty().get().endsWith("2 of 3 have heard"));

    lab.model().cluster().crash("n1");

    lab.until(() -> lab.model().trials().progressProperty().get().isEmpty());
    assertThat(lab.caption().text()).isEqualTo("n1 counts no more: measuring ended after no run");
  }

  @Test
  void nodesThatGossipOtherwiseKeepWhatTheyHold() {
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n3") == 1);
    var wanted = new Gossip(2, 500, 1);

    lab.model().choice().gossip(wanted);

    lab.until(() -> lab.model().choice().gossipProperty().get().equals(wanted));
    assertThat(lab.model().cluster().settings().gossip()).isEqualTo(wanted);
    lab.until(() -> lab.value("n1") == 1 && lab.value("n3") == 1);
  }

  @Test
  void clicksWhileTheNodesStartAgainCount() {
    lab.model().operations().operate("n1", 1);
    lab.model().choice().gossip(new Gossip(2, 500, 1));
    lab.model().operations().operate("n2", 1);

    lab.until(() -> lab.model().choice().gossipProperty().get().fanout() == 2);
    lab.until(() -> lab.value("n1") == 2 && lab.value("n3") == 2);
  }

  @Test
  void aForkInWhichOneOnlyHealedIsKeptAndSoIsTheRunThatItCameFrom() {
    var model = lab.model();
    model.links().apply(model.partitions().halves().cut());
    lab.until(() -> !lab.now().severedLinks().isEmpty());
    model.operations().operate("n1", 1);
    lab.until(() -> lab.value("n1") == 1);
    model.choice().gossip(new Gossip(2, 500, 1));
    lab.until(() -> model.choice().gossipProperty().get().fanout() == 2 && !model.isBusy());
    model.links().healAll();
    lab.until(() -> lab.now().severedLinks().isEmpty() && lab.now().isAgreed());
    var counted = model.sessions().putAway().lastRun().orElseThrow();

    model.choice().startOver();

    lab.until(() -> lab.value("n1") == 0);
    var away = model.sessions().putAway();
    assertThat(away.lastRun().orElseThrow()).isNotSameAs(counted);
    assertThat(away.others()).map(PutAway.Item::session).containsExactly(counted.session());
  }

  @Test
  void theRunInWhichOneCountedOutlastsTwoChangesOfGossipWithANodeDown() {
    var model = lab.model();
    model.operations().operate("n1", 1);
    lab.until(() -> lab.value("n3") == 1);
    model.nodes().crash("n2");
    lab.until(() -> !lab.now().down().isEmpty());

    for (int fanout : new int[] {1, 2}) {
      model.choice().gossip(new Gossip(fanout, 500, 1));
      lab.until(() -> model.choice().gossipProperty().get().fanout() == fanout && !model.isBusy());
    }

    assertThat(model.sessions().putAway().others())
        .map(run -> run.session().get().journal().latest().operations().recent())
        .singleElement()
        .satisfies(counted -> assertThat(counted).hasSize(1));
  }
}
