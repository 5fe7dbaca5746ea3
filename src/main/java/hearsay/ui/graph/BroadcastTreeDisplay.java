package hearsay.ui.graph;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.card.CardPopover;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.flight.MessageEffect;
import hearsay.ui.graph.link.GesturePane;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.model.BroadcastPaths;
import hearsay.ui.graph.model.CallArrow;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.command.OperationCommands;
import hearsay.ui.model.history.Playback;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.pulse.ShownMessages;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.SelectionState;
import java.util.List;

/// The broadcast tree highlighted in the graph. It is shown on request, and in clusters with too
/// many links to draw. Its root is the node whose + button is hovered, or else the last updated
/// node. Gossip in rounds has no tree, and shows its calls instead.
final class BroadcastTreeDisplay {
  /// The minimum time between redraws of a large cluster's broadcast tree, which is slow to draw
  /// and changes often. Above [#LINES_PER_INTERVAL] links, the interval grows with the link count.
  private static final long REDRAW_INTERVAL_NANOS = 400_000_000;

  private static final int LINES_PER_INTERVAL = 400;

  /// The number of journal entries read ahead during slow motion to find message arrival times.
  private static final int LOOKAHEAD_ENTRIES = 1_000;

  private final Timeline timeline;
  private final OperationCommands operations;
  private final SelectionState selectionState;

  private final ShownPresentation presentation;
  private BroadcastPaths paths = BroadcastPaths.NONE;
  private long updatedAtNanos;
  private boolean isStale;

  BroadcastTreeDisplay(
      Timeline timeline,
      OperationCommands operations,
      SelectionState selectionState,
      ShownPresentation presentation) {
    this.timeline = timeline;
    this.operations = operations;
    this.selectionState = selectionState;

    this.presentation = presentation;
  }

  /// Whether playback is in slow motion. In that case every message is drawn as a dot, and fading
  /// effects that resemble dots are hidden.
  boolean isSlowMotion() {
    return !timeline.isLive() && timeline.speedProperty().get() == Playback.ONE_BY_ONE;
  }

  FlightTable.View view(ClusterSnapshot snapshot, CardPlan plan, ShownMessages shown) {
    var ahead =
        isSlowMotion() ? timeline.journal().read(snapshot.position(), LOOKAHEAD_ENTRIES) : null;
    return new FlightTable.View(plan, shown, presentation.get().concealed(), ahead);
  }

  /// Returns the latest round's calls, unless a lesson hides what messages carry.
  List<CallArrow> calls(ClusterSnapshot snapshot) {
    return presentation.hides(Concealed.STATE) ? List.of() : CallArrow.of(snapshot);
  }

  boolean needsRedraw(ShownMoment now, LinkFrame drawn) {
    // Calls open many sockets, but in rounds those do not decide which links are drawn.
    var isFixed = now.snapshot().rounds().isOn() && drawn.isThinned();
    if (!isFixed && now.fresh().stream().anyMatch(this::changesTree)) {
      isStale = true;
    }
    var intervalNanos =
        REDRAW_INTERVAL_NANOS
            * Math.clamp(drawn.lines().size(), LINES_PER_INTERVAL, 5 * LINES_PER_INTERVAL)
            / LINES_PER_INTERVAL;
    var isDue = Math.abs(now.wallNanos() - updatedAtNanos) >= intervalNanos;
    return now.isJump() || (isStale && (!drawn.isThinned() || isDue));
  }

  private boolean changesTree(JournalEntry entry) {
    return entry.event() instanceof JournalEvent.TreeChanged
        || entry.event() instanceof JournalEvent.SocketOpened
        || entry.event() instanceof JournalEvent.SocketClosed
        || (entry.event() instanceof JournalEvent.OperationClicked click
            && !click.node().equals(paths.origin()));
  }

  /// Recomputes the broadcast tree and returns which links to emphasise.
  LinkFrames.Emphasis update(ShownMoment now) {
    var hovered =
        now.isLive() && !presentation.hides(Concealed.CONCLUSIONS)
            ? operations.hoveredNodeProperty().get()
            : "";
    var root = hovered.isEmpty() ? latestOrigin(now) : hovered;
    paths = isShown(now.snapshot()) ? BroadcastPaths.of(now.snapshot(), root) : BroadcastPaths.NONE;
    isStale = false;
    updatedAtNanos = now.wallNanos();
    var selected = selectionState.selectedNodeProperty().get();
    return new LinkFrames.Emphasis(
        selected, paths, !hovered.isEmpty(), presentation.hides(Concealed.SETUP));
  }

  boolean isShown(ClusterSnapshot snapshot) {
    return !snapshot.rounds().isOn()
        && (selectionState.treeShownProperty().get()
            || snapshot.links().size() > 2 * LinkFrame.MAX_STRONG);
  }

  BroadcastPaths shown() {
    return paths;
  }

  private static String latestOrigin(ShownMoment now) {
    var clicks = now.snapshot().operations().recentRequests();
    return clicks.isEmpty() ? "" : clicks.get(clicks.size() - 1).node();
  }

  /// Returns the effects to show. If a lesson asks the user to find a fault, lost messages are
  /// hidden until the first update, because they would give away the answer.
  List<MessageEffect> visibleEffects(List<MessageEffect> marks, ClusterSnapshot now) {
    var seen = isSlowMotion() ? without(MessageEffect.Kind.FLASH, marks) : marks;
    // The colour of a halo would tell whose update has arrived.
    seen = presentation.hides(Concealed.STATE) ? without(MessageEffect.Kind.APPLIED, seen) : seen;
    return now.operations().acknowledged().isEmpty() && presentation.hides(Concealed.SETUP)
        ? without(MessageEffect.Kind.LOST, seen)
        : seen;
  }

  private static List<MessageEffect> without(MessageEffect.Kind kind, List<MessageEffect> marks) {
    return marks.stream().filter(mark -> mark.kind() != kind).toList();
  }

  /// Shows a tooltip that names the peers to which the hovered node would push an update.
  void showTooltip(GesturePane gestures, CardPlan plan, CardPopover popover) {
    var node = operations.hoveredNodeProperty().get();
    var card = node.equals(popover.node()) ? popover.box() : plan.find(node);
    if (node.isEmpty() || card == null || presentation.hides(Concealed.CONCLUSIONS)) {
      gestures.clear();
    } else {
      gestures.showTooltip(timeline.journal().latest().names().in(paths.text()), card);
    }
  }

  void refreshTooltip(GesturePane gestures, CardPlan plan, CardPopover popover) {
    if (!operations.hoveredNodeProperty().get().isEmpty()) {
      showTooltip(gestures, plan, popover);
    }
  }
}
