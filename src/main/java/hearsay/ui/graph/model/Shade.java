package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.snapshot.SpreadCurve;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.model.gossip.ShownCurve;

/// The colour that tells in which round a node heard an update. The earlier, the stronger.
///
/// @param round counted from the update, so it is 0 for the node that made it
/// @param style the gossip of that round
/// @param strength 1 for round 0, and closer to 0 with each round
public record Shade(int round, GossipStyle style, double strength) {
  private static final Texts ROUNDS = Texts.of(Shade.class, "rounds");

  /// Above this strength, text is more legible in the colour of a card than in ink.
  private static final double STRONG = 0.66;

  /// Returns the shade of a round on a curve that has a [SpreadCurve#lastUsefulRound]. Its strength
  /// depends only on the round and the size of the cluster, so that runs can be compared. It is one
  /// half after log₂ n rounds, which an update takes if it doubles its reach in each.
  public static Shade of(int round, SpreadCurve curve) {
    int nodes = Math.max(2, curve.points().getFirst().running());
    double lateness = round * Math.log(2) / Math.log(nodes);
    var style = curve.points().get(Math.clamp(round, 1, curve.rounds())).mode().style();
    return new Shade(round, style, 1 / (1 + lateness * lateness));
  }

  public int fill(Palette palette) {
    return palette.gossip(ShownCurve.colour(style), strength);
  }

  public int edge(Palette palette) {
    return palette.gossip(ShownCurve.colour(style));
  }

  /// Whether text on this shade needs [Palette#onNode].
  public boolean isStrong() {
    return strength > STRONG;
  }

  /// Returns an inline style with the colours that `cards.css` looks up.
  public String css() {
    return css("light", Palette.of(false))
        + css("dark", Palette.of(true))
        + (isStrong() ? "-hs-on-heard: -hs-on-node;" : "-hs-on-heard: -hs-ink;");
  }

  private String css(String theme, Palette palette) {
    return "-hs-heard-%1$s: %2$s; -hs-heard-edge-%1$s: %3$s; "
        .formatted(theme, Argb.css(fill(palette)), Argb.css(edge(palette)));
  }

  /// Names the round, as in "heard in round 3".
  public String text() {
    return ROUNDS.get("heard", round);
  }

  /// Names the round on the edge of a card, as in "round 3".
  public String shortText() {
    return ROUNDS.get("heard.short", round);
  }
}
