package hearsay.ui.shell;

import static javafx.scene.input.KeyCode.PAGE_DOWN;
import static javafx.scene.input.KeyCode.PAGE_UP;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.control.Visibility;
import hearsay.ui.draw.ShapedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javafx.geometry.Bounds;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A lecture's title, boards, captions and choices in the window.
@Tag("long")
class ChoicesOnScreenTest {
  private static final Path SAMPLE = Path.of("src/test/resources/hearsay/story/choices.story");
  private static final String WHY = "The two states look the same";

  @RegisterExtension private final LectureHall hall = new LectureHall();

  @Test
  void aLectureThatChoosesItsStageStillNamesTheWindow() {
    hall.run(() -> {
      hall.open("title: Clocks\nscene: One\nshow both\nn1+1");

      assertThat(((Stage) hall.root().getScene().getWindow()).getTitle()).startsWith("Clocks");
    });
  }

  @Test
  void theTitlePageShowsItsBoardAndNoClusterUntilTheUserActs() throws IOException {
    var story = Files.readString(SAMPLE);
    hall.run(() -> {
      hall.open(story);

      assertThat(hall.words()).isEqualTo("Counting likes");
      assertThat(((Stage) hall.root().getScene().getWindow()).getTitle())
          .startsWith("Counting likes");
      assertThat(hall.allText())
          .contains("2. A count that cannot")
          .doesNotContain("n1 has started");
      assertThat(Visibility.isShowing(hall.root().lookup(".card"))).isFalse();
      hall.press(KeyCode.DIGIT1);
      assertThat(hall.allText()).contains("2. A count that cannot");
      assertThat(Visibility.isShowing(hall.root().lookup(".card"))).isTrue();
    });
  }

  @Test
  void onlyTheNotesHaveTheAnswerUntilTheWordsAfterTheExperiment() throws IOException {
    var story = Files.readString(SAMPLE);
    hall.run(() -> {
      hall.open(story);
      hall.press(PAGE_DOWN);
      var stage = hall.bounds("#stage");

      hall.press(PAGE_DOWN);
      var question = hall.words();
      assertThat(Visibility.isShowing(hall.root().lookup("#openQuestion"))).isFalse();
      assertThat(hall.speech()).contains("A: 2", "B: 1");
      assertThat(hall.model().steps().storyPage().orElseThrow().choices())
          .contains("✓ B: 1 – " + WHY);
      assertThat(hall.allText()).doesNotContain("✓", WHY);
      hall.press(PAGE_DOWN, () -> assertThat(hall.allText()).doesNotContain("✓"));
      assertThat(hall.words()).startsWith("Ana and Ben");
      assertThat(hall.root().lookupAll(".story-choice")).hasSize(2);
      assertThat(hall.allText()).contains(question);

      hall.press(PAGE_DOWN);
      assertThat(hall.root().lookupAll(".story-words:right"))
          .map(it -> ((Text) it).getText())
          .containsOnly("B", "1", "✓");
      assertThat(Visibility.isShowing(hall.root().lookup("#openQuestion"))).isTrue();
      assertThat(hall.allText()).contains(question).doesNotContain(WHY);
      assertThat(hall.bounds("#stage")).isEqualTo(stage);
      hall.press(PAGE_UP);
      assertThat(hall.allText()).doesNotContain("✓");
    });
  }

  @Test
  void theLongestChoicesAndBoardsInAnyScriptStayInTheirPlaces() {
    var story = new StringBuilder("nodes 2\nask: Which?\n");
    for (var sample : new String[] {"W", "最终一致性", "שלום עולם ", "هل تتفق النسخ؟ ", "<b>{0}</b> "}) {
      var text = sample.repeat(80);
      story.append("right: " + text.substring(0, 80) + "\n");
      story.insert(0, ("board: " + text.substring(0, 60) + "\n").repeat(2));
    }
    hall.run(() -> {
      hall.open(story.toString());
      hall.press(PAGE_DOWN);

      var cards =
          hall.root().lookupAll(".story-choice").stream()
              .map(it -> it.localToScene(it.getLayoutBounds()))
              .toList();
      assertThat(cards).hasSize(5).allMatch(hall.bounds("#choices")::contains);
      assertThat(hall.root().lookupAll("#choices .story-words"))
          .map(it -> (ShapedText) it.getParent())
          .filteredOn(it -> it.isVisible() && !it.text().isEmpty())
          .hasSize(10)
          .allMatch(text -> cards.stream().anyMatch(it -> it.contains(inScene(text))));
      assertThat(hall.root().lookupAll(".board-line"))
          .map(it -> (ShapedText) it.getParent())
          .hasSize(10)
          .allMatch(it -> Visibility.isShowing(it) && hall.bounds("#board").contains(inScene(it)));
      assertThat(hall.bounds("#choices").getMaxY())
          .isLessThanOrEqualTo(hall.bounds("#stage").getMinY());
    });
  }

  private static Bounds inScene(ShapedText text) {
    return text.localToScene(text.box());
  }
}
