package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoryParserTest {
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
    assertThat(StoryParser.parse(text).steps())
        .containsExactly(
            new Step.Apply(1, new Operation.Add(Item.MILK)),
            new Step.Merge(1, 2),
            new Step.Apply(1, new Operation.Remove(Item.MILK)));
  }

  @Test
  void printsWhatItReads() throws StoryException {
    var story = StoryParser.parse("n1+1 n12>n3 n2-10");

    assertThat(story).hasToString("n1+1 n12>n3 n2-10");
    assertThat(story.nodes()).isEqualTo(12);
  }

  @ParameterizedTest
  @CsvSource({
    "n1, step.shell, ''",
    "milk, step.form, ''",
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
    assertThatThrownBy(() -> StoryParser.parse("n1+milk " + step))
        .hasMessage(new StoryException(key, 2, step, detail).getMessage());
  }

  @Test
  void thousandsSeparatorIsNotMisread() {
    assertThatThrownBy(() -> StoryParser.parse("n1+1,000")).isInstanceOf(StoryException.class);
  }

  @Test
  void emptyAndOverlongStoriesAreRefused() throws StoryException {
    var longest = "n1+1 ".repeat(StoryParser.MAX_STEPS);

    assertThat(StoryParser.parse(longest).steps()).hasSize(StoryParser.MAX_STEPS);
    assertThatThrownBy(() -> StoryParser.parse(longest + "n1+1")).hasMessageContaining("200");
    assertThatThrownBy(() -> StoryParser.parse(" , "))
        .hasMessage(new StoryException("story.empty").getMessage());
  }
}
