package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.verify.rule.ModelStep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShortNotationTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "n1+milk n1>n2 n1-milk",
        "N1+Milk, N1>N2; N1-MILK.",
        "n1+milk,n1->n2,n1−milk",
        "“n1+milk\u00a0n1→n2 n1–milk”",
        "'n1 + milk  n1 > n2\tn1 - milk'",
        "\ufeffn1+milk\r\nn1>n2\r\nn1-milk\r\n",
        "[\"n1+milk\",\"n1>n2\",\"n1-milk\"]",
        "ｎ１＋ｍｉｌｋ n1＞n2 n1-milk"
      })
  void readsAStoryAsPeopleTypeIt(String text) throws StoryException {
    assertThat(Stories.model(text).steps())
        .containsExactly(
            new ModelStep.Apply(1, new Operation.Add(Item.MILK)),
            new ModelStep.Merge(1, 2),
            new ModelStep.Apply(1, new Operation.Remove(Item.MILK)));
  }

  @Test
  void printsWhatItReads() throws StoryException {
    var story = Stories.model("n1+1 n12>n3 n2-10");

    assertThat(story).hasToString("n1+1 n12>n3 n2-10");
    assertThat(story.nodes()).isEqualTo(12);
  }

  @ParameterizedTest
  @CsvSource({
    "n1, step.incomplete, ''",
    "m1, step.incomplete, ''",
    "n1+1>n2, step.form, ''",
    "m1>m2, step.form, ''",
    "n1>n2@5, step.form, ''",
    "n1:crash, step.form, ''",
    "z+1, step.form, ''",
    "n1>m0, step.message, 9999",
    "n1+1>m10000, step.message, 9999",
    "n1+1@, step.time, 999999999999999",
    "n1+1@1.5, step.time, 999999999999999",
    "n1+1@+5, step.time, 999999999999999",
    "n1+1@-1000000000000000, step.time, 999999999999999",
    "n1+1@18446744073709551617, step.time, 999999999999999",
    "n13:restart, step.node, 12",
    "a>n1, step.self, ''",
    "milk, step.form, ''",
    "crash, step.verb, ''",
    "n1+, step.form, ''",
    "n1<n2, step.form, ''",
    "n1>n2>n3, step.form, ''",
    "n1+milk+eggs, step.form, ''",
    "n1+-1, step.form, ''",
    "n0+milk, step.node, 12",
    "n1>n13, step.node, 12",
    "n99999999999999999999+milk, step.node, 12",
    "n2>n2, step.self, ''",
    "n1+0, step.amount, 10000",
    "n1+1.000, step.amount, 10000",
    "n1-10001, step.amount, 10000",
    "n1+jam, step.item, 'milk, eggs, bread'"
  })
  void badStepIsNamed(String step, String key, String detail) {
    assertThatThrownBy(() -> Stories.model("n1+milk " + step))
        .hasMessage(StoryException.atStep(key, 2, step, detail).getMessage())
        .hasMessageFindingMatch("[ (]n1(\\+1|\\+milk|>n2|>m1)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n1+1>m1 n2>m7 m1>n3 n1:restart       | n1+1>m1 n2>m7 m1>n3 n1:restart
          n1+milk@5 n1-milk@-5>m1 n2-1@0       | n1+milk@5 n1-milk@-5>m1 n2-1@0
          n1+1 > m1, M1 -> N2                  | n1+1>m1 m1>n2
          n1 + milk @ −5 → m1; n1 : Restart.   | n1+milk@-5>m1 n1:restart
          A+1>m1 m1>B B > C c-1 L:restart      | n1+1>m1 m1>n2 n2>n3 n3-1 n12:restart
          n1 => n3 n1 --> n2 n1 ⇒ n2           | n1>n3 n1>n2 n1>n2
          n3 <- n1 n1>m1 n2 ← m1               | n1>n3 n1>m1 m1>n2
          n1 <-> n3 A ↔ B                      | n1>n3 n3>n1 n1>n2 n2>n1
          n1 adds eggs, B removes eggs         | n1+eggs n2-eggs
          n1 restarts n2 restart               | n1:restart n2:restart
          """)
  void everySpellingPrintsInTheStandardNotation(String typed, String standard)
      throws StoryException {
    var story = Stories.model(typed);

    assertThat(story).hasToString(standard).isEqualTo(Stories.model(standard));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "n1+1 > n2",
        "n1+1 restart",
        "n1+1 restart n2",
        "n1 <- n2 <- n3",
        "n1+1 <-> n2",
        "n1+1@1,000",
        "n1+1 -1"
      })
  void ambiguousSpellingIsRefused(String text) {
    assertThatThrownBy(() -> Stories.model(text)).isInstanceOf(StoryException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "n2>m1, step.taken, n2>m2",
    "n2+1@4>m1, step.taken, n2+1@4>m2",
    "m2>n2, step.unsent, n1>m2",
    "m1>n1, step.sender, m1>n2"
  })
  void misusedMessageIsNamedWithAValidStep(String step, String key, String valid) {
    assertThatThrownBy(() -> Stories.model("n1+1>m1 " + step + " n1>m2"))
        .hasMessage(StoryException.atStep(key, 2, step, valid).getMessage());
  }

  @Test
  void thousandsSeparatorIsNotMisread() {
    assertThatThrownBy(() -> Stories.model("n1+1,000")).isInstanceOf(StoryException.class);
  }

  @Test
  void emptyAndOverlongStoriesAreRefused() throws StoryException {
    var longest = "n1+1 ".repeat(Story.MAX_STEPS);

    assertThat(Stories.model(longest).steps()).hasSize(Story.MAX_STEPS);
    assertThatThrownBy(() -> Stories.model(longest + "n1+1")).hasMessageContaining("200");
    assertThatThrownBy(() -> Stories.model(" , "))
        .hasMessage(StoryException.of("story.empty").getMessage());
  }
}
