package hearsay.ui.graph;

import static hearsay.base.text.Wording.GRAPH;
import static hearsay.ui.OnFx.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.QuorumStory;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.group.HullPane;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.presentation.ShownPlace;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;

@ExtendWith(ApplicationExtension.class)
class SideLayerTest {
  private final ShownPresentation presentation = new ShownPresentation();

  @Test
  void anOpenQuestionHidesWhichSideCanConfirm() {
    assertThat(onFx(() -> titles(".hull-words:unavailable .hull-title")))
        .containsExactly(GRAPH.text("side.quorum", 1, 3, GRAPH.text("side.quorum.none")));

    var hunt = LessonLibrary.open().find("which-rule", 0).orElseThrow().lesson().orElseThrow();
    var place = new ShownPlace(null, new Lessons.View.Starting(hunt), false, false);
    presentation.set(Presentation.of(new WindowMode.InLesson(false, hunt.setup()), place));

    assertThat(onFx(() -> titles(".hull-words:unavailable .hull-title"))).isEmpty();
    assertThat(onFx(() -> titles(".hull-title")))
        .containsExactlyInAnyOrder(GRAPH.text("side", "A"), GRAPH.text("side", "B"));
  }

  private List<String> titles(String selector) {
    var split = QuorumStory.waiting().cut("n1", "n3").cut("n2", "n3").snapshot();
    var now = new ShownMoment(split, split, List.of(), true, true, split.atNanos(), 0);
    var pane = new HullPane();
    var sides = new SideLayer(pane, presentation);
    var area = new Box(0, 0, 1280, 650);
    sides.plan(now, GraphWorld.mesh(3).plan(), LinkFrame.EMPTY, area, 16, new Box(0, 0, 0, 0));
    sides.updateLabels(split);
    return pane.labels().lookupAll(selector).stream().map(it -> ((Label) it).getText()).toList();
  }
}
