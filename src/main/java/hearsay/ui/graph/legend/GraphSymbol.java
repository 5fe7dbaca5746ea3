package hearsay.ui.graph.legend;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CounterRule;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.flight.MessagePainter;
import hearsay.ui.graph.flight.MessageShape;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.link.LinkDegradation;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.link.LinkPainter;
import hearsay.ui.graph.link.LinkState;
import hearsay.ui.graph.model.LinkWeight;
import hearsay.ui.graph.style.LossSign;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.layout.Pane;

/// A symbol used in the graph. Each has an explanation and a sample that the graph's painters draw.
public enum GraphSymbol {
  NEWS,
  REPAIR,
  QUESTION,
  OLD,
  LOST,
  CUT,
  ONE_WAY,
  STATE;

  private static final Texts TEXTS = Texts.of(GraphSymbol.class);

  private static final Link LINK = new Link("a", "b");

  /// The position of the sample dot along its link, in percent.
  private static final long DOT_AT = 62;

  /// Whether the symbol can appear in a cluster with the given counter type.
  public boolean isUsedUnder(CounterRule rule) {
    return this != REPAIR || rule == CounterRule.PN;
  }

  public String meaning() {
    return TEXTS.get("sign." + name().toLowerCase(Locale.ROOT));
  }

  /// Draws a sample for the font size `em`, with `scale` physical pixels per logical pixel.
  public Node sample(double em, boolean isDark, double scale) {
    double width = Math.round(4.6 * em);
    double height = Math.round(1.9 * em);
    var layer = new PixelLayer();
    layer.fit(width, height, scale);
    layer.drawBase(surface -> paint(surface, Palette.of(isDark), width, height, em));
    layer.draw(surface -> {});
    var sample = new Pane(layer);
    sample.setMinSize(width, height);
    sample.setMaxSize(width, height);
    return sample;
  }

  private void paint(Surface surface, Palette palette, double width, double height, double em) {
    var segment = new Segment(new Point(1, height / 2), new Point(width - 1, height / 2));
    var forward = this == CUT ? LinkState.SEVERED : LinkState.OPEN;
    var backward = this == ONE_WAY ? LinkState.SEVERED : forward;
    var line =
        new LinkLine(LINK, segment, forward, backward, LinkWeight.EAGER, LinkDegradation.NONE);
    new LinkPainter(palette, em)
        .paint(surface, new LinkFrame(List.of(line), Set.of(), List.of(), Set.of()));
    var dots = new MessagePainter(palette, 0.8 * em, false);
    switch (this) {
      case NEWS, OLD -> dots.paint(surface, dot(segment, MessageShape.DELTA), DOT_AT);
      case REPAIR -> dots.paint(surface, dot(segment, MessageShape.STATE), DOT_AT);
      case QUESTION -> dots.paint(surface, dot(segment, MessageShape.DIGEST), DOT_AT);
      case LOST -> LossSign.paint(surface, palette, segment.at(0.5), dots.radius(), 0);
      case CUT, ONE_WAY, STATE -> {}
    }
  }

  private FlightTable dot(Segment segment, MessageShape kind) {
    var hasNewState = this == NEWS || this == REPAIR;
    var frame = new FrameKey(0, 0, 0);
    return new FlightTable(
        List.of(new FlightTable.Dot(LINK, kind, 1, hasNewState, false, segment, 0, 100, frame, 0)));
  }
}
