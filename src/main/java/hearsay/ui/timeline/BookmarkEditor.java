package hearsay.ui.timeline;

import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.history.Timeline;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// A control that shows and edits the bookmark at the displayed time. Multi-line text overlaps the
/// graph instead of shifting the layout. Use this class only on the JavaFX application thread.
public final class BookmarkEditor extends Region {
  private static final Texts TEXTS = Texts.of(BookmarkEditor.class);

  /// The maximum line width for comfortable reading.
  private static final double WIDTH_EM = 42;

  private static final int ROWS = 3;

  private final Timeline timeline;
  private final Label label = new Label();
  private final HBox card;
  private final TextArea field = FormControls.textArea(Bookmark.MAX_NOTE);

  public BookmarkEditor(Timeline timeline) {
    this.timeline = timeline;
    setId("momentNote");
    getStyleClass().add("moment-note");
    var icon = FormControls.icon("bookmark-icon");
    label.setId("noteWords");
    label.setWrapText(true);
    HBox.setHgrow(label, Priority.SOMETIMES);
    var edit =
        FormControls.button(() -> TEXTS.get("bookmark.rename"), "editNote", timeline::editBookmark);
    edit.getStyleClass().addAll("flat", "link");
    edit.setMinWidth(USE_PREF_SIZE);
    card = FormControls.row("note-card", icon, label, edit);
    configureField();
    getChildren().addAll(card, field);
    timeline.bookmarkModel().shownProperty().subscribe(this::show);
    timeline.bookmarkModel().editingProperty().subscribe(position -> edit(position.longValue()));
  }

  private void configureField() {
    field.setId("bookmarkName");
    field.getStyleClass().add("bookmark-name");
    field.setPrefRowCount(ROWS);
    LocalizedBindings.bind(field.promptTextProperty(), () -> TEXTS.get("bookmark.name"));
    LocalizedBindings.bind(field.accessibleTextProperty(), () -> TEXTS.get("bookmark.field"));
    field.addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    field
        .focusedProperty()
        .addListener((property, before, isFocused) -> {
          if (!isFocused) {
            save();
          }
        });
  }

  private void show(@Nullable Bookmark mark) {
    if (mark != null) {
      label.setText(mark.text());
      requestLayout();
    }
  }

  private void edit(long position) {
    Visibility.set(field, position >= 0);
    Visibility.set(card, position < 0);
    if (position >= 0) {
      field.setText(timeline.bookmarkModel().at(position).map(Bookmark::text).orElse(""));
      field.selectAll();
      // The field becomes visible, and so focusable, only after all listeners have run.
      Platform.runLater(field::requestFocus);
    }
  }

  private void save() {
    if (field.isVisible()) {
      timeline.bookmarkModel().finishEdit(field.getText());
    }
  }

  private void onKeyPressed(KeyEvent event) {
    if (event.getCode() == KeyCode.ENTER) {
      save();
      event.consume();
    } else if (event.getCode() == KeyCode.ESCAPE) {
      timeline.bookmarkModel().finishEdit("");
      event.consume();
    }
  }

  @Override
  protected void layoutChildren() {
    place(card);
    place(field);
  }

  private void place(Node part) {
    var em = label.getFont().getSize();
    var width = Math.min(Math.min(part.prefWidth(-1), WIDTH_EM * em), getWidth());
    var height = part.prefHeight(width);
    part.resizeRelocate(
        Math.rint((getWidth() - width) / 2), Math.rint(getHeight() - height), width, height);
  }
}
