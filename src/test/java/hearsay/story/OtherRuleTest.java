package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A story under a rule from the command line. `~` is a line end, and `Q` a question with a step.
class OtherRuleTest {
  private static Lecture parse(String text) throws StoryException {
    return Lecture.parse(text.replace("Q", "ask: q~right: 1~wrong: 2~n1+1~").replace('~', '\n'));
  }

  private static List<Boolean> marks(Lecture lecture) {
    return lecture.scenes().stream()
        .map(it -> it.presses().stream().anyMatch(Press::onlyMarks))
        .toList();
  }

  /// An empty rule stands for a rule file.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule versioned~Q                                    | VERSIONED | [true]
          rule versioned~Q                                    | PN        | [false]
          rule versioned~Q                                    |           | [false]
          Q                                                   | VERSIONED | [true]
          scene:~Q                                            | PN        | [true]
          scene:~Q                                            | VERSIONED | [false]
          scene:~Q                                            |           | [true]
          scene:~rule versioned~Qscene:~rule pn~Q             | PN        | [false, true]
          rule pn~Qstart over~Qstart over with pn~Qstart over~Q | VERSIONED | [false, false, true, true]
          """)
  void answerIsMarkedOnlyUnderTheRuleItWasWrittenFor(
      String text, @Nullable Rule rule, String expected) throws StoryException {
    var played = parse(text).playedUnder(_ -> rule);

    assertThat(marks(played)).hasToString(expected);
    assertThat(played.stories()).allMatch(it -> it.rule() == rule);
  }

  @Test
  void textKeepsItsRuleAndADraftWithClicksKeepsTheOther() throws StoryException {
    var written = parse("rule versioned~Q");
    var played = written.playedUnder(_ -> Rule.PN);
    var click = new Insertion(1, 1, List.of("n1+2"), false);

    var draft = LectureWriter.join(List.of(click.into(played.only(), 0, Rule.PN)));

    assertThat(draft.text()).isEqualTo(written.text() + "n1+2\n");
    assertThat(draft.only().rule()).isEqualTo(Rule.PN);
    assertThat(marks(draft)).containsExactly(false);
  }
}
