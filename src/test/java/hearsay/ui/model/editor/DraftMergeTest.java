package hearsay.ui.model.editor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In the tables, `/` is a line end and `^` is the caret.
class DraftMergeTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          typed at the end       | a/     | a/X/     | a/b/     | a/X/b/
          typed at the start     | a/     | X/a/     | a/b/     | X/a/b/
          typed in the middle    | a/b/   | a/X/b/   | a/b/c/   | a/X/b/c/
          changed last line      | a/b/   | a/bX/    | a/b/c/   | a/bX/c/
          changed next line      | a/c/   | a/cX/    | a/b/c/   | a/b/cX/
          both change a line     | a/b/   | a/bX/    | a/c/     | a/bX/c/
          deleted line           | a/b/   | b/       | a/b/c/   | b/c/
          deleted last line      | a/b/   | a/       | a/b/c/   | a/c/
          deleted everything     | a/b/   | ''       | a/b/c/   | c/
          both delete a line     | a/b/   | X/a/     | a/       | X/a/
          half-typed line        | a/     | a/sa     | a/b/     | a/sa/b/
          spaces and blank lines | a/     | 'a //X ' | a/b/     | 'a //X /b/'
          unchanged draft        | a/     | a/sa     | a/       | a/sa
          empty draft            | ''     | X        | a/       | X/a/
          no final line end      | a      | X/a      | a/b/     | X/a/b/
          typed and clicked step | a/     | a/b/     | a/b/     | a/b/b/
          repeated step          | a/a/   | a/X/a/Y/ | a/a/a/   | a/X/a/Y/a/
          steps taken back       | a/b/c/ | a/b/X/c/ | a/       | a/X/
          step replaced          | a/b/   | a/b/X/   | a/c/     | a/c/X/
          changed and taken back | a/b/   | a/bX/    | a/       | a/bX/
          waiting message | a/keep m1/ | a/keep m1/X/ | a/b/keep m1/ | a/X/b/keep m1/
          changed setup          | a/b/   | a/b/X/   | c/b/     | c/b/X/
          new scene          | a/b/       | X/a/b/Y/      | scene:/a/b/scene:/a/b/ | scene:/X/a/b/Y/scene:/a/b/
          typed first title  | a/         | scene: T/a/   | scene:/a/scene:/b/     | scene: T/a/scene:/b/
          typed scene        | a/         | a/X/scene: T/ | a/b/                   | a/X/b/scene: T/
          changed next title | a/scene:/  | a/scene: T/X/ | a/b/scene:/            | a/b/scene: T/X/
          changed own title  | scene:/    | scene: T/X/   | scene:/a/              | scene: T/X/a/
          rewritten scene    | scene: /a/ | scene: T/a/   | scene:/b/              | scene: T/b/
          """)
  void keepsTheTypingAndTheChangeOfTheDraft(
      String style, String base, String typed, String draft, String expected) {
    assertThat(DraftMerge.merge(text(base), text(typed), text(draft), 0))
        .as(style)
        .isEqualTo(text(expected));
  }

  @Test
  void insertedStepIsToldFromAnEqualLineAfterIt() {
    assertThat(DraftMerge.merge(text("a/b/"), text("a/b/X/"), text("a/b/b/"), 2))
        .isEqualTo(text("a/b/b/X/"));
  }

  @Test
  void concurrentStepStaysAboveTypedWords() {
    var base = "manual off\nn1+1\n";

    assertThat(DraftMerge.merge(base, base + "say: Hi\n", base + "meanwhile n2+1\n", 3))
        .isEqualTo(base + "meanwhile n2+1\nsay: Hi\n");
  }

  @Test
  void mergesIntoTheLongestStories() {
    var half = "n1+1\n".repeat(20_000);

    assertThat(
            DraftMerge.merge(
                half + "a\n" + half, "X\n" + half + "a\n" + half, half + "a\nb\n" + half, 0))
        .isEqualTo("X\n" + half + "a\nb\n" + half);
  }

  @ParameterizedTest
  @CsvSource({
    "a/sa^, a/sa^/b/",
    "a/X/^, a/X/b/^",
    "a/X^Y/, c/a/X^Y/b/",
    "a/b/^X/, a/^X/",
    "a/X/b^b/, a/X^/",
    "^a/, ^b/"
  })
  void caretStaysWithItsLine(String before, String after) {
    assertThat(DraftMerge.movedCaret(text(before), before.indexOf('^'), text(after)))
        .isEqualTo(after.indexOf('^'));
  }

  private static String text(String cell) {
    return cell.replace('/', '\n').replace("^", "");
  }
}
