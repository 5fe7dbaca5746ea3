package hearsay.ui.graph;

import hearsay.journal.event.Link;
import hearsay.journal.merge.ShownSides;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Lag;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.graph.discovery.Registrations;
import hearsay.ui.graph.flight.GraphPainter;
import hearsay.ui.graph.flight.HighlightPainter;
import hearsay.ui.graph.group.SidesPainter;
import hearsay.ui.graph.group.SidesPicture;
import hearsay.ui.graph.link.CallPainter;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.link.LinkPainter;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The static layer behind the messages: the sides of a partition, links, the paths of updates, the
/// calls of a gossip round, and a newcomer's line to the discovery server. JavaFX thread only.
final class LinkLayer {
  /// The opacity of a round's calls while the path to a node is shown.
  private static final double BEHIND_PATH = 0.3;

  private final PixelLayer pixels;
  private final BroadcastTreeDisplay treeDisplay;
  private CardPlan plan = CardPlan.EMPTY;
  private Set<Link> pairs = Set.of();
  private LinkFrame frame = LinkFrame.EMPTY;
  private SidesPicture sides = SidesPicture.NONE;
  private @Nullable PendingRedraw pending;
  private @Nullable LinkFrame prepared;

  private record PendingRedraw(ClusterSnapshot snapshot, LinkFrames.Emphasis emphasis) {}

  LinkLayer(PixelLayer pixels, BroadcastTreeDisplay treeDisplay) {
    this.pixels = pixels;
    this.treeDisplay = treeDisplay;
  }

  void plan(ClusterSnapshot snapshot, CardPlan plan) {
    this.plan = plan;
    pairs = LinkFrames.pairs(snapshot, plan);
  }

  /// The links as they were last drawn.
  LinkFrame frame() {
    return frame;
  }

  SidesPicture sides() {
    return sides;
  }

  /// Describes the sides again, and returns whether they need to be drawn.
  boolean updateSides(ShownSides shown, Lag lag) {
    var before = sides;
    sides = SidesPicture.of(shown, plan, frame, lag);
    return !sides.equals(before);
  }

  /// Performs the next step of a pending redraw and returns whether it is time to call [#update].
  /// To keep animation smooth, a large cluster's broadcast tree, lines and pixels are computed in
  /// three separate JavaFX pulses.
  boolean isDue(ShownMoment now) {
    var hasChanged = treeDisplay.needsRedraw(now, frame);
    if (hasChanged && (now.isJump() || !now.isLive() || !frame.isThinned())) {
      invalidate();
      return true;
    }
    if (pending == null) {
      pending = hasChanged ? new PendingRedraw(now.snapshot(), treeDisplay.update(now)) : null;
    } else if (prepared == null) {
      prepared = frame(pending);
    } else {
      return true;
    }
    return false;
  }

  void invalidate() {
    pending = null;
    prepared = null;
  }

  private LinkFrame frame(PendingRedraw seen) {
    return LinkFrames.of(seen.snapshot(), pairs, plan, seen.emphasis());
  }

  /// Recomputes the links, reusing any work done by `isDue`.
  void update(ShownMoment now) {
    frame =
        prepared == null
            ? frame(new PendingRedraw(now.snapshot(), treeDisplay.update(now)))
            : prepared;
    invalidate();
  }

  /// Draws the links and calls if their appearance has changed.
  void draw(
      ShownMoment now,
      Palette palette,
      boolean isProjector,
      MergeLayer.Picture merge,
      Registrations registrations) {
    var arrows = treeDisplay.calls(now.snapshot());
    var calls = new CallPainter(palette, plan, arrows, frame.marks().keySet());
    // Hundreds of wide links would hide the nodes.
    var isWide = isProjector && !frame.isThinned();
    var painter = new LinkPainter(palette, GraphPainter.linkEm(plan.metrics()), isWide);
    var path = treeDisplay.newsPath();
    pixels.drawBase(
        List.of(frame.drawn(), isWide, palette, plan, arrows, sides, merge, registrations, path),
        surface -> {
          new SidesPainter(palette, sides).paint(surface);
          merge.paint(surface);
          painter.paintLines(surface, frame, now.snapshot().names());
          registrations.paint(surface, palette);
          surface.faded(
              path.isEmpty() ? 1 : BEHIND_PATH, () -> calls.paint(surface, now.snapshot().names()));
          new HighlightPainter(palette, plan).paintPath(surface, path);
          painter.paintMarks(surface, frame, plan.boxes().values());
        });
  }
}
