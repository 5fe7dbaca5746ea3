package hearsay.ui.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.shell.LabOnScreen;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;

@ExtendWith(ApplicationExtension.class)
class PointerActivityTest {
  @Test
  void aPointerThatRestsOnAFixedControlHoldsNoRoom() {
    var stop = new Pane();
    var band = new Pane(stop);
    var message = new Pane();
    var nanos = new AtomicLong();
    var pointer = new PointerActivity(new Pane(band, message), List.of(band), nanos::get, () -> {});

    message.fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_PRESSED, 0, 0));
    nanos.addAndGet(2_000_000_000L);
    assertThat(pointer.isClicking()).isTrue();

    stop.fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_PRESSED, 0, 0));
    nanos.addAndGet(2_000_000_000L);
    assertThat(pointer.isClicking()).isFalse();
  }
}
