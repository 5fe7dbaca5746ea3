package hearsay.teach.lesson.play;

import static hearsay.base.text.Wording.SHORTFALL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.expression.Snapshots;
import hearsay.teach.lesson.file.LessonLibrary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the built-in challenges tell a student whose moves do not reach the goal.
class NearMissTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n1+1; read at n1; read at n3; m2>n2 m4>n1 m3>n2 m6>n3 | miss.overlap n3 0 n1 1
          n1-1; read at n3; read at n1; m3>n2 m4>n1 m2>n2 m6>n3 | miss.overlap n3 0 n1 -1
          n1+1; read at n3; m2>n2 m3>n3; read at n1; m4>n2 m5>n1 | miss.not_older n1 1 n3 0
          n1+1; read at n1; m2>n2 m3>n1; n1-1; read at n1; m6>n2 m7>n1 | miss.not_older n1 0 n1 1
          n1+1; read at n1; m2>n2 m3>n1; read at n3; m5>n1 m6>n3 | miss.not_older n3 1 n1 1
          n1+1 n3+1 n3+1; read at n1; m4>n2 m5>n1; read at n3; m7>n2 m8>n3 | miss.masked n3 2 n1 1
          n1+1 n3+1; read at n1; m3>n2 m4>n1; read at n3; m6>n2 m7>n3 | miss.masked n3 1 n1 1
          n1+1; read at n1; m2>n2 m3>n1 | regressed.not_yet
          n1+1; read at n1; m2>n2 m3>n1; read at n3; m5>n2 m6>n3 | won
          """)
  void backInTime(String moves, String expected) throws IOException {
    check("back-in-time", moves, expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n1+milk>m1; n2+milk>m2; m1>n2 | miss.harmless n2 milk
          n1+milk>m1; n2+milk>m2; m1>n2; m2>n1 | miss.harmless n1 milk
          n1+milk n2+milk n1>n2 n2>n1 | miss.harmless n1 milk
          n1+milk>m1; drop m1 to n2 | miss.dropped_cart
          n1+milk n1>n2 n2-milk n2>n1 | miss.replaced n1
          n1+milk>m1; n1+eggs>m2; m2>n2; m1>n2 | miss.outdated n2
          n1+milk n1>n2 | vanished.not_yet
          n1+milk n2+eggs | vanished.not_yet
          n1+milk n2+eggs n2>n1 | won
          n1+milk n1>n2 n1-milk n2+eggs n2>n1 | won
          """)
  void loseAnUpdate(String moves, String expected) throws IOException {
    check("lose-an-update", moves, expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n1-milk n1+milk | miss.added_again n1 milk
          n1-milk n1>n2 n2+milk n2>n1 | miss.added_again n1 milk
          n1-milk n2+milk n2>n1 | miss.added_again n1 milk
          n2>m2; n1-milk>m3; m2>n1 | miss.outdated n1
          n1-milk>m2; drop m2 to n2 | miss.dropped_cart
          n1-milk n1>n2 | miss.replaced n2
          n1-milk n2-milk n2+eggs n2>n1 | miss.expected n1 eggs
          '' | revived.not_yet
          n1-milk n2+eggs | revived.not_yet
          n1-milk n2+eggs n2>n1 | won
          """)
  void bringItBack(String moves, String expected) throws IOException {
    check("bring-it-back", moves, expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n1+1>m1; n2-1>m2; m2>n3 | miss.concurrent n3 n2 n1
          n1+1>m1; n2-1>m2; m1>n2; m2>n3 | miss.concurrent n3 n2 n1
          n1+1>m1; n1-1>m2; m2>n3 | miss.together n3
          n1+1>m1 m1>n2 n2-1 n2>n3 | miss.together n3
          n1+1>m1 m1>n2 m1>n3 n2-1>m2 m2>n3 | miss.has_causes n3 n2
          n1+1>m1; drop m1 to n3 | miss.dropped_cause
          n1+1>m1; m1>n2 | premature.not_yet
          n1+1>m1; m1>n2; n2-1>m2; m2>n3 | won
          """)
  void effectBeforeCause(String moves, String expected) throws IOException {
    check("effect-before-cause", moves, expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          m2>n3 | miss.buffered n3
          n2-1>m3; m3>n3 | miss.undelivered n3 n2 n1
          m2>n3; n3-1>m3; m3>n2 | miss.undelivered n2 n3 n1
          m1>n3; n3-1>m3; m3>n1 | miss.has_causes n1 n3
          m2>n3; m1>n3 | miss.has_causes n3 n1
          drop m1 to n3 | miss.dropped_cause
          m1>n3 | premature.not_yet
          m1>n3; n3-1>m3; m3>n2 | won
          """)
  void breakFifo(String moves, String expected) throws IOException {
    check("break-fifo", moves, expected);
  }

  /// Plays the moves. `expected` is `won`, or a key followed by its arguments.
  private static void check(String id, String moves, String expected) throws IOException {
    var lesson = LessonLibrary.open().find(id, 1).orElseThrow().lesson().orElseThrow();
    var page = lesson.pages().getFirst();
    var setup = lesson.setup();
    var settings = new ClusterSettings(setup.nodes(), setup.rule(), Topology.MESH, 0, 1);
    try (var cluster = Cluster.start(settings.withManual(true))) {
      var commands = new ArrayList<>(page.entryCommands());
      Stream.of(moves.split(";", -1))
          .filter(line -> !line.isBlank())
          .forEach(line -> commands.addAll(LessonCommands.parseLine(line.strip())));
      for (var command : commands) {
        StepRunner.perform(cluster, command);
      }

      var end = new Snapshots(cluster.journal().latest(), Map.of(), cluster.journal());
      var words = expected.split(" ", -1);
      var arguments = Stream.of(words).skip(1).map(word -> word.replace('-', '−')).toArray();
      assertThat(((Page.Task.Turn) page.task()).goal().explainUnmet(end, "en", false))
          .isEqualTo(expected.equals("won") ? "" : SHORTFALL.text(words[0], arguments));
    }
  }
}
