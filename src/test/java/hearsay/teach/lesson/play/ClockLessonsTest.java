package hearsay.teach.lesson.play;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import hearsay.teach.lesson.file.LessonCheck;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.ui.model.SmallLesson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClockLessonsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PN | n1+1 n1>m1 n3+1 m1>n2 n2>m2 n1+1 m2>n3 | lamport(n3) | 5
          PN | n1+1 n1>m1 n3+1 m1>n2 n2>m2 n1+1 m2>n3 | vector(n3) | (2, 2, 2)
          PN | n1+1 n1>m1 n3+1 m1>n2 n2>m2 n1+1 m2>n3 | precedes(n1, n3) | no
          PN | n1+1 n1>m1 n3+1 m1>n2 n2>m2 n1+1 m2>n3 | precedes(n2, n3) | yes
          PN | n1+1>m1 n1+1 m1>n2 m1>n2 | vector(n2) | (1, 2, 0)
          PN | n1+1 | precedes(n2, n1) | no
          operations | n1+10>m1 m1>n2 n1-1>m2 n2-2>m3 m3>n3 m2>n3 m1>n3 | lamport(n3) | 8
          or-set | n1+milk n1>n2 n2-milk n2+eggs n2>n3 | vector(n3) | (2, 4, 1)
          or-set | n1+milk n1>n2 n2-milk n2+eggs n2>n3 | versions(n3) | (1, 2, 0)
          """)
  void clocksCountTheEventsOfAStory(String rule, String story, String query, String expected)
      throws IOException {
    var settings = new ClusterSettings(3, Rule.parse(rule).orElseThrow(), Topology.MESH, 0, 1);
    try (var cluster = Cluster.start(settings.withManual(true))) {
      for (var command : LessonCommands.parseLine(story)) {
        StepRunner.perform(cluster, command);
      }
      var snapshots = new Snapshots(cluster.journal().latest(), Map.of(), cluster.journal());

      assertThat(Expression.parse(query).evaluate(snapshots).text()).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "wait",
        "add 1 at n1, manual on",
        "manual on, manual off, manual on",
        "manual on, consistency majority"
      })
  void clocksAreRefusedWhereTheyWouldMissEvents(String commands) {
    var text =
        SmallLesson.of(
            "rule: pn, nodes: 3",
            "- {say: A, do: [%s], until: lamport(n1) > 0}\n".formatted(commands));

    assertThat(LessonFile.read(text, "small.yaml", 1).problems())
        .anyMatch(problem -> problem.isFatal() && problem.toString().contains("logical clocks"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"lamport-clocks", "vector-clocks"})
  @Tag("long")
  void everyVariantPassesTheFullCheck(String id) {
    assertThat(LessonCheck.of(Path.of("assets", "lessons", id + ".yaml"), true)).isEmpty();
  }
}
