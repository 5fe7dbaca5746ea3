package hearsay.ui.graph.card;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.shell.LabOnScreen;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class HoldRingTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void longPressEndsWhenItsButtonIsRemoved() {
    var held = new CopyOnWriteArrayList<String>();
    lab.run(() -> {
      var children = ((Pane) lab.stage().getScene().getRoot()).getChildren();
      var removed = new Region();
      var kept = new Region();
      children.addAll(removed, kept);
      new HoldRing(removed, () -> held.add("removed")).fill();
      new HoldRing(kept, () -> held.add("kept")).fill();
      children.remove(removed);
    });

    lab.until(() -> held.contains("kept"));

    assertThat(held).containsExactly("kept");
  }
}
