package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In the tables, `¶` is a line end.
class AdviceTest {
  private static Lecture parse(String text) throws StoryException {
    return Lecture.parse(text.replace('¶', '\n'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " ! ",
      textBlock =
          """
          manual off¶say: First n1 crashes,¶crash n1¶say: and then it returns.¶restart n1 ! 2 ! 3 advice.sentence
          say: Watch the next¶round. ! 1 ! 2 advice.sentence
          note: Then we¶heal all. ! 1 ! 2 advice.sentence
          say: Nothing is lost until¶n1 restarts ! 1 ! 2 advice.sentence
          say: They stay apart until the links¶heal ! 1 ! 2 advice.sentence
          n1+1¶say: The others have to¶wait. ! 1 ! 3 advice.sentence
          say: For this scene, we turn¶manual off. ! 0 ! 2 advice.sentence
          nodes 4; topology ring¶split West: n1 n3 | East: n2 n4 ! 1 ! 2 advice.side
          nodes 3¶n1+1¶topology star¶split Hub: n1 | Rest: n2 n3 ! 3 ! 4 advice.side
          caption: More nodes will¶join¶n1+1 ! 2 ! 2 advice.sentence
          say: One¶crash n1¶say: Two¶restart n1¶say: The links¶heal ! 3 ! 6 advice.sentence
          scene: A¶n1+1¶## Scene 2: B¶n2+1 ! 2 ! 3 advice.heading
          n1+1¶¶## scene: B¶¶# why¶n2+1 ! 2 ! 3 advice.heading
          ## scene: A¶nodes 3¶n1+1¶# Szene 2¶say: b.¶### Part three¶n1+1 ! 2 ! 1 advice.heading, 4 advice.heading, 6 advice.heading
          say: Look; n1+1 ! 0 ! 0 advice.command
          scene: A; nodes 3¶n1+1 ! 1 ! 1 advice.command
          n1+1¶say: Look; ask: Why?¶note: Then; crash n1 ! 1 ! 2 advice.command, 3 advice.command
          n1+1¶board: a¶note: b¶board: c¶n1+1 ! 2 ! 2 advice.board
          board: a¶show both¶board:¶n1+1 ! 1 ! 1 advice.board
          n1+1¶board: a¶caption: b¶board: c¶n1+1 ! 2 ! 2 advice.board
          ask: q¶right: n1 n2 | n3¶wrong: P(a|b) is low¶wrong: n1 | n2 | It is the same. ! 0 ! 2 advice.bar, 3 advice.bar, 4 advice.bar
          names New York, Paris¶Paris+1 ! 1 ! 1 advice.names.words
          rule pn; names Ann and Bob; Ann+1 ! 1 ! 0 advice.names.words
          nodes 2¶names P Q R¶P+1 ! 1 ! 2 advice.names.unused
          scene:¶names B A¶B+1¶scene:¶n1+1¶B+1¶A+1 ! 4 ! 6 names.earlier
          """)
  void doubtfulLinePlaysAndGetsAWarning(String text, int steps, String expected)
      throws StoryException {
    var lecture = parse(text);

    assertThat(lecture.stories().stream().flatMap(it -> it.entries().stream())).hasSize(steps);
    assertThat(
            lecture.warnings().stream()
                .map(it -> it.line() + " " + Stories.keyOf(it.message()))
                .collect(Collectors.joining(", ")))
        .isEqualTo(expected);
    assertThat(lecture.warnings())
        .allMatch(it -> it.line() == 0 || it.message().contains(" " + it.line() + ":"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "say: Now n1 crashes.¶crash n1",
        "say: Now n1 crashes¶¶crash n1",
        "say: Now a like¶n1+1",
        "say: One¶crash n1¶say: Two¶restart n1¶ask: Three¶heal all",
        "caption: Ana’s server crashes¶crash n1",
        "ask: How many?¶right: 1¶wrong: 2¶crash n1",
        "scene: A¶note: 4 minutes¶nodes 3¶n1+1",
        "## Intro¶title: T¶## Part one¶scene: A¶## Setup¶n1+1¶# Scene 2¶---¶scene: B¶n1+1",
        "n1+1¶## Again¶start over¶n1+1¶# scene: later¶# n1+1",
        "n1+1¶# Now the second like¶########¶n2+1",
        "say: It shows 1; n2 shows 0; add them up.¶board: a += 1; n1+1",
        "ask: q¶right: a || b | Neither knows the other.¶wrong: 2|both count¶wrong: 3 | 因为",
        "ask: q¶right: n1 \\| n2 | One \\| one, so two.¶wrong: |R| = 1",
        "nodes 2; names P, Q, R; join; R+1",
        "nodes 6; topology ring; split West: n6 n1 n2 | East: n3 n4 n5",
        "nodes 4; topology ring; split n1 n3 | n2 n4",
        "names Ann Bob; say: Ann and Bob",
        "scene:¶names A B¶A+1¶scene:¶n1=a¶n2=b",
        "board: a¶say: Copy it.¶board:¶scene:¶n1+1¶board: b"
      })
  void ordinaryLinesGetNone(String text) throws StoryException {
    assertThat(parse(text).warnings()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void bundledLectureGetsNone(BundledLecture lecture) throws Exception {
    assertThat(lecture.read().warnings()).isEmpty();
  }

  @Test
  void theirNumberIsBounded() throws StoryException {
    assertThat(parse("note: a; n1+1¶".repeat(500)).warnings()).hasSize(Mistakes.MAX_LINES);
  }
}
