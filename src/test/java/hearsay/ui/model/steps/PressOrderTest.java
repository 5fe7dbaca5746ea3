package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.rule.TestRules;
import hearsay.journal.event.Consistency;
import hearsay.journal.steps.StepLog;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.PlayedLesson;
import hearsay.ui.model.SmallLesson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Presses that are made before earlier ones have finished, on real threads and sockets.
class PressOrderTest {
  private final CompletableFuture<Boolean> answer = new CompletableFuture<>();

  @AfterEach
  void releaseTheRule() {
    answer.complete(true);
  }

  /// Starts three nodes whose rule does not answer an update of 5 until the test lets it.
  private Presenter withSlowRule() throws IOException {
    var rule =
        TestRules.counter(
            PnCounter.empty(),
            (state, update) -> {
              var tally = update.operation().tally();
              if (tally.increments() == 5) {
                answer.join();
              }
              return state.plus(update.replica(), tally.increments(), tally.decrements());
            },
            PnCounter::merge,
            PnCounter::value);
    return new Presenter(ClusterSettings.of(3).withRule(rule));
  }

  @Test
  void backTakesBackTheUpdateBeforeItAndNotALaterOne() throws IOException {
    try (var user = withSlowRule()) {
      user.model.operations().operate("n1", 5);
      user.model.steps().back();
      user.model.operations().operate("n2", 1);

      user.act(_ -> answer.complete(true));

      assertThat(user.list().steps()).singleElement().asString().startsWith("add 1 at n2");
      assertThat(user.values()).containsOnly(1L);
    }
  }

  @Test
  void aNodeThatDoesNotAnswerHoldsUpNoStepOfAnother() throws IOException {
    try (var user = withSlowRule()) {
      var cluster = user.model.cluster();
      user.model.operations().operate("n1", 5);
      user.model.operations().operate("n2", 1);

      // Without a frame, no time limit can have let the update pass.
      await().untilAsserted(() -> assertThat(StepLog.of(cluster.journal())).hasSize(1));
      answer.complete(true);
    }
  }

  @Test
  @Tag("long")
  void startOverWorksWhileARuleDoesNotAnswerInManualMode() throws IOException {
    try (var user = withSlowRule()) {
      user.act(it -> it.delivery().toggle());
      user.model.operations().operate("n1", 5);
      user.model.operations().operate("n1", 5);

      user.model.run().startOver();
      user.increment("n2");

      assertThat(user.values()).containsExactly(0L, 1L, 0L);
    }
  }

  @Test
  void aClickDuringStartOverGoesToTheNewCluster() throws IOException {
    try (var user = new Presenter(3, Rule.PN)) {
      user.increment("n1");

      user.model.run().startOver();
      user.increment("n2");

      assertThat(user.taken()).containsExactly("add 1 at n2");
      assertThat(user.values()).containsOnly(1L);
    }
  }

  @Test
  void aSecondChangeOfSetupBuildsOnTheFirst() throws IOException {
    try (var user = new Presenter(3, Rule.VERSIONED)) {
      user.model.choice().shape().addOne();
      user.model.choice().askFor(Rule.PN);
      user.model.delivery().toggle();
      user.act(it -> it.run().startOver());

      assertThat(user.lab.now().rule()).isEqualTo(Rule.PN);
      assertThat(user.lab.now().nodes()).hasSize(4);
      assertThat(user.lab.now().isManual()).isTrue();
    }
  }

  @Test
  void nextWaitsForTheFileThatIsBeingOpened(@TempDir Path folder) throws IOException {
    var file = Files.writeString(folder.resolve("two.story"), "n1+1 n2+2");
    try (var user = new Presenter(3, Rule.PN)) {
      user.model.storyFiles().open(file);
      user.next();

      assertThat(user.values()).containsExactly(1L, 0L);
    }
  }

  @Test
  void aLessonStartsOverWithItsInitialSetupAndTheCurrentConsistency(@TempDir Path folder)
      throws IOException {
    try (var played = new PlayedLesson(folder)) {
      played.open(
          SmallLesson.of(
              "rule: pn, nodes: 3, topology: mesh, hop: 0 ms",
              """
              - say: {en: Look.}
                do: [join, topology ring, consistency majority, wait, start over]
              - say: {en: Done.}
              """),
          Phase.READY);

      var now = played.lab().now();
      assertThat(now.nodes()).hasSize(3);
      assertThat(now.topology()).isEqualTo("mesh");
      assertThat(now.consistency()).isEqualTo(Consistency.MAJORITY);
    }
  }
}
