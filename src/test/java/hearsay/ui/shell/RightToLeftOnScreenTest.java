package hearsay.ui.shell;

import static javafx.scene.input.KeyCode.PAGE_DOWN;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.file.LessonFile;
import hearsay.ui.control.Skins;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.ShapedText;
import hearsay.ui.draw.TextLines;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListCell;
import javafx.scene.control.MenuButton;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Pane;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Text that JavaFX cannot wrap or order by itself, in the real windows.
@Tag("long")
class RightToLeftOnScreenTest {
  private static final String SENTENCE = "העדכון מגיע אל n3. האם כולם מסכימים?";
  private static final String LONG = (SENTENCE + " ").repeat(4).strip();

  @RegisterExtension private final LectureHall hall = new LectureHall();

  @Test
  void everyKindOfControlWrapsAndStartsAtTheRight() {
    hall.run(() -> {
      for (Labeled control :
          List.of(
              new Label(),
              new Button(),
              new ToggleButton(),
              new CheckBox(),
              new RadioButton(),
              new ListCell<>())) {
        control.setWrapText(true);
        control.setMaxWidth(Double.MAX_VALUE);
        for (var text : List.of(LONG, "plain", "cafe\u0301 au lait ".repeat(9), SENTENCE)) {
          control.setText(text);
          for (int width : List.of(1, 120, 700)) {
            layOut(control, width);
          }
          var edges = inScene(control);
          assertThat(drawn(control).map(RightToLeftOnScreenTest::inScene))
              .as("%s", control)
              .isNotEmpty()
              .allMatch(edges::contains);
        }
        assertThat(fromTheRight(control))
            .containsExactly("העדכון", "מגיע", "אל", "n3", ".", "האם", "כולם", "מסכימים", "?");
      }
    });
  }

  @Test
  void aShortParagraphLiesAtTheRightOfItsColumn() {
    hall.run(() -> {
      var label = new Label("שלום");
      label.setWrapText(true);

      var column = layOut(label, 400);

      assertThat(inScene(column).getMaxX() - inScene(drawn(label).toList().getFirst()).getMaxX())
          .isBetween(-1.0, 1.0);
    });
  }

  @Test
  void noWindowOfALectureLeavesSuchTextToJavaFx() {
    var story =
        """
        title: %1$s
        scene: %1$s
        rule pn; names אבי דנה_2; show both
        board: %1$s
        ask: %2$s
        right: %1$s | %2$s
        wrong: می\u200cرود، n1؟
        note: %2$s
        אבי+1=שלח_1 אבי>דנה_2
        say: %2$s
        split מזרח: אבי | מערב: דנה_2
        """
            .formatted(SENTENCE, LONG);
    hall.run(() -> {
      hall.open(story);
      hall.model().editor().open();
      hall.model().notes().shownProperty().set(true);
      hall.model().notes().revealedProperty().set(true);
      var tip = Tooltips.create();
      tip.setText(LONG);
      tip.setWrapText(true);
      tip.setMaxWidth(200);
      tip.show(hall.root(), 0, 0);
      assertThat(drawn(tip.getScene().getRoot())).hasSizeGreaterThan(20);

      for (int press = 0; press < 6; press++) {
        hall.press(PAGE_DOWN);
        List.copyOf(Window.getWindows()).forEach(it -> check(it.getScene().getRoot()));
      }
      tip.hide();
    });
  }

  @Test
  void aLessonShowsItsPageAndItsOptions() {
    var file =
        """
        format: 1
        id: short
        title: %1$s
        minutes: 1
        idea: %1$s
        misconception: %1$s
        teacher: %1$s
        needs: {rule: pn, nodes: 2}
        steps:
          - say: %2$s
            ask:
              form: choice
              options:
                - {text: "%2$s", right: total = 1, because: "%1$s"}
                - {text: "لا، أبدًا", right: total = 0, because: "%1$s"}
              reveal: {do: add 1 at n1, until: settled, say: "%1$s"}
        claims: [{id: kept, says: "%1$s", holds: lost = 0}]
        wrong: [{rule: versioned, fails: kept}]
        """
            .formatted(SENTENCE, LONG);
    var read = LessonFile.read(file, "short.yaml", 1);
    assertThat(read.problems()).isEmpty();
    hall.run(() -> {
      hall.model().lessons().opener().start(read.lesson().orElseThrow());
      hall.settle();

      check(hall.root());
      assertThat(drawn(hall.root().lookup("#lessonPane")).map(Text::getText))
          .contains("أبدًا")
          .filteredOn("מסכימים"::equals)
          .hasSize(9);
    });
  }

  @Test
  void theEditorTakesSuchTextByTypingAndByUndo() {
    hall.run(() -> {
      hall.open("n1+1");
      hall.model().editor().open();
      hall.settle();
      var area = (TextArea) hall.root().lookup("#storyText");
      assertThat(area.isWrapText()).isTrue();

      area.replaceText(0, area.getLength(), LONG);
      hall.model().editor().revisions().apply();
      hall.settle();
      check(hall.root());
      assertThat(drawn(hall.root().lookup("#storyStatus")).map(Text::getText)).contains("העדכון");
      area.deleteText(0, area.getLength());
      area.appendText("n1+1");
      while (!area.getText().equals(LONG) && area.isUndoable()) {
        area.undo();
        hall.settle();
      }

      assertThat(area.getText()).isEqualTo(LONG);
      assertThat(area.isWrapText()).isFalse();
    });
  }

  private VBox layOut(Labeled control, int width) {
    var column = new VBox(control);
    column.setManaged(false);
    ((Pane) hall.root()).getChildren().add(column);
    column.applyCss();
    column.resize(width, column.prefHeight(width));
    column.layout();
    return column;
  }

  private static void check(Parent root) {
    root.applyCss();
    root.layout();
    assertThat(nodes(root))
        // A menu button draws its text with a label.
        .filteredOn(it -> it instanceof Labeled && !(it instanceof MenuButton))
        .map(Labeled.class::cast)
        .filteredOn(it -> it.isWrapText() || it.textProperty().isNotEmpty().get())
        .filteredOn(it -> !it.getSkin().getClass().getNestHost().equals(Skins.class))
        .isEmpty();
    assertThat(drawn(root))
        .filteredOn(it -> TextLines.isComplex(it.getText()))
        .allMatch(it -> it.getParent() instanceof ShapedText);
  }

  private static List<String> fromTheRight(Node node) {
    return drawn(node)
        .sorted(Comparator.comparingDouble(it -> -inScene(it).getCenterX()))
        .map(Text::getText)
        .toList();
  }

  private static Stream<Text> drawn(Node root) {
    return nodes(root)
        .flatMap(it -> it instanceof Text text ? Stream.of(text) : Stream.empty())
        .filter(it -> Visibility.isShowing(it) && !it.getText().isEmpty());
  }

  /// Returns a node and its descendants, except for what is inside a text input.
  private static Stream<Node> nodes(Node node) {
    return node instanceof Parent parent && !(node instanceof TextInputControl)
        ? Stream.concat(
            Stream.of(node),
            parent.getChildrenUnmodifiable().stream().flatMap(RightToLeftOnScreenTest::nodes))
        : Stream.of(node);
  }

  private static Bounds inScene(Node node) {
    return node.localToScene(node.getLayoutBounds());
  }
}
