package hearsay.ui.model.selection;

import hearsay.journal.IncrementalQuery;
import hearsay.journal.Journal;
import hearsay.journal.RowOrder;
import hearsay.journal.causality.Causality;
import hearsay.journal.causality.CausalityQuery;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spread.Rumour;
import hearsay.journal.spread.RumourQuery;
import hearsay.ui.model.settings.PaneChoice;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableBooleanValue;
import org.jspecify.annotations.Nullable;

/// The selection, highlight and measurement that all views share. Application thread only.
public final class SelectionState {
  /// A highlight in the graph and the space–time diagram. The highlight grows as new events arrive.
  public sealed interface Highlight {
    Highlight NONE = new None();

    record None() implements Highlight {}

    /// The causal past and future of an event.
    record Cone(Causality causality) implements Highlight {}

    /// The propagation of one update.
    record Trace(Rumour rumour) implements Highlight {}
  }

  /// The maximum number of journal entries examined per frame to extend a highlight. With 100
  /// nodes, this many entries take a few milliseconds.
  private static final int MAX_ENTRIES_PER_PULSE = 2_000;

  private record HighlightQuery<T>(IncrementalQuery<T> query, Function<T, Highlight> toHighlight) {
    Highlight answer() {
      return toHighlight.apply(query.result());
    }
  }

  private final Supplier<Journal> journal;
  private final ObjectProperty<Selection> selection = new SimpleObjectProperty<>(Selection.NONE);
  private final StringProperty selectedNode = new SimpleStringProperty("");
  private final ReadOnlyObjectWrapper<Highlight> highlight =
      new ReadOnlyObjectWrapper<>(Highlight.NONE);

  private final ReadOnlyObjectWrapper<Measure> measure = new ReadOnlyObjectWrapper<>(Measure.NONE);
  private final ObservableBooleanValue questionOpen;
  private final BooleanProperty treeShown = new SimpleBooleanProperty();
  private final ObjectProperty<RowOrder> rowOrder = new SimpleObjectProperty<>(RowOrder.DEFAULT);

  private @Nullable HighlightQuery<?> activeQuery;

  private Journal lastJournal;
  private IntConsumer inspector = _ -> {};

  /// Creates an empty selection.
  ///
  /// @param questionOpen whether a lesson waits for an answer; see [#canAnalyse]
  public SelectionState(Supplier<Journal> journal, ObservableBooleanValue questionOpen) {
    this.questionOpen = questionOpen;
    this.journal = journal;
    lastJournal = journal.get();
    questionOpen.subscribe(isOpen -> {
      if (isOpen) {
        clearHighlight();
      }
    });
    selectedNode.addListener((property, before, now) -> nodeSelected(now));
    selection.addListener((property, before, now) ->
        selectedNode.set(now instanceof Selection.Node(var name) ? name : ""));
  }

  /// Whether the graph highlights the broadcast tree.
  public BooleanProperty treeShownProperty() {
    return treeShown;
  }

  /// The name of the selected node; empty if none is selected. Kept in sync with
  /// [#selectionProperty].
  public StringProperty selectedNodeProperty() {
    return selectedNode;
  }

  public ObjectProperty<Selection> selectionProperty() {
    return selection;
  }

  /// Sets the selection. The new selection is kept even if the displayed journal has just changed.
  public void select(Selection wanted) {
    onFrame();
    selection.set(wanted);
  }

  /// Selects something and shows it in the inspector, whichever panes were open.
  public void inspect(Selection wanted) {
    selection.set(wanted);
    inspector.accept(PaneChoice.INSPECTOR_TAB);
  }

  /// Selects a link and shows the controls for its faults.
  public void editFaults(Selection.Direction link) {
    selection.set(link);
    inspector.accept(PaneChoice.FAULTS_TAB);
  }

  /// Sets the action that opens a tab of the right pane.
  public void setInspector(IntConsumer open) {
    inspector = open;
  }

  public ReadOnlyObjectProperty<Highlight> highlightProperty() {
    return highlight.getReadOnlyProperty();
  }

  /// Whether a highlight or a measurement can be started. While a lesson's question is open there
  /// is neither, because both show which events happen before which.
  public boolean canAnalyse() {
    return !questionOpen.get();
  }

  public ReadOnlyObjectProperty<Measure> measureProperty() {
    return measure.getReadOnlyProperty();
  }

  public void measure(Measure wanted) {
    if (canAnalyse()) {
      measure.set(wanted);
    }
  }

  /// The row order of the space–time diagram. Only a recording or a trace can have its own.
  public ObjectProperty<RowOrder> rowOrderProperty() {
    return rowOrder;
  }

  private void nodeSelected(String name) {
    var present = selection.get() instanceof Selection.Node(var node) ? node : "";
    if (!name.equals(present)) {
      selection.set(name.isEmpty() ? Selection.NONE : new Selection.Node(name));
    }
  }

  /// Clears the selection. A selected node stays selected if the new cluster resumes the previous
  /// cluster's nodes.
  public void clusterChanged(boolean isResumed) {
    var was = selection.get();
    lastJournal = journal.get();
    clear();
    if (isResumed && was instanceof Selection.Node) {
      selection.set(was);
    }
  }

  private void clear() {
    selection.set(Selection.NONE);
    clearHighlight();
  }

  /// Highlights the causal past and future of the entry at a position.
  public void showCausality(long position) {
    startQuery(
        new HighlightQuery<>(new CausalityQuery(journal.get(), position), Highlight.Cone::new));
  }

  /// Highlights how the update at a journal position spread; returns false if no update is there.
  public boolean trace(long position) {
    var inquiry = RumourQuery.of(journal.get(), position);
    inquiry.ifPresent(query -> startQuery(new HighlightQuery<>(query, Highlight.Trace::new)));
    return inquiry.isPresent();
  }

  private void startQuery(HighlightQuery<?> query) {
    if (canAnalyse()) {
      activeQuery = query;
      query.query().advance(MAX_ENTRIES_PER_PULSE);
      highlight.set(query.answer());
    }
  }

  /// Clears the highlight and the measurement, and returns whether anything was cleared.
  public boolean clearHighlight() {
    var wasOn = !Highlight.NONE.equals(highlight.get()) || !Measure.NONE.equals(measure.get());
    activeQuery = null;
    highlight.set(Highlight.NONE);
    measure.set(Measure.NONE);
    return wasOn;
  }

  /// Extends the highlight with new events. Switching journals clears the selection and highlight.
  public void onFrame() {
    var present = journal.get();
    if (!present.equals(lastJournal)) {
      lastJournal = present;
      clear();
    }
    var query = activeQuery;
    if (query != null && query.query().advance(MAX_ENTRIES_PER_PULSE)) {
      highlight.set(query.answer());
    }
  }

  public void deselectIfAbsent(ClusterSnapshot now) {
    if (!selectedNode.get().isEmpty() && now.node(selectedNode.get()).isEmpty()) {
      selectedNode.set("");
    }
  }

  /// The selected event, or the send event of the selected message; otherwise null.
  public @Nullable JournalEvent selectedEvent() {
    return switch (selection.get()) {
      case Selection.Frame frame -> event(frame.sentPosition());
      case Selection.Event event -> event(event.position());
      case Selection.None _, Selection.Node _, Selection.Direction _ -> null;
    };
  }

  private @Nullable JournalEvent event(long position) {
    return journal.get().find(position).map(JournalEntry::event).orElse(null);
  }
}
