package hearsay.ui.graph.discovery;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.style.LossSign;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The lines between the discovery server and the nodes that wait for their peer lists. Equal
/// values draw the same picture.
///
/// @param em the font size of the label
public record Registrations(List<Call> calls, Box server, double em) {
  public static final Registrations NONE = new Registrations(List.of(), new Box(0, 0, 0, 0), 0);

  private static final Texts TEXTS = Texts.of(Registrations.class);

  /// The most lines. Only the newest node's has a label.
  private static final int MAX_CALLS = 5;

  enum Phase {
    ASKING,
    ANSWERED,
    REFUSED
  }

  /// @param line from the node to the server
  record Call(Segment line, Phase phase, String label) {}

  /// Returns the lines that lead up to the server's panel, whose place is `server`.
  ///
  /// @param cards gives a node's card, or null if it has none
  public static Registrations of(
      ClusterSnapshot now, Function<String, @Nullable Box> cards, Box server, double em) {
    var calls =
        now.awaitingPeers().reversed().stream()
            .flatMap(node ->
                Stream.ofNullable(cards.apply(node)).map(card -> call(now, node, card, server)))
            .limit(MAX_CALLS)
            .toList();
    return calls.isEmpty() ? NONE : new Registrations(calls, server, em);
  }

  private static Call call(ClusterSnapshot now, String node, Box card, Box server) {
    // The line leaves the card beside its badge.
    double inset = server.width() / 20;
    double x =
        Math.clamp(card.right() - card.width() / 8, server.x() + inset, server.right() - inset);
    var end = new Point(x, server.bottom());
    boolean isBelow = card.x() < x && x < card.right();
    var line = new Segment(isBelow ? new Point(x, card.y()) : card.exitToward(end), end);
    var discovery = now.environment().discovery();
    if (discovery == null || now.isDiscoveryDown()) {
      return new Call(line, Phase.REFUSED, TEXTS.get("server.silent"));
    }
    return discovery.registeredNodes().contains(node)
        ? new Call(line, Phase.ANSWERED, TEXTS.get("server.answer"))
        : new Call(line, Phase.ASKING, "POST /register");
  }

  public void paint(Surface surface, Palette palette) {
    for (var call : calls) {
      var line = call.phase() == Phase.ANSWERED ? call.line().reversed() : call.line();
      if (line.length() < 2 * em) {
        continue;
      }
      var neck = line.at(1 - 0.8 * em / line.length());
      var shaft = new Segment(line.start(), neck);
      if (call.phase() == Phase.REFUSED) {
        shaft.dashes(surface, 0.16 * em, 0.5 * em, 0.35 * em, palette.cut());
        LossSign.paint(surface, palette, neck, 0.6 * em, 0);
      } else {
        shaft.draw(surface, 0.18 * em, palette.good());
        new Segment(neck, line.end()).arrowhead(surface, 0.5 * em, palette.good());
      }
    }
    calls.stream().findFirst().ifPresent(call -> label(surface, palette, call));
  }

  private void label(Surface surface, Palette palette, Call call) {
    var line = call.line();
    var at = line.at(Math.max(0.6, 1 - 2 * em / Math.max(1, line.length())));
    double half = TextWidth.of(call.label(), em) / 2 + 0.4 * em;
    double x = Math.min(at.x() - half - 0.7 * em, server.right() - half);
    int colour = call.phase() == Phase.REFUSED ? palette.cutText() : palette.good();
    double y = Math.max(at.y(), server.bottom() + 0.9 * em);
    surface.box(x, y, half, 0.75 * em, 0.3 * em, 0, colour);
    surface.centred(call.label(), x, y, em, true, palette.onNode());
  }
}
