package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import hearsay.story.Stories;
import hearsay.story.StoryException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ModelStateTest {
  private static ModelState<?> play(Rule rule, String story) throws StoryException {
    return ModelState.play(Subject.of(rule), Stories.model(story));
  }

  @ParameterizedTest
  @MethodSource("hearsay.verify.rule.ClassroomStories#all")
  void classroomStoryEndsWithItsCart(Rule rule, String story, Set<Item> shown, Set<Item> expected)
      throws StoryException {
    var end = play(rule, story);

    assertThat(List.of(end.shown(1), end.shown(2))).containsOnly(new Value.Items(shown));
    assertThat(List.of(end.expected(1), end.expected(2))).containsOnly(new Value.Items(expected));
  }

  @ParameterizedTest
  @CsvSource({"PN, 9", "VERSIONED, 8"})
  void counterIsExpectedToShowTheSumOfWhatItHasSeen(Rule rule, String shown) throws StoryException {
    var end = play(rule, "n1+10 n1-2 n2+1 n3+5 n1>n2");

    assertThat(end.shown(2).text()).isEqualTo(shown);
    assertThat(end.expected(2).text()).isEqualTo("9");
  }

  @ParameterizedTest
  @CsvSource({
    "OR_SET, n1+milk n2+1, step.cart, n2+1, ''",
    "PN, n1+1 n2+milk, step.counter, n2+milk, ''",
    "LWW, n2+eggs n2-milk, step.absent, n2-milk, eggs",
    "VERSIONED, n2+1 n2-2, step.negative, n2-2, 1"
  })
  void impossibleStepIsNamed(Rule rule, String story, String key, String step, String shown) {
    assertThatThrownBy(() -> play(rule, story))
        .hasMessage(
            Texts.of(key.matches("step.(cart|counter)") ? StoryException.class : Refusal.class)
                .get(key, 2, step, "n2", shown));
  }
}
