package hearsay.ui.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.merge.MergeTable;
import hearsay.journal.merge.Merges;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.merge.MergeRoom;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.presentation.ShownPlace;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;

@ExtendWith(ApplicationExtension.class)
class MergeLayerTest {
  private static final Box AREA = new Box(0, 0, 1366, 520);

  private static final MergeRoom ROOM = new MergeRoom(150, 500);

  private final MergeLayer layer = new MergeLayer();

  @Test
  void theTableTakesItsRoom() {
    assertThat(layer.reserveSpace(table(), ROOM, AREA, false)).isEqualTo(ROOM);
    assertThat(layer.taken()).isEqualTo(new Box(866, 185, 500, 150));
    assertThat(layer.getAccessibleText()).contains("2 + 2 = 4");
    assertThat(SvgSurface.elements(layer.picture(Palette.of(false))::paint)).isNotEmpty();
  }

  @Test
  void aNewTableAppearsOnlyAsTheCardsClearItsRoom() {
    var _ = layer.reserveSpace(table(), ROOM, AREA, false);

    assertThat(Stream.of(0.0, 0.5, 1.0, 0.0).map(this::opacityAt)).containsExactly(0d, 0d, 1d, 1d);
  }

  private double opacityAt(double progress) {
    layer.follow(progress);
    return layer.picture(Palette.of(false)).opacity();
  }

  private static Optional<MergeTable> table() {
    var story = Merges.healAll(Merges.diverged());
    return Merges.table(story.tell("n3", "n1").tell("n1", "n2").tell("n1", "n3"));
  }

  @Test
  void anOpenQuestionHidesTheTableAndItsText() {
    var hunt = LessonLibrary.open().find("which-rule", 0).orElseThrow().lesson().orElseThrow();
    var place = new ShownPlace(null, new Lessons.View.Starting(hunt), false, false);
    var asking = Presentation.of(new WindowMode.InLesson(false, hunt.setup()), place);
    assertThat(layer.reserveSpace(table().filter(_ -> asking.showsMerge()), ROOM, AREA, false))
        .isEqualTo(MergeRoom.NONE);
    assertThat(layer.getAccessibleText()).isEmpty();
    assertThat(SvgSurface.elements(layer.picture(Palette.of(false))::paint)).isEmpty();
  }
}
