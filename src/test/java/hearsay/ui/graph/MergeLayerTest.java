package hearsay.ui.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.merge.Merges;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.presentation.ShownPlace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;

@ExtendWith(ApplicationExtension.class)
class MergeLayerTest {
  private static final Box AREA = new Box(0, 0, 1366, 520);

  private final MergeLayer layer = new MergeLayer();

  @Test
  void theTableTakesTheTopOfTheStageAndChangesOnlyWithTheMerge() {
    var story = Merges.healAll(Merges.diverged());
    var healed = story.snapshot();
    var idle = story.tell("n1", "n2").snapshot();
    var journal = story.tell("n3", "n1").spread(1);
    assertThat(layer.update(journal, healed)).isTrue();
    assertThat(layer.update(journal, idle)).isFalse();
    assertThat(layer.update(journal, journal.latest())).isTrue();
    assertThat(layer.reserveSpace(AREA, 16, true, false)).isBetween(100.0, AREA.height() / 3);
    assertThat(layer.getAccessibleText()).contains("2 + 2 = 4");
    assertThat(SvgSurface.elements(layer.picture(Palette.of(false))::paint)).isNotEmpty();
  }

  @Test
  void anOpenQuestionHidesTheTableAndItsText() {
    var journal = Merges.healAll(Merges.diverged()).spread(1);
    assertThat(layer.update(journal, journal.latest())).isTrue();
    var hunt = LessonLibrary.open().find("which-rule", 0).orElseThrow().lesson().orElseThrow();
    var place = new ShownPlace(null, new Lessons.View.Starting(hunt), false, false);
    var asking = Presentation.of(new WindowMode.InLesson(false, hunt.setup()), place);
    assertThat(layer.reserveSpace(AREA, 16, asking.showsMerge(), false)).isZero();
    assertThat(layer.getAccessibleText()).isEmpty();
    assertThat(SvgSurface.elements(layer.picture(Palette.of(false))::paint)).isEmpty();
  }
}
