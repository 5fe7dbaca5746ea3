package hearsay.ui.timeline;

import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.text.EventText;
import hearsay.ui.control.Clipboards;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.pulse.PulseListeners;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.PaneChoice;
import java.util.Collections;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import javafx.collections.ObservableListBase;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The searchable, virtualised list of journal events, used on the JavaFX thread only. Clicking a
/// row moves the timeline to the time of that row's event.
public final class EventList extends VBox {
  private static final Texts TEXTS = Texts.of(EventList.class);

  /// The row height, which is fixed so that the layout cost does not grow with the number of rows.
  private static final double ROW_EM = 1.75;

  private final SelectionState selection;
  private final Timeline timeline;
  private final EventIndex index = new EventIndex();
  private final EventRows rows = new EventRows(index);
  private final ListView<JournalEntry> list = new ListView<>(rows);
  private final EventFilterBar filters;

  /// True while the selection is being changed by code rather than by the user.
  private boolean isSyncing;

  private long followed = -1;

  public EventList(
      Timeline timeline,
      SelectionState selection,
      Appearance appearance,
      PaneChoice panes,
      PulseListeners pulses) {
    this.selection = selection;
    this.timeline = timeline;
    filters = new EventFilterBar(selection, panes, () -> timeline.journal().latest());
    setId("eventList");
    getStyleClass().add("event-list");
    list.setId("events");
    LocalizedBindings.bind(list.accessibleTextProperty(), () -> TEXTS.get("list"));
    list.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
    list.setCellFactory(any -> new EventCell(timeline));
    var nothing = new Label();
    LocalizedBindings.bind(nothing.textProperty(), () -> TEXTS.get("list.empty"));
    list.setPlaceholder(nothing);
    list.getSelectionModel()
        .selectedItemProperty()
        .addListener((property, before, now) -> onSelected(now));
    list.addEventHandler(KeyEvent.KEY_PRESSED, this::copy);
    // Clicking the selected row fires no selection change, but must still move the timeline.
    list.setOnMouseClicked(event -> onSelected(list.getSelectionModel().getSelectedItem()));
    appearance
        .textSize()
        .subscribe(size -> list.setFixedCellSize(Math.rint(ROW_EM * size.doubleValue())));
    LocalizedBindings.onLanguageChange(
        list,
        () -> {
          index.reset(); // search results depend on the language
          list.refresh();
        });
    setVgrow(list, Priority.ALWAYS);
    getChildren().addAll(filters, list);
    selection.selectionProperty().addListener(changed -> follow());
    pulses.add(() -> getScene() != null, this::onFrame);
  }

  private void onFrame(ShownMoment showing) {
    // A long journal is indexed over several frames, so the current row may appear late.
    var rowBefore = index.indexAt(followed - 1);
    index.setFilter(filters.filter());
    list.layout(); // applies a pending scroll before isAtEnd is checked
    var wasAtEnd = isAtEnd();
    var isChanged = withoutSeeking(() -> rows.read(timeline.journal()));
    filters.showCount(rows.size());
    if (showing.isLive()) {
      if (isChanged && wasAtEnd) {
        // The list updates its row count only during layout.
        list.layout();
        scrollTo(rows.size());
      }
      followed = -1;
    } else if (followed != showing.snapshot().position()
        || (isChanged && rowBefore != index.indexAt(followed - 1))) {
      followed = showing.snapshot().position();
      show(followed - 1);
    }
  }

  private boolean withoutSeeking(BooleanSupplier reading) {
    isSyncing = true;
    try {
      return reading.getAsBoolean();
    } finally {
      isSyncing = false;
    }
  }

  /// Whether the list is empty or scrolled to the end. In both cases, it should follow new events.
  private boolean isAtEnd() {
    return !(list.lookup(".virtual-flow") instanceof VirtualFlow<?> flow)
        || flow.getLastVisibleCell() == null
        || flow.getLastVisibleCell().getIndex() >= rows.size() - 2;
  }

