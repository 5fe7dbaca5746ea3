package hearsay.teach.lesson.play;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Command;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.file.Problem;
import hearsay.ui.model.SmallLesson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationLessonsTest {
  private static LessonFile.Result read(String needs, String step) {
    return LessonFile.read(SmallLesson.of(needs, "- {say: A., " + step + "}\n"), "small.yaml", 1);
  }

  private static Lesson builtIn(String id) {
    return LessonLibrary.open().find(id, 1).orElseThrow().lesson().orElseThrow();
  }

  private static Snapshots after(Rule rule, List<Command> commands) throws IOException {
    var settings = new ClusterSettings(3, rule, Topology.MESH, 0, 1).withManual(true);
    try (var cluster = Cluster.start(settings)) {
      for (var command : commands) {
        StepRunner.perform(cluster, command);
      }
      return new Snapshots(cluster.journal().latest(), Map.of(), cluster.journal());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule: operations | OPERATIONS_CAUSAL
          rule: operations, delivery: arrival | OPERATIONS_ARRIVAL
          delivery: fifo | OPERATIONS_FIFO
          """)
  void needsNamesTheDeliveryOrder(String needs, Rule rule) {
    assertThat(read(needs, "do: wait").lesson().orElseThrow().setup().rule()).isEqualTo(rule);
  }

  @Test
  void startOverKeepsItsOrderWhenWrittenAndParsed() {
    for (var rule : Rule.OPERATIONS) {
      var command = new Command.StartOver(rule);

      assertThat(LessonCommands.parse(command.toString())).isEqualTo(command);
    }
    assertThat(LessonCommands.parse("start over with operations"))
        .isEqualTo(new Command.StartOver(Rule.OPERATIONS_CAUSAL));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule: pn, delivery: fifo | do: wait | rule: operations
          delivery: total | do: wait | 'total'
          rule: pn | do: start over with operations total | 'total'
          delivery: fifo, log: on | do: wait | log: on
          delivery: fifo | do: read at n1 | read at n1
          delivery: fifo | do: consistency majority | consistency majority
          delivery: fifo | do: visit | visit
          delivery: fifo | do: amnesia on | amnesia on
          delivery: fifo | do: join 10 | 12
          delivery: fifo | do: [manual on, n1>n2] | n1+1>m1 m1>n2
          delivery: fifo | do: [manual on, n1>m1] | n1+1>m1 m1>n2
          rule: pn | do: [start over with operations, read at n1] | read at n1
          rule: pn | until: buffered(n1) = 0 | rule: operations
          """)
  void refusesWhatIsUnavailableAndNamesIt(String needs, String step, String named) {
    assertThat(read(needs, step).problems())
        .filteredOn(Problem::isFatal)
        .singleElement()
        .matches(problem -> problem.message().contains(named));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule: pn | add 1 at n1 | true
          rule: pn | read at n1 | false
          rule: pn | [manual on, n1>n2] | false
          rule: pn | [start over with pn, read at n1] | true
          log: on | add 1 at n1 | false
          """)
  void whatIfWithOperationsMustBeAbleToReplayTheLesson(String needs, String line, boolean opens) {
    var step =
        """
        do: %s, ask: {form: choice, reveal: {say: A}, options: \
        [{text: A, right: agreed}, {text: B, right: stuck, world: {delivery: fifo}}]}\
        """;

    assertThat(read(needs, step.formatted(line)).lesson().isPresent()).isEqualTo(opens);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          OPERATIONS_ARRIVAL | n1+1>m1 n1+1>m2 m2>n3 | premature
          OPERATIONS_ARRIVAL | n1+1>m1 n1+1>m2 m2>n3 m2>n3 | premature
          OPERATIONS_ARRIVAL | n1+1>m1 m1>n3 m1>n3 n1+1>m2 | not premature
          OPERATIONS_FIFO | n1+1>m1 n1+1>m2 m2>n3 | not premature and buffered(n3) = 1
          OPERATIONS_FIFO | n1+1>m1 m1>n2 n2-1>m2 m2>n3 | premature and buffered(n3) = 0
          OPERATIONS_CAUSAL | n1+1>m1 m1>n2 n2-1>m2 m2>n3 | not premature and buffered(n3) = 1
          OPERATIONS_CAUSAL | n1+5>m1 m1>n2 n2-1>m2 m2>n1 | delivered(n1) = delivered(n2)
          OPERATIONS_CAUSAL | n1+5>m1 n2+5>m2 | delivered(n1) != delivered(n2)
          """)
  void queriesFollowOperationsAndNotTotals(Rule rule, String story, String condition)
      throws IOException {
    assertThat(Expression.parse(condition).holds(after(rule, LessonCommands.parseLine(story))))
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({"arrival, 1", "fifo, 3"})
  void waitEndsWhenNothingMoreWillArrive(String order, int shown) throws Exception {
    var step =
        "do: [isolate n3, add 2 at n1, wait, heal everything, add 1 at n2, wait, remember end]";
    var lesson = read("delivery: " + order, step).lesson().orElseThrow();

    var end = LessonRun.record(lesson, 1, _ -> {}).latest();

    assertThat(end.running())
        .extracting(node -> node.name() + "=" + node.shownValue())
        .containsExactlyInAnyOrder("n1=3", "n2=3", "n3=" + shown);
  }

  /// An update's amount does not affect the delivery order, so the search only adds 1.
  @Test
  @Tag("long")
  void noShorterSolutionBreaksFifo() throws IOException {
    var page = builtIn("break-fifo").pages().getFirst();
    var turn = (Page.Task.Turn) page.task();

    assertThat(canWin(turn.goal(), page.entryCommands(), turn.solution().size() - 1)).isFalse();
    assertThat(
            canWin(
                turn.goal(),
                page.commands().toList().subList(0, page.entryCommands().size() + 1),
                2))
        .isTrue();
  }

  private static boolean canWin(Expression goal, List<Command> played, int moves)
      throws IOException {
    var now = after(Rule.OPERATIONS_FIFO, played);
    if (goal.holds(now) || moves == 0) {
      return goal.holds(now);
    }
    var lines = new ArrayList<>(List.of("add 1 at n1", "add 1 at n2", "add 1 at n3"));
    for (var message : now.now().waiting()) {
      for (var move : List.of("%s>%s", "drop %s to %s", "duplicate %s to %s")) {
        lines.add(move.formatted(message.name(), message.link().to()));
      }
    }
    for (var line : lines) {
      var next = new ArrayList<>(played);
      next.addAll(LessonCommands.parseLine(line));
      if (canWin(goal, next, moves - 1)) {
        return true;
      }
    }
    return false;
  }
}
