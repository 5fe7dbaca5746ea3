package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.ProcessNames;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RenamingTest {
  private static final ProcessNames LIMA = new ProcessNames(List.of("Lima"));

  private static String renamed(String text, String node, String name) throws StoryException {
    var lecture = Lecture.parse(text);
    var names = lecture.stories().getFirst().names();
    return Renaming.ofNode(node, name, names, List.of())
        .in(lecture, lecture.scenes().getFirst())
        .text();
  }

  @ParameterizedTest
  @CsvSource({
    "n3, West 1, Lima n2 West_1",
    "n2, ' West – 1 ', Lima West_1",
    "n1, LIMA, LIMA",
    "n1, '', ''",
    "n1, n1, ''"
  })
  void typedTextBecomesOneName(String node, String typed, String names) throws StoryException {
    assertThat(String.join(" ", Renaming.ofNode(node, typed, LIMA, List.of()).names().list()))
        .isEqualTo(names);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lima", "crash", "n3", "m1", "east", "1st", "a,b", "Thirteen long"})
  void impossibleNodeNameIsRefused(String typed) {
    assertThatThrownBy(() -> Renaming.ofNode("n2", typed, LIMA, List.of("East")))
        .isInstanceOf(StoryException.class)
        .hasMessageContaining(typed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lima", "n3", "east", "B", "1st"})
  void impossibleSideNameIsRefused(String typed) {
    assertThatThrownBy(() -> Renaming.sideName(typed, LIMA, List.of("East")))
        .isInstanceOf(StoryException.class)
        .hasMessageContaining(typed);
  }

  @Test
  void onlyTheCommandsOfTheSceneChange() throws StoryException {
    var text =
        """
        scene: Lima fails
        names Lima Oslo
        LIMA+1>m1=Lima; m1>Oslo # Lima sends
        crash Lima; say: Lima is down; crash Lima
        split West: Lima | Oslo
        scene: Again
        names Lima Oslo
        Lima+1
        """;

    assertThat(renamed(text, "n1", "Köln"))
        .isEqualTo(
            """
            scene: Lima fails
            names Köln Oslo
            Köln+1>m1=Lima; m1>Oslo # Lima sends
            crash Köln; say: Lima is down; crash Lima
            split West: Köln | Oslo
            scene: Again
            names Lima Oslo
            Lima+1
            """);
  }

  @Test
  void lettersGiveWayToTheFirstName() throws StoryException {
    assertThat(renamed("a+1 a>b b:restart; split A: a | B: b", "n2", "Oslo"))
        .isEqualTo("names n1 Oslo\nn1+1 n1>Oslo Oslo:restart; split A: n1 | B: Oslo");
  }

  @Test
  void namesDoNotChangeTheSizeOfTheCluster() throws StoryException {
    assertThat(Story.parse(renamed("n1+1 n2+1; join", "n3", "Oslo")).opening().nodes())
        .isEqualTo(2);
    assertThat(Story.parse(renamed("names P Q R; P+1", "n3", "")).opening().nodes()).isEqualTo(3);
  }

  @Test
  void textThatWouldMeanOtherStepsIsRefused() {
    assertThatThrownBy(() -> renamed("names Fast; clock Fast 5 s fast", "n1", "Slow"))
        .isInstanceOf(StoryException.class);
  }
}
