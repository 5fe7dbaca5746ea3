package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In the tables, `¶` is a line end.
class WrongLinesTest {
  private static Lecture parse(String text) throws StoryException {
    var lecture = Lecture.parse(text.replace('¶', '\n'));
    lecture.check(it -> Optional.of(it.ruleAfter(Rule.PN)));
    return lecture;
  }

  private static StoryException refusal(String text) {
    return assertThrows(StoryException.class, () -> parse(text), text);
  }

  private static String mistakes(String text) {
    return refusal(text).each().stream()
        .map(it -> it.line() + " " + Stories.keyOf(it.getMessage()))
        .collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          nodes 3¶crsh n1¶n1+1¶n9+1¶m5>n2¶cut n1 ! 2 story.verb, 4 step.missing, 5 step.unsent, 6 story.usage
          scene: A¶n1+x¶scene: B¶ask: a¶wrong: b¶wrong: c¶scene: C¶caption: d ! 2 step.item, 4 choice.right, 8 caption.steps
          scene:¶rule lww¶n1+1¶n2+1¶crash ! 3 step.cart, 4 step.cart, 5 story.usage
          scene:¶n1+milk¶n2+eggs¶scene:¶rule lww¶n1+1 ! 2 step.default, 6 step.cart
          n1+x n2+y; crsh n1¶n1+1 ! 1 step.item
          n1+1¶mute n1¶compare push pull¶visit¶Add n4 ! 2 story.synonym, 3 slip.compare, 4 story.lesson, 5 story.synonym
          caption: a¶ask: b¶right: c¶wrong: d ! 1 caption.steps
          nodes 2¶n1 sends to n2¶n3+1 ! 2 slip.unknown, 3 step.missing
          """)
  void allWrongLinesAreReportedAtOnce(String text, String expected) {
    assertThat(mistakes(text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          nmes Ann Bob¶Ann+1¶Bob restarts¶crash Ann¶say: ! 1 story.verb, 5 words.empty
          n1+x>m1¶m1>n2¶keep m1 to n3¶n1+y ! 1 step.item, 4 step.item
          nodes 2¶jion¶n3+1¶n1+0 ! 2 story.verb, 4 step.amount
          manual of¶hold n1->n2 ! 1 story.usage
          gosip push¶nodes 30¶crash n20¶n21+1 ! 1 story.verb
          n1+1>m1¶Scene 2: B¶rule lww¶n1+milk>m1 ! 2 slip.colon
          aks: a¶right: b¶wrong: c ! 1 slip.keyword
          ask:¶right: b¶wrong: c ! 1 words.empty
          ask: a¶rigth: b¶wrong: c ! 2 slip.keyword
          caption: a¶crsh n1¶say: b ! 2 story.verb
          manual off¶n1+1¶say: a¶n2+x¶meanwhile n3+1 ! 4 step.item
          Some words first.¶nodes 3¶manual off¶n1+1 ! 1 slip.unknown
          rule or-sett¶n1+milk¶scene:¶n9+1¶nodes 2 ! 1 story.usage, 5 story.opening
          **scene:** A¶nodes 3¶n1+1¶---¶**Scene:** B¶nodes 4 ! 1 slip.markdown, 5 slip.markdown
          nodes 2¶caption: a¶n1 plus 1¶say: b ! 3 slip.wrapped
          caption: a¶- n1+1¶caption: b¶Ana clicks.¶scene: ! 2 slip.markdown, 4 slip.wrapped
          - nodes 3¶- n1+1>m1¶m1>n2¶n4+1 ! 1 slip.markdown, 2 slip.markdown
          """)
  void noLineIsBlamedForAnEarlierMistake(String text, String expected) {
    assertThat(mistakes(text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " ! ",
      textBlock =
          """
          - n2+1 ! slip.markdown
          - 5 ! slip.markdown
          + crash n2 ! slip.markdown
          * heal all ! slip.markdown
          • join ! slip.markdown
          – say: Hello ! slip.markdown
          2. n2+1 ! slip.markdown
          2) round ! slip.markdown
          > Ask the class first. ! slip.markdown
          > n2 ! slip.markdown
          > ! slip.markdown
          **say:** Hello ! slip.markdown
          _Pause here_ ! slip.markdown
          | a | b | ! slip.markdown
          [notes](notes.md) ! slip.markdown
          <!-- later --> ! slip.comment
          // later ! slip.comment
          A) Both show 2 ! slip.choice
          @ home ! step.form
          : restart ! slip.unknown
          A second like arrives. ! slip.unknown
          Crash the server that has the update. ! slip.unknown
          What happens now? ! slip.unknown
          Discussion ! slip.unknown
          Zwei Nutzer klicken gleichzeitig ! slip.unknown
          """)
  void proseOrMarkdownBelowAStepIsRefusedAtItsOwnLine(String line, String key) {
    assertThat(mistakes("n1+1¶" + line + "¶n2+1")).isEqualTo("2 " + key);
    assertThat(refusal("n1+1¶¶" + line).getMessage()).doesNotContain("‘n1+1" + line.charAt(0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          ask: What if we¶crash n2? ! 2 slip.wrapped
          scene:¶names Berlin Paris¶Berlin+1¶scene:¶Paris+1 ! 5 names.earlier
          scene:¶names Ann Bob¶scene:¶n1+1¶scene:¶crash BOB¶split Ann | Bob¶n1+1 n1>Ann ! 6 names.earlier, 7 names.earlier, 8 names.earlier
          scene:¶names Ann Bob¶scene:¶n1+1¶Now Ann likes the post. ! 5 slip.unknown
          scene:¶names Ann Bob¶scene:¶names P Q¶Ann+1 ! 5 step.unknown
          n1+1¶## Scene 2¶nodes 3 ! 3 story.opening
          """)
  void refusalNamesItsCause(String text, String expected) {
    assertThat(mistakes(text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          ---¶title: A¶---¶n1+1¶¶* * *¶n2+1¶=====¶___¶—¶ ! n1+1 n2+1
          ```story¶n1+1¶```¶~~~ ! n1+1
          n1+1¶> m1¶m1 >¶n2 ! n1+1>m1 m1>n2
          ## Part one¶n1+1¶# scene: B¶## Scene 2: C¶n2+1 ! n1+1 n2+1
          n1¶- 1¶n2¶+¶2¶n1¶> n2 ! n1-1 n2+2 n1>n2
          say: Watch.¶round.¶scene: A¶join.¶say: Now¶n1+1. ! round everywhere join n1+1
          """)
  void rulersAreSkippedAndWrappedStepsAreJoined(String text, String steps) throws StoryException {
    var lecture = parse(text);

    assertThat(lecture.stories().stream().flatMap(it -> it.lastSteps().stream()))
        .satisfies(all -> assertThat(String.join(" ", all)).isEqualTo(steps));
    assertThat(lecture.text()).isEqualTo(text.replace('¶', '\n'));
  }

  @ParameterizedTest
  @ValueSource(strings = {"split n1 n2 || n3", "crash n1 && crash n2", "nodes == 3", "crash !n1"})
  void commandIsNotToldToUseAnOperatorOfConditions(String command) {
    assertThat(mistakes(command)).isEqualTo("0 story.usage");
    assertThat(refusal(command)).hasMessageNotContaining("instead of");
  }

  @Test
  void laterStepsKeepTheirNumbers() {
    assertThat(refusal("crsh n1¶n1+1¶n1>n1").each().getLast())
        .hasMessageEndingWith(StoryException.atStep("step.self", 3, "n1>n1").getMessage());
  }

  @Test
  void summaryHasTheFirstErrorAndTheOtherLines() {
    var wrong = refusal("n1+x¶n1+1¶n1+y¶n1+z");

    assertThat(wrong.getMessage().lines()).hasSize(3);
    assertThat(wrong.summary())
        .hasMessageStartingWith(wrong.each().getFirst().getMessage())
        .hasMessageEndingWith(" 3, 4");
  }

  @Test
  void readingStopsAfterManyWrongLines() {
    var all = refusal("cut n1¶".repeat(2 * Mistakes.MAX_LINES)).each();

    assertThat(all).hasSize(Mistakes.MAX_LINES + 1);
    assertThat(Stories.keyOf(all.getLast().getMessage())).isEqualTo("story.unread");
  }

  /// Swaps the second and third character of each line in turn.
  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"replicas", "gossip", "time"})
  @Sweep.Sample(from = 2, every = 3)
  void oneTypoInALectureBlamesOnlyItsLine(String name) throws IOException {
    var lines = Files.readAllLines(Path.of("assets/lectures", name + ".story"));
    int refused = 0;
    for (int index = 0; index < lines.size(); index++) {
      var typed = new ArrayList<>(lines);
      typed.set(index, lines.get(index).replaceFirst("^(\\w)(.)(.)", "$1$3$2"));
      try {
        var _ = Lecture.parse(String.join("\n", typed));
      } catch (StoryException wrong) {
        assertThat(wrong.each())
            .as(wrong.getMessage())
            .map(StoryException::line)
            .containsExactly(index + 1);
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(lines.size() / 2);
  }
}
