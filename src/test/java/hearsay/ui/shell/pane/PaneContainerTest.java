package hearsay.ui.shell.pane;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.PaneChoice;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

class PaneContainerTest {
  private final Region graph = new Region();
  private final Region right = new Region();
  private final Region bottom = new Region();
  private final PaneChoice choice =
      new PaneChoice(LabSettings.DEFAULT, new SimpleObjectProperty<>(DetailLevel.EXPLORE));
  private final BooleanProperty predicting = new SimpleBooleanProperty();
  private final PaneContainer.StageState onProjector =
      new PaneContainer.StageState(
          new SimpleBooleanProperty(),
          new SimpleBooleanProperty(true),
          predicting,
          new SimpleBooleanProperty());
  private final PaneContainer container =
      new PaneContainer(graph, () -> right, () -> bottom, Region::new, choice, onProjector);

  @BeforeAll
  static void startToolkit() throws Exception {
    FxToolkit.registerPrimaryStage();
  }

  @Test
  void theGraphKeepsMostOfALargeProjector() {
    project(1920, 980, 24);

    assertThat(right.isVisible() && bottom.isVisible()).isTrue();
    assertThat(graph.getWidth()).isGreaterThan(0.75 * 1920);
    assertThat(bottom.getHeight()).isEqualTo(bottom.getMinHeight());

    choice.showBottomTab(1);
    container.layout();
    assertThat(graph.getHeight()).isBetween(0.6 * 980, 0.7 * 980);
  }

  @Test
  void aSmallProjectorShowsTabsOnlyOnRequest() {
    project(1024, 670, 19);
    assertThat(graph.getWidth()).isEqualTo(1024);
    assertThat(bottom.getHeight()).isEqualTo(bottom.getMinHeight());

    choice.showRightTab(0);
    container.layout();
    assertThat(right.isVisible()).isTrue();

    choice.showBottomTab(1);
    container.layout();
    assertThat(bottom.getHeight()).isBetween(200.0, 670 / 2.0);
  }

  @Test
  void aPredictionHidesTheBottomPane() {
    project(1920, 980, 24);
    choice.showBottomTab(1);

    predicting.set(true);
    container.layout();
    assertThat(bottom.isVisible()).isFalse();
    assertThat(graph.getHeight()).isEqualTo(980);

    predicting.set(false);
    container.layout();
    assertThat(bottom.isVisible()).isTrue();
  }

  private void project(double width, double height, double textSize) {
    bottom.setMinHeight(5 * textSize);
    container.fit(textSize);
    container.resize(width, height);
    container.layout();
  }
}
