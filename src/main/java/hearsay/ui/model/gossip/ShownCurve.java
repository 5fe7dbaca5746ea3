package hearsay.ui.model.gossip;

import hearsay.base.text.Texts;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.snapshot.SpreadCurve;
import hearsay.journal.snapshot.SpreadCurve.Point;
import hearsay.journal.text.GossipText;
import java.util.ArrayList;
import java.util.List;

/// A [SpreadCurve] as a chart shows it.
///
/// @param points the moment of the update, and then one point for each round
/// @param modes the settings of those rounds in their order, at least one
/// @param side what tells it from the other curves, such as the heading of its side in a
///   comparison; empty if the modes say enough
public record ShownCurve(List<Point> points, List<GossipMode> modes, String side) {
  private static final Texts TEXTS = Texts.of(ShownCurve.class);

  public ShownCurve {
    points = List.copyOf(points);
    modes = List.copyOf(modes);
  }

  /// Leaves out the rounds that followed the end of the spread.
  ///
  /// @param next the mode of the next round, which names a curve that has had none
  public static ShownCurve of(SpreadCurve curve, GossipMode next) {
    var points = withoutLaterRounds(curve);
    var modes = new ArrayList<GossipMode>();
    for (var point : points.subList(1, points.size())) {
      if (modes.isEmpty() || !modes.getLast().equals(point.mode())) {
        modes.add(point.mode());
      }
    }
    return new ShownCurve(points, modes.isEmpty() ? List.of(next) : modes, "");
  }

  /// Rounds after the last node was reached count only while the same gossip is still trying. A
  /// setting that is chosen for the next update must not change the name or cost of this one.
  private static List<Point> withoutLaterRounds(SpreadCurve curve) {
    var points = List.copyOf(curve.points());
    int last = Math.max(curve.lastUsefulRound(), Math.min(1, curve.rounds()));
    while (last + 1 < points.size() && isStillTrying(points.get(last), points.get(last + 1))) {
      last++;
    }
    return points.subList(0, last + 1);
  }

  private static boolean isStillTrying(Point before, Point next) {
    return next.mode().equals(before.mode())
        && next.messages() > before.messages()
        && (next.mode().stops() || next.informed() < next.running());
  }

  ShownCurve onSide(String heading) {
    return new ShownCurve(points, modes, heading);
  }

  /// Returns the index of a style's colour. The tree has no curve, and shares that of push.
  public static int colour(GossipStyle style) {
    return switch (style) {
      case TREE, PUSH -> 0;
      case PULL -> 1;
      case PUSH_PULL -> 2;
    };
  }

  public int rounds() {
    return points.size() - 1;
  }

  /// Names the settings, as in "push, stop after 1, then pull".
  public String label() {
    var first = GossipText.of(modes.getFirst());
    var last = GossipText.of(modes.getLast());
    var settings =
        switch (modes.size()) {
          case 1 -> first;
          case 2 -> TEXTS.get("curve.then", first, last);
          default -> TEXTS.get("curve.finally", first, last);
        };
    return side.isEmpty() ? settings : side + " · " + settings;
  }

  /// States the nodes reached, the rounds and the messages.
  public String result() {
    var last = points.getLast();
    return TEXTS.get("curve.result", last.informed(), last.running(), rounds(), last.messages());
  }

  /// Describes every point, for a screen reader.
  public String description() {
    var counts = points.stream().map(it -> Integer.toString(it.informed())).toList();
    return TEXTS.get("curve.description", label(), result(), String.join(", ", counts));
  }
}
