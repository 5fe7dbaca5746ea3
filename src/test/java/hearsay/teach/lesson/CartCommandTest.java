package hearsay.teach.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.journal.event.Step;
import hearsay.story.syntax.SyntaxException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CartCommandTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "add milk at n1",
        "remove eggs at n2",
        "together n1 +milk, n2 -bread",
        "clock n1 5 min fast",
        "clock n1 1.5 s slow",
        "clock n1 90 s fast",
        "clock n1 correct",
        "wait",
        "wait until has(n1, milk) and settled"
      })
  void isWrittenAsItWasRead(String text) {
    assertThat(LessonCommands.parse(text)).hasToString(text);
  }

  @Test
  void signsAndUnitsAreUnderstood() {
    assertThat(LessonCommands.parse("clock n2 1.5 s slow"))
        .isEqualTo(new Step.SetClock("n2", -1_500));
    assertThat(LessonCommands.parse("clock n2 2 min fast"))
        .isEqualTo(new Step.SetClock("n2", 120_000));
    assertThat(LessonCommands.parse("together n1 +milk, n2 -eggs"))
        .isEqualTo(
            new Step.Together(
                Map.of("n1", new Operation.Add(Item.MILK), "n2", new Operation.Remove(Item.EGGS))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "add mlik at n1; 5",
        "remove 1 at n1; 8",
        "subtract milk at n1; 10",
        "clock n1 fast; 10",
        "clock n1 5 s; 13",
        "clock n1 0.0001 s fast; 10",
        "clock n1 99999999999999999999 min fast; 10",
        "wait until; 11",
        "wait until total; 12",
        "wait until has(n1, tea); 20",
        "wait until cart(n1) = milk; 23"
      })
  void errorPointsAtTheMistake(String text, int column) {
    assertThatExceptionOfType(SyntaxException.class)
        .isThrownBy(() -> LessonCommands.parse(text))
        .extracting(SyntaxException::column)
        .isEqualTo(column);
  }
}
