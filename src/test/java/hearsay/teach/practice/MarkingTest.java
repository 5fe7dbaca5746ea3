package hearsay.teach.practice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.journal.spacetime.EventLabels;
import hearsay.story.Story;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.practice.Marking.Mark;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that the first mistake is found, named and carried forward.
class MarkingTest {
  private static final int PROBLEMS = 40;

  @ParameterizedTest
  @CsvSource({
    "LAMPORT, NO_INCREMENT MESSAGE_IGNORED OWN_TIME_IGNORED ADDED SEND_NOT_COUNTED",
    "VECTOR, NO_INCREMENT MESSAGE_IGNORED OWN_TIME_IGNORED ADDED WRONG_ENTRY SEND_NOT_COUNTED",
    "MERGE, ADDED DUPLICATE_COUNTED OUTDATED_BELIEVED",
    "VERSION_VECTORS, RECEIVE_COUNTED REPLACED",
    "OR_SET, REMOVE_WINS PLAIN_UNION",
    "FIFO, TOO_EARLY HELD BUFFER_NOT_SEARCHED RECEIVE_COUNTED",
    "CAUSAL, TOO_EARLY HELD BUFFER_NOT_SEARCHED RECEIVE_COUNTED"
  })
  @Tag("long")
  void slipIsFoundAtItsBoxAndNeverGetsAWrongName(PracticeTopic topic, String names) {
    var slips = Stream.of(names.split(" ", -1)).map(Slip::valueOf).toList();
    var named = new HashSet<Slip>();
    for (int seed = 0; seed < PROBLEMS; seed++) {
      var problem = Problem.of(topic, Difficulty.values()[seed % 3], "" + seed);
      var marker = marker(problem);
      for (var slip : slips) {
        for (int box = 0; box < problem.steps().size(); box++) {
          var typed = new Textbook(problem, Set.of(box)::contains, slip).answers;
          if (typed.get(box).equals(problem.answers().get(box))) {
            continue;
          }
          var marking = marker.mark(typed.stream().map(Value::text).toList());

          var where = problem.id() + ", " + slip + " at " + box;
          assertThat(marking.marks().indexOf(Mark.FIRST_MISTAKE)).as(where).isEqualTo(box);
          assertThat(marking.marks()).as(where).containsOnlyOnce(Mark.FIRST_MISTAKE);
          assertThat(marking.slip().orElse(slip)).as(where).isEqualTo(slip);
          assertThat(marking.detail()).as(where).contains(problem.answers().get(box).label());
          if (topic.labels() != EventLabels.STATE && topic.rule().sendsStates()) {
            assertThat(marking.marks()).as(where).doesNotContain(Mark.OPEN);
          }
          marking.slip().ifPresent(named::add);
        }
      }
    }
    assertThat(named).containsExactlyInAnyOrderElementsOf(slips);
  }

  static Marker marker(Problem problem) {
    var moves = Problem.moves(problem.topic(), problem.difficulty(), problem.seed());
    return new Marker(problem.steps(), problem.answers(), moves, ProcessNames.NONE);
  }

  static Exercise exercise(String story, EventLabels labels) throws Exception {
    return Handout.of("test.story", Story.parse(story), labels).exercise();
  }

  static List<String> boxes(String texts) {
    return List.of(texts.split("/", -1));
  }

  static String letters(Marking marking) {
    return marking.marks().stream()
        .map(mark -> String.valueOf(".rMfuw".charAt(List.of(Mark.values()).indexOf(mark))))
        .collect(Collectors.joining());
  }

