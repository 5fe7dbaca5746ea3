package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hearsay.ui.model.LabOptions;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.paint.Color;
import javafx.scene.shape.Path;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The caret and the line numbers of the story's editor.
@Tag("long")
class EditorOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          () -> StartedLab.viewModel(LabOptions.NONE, LabSettings.DEFAULT), DetailLevel.LECTURE);

  private TextArea newStory() {
    lab.run(lab.window().actions().get("file.new_story")::run);
    lab.until(() -> "storyText".equals(lab.stage().getScene().getFocusOwner().getId()));
    return (TextArea) lab.node("#storyText");
  }

  @Test
  void questionIsTypedWithoutKeywords() {
    var area = newStory();

    // LabOnScreen.click ends with another mouse button, which would take the focus back.
    lab.robot().clickOn(lab.node("#storyQuestion"));
    lab.until(() -> area.getText().contains("ask:"));
    lab.robot().write("Why").type(KeyCode.ENTER).write("no").type(KeyCode.ENTER).write("yes");

    String text = lab.onFx(area::getText);
    assertThat(text).endsWith("manual off\nask: Why\nwrong: no\nright: yes\nwrong: \n");
  }

  @Test
  void refusedLineIsMarkedAtItsRowAndOutlastsEnter() {
    var area = newStory();
    var above = ("say: " + "Long words wrap. ".repeat(8) + "\n").repeat(40);
    lab.run(() -> area.setText(above + "explode\nn1+1\n"));

    lab.robot().push(KeyCode.SHORTCUT, KeyCode.ENTER);

    lab.until(() -> lab.isShown(".line-numbers .label:marked") && area.isFocused());
    lab.run(() -> {
      var number = (Label) area.getParent().lookup(".label:marked");
      var text = (Text) area.lookup(".text");
      var row = new Path(text.rangeShape(above.length(), above.length() + 1)).getLayoutBounds();
      assertThat(number.getText()).isEqualTo("41");
      assertThat(area.getScrollTop()).isPositive();
      assertThat(middle(number, number.getLayoutBounds()))
          .isCloseTo(middle(text, row), within(2.0));
    });
    lab.robot().type(KeyCode.ENTER);
    lab.until(() -> area.getText().equals(above + "explode\n\nn1+1\n"));
  }

  @Test
  void textIsLightInTheDarkThemeAfterItLosesTheFocus() {
    lab.run(() -> lab.viewModel().appearance().darkProperty().set(true));
    var area = newStory();

    lab.click("#plus-n1");
    lab.until(() -> !area.isFocused() && area.getText().contains("n1+1"));

    Color fill =
        lab.onFx(() -> {
          area.applyCss();
          return (Color) ((Text) area.lookup(".text")).getFill();
        });
    assertThat(fill.getBrightness()).isGreaterThan(0.5);
  }

  private static double middle(Node node, Bounds bounds) {
    return node.localToScene(bounds).getCenterY();
  }
}