  private void onSelected(@Nullable JournalEntry entry) {
    if (entry == null || isSyncing || list.getSelectionModel().getSelectedIndices().size() > 1) {
      return;
    }
    followed = entry.position() + 1;
    selection.selectionProperty().set(Selection.of(entry));
    timeline.seekTo(entry);
  }

  private void follow() {
    switch (selection.selectionProperty().get()) {
      case Selection.Frame frame -> show(frame.sentPosition());
      case Selection.Event event -> show(event.position());
      case Selection.None _, Selection.Node _, Selection.Direction _ -> {}
    }
  }

  private void show(long position) {
    var row = index.indexAt(position);
    if (row < 0 || row == list.getSelectionModel().getSelectedIndex()) {
      return;
    }
    withoutSeeking(() -> {
      list.getSelectionModel().clearAndSelect(row);
      scrollTo(Math.max(0, row - 1));
      return true;
    });
  }

  /// Scrolls a row as close to the top of the list as possible without showing empty rows.
  private void scrollTo(int row) {
    var seen = list.getHeight() / list.getFixedCellSize();
    list.scrollTo(row + seen >= rows.size() ? rows.size() : row);
  }

  private void copy(KeyEvent event) {
    if (event.isShortcutDown() && event.getCode() == KeyCode.C) {
      Clipboards.copy(
          list.getSelectionModel().getSelectedItems().stream()
              .map(this::line)
              .collect(Collectors.joining("\n")));
      event.consume();
    }
  }

  private String line(JournalEntry entry) {
    return "%d\t%s\t%s"
        .formatted(
            entry.position() + 1,
            timeline.timeText(entry.wallMillis()),
            EventText.line(entry, timeline.journal()::latest));
  }

  private static final class EventCell extends ListCell<JournalEntry> {

    private final Timeline timeline;
    private final Label time = label("event-time");
    private final Label position = label("event-position");
    private final Label kind = label("event-kind");
    private final Label words = label("event-words");
    private final HBox row = new HBox(time, position, kind, words);

    EventCell(Timeline timeline) {
      this.timeline = timeline;
      row.getStyleClass().add("event-row");
      // Fit the list's width and truncate longer text.
      setPrefWidth(0);
    }

    private static Label label(String styleClass) {
      var label = new Label();
      label.getStyleClass().add(styleClass);
      return label;
    }

    @Override
    protected void updateItem(@Nullable JournalEntry entry, boolean isEmpty) {
      super.updateItem(entry, isEmpty);
      if (isEmpty || entry == null) {
        setGraphic(null);
        setAccessibleText("");
        return;
      }
      time.setText(timeline.timeText(entry.wallMillis()));
      position.setText(TEXTS.get("event.number", entry.position() + 1));
      kind.setText(
          TEXTS.get("kind." + EventText.kind(entry.event()).name().toLowerCase(Locale.ROOT)));
      words.setText(EventText.line(entry, timeline.journal()::latest));
      setGraphic(row);
      setAccessibleText(time.getText() + ", " + words.getText());
    }
  }

  /// An observable view of an [EventIndex] that fetches entries from the journal on demand.
  private static final class EventRows extends ObservableListBase<JournalEntry> {
    private final EventIndex index;

    EventRows(EventIndex index) {
      this.index = index;
    }

    /// Reads new journal entries and returns whether the list changed.
    boolean read(Journal journal) {
      var before = size();
      var change = index.read(journal);
      if (!change.hasChanges()) {
        return false;
      }
      beginChange();
      if (change.isReset()) {
        nextReplace(0, size(), Collections.nCopies(before, REMOVED));
      } else {
        if (change.removed() > 0) {
          nextRemove(0, Collections.nCopies(change.removed(), REMOVED));
        }
        if (change.added() > 0) {
          nextAdd(size() - change.added(), size());
        }
      }
      endChange();
      return true;
    }

    /// The placeholder for removed entries in change notifications. No listener reads removed
    /// entries.
    private static final JournalEntry REMOVED =
        new JournalEntry(0, 0, 0, new JournalEvent.Paused());

    @Override
    public JournalEntry get(int row) {
      return index.entry(row);
    }

    @Override
    public int size() {
      return index.size();
    }
  }
}
