package hearsay.teach.lesson.play;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.Command;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.steps.StepLog;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.expression.Expression;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TakeBackTest {
  private static final ClusterSettings SETTINGS =
      new ClusterSettings(2, Rule.PN, Topology.MESH, 0, 1);

  private Cluster cluster;
  private LessonPlayer player;

  private final class Stage implements LessonCluster {
    @Override
    public ClusterSnapshot snapshot() {
      return journal().latest();
    }

    @Override
    public Journal journal() {
      return cluster.journal();
    }

    @Override
    public void perform(Command command) {
      try {
        StepRunner.perform(cluster, command);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public boolean isIdle() {
      return true;
    }

    @Override
    public String failure() {
      return "";
    }
  }

  @BeforeEach
  void openTask() throws IOException {
    cluster = Cluster.start(SETTINGS);
    var lesson =
        Lessons.of(
            Lessons.read(
                List.of(new Step.SetManual(true), new Step.Operate("n1", 1)), Expression.ALWAYS),
            Lessons.turn(Expression.parse("value(n2) = 3"), new Step.Operate("n2", 3)));
    player = new LessonPlayer(lesson, new Stage(), 0);
    player.pulse(0);
    assertThat(player.takeBackFrom()).as("on a page without a task").isEmpty();
    player.next();
    player.pulse(0);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void act(String line) throws IOException {
    for (var command : LessonCommands.parseLine(line)) {
      StepRunner.perform(cluster, command);
    }
    player.pulse(0);
  }

  private void replace(Cluster next) {
    cluster.close();
    cluster = next;
    player.pulse(0);
  }

  private int moves() {
    return player.progress().visits().getLast().moves();
  }

  @Test
  void moveThatIsTakenBackDoesNotCount() throws IOException {
    long begin = player.takeBackFrom().orElseThrow();
    act("n2+2");
    act("n2+7");
    var steps = StepLog.of(cluster.journal());
    assertThat(steps).filteredOn(it -> it.begin() >= begin).hasSize(2);
    assertThat(moves()).isEqualTo(2);

    replace(Cluster.resume(cluster.journal(), steps.getLast().begin(), SETTINGS));
    assertThat(moves()).isEqualTo(1);
    assertThat(player.takeBackFrom()).hasValue(begin);

    act("m1>n2");
    assertThat(player.progress().phase()).isEqualTo(Phase.READY);
    assertThat(player.takeBackFrom()).isEmpty();
    act("n1+1");
    assertThat(moves()).as("without the move after the goal").isEqualTo(2);
  }

  @Test
  void moveThatReachesTheGoalCountsAlthoughItIsJournalledLater() {
    long begin = cluster.journal().end();
    cluster.operate("n2", 3).join();
    player.pulse(0);
    cluster.journal().append(new JournalEvent.Stepped(new Step.Operate("n2", 3), begin));
    player.pulse(0);

    assertThat(moves()).isEqualTo(1);
  }

  @Test
  void allStepsOfARunThatHasStartedOverAreTheStudents() throws IOException {
    replace(Cluster.start(SETTINGS.withManual(true)));
    act("n1+1");

    assertThat(player.takeBackFrom()).hasValue(0);
    assertThat(moves()).isEqualTo(1);
  }

  @Test
  void nothingIsTakenBackFromAnEarlierPageOrASolution() {
    player.back();
    assertThat(player.takeBackFrom()).isEmpty();
    player.next();
    assertThat(player.takeBackFrom()).isPresent();
    player.solve();
    assertThat(player.takeBackFrom()).isEmpty();
  }
}
