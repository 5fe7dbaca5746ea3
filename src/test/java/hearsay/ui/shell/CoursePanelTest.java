package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.story.Press;
import hearsay.teach.course.Course;
import hearsay.ui.model.work.Entry.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javafx.geometry.Bounds;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class CoursePanelTest {
  private static final String PARTITIONS = "#scene-the-ocean-cable-fails";

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @ParameterizedTest
  @CsvSource({"1024, de", "1366, en"})
  void fourActionsLeadToTheFirstQuestionOnPartitions(int width, String language) {
    lab.click("#lessons");
    lab.run(() -> {
      lab.viewModel().appearance().setLanguage(language);
      lab.stage().setWidth(width);
      lab.stage().setHeight(700); // a title bar and a task bar take the rest of 768 pixels
    });
    lab.until(() -> lab.stage().getScene().getWidth() == width && lab.isShown(PARTITIONS));
    assertThat(lab.onFx(() -> bounds(".lesson-middle").contains(bounds(PARTITIONS)))).isTrue();
    assertThat(lab.node(PARTITIONS).getAccessibleText()).contains("The ocean cable fails", "4");

    lab.click(PARTITIONS);
    lab.until(lab.viewModel().appearance().presenting()::get);
    lab.robot().type(KeyCode.PAGE_DOWN, KeyCode.PAGE_DOWN);

    var script = lab.viewModel().timeline().script();
    lab.until(() -> script.outline().press().filter(it -> it.kind() == Press.Kind.ASK).isPresent());
    assertThat(lab.onFx(this::sceneTitle)).isEqualTo("The ocean cable fails");
    assertThat(lab.onFx(lab.viewModel().appearance().projectorProperty()::get)).isTrue();
    assertThat(lab.isShown("#lessonPane")).isFalse();
  }

  @Test
  void theListGrowsToTheLastScene() {
    lab.click("#lessons");
    var scenes = lab.viewModel().lessons().contents().scenesProperty();
    lab.until(() -> !scenes.get().isEmpty());

    lab.until(() ->
        lab.stage().getScene().getRoot().lookupAll(".scene-entry").size()
            == scenes.get().stream().filter(it -> it.hasConcept()).count());
  }

  @Test
  void keysOpenARecentFileWithoutPresentingAndThenATopic(@TempDir Path folder) throws IOException {
    var file =
        Files.writeString(folder.resolve("week_1.story"), "title: First week\nscene: Mine\nn1+1");
    lab.robot().type(KeyCode.F2);
    lab.until(() -> lab.isShown(PARTITIONS));
    lab.run(() -> lab.viewModel().activity().addRecentFile(file));
    lab.until(() -> lab.isShown("#recent-0"));

    lab.robot().type(KeyCode.DOWN, KeyCode.ENTER);

    lab.until(() -> sceneTitle().equals("Mine") && !lab.viewModel().isBusy());
    assertThat(lab.onFx(lab.viewModel().appearance().projectorProperty()::get)).isFalse();

    lab.robot().type(KeyCode.F2);
    lab.until(() ->
        lab.isShown(PARTITIONS)
            && lab.node("#recent-0").getAccessibleText().startsWith("First week"));
    lab.robot().type(KeyCode.RIGHT);
    lab.until(() -> lab.isShown("#studyContinue"));
    lab.robot().type(KeyCode.DOWN, KeyCode.ENTER);

    lab.until(() -> sceneTitle().equals(Course.TOPICS.getFirst().scenes().getFirst().title()));
    assertThat(lab.onFx(lab.viewModel().appearance().projectorProperty()::get)).isFalse();
  }

  @Test
  void studyShowsTheTopicThatContinueOpens() {
    var last = Course.TOPICS.getLast();
    lab.run(() -> {
      lab.viewModel().work().add(new Place(last.id(), "TRY", ""));
      lab.viewModel().lessons().choose();
    });

    var row = "#topic-" + last.id();
    lab.until(() -> lab.isShown(row) && bounds(".lesson-middle").contains(bounds(row)));
    assertThat(lab.node("#studyContinue").getAccessibleText()).contains(last.title());
  }

  private String sceneTitle() {
    return lab.viewModel().timeline().run().scene().title();
  }

  private Bounds bounds(String selector) {
    var node = lab.node(selector);
    return node.localToScene(node.getLayoutBounds());
  }
}
