package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Texts;
import hearsay.journal.event.Step;
import hearsay.story.syntax.SyntaxException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SideLabelsTest {
  private static final Texts TEXTS = Texts.of(Story.class);
  private static final String OCEAN = "split America: n1 n4 n5 | Europe: n2 n3";

  private static List<String> splits(String text) throws StoryException {
    return Lecture.parse(text).stories().stream()
        .flatMap(story -> story.entries().stream())
        .map(Story.Entry::command)
        .filter(Step.Split.class::isInstance)
        .map(Object::toString)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        OCEAN,
        "split America:n1 n4 n5|Europe:n2 n3",
        "  split   America :  n5 n4 n1  |  Europe : n3 n2  ",
        "split\tAmerica:\tn1 n4 n5\t|\tEurope:\tn2 n3",
        "split\u00a0America\u00a0: n1 n4 n5 | Europe\u00a0: n2 n3",
        "Split America: N1 N4 N5 | Europe: N2 N3.",
        "SPLIT America: n1, n4, n5 | Europe: n2,n3",
        "split America： n1、n4、n5 ｜ Europe： n2 n3",
        "split America: A D E | Europe: b c",
        "\"" + OCEAN + "\"",
        OCEAN + " # the cable: gone | for now",
        "names Lima Köln Roma Quito Reno; split America: lima Quito RENO | Europe: Köln, n3",
        "n1+1; " + OCEAN + "; n2+1; heal all",
        "manual off; n1+1; meanwhile " + OCEAN,
        OCEAN + "; say: America: 3 | Europe: 2",
        "scene: Ocean: a | b\nnodes 5\nsay: Watch\n" + OCEAN + "\nask: And now?\nheal all"
      })
  void readsNamesAsPeopleTypeThem(String text) throws StoryException {
    assertThat(splits(text)).containsExactly(OCEAN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "split n1 n2 | n3",
        "split West: n1 | n2 n3",
        "split n1 | n2 | EAST_2: n3",
        "split İzmir: n1 | 東京: n2 | אירופה: n3",
        "split Twelve_chars: n1 | X: n2",
        "split Say: n1 | Note: n2 | Scene: n3",
        "split Read: n1 | Split: n2"
      })
  void writesWhatItReadsInStoriesAndLessons(String text) throws StoryException {
    assertThat(splits(text)).containsExactly(text);
    assertThat(CommandParser.parse(text)).hasToString(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          split West: n1 | west: n2                   ~ side.twice        ~ west           ~
          split n2: n1 | n3                           ~ side.taken        ~ n2             ~
          split N99: n1 | n3                          ~ side.taken        ~ N99            ~
          split m1: n1 | n3                           ~ side.taken        ~ m1             ~
          names Köln Roma; split KÖLN: Köln | Roma    ~ side.taken        ~ KÖLN           ~
          split B: n1 | A: n2                         ~ side.letter       ~ B              ~ A
          split West: n1 | A: n2                      ~ side.letter       ~ A              ~ B
          split Thirteen_char: n1 | n2                ~ story.names.long  ~ Thirteen char  ~ 12
          split West n1 East: n2 | n3                 ~ side.bar          ~                ~
          split US-East: n1 | n2                      ~ story.names.sign  ~ US-East        ~ -
          split "West": n1 | n2                       ~ story.names.sign  ~ "West"         ~ "
          split <b>: n1 | n2                          ~ story.names.sign  ~ <b>            ~ <
          split 1: n1 | 2: n2                         ~ story.names.start ~ 1              ~
          split : n1 | n2                             ~ slip.command      ~ split          ~
          split n1 |: n2                              ~ side.unnamed      ~                ~
          split West: | East: n2                      ~ side.empty        ~ West           ~
          split n1 | Note:                            ~ side.empty        ~ Note           ~
          split West n1 n2 | East n3                  ~ side.colon        ~ West           ~
          split West: n1 | East = n2                  ~ side.colon        ~ East           ~
          split West - n1 | n2                        ~ side.colon        ~ West           ~
          split West: n1 n2 East: n3                  ~ side.bar          ~                ~
          split West: n1, East: n3                    ~ side.bar          ~                ~
          split n1 n2 East: n3                        ~ side.bar          ~                ~
          split West:: n1 | n2                        ~ side.bar          ~                ~
          split West: n1 | East: n2 say: Apart        ~ slip.embedded     ~ say            ~
          """)
  void namesTheMistakeAndItsLine(String line, String key, String quoted, String detail) {
    var reason = TEXTS.get(key, String.valueOf(quoted), String.valueOf(detail));

    assertThatThrownBy(() -> Lecture.parse("scene: Ocean\nsay: Watch\n" + line))
        .hasMessage(TEXTS.get("story.line", "3", reason));
  }

  @ParameterizedTest
  @CsvSource({
    "split West: n1 n2, '|'",
    "split West: n1; East: n2, '|'",
    "split West: n1 | East: n1, listed twice",
    "split West: n1 | East: Roma, roma"
  })
  void checksTheNodesOfNamedSides(String text, String problem) {
    assertThatThrownBy(() -> Story.parse(text)).hasMessageContaining(problem);
  }

  @Test
  void sideMayBeGivenItsOwnLetter() throws StoryException {
    assertThat(splits("split A: n1 n2 | b: n3; split West: A | B: B"))
        .containsExactly("split n1 n2 | n3", "split West: n1 | n2");
  }

  @Test
  void lessonMayListAnyNodeFirst() {
    assertThat(CommandParser.parse("split visitor n1 | n2")).isInstanceOf(Step.Split.class);
  }

  @Test
  void lessonGetsTheSameReason() {
    assertThatThrownBy(() -> CommandParser.parse("split West: n1 | West: n2"))
        .isInstanceOf(SyntaxException.class)
        .hasMessageContaining(TEXTS.get("side.twice", "West"));
  }
}
