package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class GraphShareTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @ParameterizedTest
  @CsvSource({"1280, 800", "1366, 768", "1024, 768"})
  @Sweep.Sample(from = 3, every = 3)
  void graphIsTheLargestPartOfEveryView(int width, int height) {
    lab.run(() -> {
      lab.stage().setWidth(width);
      lab.stage().setHeight(height);
    });
    var scene = lab.stage().getScene();
    lab.until(() -> scene.getWidth() == width && scene.getHeight() == height);

    lab.run(this::checkEveryView);
    lab.run(() -> lab.viewModel().lessons().choose());
    lab.until(() -> lab.isShown("#lessonPane"));
    lab.run(this::checkEveryView);
  }

  private void checkEveryView() {
    var appearance = lab.viewModel().appearance();
    var scene = lab.stage().getScene();
    for (var isProjector : List.of(false, true)) {
      for (var level : DetailLevel.values()) {
        appearance.projectorProperty().set(isProjector);
        appearance.levelProperty().set(level);
        scene.getRoot().applyCss();
        scene.getRoot().layout();

        assertThat(area("#graph"))
            .as("%s, projector: %s, lessons: %s", level, isProjector, area("#lessonPane") > 0)
            .isGreaterThan(area("#timeline"))
            .isGreaterThan(area("#rightPane"))
            .isGreaterThan(area("#lessonPane"))
            .isGreaterThan(0.3 * scene.getWidth() * scene.getHeight());
      }
    }
  }

  private double area(String id) {
    var part = lab.stage().getScene().lookup(id);
    return part == null || !Visibility.isShowing(part)
        ? 0
        : part.getLayoutBounds().getWidth() * part.getLayoutBounds().getHeight();
  }
}
