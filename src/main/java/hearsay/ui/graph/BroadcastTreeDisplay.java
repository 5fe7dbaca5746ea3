package hearsay.ui.graph;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.spread.NewsPath;
import hearsay.ui.graph.card.CardPopover;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.flight.MessageEffect;
import hearsay.ui.graph.link.GesturePane;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.model.BroadcastPaths;
import hearsay.ui.graph.model.CallArrow;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.command.OperationCommands;
import hearsay.ui.model.history.Playback;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.pulse.ShownMessages;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.SelectionState;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What stands out among the links. On request, that is the broadcast tree of the node whose +
/// button is hovered, or else of the last updated node. A crowd shows the links of one node and the
/// [NewsPath] to it, and gossip in rounds shows its calls.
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

  /// The node whose links stand out of a crowd; empty if there is none.
  private String singledOut = "";

  /// The [NewsPath] to that node; null if it has not been read.
  private @Nullable List<Link> newsPath;

  private boolean isNewsPathStale;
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

  /// Whether each message has a line from its sender, because the links do not show its way.
  boolean showsSenders(ClusterSnapshot snapshot, LinkFrame drawn, CardPlan plan) {
    return isCrowd(drawn, plan)
        && !plan.metrics().isOpened()
        && !snapshot.rounds().isOn()
        && !snapshot.isTraced()
        && !isShown(snapshot)
        && !presentation.hides(Concealed.STATE);
  }

  private static boolean isCrowd(LinkFrame drawn, CardPlan plan) {
    return plan.metrics().size() == CardSize.TINY || drawn.isCrowded();
  }

  /// Chooses the node whose links stand out, and returns whether that is another than before.
  boolean singleOut(String pointed, LinkFrame drawn, CardPlan plan) {
    var before = singledOut;
    var wanted = pointed.isEmpty() ? selectionState.selectedNodeProperty().get() : pointed;
    singledOut = isCrowd(drawn, plan) ? wanted : "";
    if (singledOut.equals(before)) {
      return false;
    }
    newsPath = null;
    return true;
  }

  /// The path by which the node that is singled out heard its latest news, as of the last
  /// [#update].
  List<Link> newsPath() {
    return newsPath == null ? List.of() : newsPath;
  }

  private void readNewsPath(ClusterSnapshot now) {
    var hasNews =
        now.node(singledOut).filter(it -> !it.isDown() && it.state().hasUpdate()).isPresent();
    if (!hasNews || now.isTraced() || presentation.hides(Concealed.STATE)) {
      newsPath = null;
    } else if (newsPath == null || isNewsPathStale) {
      newsPath = NewsPath.to(singledOut, timeline.journal(), now.position());
    }
    isNewsPathStale = false;
  }

  boolean needsRedraw(ShownMoment now, LinkFrame drawn) {
    var node = now.snapshot().nodes().get(singledOut);
    isNewsPathStale |= now.isJump() || !isAlike(node, now.before().nodes().get(singledOut));
    isStale |= isNewsPathStale;
    // A crowd opens many sockets, which mostly do not decide which links are drawn.
    var isFixed =
        drawn.isThinned()
            && (now.snapshot().rounds().isOn()
                || (singledOut.isEmpty() && !isShown(now.snapshot())));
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

  private static boolean isAlike(@Nullable NodeSnapshot one, @Nullable NodeSnapshot other) {
    return (one == null || other == null)
        ? Objects.equals(one, other)
        : (one.isDown() == other.isDown() && one.state().equals(other.state()));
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
    readNewsPath(now.snapshot());
    isStale = false;
    updatedAtNanos = now.wallNanos();
    return new LinkFrames.Emphasis(
        singledOut, paths, !hovered.isEmpty(), presentation.hides(Concealed.SETUP), newsPath());
  }

  boolean isShown(ClusterSnapshot snapshot) {
    return !snapshot.rounds().isOn() && selectionState.treeShownProperty().get();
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
