package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.ui.model.settings.GraphViewport;
import java.util.Set;
import javafx.event.Event;
import javafx.geometry.Point2D;
import javafx.scene.input.PickResult;
import javafx.scene.input.ScrollEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The picture seen from near: what the eye sees is what the mouse gets.
@Tag("long")
class SightOnScreenTest {
  private static final Link LINK = new Link("n1", "n2");

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void nearThePointerALinkIsCutAndANodeCountsWhereTheyAreSeen() {
    lab.until(() -> lab.sockets(LINK) > 0);
    var before = lab.middle(LINK);

    turnWheel(before, 90);

    lab.until(() -> lab.isShown("#graphAll"));
    assertThat(lab.middle(LINK).distance(before)).as("it stays under the pointer").isLessThan(3);
    lab.click(lab.middle(LINK));
    lab.until(() -> lab.severed().equals(Set.of(LINK, LINK.reversed())));

    lab.drag(before, before.add(-60, 40));

    assertThat(lab.middle(LINK).distance(before.add(-60, 40))).as("it is pushed").isLessThan(3);
    assertThat(lab.severed()).as("no knife").hasSize(2);
    lab.click("#plus-n1");
    lab.until(() -> lab.text("#value-n1").equals("1"));

    lab.click("#graphAll");

    lab.until(() -> sight().showsAll() && !lab.isShown("#graphAll"));
    assertThat(lab.middle(LINK).distance(before)).isLessThan(1);
  }

  private GraphViewport sight() {
    return lab.viewModel().appearance().viewportProperty().get();
  }

  /// The headless robot has no wheel.
  private void turnWheel(Point2D onScreen, double pixels) {
    lab.run(() -> {
      var graph = lab.node("#graph");
      var at = graph.localToScene(graph.screenToLocal(onScreen));
      Event.fireEvent(
          graph,
          new ScrollEvent(
              ScrollEvent.SCROLL,
              at.getX(),
              at.getY(),
              onScreen.getX(),
              onScreen.getY(),
              false,
              false,
              false,
              false,
              false,
              false,
              0,
              pixels,
              0,
              pixels,
              ScrollEvent.HorizontalTextScrollUnits.NONE,
              0,
              ScrollEvent.VerticalTextScrollUnits.NONE,
              0,
              0,
              new PickResult(graph, at.getX(), at.getY())));
    });
  }

  @Test
  void aClickBesideTheMenuOfPartitionsClosesItAndCutsNoLink() {
    var link = lab.middle(new Link("n3", "n4"));
    lab.click("#partition");
    lab.until(() -> lab.isShown("#isolate-n1"));

    lab.click(link);

    lab.until(() -> !lab.isShown("#isolate-n1") && !lab.viewModel().isBusy());
    assertThat(lab.severed()).isEmpty();
  }
}
