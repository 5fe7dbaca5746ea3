package hearsay.ui.shell.presenter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.geometry.Rectangle2D;
import org.junit.jupiter.api.Test;

class NotesPlacementTest {
  @Test
  void notesAvoidAPrimaryProjectorWhoseWindowOverlapsTheLaptopScreen() {
    var projector = new Rectangle2D(0, 0, 1920, 1080);
    var laptop = new Rectangle2D(1920, 0, 1440, 900);
    // On Windows, a maximised window's borders extend beyond its screen.
    var maximised = new Rectangle2D(-8, -8, 1936, 1096);

    assertThat(NotesWindow.chooseBounds(null, maximised, List.of(projector, laptop)))
        .matches(laptop::contains);
  }
}
