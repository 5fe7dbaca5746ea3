package hearsay.teach.practice;

import static hearsay.teach.practice.MarkingTest.boxes;
import static hearsay.teach.practice.MarkingTest.exercise;
import static hearsay.teach.practice.MarkingTest.letters;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.spacetime.EventLabels;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks the questions "before, after or concurrent?" against the paths in the story.
class PairTest {
  @ParameterizedTest
  @EnumSource(names = {"VECTOR", "VERSION_VECTORS"})
  @Tag("long")
  void threePairsIncludeAnOrderedAndAConcurrentOne(PracticeTopic topic) {
    for (int seed = 0; seed < 300; seed++) {
      var problem = Problem.of(topic, Difficulty.values()[seed % 3], "" + seed);
      var moves = Problem.moves(topic, problem.difficulty(), problem.seed()).all();

      assertThat(problem.pairs().stream().map(it -> Set.of(it.first(), it.second())))
          .as(problem.id())
          .hasSize(3)
          .doesNotHaveDuplicates();
      assertThat(problem.pairs().stream().map(it -> it.answer() == Pair.Order.CONCURRENT))
          .as(problem.id())
          .contains(true, false);
      for (var pair : problem.pairs()) {
        var first = seen(topic, moves.get(pair.first()));
        var second = seen(topic, moves.get(pair.second()));
        assertThat(second.containsAll(first))
            .as(problem.id())
            .isEqualTo(pair.answer() == Pair.Order.BEFORE);
        assertThat(first.containsAll(second))
            .as(problem.id())
            .isEqualTo(pair.answer() == Pair.Order.AFTER);
      }
    }
  }

  private static List<Integer> seen(PracticeTopic topic, Move<?> move) {
    return move.past()
        .filter(it -> topic == PracticeTopic.VECTOR || it.event().update() != null)
        .map(Move::index)
        .toList();
  }

  /// Printed sheets rely on this choice.
  @Test
  void seedKeepsItsPairsAlsoOnRealNodes() throws IOException {
    var problem = Problem.of(PracticeTopic.VECTOR, Difficulty.MEDIUM, "1");

    assertThat(
            problem.pairs().stream().map(it -> it.first() + " " + it.answer() + " " + it.second()))
        .containsExactly("5 CONCURRENT 9", "1 BEFORE 6", "1 BEFORE 4");
    assertThat(Handout.of(problem).exercise().pairs()).isEqualTo(problem.pairs());
    assertThat(Problem.of(PracticeTopic.LAMPORT, Difficulty.MEDIUM, "1").pairs()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"10/01, concurrent, rrr", "10/01, before, rrw", "10/01, '', rr.", "10/, before, r."})
  void pairsAreMarkedOnceTheBoxesAreRight(String typed, String order, String marks)
      throws Exception {
    var marking =
        exercise("rule pn; n1=a n2=b", EventLabels.VECTOR).check(boxes(typed), List.of(order));

    assertThat(letters(marking)).isEqualTo(marks);
    assertThat(marking.isSolved()).isEqualTo(marks.equals("rrr"));
  }
}
