package hearsay.ui.model.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Link;
import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.LessonDriver;
import hearsay.ui.model.PlayedLesson;
import hearsay.ui.model.SmallLesson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// "Show me" and "Skip this step" lead on from any state.
class LessonRecoveryTest {
  static Stream<String> lessonsWithTurns() {
    return LessonLibrary.open().ids().stream()
        .filter(id ->
            LessonDriver.builtIn(id).pages().stream()
                .anyMatch(page -> page.task() instanceof Task.Turn));
  }

  @ParameterizedTest
  @MethodSource("lessonsWithTurns")
  @Tag("long")
  @Sweep.Sample(every = 3)
  void showMeReachesEveryGoalAfterWrongMoves(String id) throws IOException {
    try (var user = new LessonDriver(id)) {
      user.play(turn -> {
        makeWrongMoves(user);
        user.lessons.solve();
        user.until(Phase.READY);
        user.until(() -> user.holds(turn.goal()));
        assertThat(user.progress().visits().getLast().isSolutionShown()).isTrue();
      });
    }
  }

  /// Tries every kind of move; the lesson refuses those that it has not unlocked.
  private static void makeWrongMoves(LessonDriver user) {
    user.model.pace().togglePause();
    user.lab.pulse();
    // The versioned counter refuses to go below 0.
    user.model.operations().operate("n2", user.lab.now().rule() == Rule.PN ? -7 : 7);
    user.model.links().toggle(new Link("n1", "n2"));
    user.model.links().isolate("n3");
    user.model.nodes().crash("n1");
    user.model.nodes().crash("n3");
    user.model.nodes().remove("n1");
    // Queued behind the moves, so that the lesson sees none of the states in between.
    var done = new CompletableFuture<Object>();
    user.model.gate().command("", done::complete);
    done.join();
    user.lab.pulse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"dead-link", "deaf-node", "mute-node", "which-rule"})
  @Tag("long")
  void huntIsAnsweredAfterDecrements(String id) throws IOException {
    var signed =
        new AlternativeSetup(Rule.PN, null, null, null, List.of()); // only this rule goes below 0
    try (var user = new LessonDriver(signed.applyTo(LessonDriver.builtIn(id)))) {
      user.skipTo(0);
      user.model.operations().operate("n4", -5);
      user.until(() -> user.lab.value("n4") == -5);

      user.skipTo(1);

      assertThat(user.progress().visits().getLast().outcome()).isNotNull();
    }
  }

  @Test
  void wrongCutsAreUndoneWithoutReplacingTheCluster() throws IOException {
    try (var user = new LessonDriver(ReleasedLessons.of("partition-and-heal"))) {
      user.skipTo(1);
      var cluster = user.model.cluster();
      user.model.links().isolate("n1");
      user.lab.pulse();

      user.lessons.solve();
      user.until(Phase.READY);

      assertThat(user.model.cluster()).isSameAs(cluster);
    }
  }

  @Test
  void skippedStepsStillSetUpTheQuestion() throws IOException {
    try (var user = new LessonDriver(ReleasedLessons.of("partition-and-heal"))) {
      user.skipTo(3);

      assertThat(user.holds(Expression.parse("groups = 2 and truths = 2"))).isTrue();
    }
  }

  @Test
  void secondSkipLeavesAStepThatCanNeverFinish(@TempDir Path directory) throws IOException {
    try (var played = new PlayedLesson(directory)) {
      var steps = "- {say: Stuck., until: total = 9}\n- {say: Next.}";
      played.open(SmallLesson.of("nodes: 2, hop: 0 ms", steps), Phase.ENTERING);

      played.lessons().skip();
      played.lab().pulse();
      assertThat(played.view().progress().shownPage()).isZero();

      played.lessons().skip();
      assertThat(played.view().progress().shownPage()).isOne();
    }
  }
}
