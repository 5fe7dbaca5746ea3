package hearsay.teach.practice;

import static hearsay.teach.practice.MarkingTest.boxes;
import static hearsay.teach.practice.MarkingTest.exercise;
import static hearsay.teach.practice.MarkingTest.letters;
import static hearsay.teach.practice.MarkingTest.marker;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.expression.Value;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that a wrong rule solves no problem that Hearsay chooses, and is named from all boxes.
class HabitTest {
  @ParameterizedTest
  @CsvSource({
    "LAMPORT, NO_INCREMENT MESSAGE_IGNORED OWN_TIME_IGNORED ADDED SEND_NOT_COUNTED",
    "VECTOR, NO_INCREMENT MESSAGE_IGNORED OWN_TIME_IGNORED ADDED SEND_NOT_COUNTED SENDER_ONLY",
    "MERGE, ADDED DUPLICATE_COUNTED OUTDATED_BELIEVED LARGER_TOTAL SENDER_ONLY",
    "VERSION_VECTORS, RECEIVE_COUNTED REPLACED ADDED SENDER_ONLY",
    "OR_SET, REMOVE_WINS PLAIN_UNION",
    "FIFO, TOO_EARLY HELD BUFFER_NOT_SEARCHED RECEIVE_COUNTED",
    "CAUSAL, TOO_EARLY HELD BUFFER_NOT_SEARCHED RECEIVE_COUNTED"
  })
  @Tag("long")
  void habitFailsEveryChosenProblemAndIsNeverMisnamed(PracticeTopic topic, String names) {
    var problems =
        Stream.of(Difficulty.MEDIUM, Difficulty.HARD)
            .flatMap(size -> Problem.random(topic, size, 30, new Random(1)))
            .toList();
    assertThat(problems).hasSize(60).extracting(Problem::text).doesNotHaveDuplicates();
    for (var problem : problems) {
      assertThat(Problem.of(topic, problem.difficulty(), problem.seed())).isEqualTo(problem);
      if (topic == PracticeTopic.OR_SET) {
        assertThat(new Textbook(problem).features).contains("add wins over a later remove");
      }
      var marker = marker(problem);
      for (var slip : Stream.of(names.split(" ", -1)).map(Slip::valueOf).toList()) {
        var typed = new Textbook(problem, _ -> true, slip).answers;

        var marking = marker.mark(typed.stream().map(Value::text).toList());

        var where = problem.id() + ", " + slip;
        assertThat(marking.hasMistake()).as(where).isTrue();
        assertThat(marking.slip().orElse(slip)).as(where).isEqualTo(slip);
        if (slip == Slip.NO_INCREMENT) {
          assertThat(marking.slip()).as(where).contains(slip);
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"1/1/2/2/3/3/1/4/4/4, NO_INCREMENT", "0///////// ,"})
  void laterBoxesDecideBetweenSlips(String typed, Slip slip) {
    var marker = marker(Problem.of(PracticeTopic.LAMPORT, Difficulty.MEDIUM, "19635"));

    assertThat(marker.mark(boxes(typed)).slip().orElse(null)).isEqualTo(slip);
  }

  /// The letters are those of [MarkingTest].
  @ParameterizedTest
  @CsvSource({
    "1/1/2/2/3, rMfwf, NO_INCREMENT",
    "1/1/2/1/2, rMfwf, MESSAGE_IGNORED",
    "1/1/2/3/4, rMfff,",
    "0/1/2/3/4, Mffff,",
    "0/1/1/2/3, Mfwff, SEND_NOT_COUNTED",
    "////4, ....w,",
    "///4/4, ...rM,"
  })
  void repeatedSlipIsMarkedAndAnEmptyBoxIsNotBlamed(String typed, String marks, Slip slip)
      throws Exception {
    var marking =
        exercise("rule pn; n1>m1 m1>n2 n2>m2 m2>n3 n3=e", EventLabels.LAMPORT).check(boxes(typed));

    assertThat(letters(marking)).isEqualTo(marks);
    assertThat(marking.slip().orElse(null)).isEqualTo(slip);
  }

  @Test
  void countingFromZeroIsNotTakenForAnUncountedSend() throws Exception {
    var exercise = exercise("rule pn; n1>m1 n2=b m1>n2 n2>m2", EventLabels.LAMPORT);

    assertThat(exercise.check(boxes("0/0/1/2")).slip()).contains(Slip.STARTED_AT_ZERO);
  }

  @Test
  void lastAnswerAloneGivesOnlyAGuessAtAnEarlierEvent() throws Exception {
    var exercise = exercise("rule pn; n2+1 n2>m1=s m1>n1 n1=e", EventLabels.VECTOR);
    var texts = Texts.of(Marker.class);

    assertThat(exercise.check(boxes("0 1///2 1")))
        .satisfies(it -> assertThat(it.headline()).isEqualTo(texts.get("wrong", "e")))
        .satisfies(it ->
            assertThat(it.detail())
                .contains(texts.get("wrong.guess", texts.get("slip.send_not_counted", "s"))));
  }

  @Test
  void deliveryFeedbackNamesTheMessages() throws Exception {
    var exercise =
        exercise("rule operations causal; n1+1>m1 m1>n2 n2+1>m3 m3>n3 m1>n3", EventLabels.VERSION);

    assertThat(exercise.check(boxes("100/100/110/010/")).detail()).contains("m3 waits for m1");
    assertThat(exercise.check(boxes("100/100/110/000/100")).detail())
        .contains("m3 was waiting for m1");
  }
}
