package hearsay.ui.lesson;

import static hearsay.ui.OnFx.onFx;
import static hearsay.ui.OnFx.until;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.OnFx;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.StageView;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

@ExtendWith(ApplicationExtension.class)
class LessonLayoutTest {
  private LabViewModel model;
  private EntriesHost figures;

  @Start
  void start(Stage stage) throws Exception {
    model = new LabViewModel(Cluster.start(ClusterSettings.of(2)), LabSettings.DEFAULT);
    figures = new EntriesHost(new Region(), model.lessons(), model.snapshotProperty());
  }

  @AfterEach
  void close() {
    OnFx.close(model);
  }

  @Test
  void diagramIsShownOnlyDuringItsLesson() {
    var stage = model.appearance().stageProperty();
    stage.set(StageView.BOTH);

    play("happens-before");
    assertThat(stage.get()).isEqualTo(StageView.DIAGRAM);
    assertThat(model.appearance().levelProperty().get()).isEqualTo(DetailLevel.LECTURE);

    play("corner");
    assertThat(stage.get()).isEqualTo(StageView.BOTH);
  }

  @Test
  void taskInALessonAboutTheDiagramGetsTheGraph() {
    var stage = model.appearance().stageProperty();
    var text =
        """
        {format: 1, id: a, title: A, minutes: 1, idea: A, show: space-time,
         steps: [{say: A}, {say: B, unlock: plus-minus, turn: {goal: total > 0}}]}
        """;
    play(LessonFile.read(text, "a.yaml", 1));
    assertThat(stage.get()).isEqualTo(StageView.DIAGRAM);

    onFx(() -> {
      model.lessons().next();
      return true;
    });
    until(model, () -> stage.get() == StageView.GRAPH);
  }

  @Test
  void aLessonAboutTheGraphShowsItUntilItCloses() {
    var stage = model.appearance().stageProperty();
    stage.set(StageView.DIAGRAM);

    play("corner");
    assertThat(stage.get()).isEqualTo(StageView.GRAPH);

    onFx(() -> {
      model.lessons().close();
      return true;
    });
    assertThat(stage.get()).isEqualTo(StageView.DIAGRAM);
  }

  @Test
  void entriesTableFollowsTheClusterOnlyDuringItsLesson() {
    model.cluster().operate("n2", -3).join();
    var text =
        "{format: 1, id: a, title: A, minutes: 1, idea: A, show: entries, steps: [{say: A}]}";
    play(LessonFile.read(text, "a.yaml", 1));
    until(() -> {
      model.pulse(System.nanoTime());
      return figures.lookupAll(".entries-totals").stream()
              .filter(cell -> ((Label) cell).getText().equals("0 −3"))
              .count()
          == 2;
    });

    play("corner");
    assertThat(figures.getBottom()).isNull();
  }

  private void play(String id) {
    play(LessonLibrary.open().find(id, 1).orElseThrow());
  }

  private void play(LessonFile.Result file) {
    var lesson = file.lesson().orElseThrow();
    onFx(() -> {
      model.lessons().opener().play(lesson, null, 1);
      return true;
    });
    until(model, () -> !model.isBusy());
  }
}
