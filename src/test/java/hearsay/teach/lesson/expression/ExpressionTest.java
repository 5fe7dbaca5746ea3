package hearsay.teach.lesson.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import hearsay.base.text.Approvals;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.story.syntax.SyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpressionTest {
  /// n1 and n2 say 3; n3 is cut off from both, and says 4.
  private static final Snapshots APART = apart();

  private static Snapshots apart() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3");
    var start = story.snapshot();
    story.click("n1", 1).click("n1", 2);
    var told = story.snapshot();
    story.tell("n1", "n2");
    story.sever("n1", "n3").sever("n3", "n1").sever("n2", "n3").sever("n3", "n2");
    story.click("n3", 4);
    return new Snapshots(story.snapshot(), Map.of("start", start, "told", told));
  }

  private static Value answer(String text) {
    return Expression.parse(text).evaluate(APART);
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
    assertThat(answer(text).text()).isEqualTo(expected);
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
    assertThat(Expression.parse(text).explainUnmet(APART)).isEmpty();
  }

  private static final String[] GOALS_WITH_HINTS = {
    "converged",
    "groups = 2 and agreed",
    "value(n2) = 7",
    "value(every) = 7",
    "truths = 3",
    "clicks(n2) = 1",
    "groups = 1",
    "side(n1) = only(n1, n3)",
    "value(n1) at start = 3",
    "nodes > 3",
    "cut(n1, n2)",
    "not cut(n1, n3)",
    "not running(n1)",
    "hears(n1, n3)",
  };

  @Test
  void whatIsMissingIsSaidWithWhatToDo() {
    var report = new StringBuilder();
    for (var row : GOALS_WITH_HINTS) {
      var expression = Expression.parse(row);

      assertThat(expression.holds(APART)).as(row).isFalse();
      report.append(row).append("\n  ").append(expression.explainUnmet(APART)).append("\n");
    }
    Approvals.verify("lesson-goals-with-hints", report.toString());
  }

  private static final String[] GOALS_WITHOUT_HINTS = {
    "en | converged",
    "de | converged",
    "en | value(n2) = 7",
    "de | value(n2) = 7",
    "en | total = 0",
    "de | (total > 0) at start",
    "de | not cut(n1->n3) and cuts = 0",
  };

  @Test
  void whoeverAskedForNoHintIsToldOnlyWhatIsMissing() {
    var report = new StringBuilder();
    for (var row : GOALS_WITHOUT_HINTS) {
      var cells = row.split(" \\| ");
      var missing = Expression.parse(cells[1]).explainUnmet(APART, cells[0], false);
      report.append(row).append("\n  ").append(missing).append("\n");
    }
    Approvals.verify("lesson-goals-without-hints", report.toString());
  }

  private static final String[] SYNTAX_ERRORS = {
    "valeu(n1) = 3 | 1",
    "value(n1) = | 12",
    "value(n1) + converged | 13",
    "value(n1) and converged | 1",
    "converged and value(n1) | 15",
    "not 5 | 5",
    "n1 < n2 | 4",
    "value(n1) = n2 | 13",
    "value(3) | 7",
    "value | 1",
    "cut(n1) | 1",
    "value(every) | 1",
    "lowest(total) | 8",
    "(total = 3 | 11",
    "total = 3 4 | 11",
    "total = 3.5 | 9",
    "total = 3 ? | 11",
    "total == 3 | 7",
    "agreed && settled | 8",
    "1 < 2 < 3 | 7",
    "value(n1) at 5 | 14",
  };

  @Test
  void whatIsWrongIsSaidWithItsColumn() {
    var report = new StringBuilder();
    for (var row : SYNTAX_ERRORS) {
      var cells = row.split(" \\| ");
      var error = catchThrowableOfType(SyntaxException.class, () -> Expression.parse(cells[0]));

      assertThat(error.column()).as(row).isEqualTo(Integer.parseInt(cells[1]));
      report.append(row).append("\n  ").append(error.getMessage()).append("\n");
    }
    Approvals.verify("lesson-syntax-errors", report.toString());
  }

  @Test
  void itIsKnownWhatAnExpressionSpeaksOf() {
    var expression = Expression.parse("value(n1) = value(n5) at apart and cut(n2, n3) at later");

    assertThat(expression.nodes()).containsExactlyInAnyOrder("n1", "n2", "n3", "n5");
    assertThat(expression.snapshotNames()).containsExactlyInAnyOrder("apart", "later");
    assertThat(expression.isConstant()).isFalse();
    assertThat(Expression.parse("2 + 3").isConstant()).isTrue();
    assertThat(Expression.parse("only(n1, n2)").isConstant()).isTrue();
  }

  @Test
  void deepNestingIsRefusedAndNotRunInto() {
    var error =
        catchThrowableOfType(
            SyntaxException.class, () -> Expression.parse("(".repeat(400) + "1" + ")".repeat(400)));

    assertThat(error).hasMessageContaining("nested too deeply");
  }

  @Test
  @Tag("long")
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
        assertThat(expression.evaluate(APART).type())
            .as("seed %d: %s", seed, text)
            .isEqualTo(expression.type());
        assertThat(expression.explainUnmet(APART)).isNotNull();
        assertThat(expression.explainUnmet(APART, "de", false)).isNotNull();
        read++;
      } catch (SyntaxException expected) {
        assertThat(expected.column()).as("seed %d: %s", seed, text).isBetween(1, text.length() + 1);
      }
    }

    assertThat(read).as("expressions among the texts, seed %d", seed).isPositive();
  }

  @Test
  void nodesOfOneVersionThatDifferAreStuckForGood() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2");
    story.click("n1", 1).click("n1", 1).click("n2", 1);
    assertThat(Expression.parse("stuck or settled").holds(now(story))).isFalse();

    story.click("n2", -1);

    assertThat(Expression.parse("stuck and settled").holds(now(story))).isTrue();
  }

  private static Snapshots now(Story story) {
    return new Snapshots(story.snapshot(), Map.of());
  }
}
