package hearsay.teach.lesson.play;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.expression.Snapshots;
import hearsay.teach.lesson.file.LessonCheck;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.file.Problem;
import hearsay.ui.model.SmallLesson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManualLessonTest {
  private static Cluster start(Rule rule, int nodes) throws IOException {
    return Cluster.start(new ClusterSettings(nodes, rule, Topology.MESH, 0, 1).withManual(true));
  }

  private static void run(Cluster cluster, String lines) throws IOException {
    for (var line : lines.split(";", -1)) {
      for (var command : LessonCommands.parseLine(line.strip())) {
        StepRunner.perform(cluster, command);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lose-an-update",
        "bring-it-back",
        "effect-before-cause",
        "back-in-time",
        "break-fifo"
      })
  @Tag("long")
  void challengePassesTheFullCheck(String id) {
    assertThat(LessonCheck.of(Path.of("assets", "lessons", id + ".yaml"), true)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lose-an-update | true | n1+milk n2+eggs n1>n2
          lose-an-update | true | n1+milk n1>n2 n1-milk n2+eggs n2>n1
          lose-an-update | false | n1+milk>m1; drop m1 to n2
          lose-an-update | false | n1+milk n2+milk n2>n1 n1>n2
          lose-an-update | false | n1+milk n1>n2 n2-milk n2>n1
          bring-it-back | true | n2-milk n1+bread n2>n1
          bring-it-back | true | n1+eggs n1>n2 n1-eggs n2+bread n2>n1
          bring-it-back | false | n1-milk
          bring-it-back | false | n1-milk n1>n2 n2+milk n2>n1
          bring-it-back | false | n1-milk n2-milk n2+milk n2>n1
          effect-before-cause | true | n3+1>m1 m1>n1 n1+1>m2 m2>n2
          effect-before-cause | false | n3-1
          effect-before-cause | false | n1+1>m1 m1>n2 n2-1 n2>n3
          effect-before-cause | false | n1+1>m1 n1-1>m2 m2>n3
          effect-before-cause | false | n1+1>m1 m1>n2 m1>n3 n2-1>m2 m2>n3
          break-fifo | true | n2+1>m3 m3>n3 n3+1>m4 m4>n1
          break-fifo | false | n3-1>m3 m3>n2 m3>n1
          break-fifo | false | m2>n3
          break-fifo | false | n2-1>m3 m3>n3
          break-fifo | false | m1>n3 n3-1>m3 m3>n1
          break-fifo | false | m2>n3 n3-1>m3 m3>n2
          back-in-time | true | n2-1; read at n2; m2>n1 m3>n2; read at n1; m5>n3 m6>n1
          back-in-time | false | n1+1; read at n1; read at n3; m2>n2 m4>n1 m3>n2 m6>n3
          back-in-time | false | n1+1; read at n3; m2>n2 m3>n3; read at n1; m4>n2 m5>n1
          back-in-time | false | n1+1; read at n1; m2>n2 m3>n1; n1-1; read at n1; m6>n2 m7>n1
          """)
  @Tag("long")
  void goalAcceptsExactlyTheRealSolutions(String id, boolean isSolution, String moves)
      throws IOException {
    var lesson = LessonLibrary.open().find(id, 1).orElseThrow().lesson().orElseThrow();
    var page = lesson.pages().getFirst();
    try (var cluster = start(lesson.setup().rule(), lesson.setup().nodes())) {
      for (var command : page.entryCommands()) {
        StepRunner.perform(cluster, command);
      }
      run(cluster, moves);

      var end = new Snapshots(cluster.journal().latest(), Map.of(), cluster.journal());
      assertThat(end.now().requests().waiting()).noneMatch(request -> request.isRead());
      assertThat(((Page.Task.Turn) page.task()).goal().holds(end)).isEqualTo(isSolution);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n1+1>m1 | m1 n2, m1 n3
          n1+1>m1 m1>n2 m1>n2 | ''
          n1+1>m1; m1>n2 | m1 n3
          A+1 -> m1; drop m1 to n2; duplicate m1 to n3 | m1 n3, m1 n3
          n1+1>m1; n2>n3 | m1 n2, m1 n3
          """)
  void lineDecidesWhoGetsAMessage(String lines, String waiting) throws IOException {
    try (var cluster = start(Rule.PN, 3)) {
      run(cluster, lines);

      var names =
          cluster.journal().latest().waiting().stream()
              .map(it -> it.name() + " " + it.link().to())
              .sorted()
              .toList();
      assertThat(String.join(", ", names)).isEqualTo(waiting);
    }
  }

  @Test
  void refusesTheNameOfAWaitingMessage() throws IOException {
    try (var cluster = start(Rule.PN, 3)) {
      assertThatThrownBy(() -> run(cluster, "n1+1>m1; n2+1>m1")).hasMessageContaining("m1");
    }
  }

  @Test
  void startingOverKeepsManualDeliveryUntilItIsTurnedOff() throws IOException {
    var steps =
        """
        - {say: A., do: [manual on, start over, n1+1>m1, n2:restart, m1>n2], until: value(n3) = 0}
        - {say: B., do: manual off, until: value(n3) = 1}
        """;
    var lesson = LessonFile.read(SmallLesson.of("nodes: 3", steps), "small.yaml", 1).lesson();

    assertThat(MemoryLessons.play(lesson.orElseThrow(), 1)).matches(RunReport::isSuccess);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          do: n1+1>m1 | add 'manual on'
          do: [manual on, n1>n7] | there is no node n7
          do: [manual on, n1+milk] | does not apply to a counter
          do: [manual on, n1+1>m1 m1>n1] | m1>n1
          do: [manual on, drop n1 to n2] | a message, such as m1
          until: premature at start | cannot be combined with 'at'
          """)
  void reportsAMistakeBeforeTheLessonRuns(String key, String message) {
    var text = SmallLesson.of("nodes: 3", "- say: A.\n  " + key + "\n");

    assertThat(LessonFile.read(text, "small.yaml", 1).problems())
        .filteredOn(Problem::isFatal)
        .anyMatch(problem -> problem.message().contains(message));
  }
}
