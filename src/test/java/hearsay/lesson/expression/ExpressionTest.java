package hearsay.lesson.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import hearsay.crdt.CounterRule;
import hearsay.journal.Story;
import hearsay.lesson.syntax.SyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpressionTest {
  /// n1 and n2 say 3; n3 is cut off from both, and says 4.
  private static final Moments APART = apart();

  private static Moments apart() {
    var story = Story.of(CounterRule.PN, "n1", "n2", "n3");
    var start = story.snapshot();
    story.click("n1", 1).click("n1", 2);
    var told = story.snapshot();
    story.tell("n1", "n2");
    story.sever("n1", "n3").sever("n3", "n1").sever("n2", "n3").sever("n3", "n2");
    story.click("n3", 4);
    return new Moments(story.snapshot(), Map.of("start", start, "told", told));
  }

  private static Value answer(String text) {
    return Expression.parse(text).in(APART);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "value(n1); 3",
        "value(n9); 0",
        "total; 7",
        "total - value(n3) * 2 - 1; −2",
        "(total - value(n3)) * 2; 6",
        "value(n1) at start; 0",
        "value(n1) - value(n1) at start; 3",
        "total at nowhere; 0",
        "lost; 0",
        "nodes; 3",
        "groups; 2",
        "truths; 2",
        "actors; 1",
        "hops(n1, n2); 1",
        "hops(n1, n1); 0",
        "hops(n1, n3); 3",
        "hops; 1",
        "hops at start; 0",
        "settled; yes",
        "settled at told; no",
        "stuck; no",
        "lowest(value(every)); n1",
        "highest(value(every)); n3",
        "highest(0 - value(every)); n1",
        "value(highest(value(every))); 4",
        "side(n1); n1, n2",
        "behind; n1, n2, n3",
        "faulty; n1–n3",
        "link(n3, n1); n1–n3",
        "converged; no",
        "converged at start; yes",
      })
  void theClusterAnswers(String text, String expected) {
    assertThat(answer(text).words()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "value(n1) = 3 and value(n3) = 4",
        "value(n1) = 5 or value(n1) < 4",
        "not converged and not agreed",
        "not (converged or agreed)",
        "not not cut(n1, n3)",
        "cut(n3->n1) and not cut(n1->n2)",
        "value(every) >= 3",
        "value(every) = value(every) at start + 3 or truths = 2",
        "not value(every) = 3",
        "running(every)",
        "not hears(n1, n3) and hears(n2, n1)",
        "same(n1, n2) and not same(n1, n3)",
        "side(n1) = only(n2, n1)",
        "faulty = link(n3, n1)",
        "highest(value(every)) != n1",
        "not running(n9)",
        "value(n1) = 3 and value(n3) = 4 or 1 = 2",
        "1 = 2 and 1 = 2 or 1 = 1",
      })
  void whatIsTrueHolds(String text) {
    assertThat(Expression.parse(text).holds(APART)).isTrue();
    assertThat(Expression.parse(text).missing(APART)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "converged | n1, n2 lack +4 of n3. Heal n1–n3.",
        "groups = 2 and agreed | n1, n2 lack +4 of n3. Heal n1–n3.",
        "value(n2) = 7 | n2 shows 3. It takes exactly 7. n1, n2 lack +4 of n3. Heal n1–n3.",
        "value(every) = 7 | n1 shows 3. It takes exactly 7. n1, n2 lack +4 of n3. Heal n1–n3.",
        "truths = 3 | 2 different numbers are shown. It takes exactly 3 different ones.",
        "clicks(n2) = 1 | n2 was not clicked yet. It takes exactly 1.",
        "groups = 1 | The nodes are 2 groups. It takes exactly one group.",
        "side(n1) = only(n1, n3) | In the group of n1: n1, n2. It takes exactly n1, n3.",
        "value(n1) at start = 3 | value(n1) at start is 0. It takes exactly 3.",
        "nodes > 3 | 3 nodes run. It takes at least 4.",
        "cut(n1, n2) | n1–n2 is not cut yet.",
        "not cut(n1, n3) | n1–n3 is still cut.",
        "not running(n1) | n1 still runs.",
        "hears(n1, n3) | n1 does not hear n3 yet. n1, n2 lack +4 of n3. Heal n1–n3.",
      })
  void whatIsMissingIsSaidWithWhatToDo(String text, String missing) {
    var expression = Expression.parse(text);

    assertThat(expression.holds(APART)).isFalse();
    assertThat(expression.missing(APART)).isEqualTo(missing);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "en | converged | n1, n2 still lack something that n3 counted.",
        "de | converged | n1, n2 vermissen noch etwas, das n3 gezählt hat.",
        "en | value(n2) = 7 | n2 shows 3. It takes exactly 7.",
        "de | value(n2) = 7 | n2 zeigt 3. Es braucht genau 7.",
        "en | total = 0 | All clicks make 7 so far. It takes exactly 0.",
        "de | (total > 0) at start | Zum Zeitpunkt \"start\": Noch ist nichts gezählt. Es braucht"
            + " mindestens 1.",
        "de | not cut(n1->n3) and cuts = 0 | n1→n3 ist noch getrennt.",
      })
  void whoeverAskedForNoHintIsToldOnlyWhatIsMissing(String tag, String text, String missing) {
    assertThat(Expression.parse(text).missing(APART, tag, false)).isEqualTo(missing);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "valeu(n1) = 3; 1; unknown word 'valeu': did you mean 'value'?",
        "value(n1) = ; 12; expected a value, such as value(n1) or 5, found the end",
        "value(n1) + converged; 13; expected a number, but 'converged' is a truth",
        "value(n1) and converged; 1; expected a truth, but 'value(n1)' is a number",
        "converged and value(n1); 15; expected a truth, but 'value(n1)' is a number",
        "not 5; 5; expected a truth, but '5' is a number",
        "n1 < n2; 4; expected a number, but 'n1' is a node",
        "value(n1) = n2; 13; expected a number, but 'n2' is a node",
        "value(3); 7; expected a node, but '3' is a number",
        "value; 1; write it as value(n1)",
        "cut(n1); 1; write it as cut(n1, n2) or cut(n1->n2)",
        "value(every); 1; 'every' needs something to compare with, such as value(every) = 5",
        "lowest(total); 8; say of every node what to compare, such as lowest(value(every))",
        "(total = 3; 11; expected ')', found the end",
        "total = 3 4; 11; expected the end, found '4'",
        "total = 3.5; 9; expected a whole number, found '3.5'",
        "total = 3 ?; 11; '?' has no meaning here: leave it out",
        "total == 3; 7; write '=' for '=='",
        "agreed && settled; 8; write 'and' for '&&'",
        "1 < 2 < 3; 7; expected the end, found '<'",
        "value(n1) at 5; 14; expected the name of a remembered moment, found '5'",
      })
  void whatIsWrongIsSaidWithItsColumn(String text, int column, String message) {
    var error = catchThrowableOfType(SyntaxException.class, () -> Expression.parse(text));

    assertThat(error).hasMessage(message);
    assertThat(error.column()).isEqualTo(column);
  }

  @Test
  void itIsKnownWhatAnExpressionSpeaksOf() {
    var expression = Expression.parse("value(n1) = value(n5) at apart and cut(n2, n3) at later");

    assertThat(expression.nodes()).containsExactlyInAnyOrder("n1", "n2", "n3", "n5");
    assertThat(expression.moments()).containsExactlyInAnyOrder("apart", "later");
    assertThat(expression.isLiteral()).isFalse();
    assertThat(Expression.parse("2 + 3").isLiteral()).isTrue();
    assertThat(Expression.parse("only(n1, n2)").isLiteral()).isTrue();
  }

  @Test
  void deepNestingIsRefusedAndNotRunInto() {
    var error =
        catchThrowableOfType(
            SyntaxException.class, () -> Expression.parse("(".repeat(400) + "1" + ")".repeat(400)));

    assertThat(error).hasMessage("too many parentheses: split it");
  }

  @Test
  void whateverIsReadHasAnAnswerAndWhateverIsNotHasAColumn() {
    long seed = System.nanoTime();
    var random = new Random(seed);
    var pieces =
        List.of(
            "value(n1)",
            "value(every)",
            "converged",
            "cut(n1, n2)",
            "faulty",
            "side(n2)",
            "lowest(",
            "(",
            ")",
            "and",
            "or",
            "not",
            "=",
            "!=",
            "<",
            "+",
            "-",
            "*",
            "3",
            "n1",
            "at start",
            "every",
            "hops(n1, n2)",
            "é");
    int read = 0;
    for (int i = 0; i < 50_000; i++) {
      var text = new StringBuilder();
      random
          .ints(1 + random.nextInt(7), 0, pieces.size())
          .forEach(piece -> text.append(pieces.get(piece)).append(" "));
      try {
        var expression = Expression.parse(text.toString());
        assertThat(expression.in(APART).type())
            .as("seed %d: %s", seed, text)
            .isEqualTo(expression.type());
        assertThat(expression.missing(APART)).isNotNull();
        assertThat(expression.missing(APART, "de", false)).isNotNull();
        read++;
      } catch (SyntaxException expected) {
        assertThat(expected.column()).as("seed %d: %s", seed, text).isBetween(1, text.length() + 1);
      }
    }

    assertThat(read).as("expressions among the texts, seed %d", seed).isPositive();
  }

  @Test
  void nodesOfOneVersionThatDifferAreStuckForGood() {
    var story = Story.of(CounterRule.PART0, "n1", "n2");
    story.click("n1", 1).click("n1", 1).click("n2", 1);
    assertThat(Expression.parse("stuck or settled").holds(now(story))).isFalse();

    story.click("n2", -1);

    assertThat(Expression.parse("stuck and settled").holds(now(story))).isTrue();
  }

  private static Moments now(Story story) {
    return new Moments(story.snapshot(), Map.of());
  }
}
