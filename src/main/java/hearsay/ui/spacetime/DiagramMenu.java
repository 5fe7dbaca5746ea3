package hearsay.ui.spacetime;

import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.spread.CarriedOperation;
import hearsay.ui.control.MenuItems;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.spacetime.layout.DiagramHits;
import java.util.OptionalLong;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/// The context menu of an event or message in the space–time diagram.
record DiagramMenu(Timeline timeline, SelectionState selectionState) {
  private static final Texts TEXTS = Texts.of(DiagramMenu.class);

  ContextMenu of(DiagramHits.Hit hit) {
    var position = hit.position();
    var source = timeline.journal();
    var isKept = position >= source.begin() && position < source.end();
    var operation = operation(hit);
    var canAnalyse = selectionState.canAnalyse();
    return new ContextMenu(
        item(TEXTS.get("menu.go"), isKept, () -> goTo(position)),
        item(
            TEXTS.get("menu.causality"),
            isKept && canAnalyse,
            () -> selectionState.showCausality(position)),
        item(
            TEXTS.get("menu.trace"),
            operation.isPresent() && canAnalyse,
            () -> operation.ifPresent(selectionState::trace)),
        new SeparatorMenuItem(),
        item(TEXTS.get("lights_off"), true, selectionState::clearHighlight));
  }

  /// Returns the journal position of the update that was clicked, or of the update that the clicked
  /// message carries.
  private OptionalLong operation(DiagramHits.Hit hit) {
    var source = timeline.journal();
    return switch (hit.selection()) {
      case Selection.Frame frame -> CarriedOperation.of(source, frame.sentPosition());
      case Selection.Event(var position) ->
          source.find(position).map(JournalEntry::event).orElse(null)
                      instanceof JournalEvent.OperationsApplied applied
                  && applied.createsUpdate()
              ? OptionalLong.of(position)
              : OptionalLong.empty();
      case Selection.None _, Selection.Node _, Selection.Direction _ -> OptionalLong.empty();
    };
  }

  /// Moves the timeline to just after the journal entry at `position`, if that entry still exists.
  void goTo(long position) {
    timeline.journal().find(position).ifPresent(timeline::seekTo);
  }

  private static MenuItem item(String text, boolean isPossible, Runnable action) {
    var item = MenuItems.item(text, action);
    item.setDisable(!isPossible);
    return item;
  }
}
