package hearsay.ui.shell.pane;

import hearsay.base.text.Texts;
import hearsay.story.WordsTemplate;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.editor.DraftMerge;
import hearsay.ui.model.editor.StoryEditor;
import hearsay.ui.model.editor.StoryText;
import hearsay.ui.shell.action.Shortcut;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.beans.binding.Bindings;
import javafx.css.PseudoClass;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/// The text of the story, beside the stage. JavaFX thread only.
public final class StoryPane extends VBox {
  private static final Texts TEXTS = Texts.of(StoryPane.class);
  private static final String SHEET = "/hearsay/assets/styles/editor.css";

  private static final PseudoClass WRONG = PseudoClass.getPseudoClass("wrong");
  private static final double MAX_WIDTH_FRACTION = 0.36;
  private static final int CONTEXT_CHARS = 120;

  private static final double MAX_STATUS_FRACTION = 0.25;

  private final StoryEditor editor;
  private final Node home;
  private final TextArea area = FormControls.textArea(Integer.MAX_VALUE);

  /// Whether the area is taking the model's text. It drops control characters, which is no edit.
  private boolean isFollowing;

  /// The story whose text the area has.
  private @Nullable Object story;

  private StoryPane(StoryEditor editor, Consumer<Window> save, Node home) {
    this.editor = editor;
    this.home = home;
    setId("storyPane");
    getStyleClass().add("story-pane");
    getStylesheets()
        .add(Objects.requireNonNull(StoryPane.class.getResource(SHEET)).toExternalForm());
    setMinSize(0, 0);
    area.setId("storyText");
    area.setPrefHeight(0);
    LocalizedBindings.bind(area.accessibleTextProperty(), () -> TEXTS.get("editor.title"));
    var numbered = new BorderPane(area);
    numbered.setLeft(
        new LineNumbers(
            area, editor.text().mistakeProperty().map(StoryText.Mistake::line).orElse(0)));
    setVgrow(numbered, Priority.ALWAYS);
    getChildren().addAll(hints(), additions(), numbered, status(), buttons(save));
    addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
    editor.text().textProperty().subscribe(this::follow);
    editor.text().lineProperty().subscribe((_, _) -> showPlace());
    editor.text().mistakeProperty().subscribe(this::mark);
    area.textProperty()
        .subscribe((_, typed) -> {
          if (!isFollowing) {
            editor.text().type(typed);
          }
        });
  }

  /// Shows the pane at the right of `room` while the editor is open. It is created on first use.
  ///
  /// @param home what takes the focus when the user has finished typing
  public static void install(
      BorderPane room, StoryEditor editor, Consumer<Window> save, Node home) {
    editor
        .shownProperty()
        .subscribe((_, isShown) -> {
          if (room.getRight() == null) {
            var pane = new StoryPane(editor, save, home);
            pane.maxWidthProperty().bind(room.widthProperty().multiply(MAX_WIDTH_FRACTION));
            room.setRight(pane);
          }
          ((StoryPane) room.getRight()).show(isShown);
        });
  }

  /// Whether the story's text has the focus and uses this key, with or without Ctrl. The keys of a
  /// remote play the story, unless the text has changes that are not applied.
  public static boolean needs(@Nullable Node focused, KeyCode code) {
    if (!(focused instanceof TextArea
        && focused.getParent().getParent() instanceof StoryPane pane)) {
      return false;
    }
    return (code == KeyCode.PAGE_DOWN || code == KeyCode.PAGE_UP)
        ? pane.editor.text().isEdited()
        : code.isNavigationKey() || code.isDigitKey() || code == KeyCode.ENTER;
  }

  private void show(boolean isShown) {
    if (isFocusWithin()) {
      home.requestFocus();
    }
    setVisible(isShown);
    setManaged(isShown);
    if (isShown) {
      // The click that opened the pane moves the focus to the graph first.
      Platform.runLater(() -> {
        area.requestFocus();
        showPlace();
        mark(editor.text().mistakeProperty().get());
      });
    }
  }

  private static Node hints() {
    var grid = new GridPane();
    grid.getStyleClass().add("story-hints");
    for (var kind : List.of("scene", "names", "right", "caption", "board", "note", "step")) {
      var example =
          new Label(
              switch (kind) {
                case "step" -> "n1+1";
                case "names" -> kind;
                default -> kind + ":";
              });
      example.getStyleClass().add("story-example");
      example.setMinWidth(USE_PREF_SIZE);
      GridPane.setValignment(example, VPos.TOP);
      grid.addRow(
          grid.getRowCount(),
          example,
          FormControls.label(() -> TEXTS.get("editor.hint." + kind), "story-hint"));
    }
    grid.setMinHeight(USE_PREF_SIZE);
    return grid;
  }

  private Node additions() {
    return row(
        addition("editor.words", "storyWords", editor.additions()::addWords),
        addition("editor.question", "storyQuestion", editor.additions()::addQuestion),
        addition("editor.scene", "storyScene", editor.additions()::addScene));
  }

  /// A button that inserts lines, and puts the caret where the user types next.
  private Node addition(String key, String id, Consumer<IntConsumer> add) {
    return FormControls.button(
        () -> TEXTS.get(key),
        id,
        () -> {
          area.requestFocus();
          add.accept(this::moveCaret);
        });
  }

  private static Node row(Node... buttons) {
    var row = new FlowPane(buttons);
    row.getStyleClass().add("story-buttons");
    return row;
  }

