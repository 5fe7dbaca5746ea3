package hearsay.ui.model.gossip;

import hearsay.base.text.Texts;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.snapshot.SpreadCurve;
import hearsay.journal.snapshot.SpreadCurve.Point;
import hearsay.journal.text.GossipText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A [SpreadCurve] as a chart shows it.
///
/// @param points the moment of the update, and then one point for each round
/// @param modes the settings of those rounds in their order, at least one
/// @param side the heading of its side in a comparison; empty if the modes say enough
public record ShownCurve(List<Point> points, List<GossipMode> modes, String side) {
  private static final Texts TEXTS = Texts.of(ShownCurve.class);

  static final int MAX_CURVES = 4;

  public ShownCurve {
    points = List.copyOf(points);
    modes = List.copyOf(modes);
  }

  /// Returns the curves of a moment, oldest first.
  public static List<ShownCurve> allOf(GossipRounds rounds) {
    return rounds.curves().stream().map(curve -> of(curve, rounds.mode())).toList();
  }

  /// Returns the latest curves of earlier scenes and of the moment shown, oldest first.
  public static List<ShownCurve> latest(Stream<GossipRounds> earlier, GossipRounds now) {
    var played = earlier.flatMap(it -> allOf(it).stream()).filter(it -> it.rounds() > 0);
    var all = Stream.concat(played, allOf(now).stream()).toList();
    // A scene that is played again has the same seed, and so repeats its curve.
    return all.reversed().stream().distinct().limit(MAX_CURVES).toList().reversed();
  }

  /// @param next the mode of the next round, which names a curve that has had none
  static ShownCurve of(SpreadCurve curve, GossipMode next) {
    var points = withoutLaterRounds(List.copyOf(curve.points()));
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
  private static List<Point> withoutLaterRounds(List<Point> points) {
    int last = points.size() - 1;
    while (last > 1 && points.get(last).informed() <= points.get(last - 1).informed()) {
      last--;
    }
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