  /// The letters stand for open, right, first mistake, follows, unreadable and wrong.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pn       | n1=a n1>m1 n2=b m1>n2 n2=c | LAMPORT | 1/2/1/3/4      | rrrrr |
          pn       | n1=a n1>m1 n2=b m1>n2 n2=c | LAMPORT | 1/ two ///     | rr... |
          pn       | n1=a n1>m1 n2=b m1>n2 n2=c | LAMPORT | 1/1/1/2/3      | rMrff | SEND_NOT_COUNTED
          pn       | n1=a n1>m1 n2=b m1>n2 n2=c | LAMPORT | 1/1/1/9/10     | rMr.. | SEND_NOT_COUNTED
          pn       | n1=a n1>m1 n2=b m1>n2 n2=c | LAMPORT | ///2/          | ...w. |
          pn       | n1=a n1>m1 n2=b m1>n2 n2=c | LAMPORT | 1/x/1/7/       | rur.. |
          pn       | n1>m1 m1>n2 n2=b           | VECTOR  | [1,0]/n1:1/1 1 | rMf   | NO_INCREMENT
          pn       | n1>m1 n2=b m1>n2           | VECTOR  | (1, 0)/0,1/1 1 | rrM   |
          pn       | n1>m1 n2=b m1>n2           | VECTOR  | <1; 0>/0 1 0/  | ru.   |
          pn       | n1>m1 n2=b m1>n2           | VECTOR  | 10/ 01 /120    | rru   |
          pn       | n1+3>m1 m1>n2 m1>n2 n2-1   | STATE   | 3/3/6/5        | rrMf  | DUPLICATE_COUNTED
          pn       | n1+3 n1>n2 n1:restart n1+1 | STATE   | 3/3/3/4        | rrrM  |
          or-set   | n1+milk n1+eggs n1-milk    | STATE   | Milch/eggs & milk/{eggs} | rrr |
          or-set   | n1+milk>m1 n1-milk m1>n2   | STATE   | milk/∅/-       | rrM   |
          or-set   | n1+milk n1-milk n1+eggs    | STATE   | milk/milk/milk eggs | rMf |
          lww      | n1+milk n1>n2              | STATE   | milk/milk/{}   | rrM   |
          siblings | n1+milk>m1 m1>n2 n2+eggs   | VERSION | 1 0/1 1/1 2    | rMf   | RECEIVE_COUNTED
          operations fifo    | n1+1>m1 n1+1>m2 m2>n2 n2+1 m1>n2 | VERSION | 1 0/2 0/1 0/1 1/2 1 | rrMfr | TOO_EARLY
          operations fifo    | n1+1>m1 n1+1>m2 m2>n2 m1>n2 | LAMPORT | 1/2/3/4/5 | rrrrr |
          operations arrival | n1+1>m1 m1>n2    | VERSION | 1 0/1 1        | rM    | RECEIVE_COUNTED
          """)
  void teachersStoryIsMarkedAsPeopleTypeIt(
      String rule, String steps, EventLabels labels, String typed, String marks, Slip slip)
      throws Exception {
    var marking = exercise("rule " + rule + "; " + steps, labels).check(boxes(typed));

    assertThat(letters(marking)).isEqualTo(marks);
    assertThat(marking.slip().orElse(null)).isEqualTo(slip);
    assertThat(marking.isSolved()).isEqualTo(marks.matches("r+"));
  }

  @Test
  void arithmeticUsesTheNumbersOfTheBoxes() throws Exception {
    var exercise = exercise("rule pn; n1=a n1>m1=b n2=c m1>n2=d", EventLabels.VECTOR);

    var marking = exercise.check(boxes("1 0/2 0/0 1/2 1"));

    assertThat(marking.detail()).contains("max((0, 1), (2, 0)) = (2, 1)", "(2, 2)");
  }

  @Test
  void labelThatTheRuleDoesNotExplainGetsNoArithmetic() throws Exception {
    var exercise = exercise("rule pn; n1+3 n1:restart n1+1", EventLabels.STATE);

    assertThat(exercise.check(boxes("3/4")).detail())
        .isEqualTo(Texts.of(Marker.class).get("working.answer", "1"));
    assertThat(exercise.rules()).contains(Texts.of(Marker.class).get("rules.restart_state"));
    assertThat(exercise("rule siblings; n1+milk", EventLabels.STATE).rules()).contains("siblings");
  }

  @Test
  void storyWithoutEventsOrWithTooManyIsRefused() {
    assertThatThrownBy(() -> exercise("rule pn; nodes 2", EventLabels.VECTOR))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> exercise("rule pn;" + " n1+1".repeat(41), EventLabels.VECTOR))
        .hasMessageContaining("40");
  }
}