  private Node status() {
    var status = FormControls.label("", "story-status");
    status.setId("storyStatus");
    status.setMinHeight(USE_PREF_SIZE);
    LocalizedBindings.bind(
        status.textProperty(),
        () -> {
          var mistake = editor.text().mistakeProperty().get();
          return mistake == null
              ? editor.text().statusProperty().get()
              : TEXTS.get("editor.status.wrong", mistake.message());
        },
        editor.text().mistakeProperty(),
        editor.text().statusProperty());
    var warnings = FormControls.label("", "story-warnings");
    warnings.setId("storyWarnings");
    warnings.setMinHeight(USE_PREF_SIZE);
    warnings.setMaxWidth(Double.MAX_VALUE);
    warnings.textProperty().bind(editor.text().warnings().textProperty());
    warnings.textProperty().subscribe(text -> Visibility.set(warnings, !text.isEmpty()));
    var remarks = new VBox(status, warnings);
    remarks.getStyleClass().add("story-remarks");
    area.accessibleHelpProperty()
        .bind(
            status.textProperty().concat("\n").concat(warnings.textProperty()).map(String::strip));
    // A long list of wrong lines must leave room for the text.
    var list = new ScrollPane(remarks);
    list.getStyleClass().add("story-mistakes");
    list.setFitToWidth(true);
    list.setFocusTraversable(false);
    list.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    list.setMinHeight(USE_PREF_SIZE);
    list.prefHeightProperty()
        .bind(
            Bindings.min(remarks.heightProperty(), heightProperty().multiply(MAX_STATUS_FRACTION)));
    return list;
  }

  private Node buttons(Consumer<Window> save) {
    var apply =
        FormControls.button(
            () -> TEXTS.get("editor.apply", Shortcut.control(KeyCode.ENTER).text()),
            "storyApply",
            this::apply);
    apply.getStyleClass().add("accent");
    return row(
        apply,
        FormControls.button(
            () -> TEXTS.get("editor.save"),
            "storySave",
            () -> {
              home.requestFocus();
              save.accept(getScene().getWindow());
            }),
        FormControls.button(() -> TEXTS.get("editor.close"), "storyClose", editor::close));
  }

  private void pressed(KeyEvent key) {
    if (key.getCode() == KeyCode.ENTER && key.isShortcutDown()) {
      apply();
      key.consume();
    } else if ((key.getCode() == KeyCode.ENTER
            || (key.getCode() == KeyCode.TAB && !key.isShiftDown()))
        && area.equals(key.getTarget())
        && isAboveChoice()) {
      moveCaret(endOfLine(area.getCaretPosition() + 1));
      key.consume();
    } else if (key.getCode() == KeyCode.ESCAPE) {
      editor.close();
      key.consume();
    } else if (key.getCode() == KeyCode.TAB && !key.isShiftDown() && area.equals(key.getTarget())) {
      area.requestFocusTraversal(TraversalDirection.NEXT);
      key.consume();
    }
  }

  /// Whether the caret ends a line, and the next one is a choice that has yet to be filled in.
  private boolean isAboveChoice() {
    int next = area.getCaretPosition() + 1;
    return area.getSelectedText().isEmpty()
        && area.getText().startsWith("\n", next - 1)
        && WordsTemplate.isEmptyChoice(area.getText(next, endOfLine(next)));
  }

  private void apply() {
    home.requestFocus();
    editor.revisions().apply();
  }

  private void follow(String text) {
    if (!text.equals(area.getText())) {
      isFollowing = true;
      if (editor.text().identity().equals(story)) {
        patch(text);
      } else {
        area.setText(text); // this empties the undo list
      }
      if (!editor.text().isEdited()) {
        showPlace();
      }
      isFollowing = false;
    }
    story = editor.text().identity();
  }

  /// Replaces only what differs, which keeps the selection and the scroll position. It is one step
  /// of the undo list.
  private void patch(String text) {
    var old = area.getText();
    int anchor = DraftMerge.movedCaret(old, area.getAnchor(), text);
    int caret = DraftMerge.movedCaret(old, area.getCaretPosition(), text);
    int start = Arrays.mismatch(old.toCharArray(), text.toCharArray());
    int oldEnd = old.length();
    int end = text.length();
    while (Math.min(oldEnd, end) > start && old.charAt(oldEnd - 1) == text.charAt(end - 1)) {
      oldEnd--;
      end--;
    }
    // The area joins an insertion to the typing next to it, but never a replacement.
    start = Math.max(0, start - 1);
    int more = Math.min(1, old.length() - oldEnd);
    area.replaceText(start, oldEnd + more, text.substring(start, end + more));
    area.selectRange(anchor, caret);
  }

  private void showPlace() {
    showLine(editor.text().lineProperty().get());
  }

  private void mark(StoryText.@Nullable Mistake mistake) {
    pseudoClassStateChanged(WRONG, mistake != null);
    if (mistake != null) {
      home.requestFocus(); // FocusGuard takes the focus away if it comes from a hidden button

      area.requestFocus();
      if (mistake.line() > 0) {
        showLine(mistake.line());
      }
    }
  }

  /// Moves the caret, and scrolls to it and to what follows. The area scrolls only when a layout
  /// finds that its caret has moved.
  private void moveCaret(int caret) {
    if (getScene() != null) {
      applyCss();
      for (int position : List.of(0, caret + CONTEXT_CHARS)) {
        area.positionCaret(position);
        getScene().getRoot().layout();
      }
    }
    area.positionCaret(caret);
  }

  /// Moves the caret to the end of a line, which is counted from 1. It selects nothing, because the
  /// next key would erase a selection.
  private void showLine(int line) {
    var lines = area.getText().split("\\R", -1);
    int index = Math.min(line, lines.length) - 1;
    int start = Stream.of(lines).limit(index).mapToInt(it -> it.length() + 1).sum();
    moveCaret(endOfLine(start));
  }

  private int endOfLine(int position) {
    return (area.getText() + "\n").indexOf('\n', position);
  }
}
