package hearsay.ui.graph.legend;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Message;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import hearsay.journal.landing.SlotComparison;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.flight.BadgePainter;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.graph.flight.MessagePainter;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.link.LinkDegradation;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.link.LinkPainter;
import hearsay.ui.graph.link.LinkState;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.Fill;
import hearsay.ui.graph.model.Fill.Band;
import hearsay.ui.graph.model.LinkWeight;
import hearsay.ui.graph.style.LossSign;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.layout.Pane;

/// A symbol used in the graph. Each has an explanation and a sample that the graph's painters draw.
public enum GraphSymbol {
  FILL,
  STATE,
  ITEM,
  TIMESTAMP,
  DOT,
  VECTOR,
  PRINTED,
  LETTER,
  WRONG,
  CHANGED,
  RESTARTED,
  UNCONFIRMED,
  DELIVERED,
  BUFFERED,
  OPERATION,
  DELTA,
  PAIR,
  CART,
  WHOLE,
  REPAIR,
  BAR,
  OLD,
  COMPARED,
  NEWS,
  REQUEST,
  REPLY,
  LOST,
  CUT,
  ONE_WAY,
  SIDES,
  DOWN,
  LOSSY,
  TREE,
  ENCRYPTED;

  private static final Texts TEXTS = Texts.of(GraphSymbol.class, "symbols");

  private static final Link LINK = new Link("a", "b");

  /// The position of the sample dot along its link, in percent.
  private static final long DOT_AT = 62;

  /// Whether the symbol can appear in a cluster with the given rule's data type.
  public boolean isUsedUnder(Rule rule) {
    var own =
        switch (rule.type()) {
          case PN ->
              rule.isOperationBased()
                  ? Set.of(STATE, CHANGED, RESTARTED, DELIVERED, BUFFERED, OPERATION)
                  : Set.of(
                      STATE,
                      CHANGED,
                      RESTARTED,
                      UNCONFIRMED,
                      DELTA,
                      REPAIR,
                      BAR,
                      COMPARED,
                      REQUEST,
                      REPLY,
                      TREE);
          case VERSIONED -> Set.of(PAIR, COMPARED);
          case CART ->
              rule.isCustom()
                  ? Set.of(ITEM, PRINTED, LETTER, WRONG, CART)
                  : Set.of(ITEM, TIMESTAMP, DOT, VECTOR, RESTARTED, CART);
          case CUSTOM_COUNTER -> Set.of(PRINTED, LETTER, WRONG, WHOLE);
        };
    return own.contains(this)
        || Set.of(FILL, OLD, NEWS, LOST, CUT, ONE_WAY, SIDES, DOWN, LOSSY, ENCRYPTED)
            .contains(this);
  }

  public String meaning() {
    return TEXTS.get("sign." + name().toLowerCase(Locale.ROOT));
  }

  /// Draws a sample for the font size `em`, with `scale` physical pixels per logical pixel.
  public Node sample(double em, boolean isDark, double scale) {
    double width = Math.round(5 * em);
    double height =
        Math.round((Set.of(DELTA, PAIR, REPAIR, REPLY, CHANGED).contains(this) ? 2.5 : 1.9) * em);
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
    var dots = new MessagePainter(palette, 0.8 * em);
    var badges = new BadgePainter(palette, 0.9 * em);
    var middle = segment.at(0.5);
    switch (this) {
      case STATE, VECTOR, CHANGED, RESTARTED, UNCONFIRMED ->
          paintEntry(surface, palette, middle, em);
      case ITEM -> {
        surface.box(middle.x(), middle.y(), 2.3 * em, 0.8 * em, 0.4 * em, 2, palette.ink());
        paintWord(surface, CartNames.item(Item.MILK), middle, em, palette.ink());
      }
      case TIMESTAMP -> paintWord(surface, CartNames.time(9_250), middle, em, palette.ink());
      case DOT -> paintWord(surface, "n1·2", middle, em, palette.node(0));
      case DELIVERED -> paintWord(surface, "(1, 1, 0)", middle, em, palette.ink());
      case BUFFERED -> paintWord(surface, "m2 +1", middle, em, palette.node(0));
      case PRINTED -> paintWord(surface, "{…}", middle, em, palette.ink());
      case LETTER -> {
        surface.box(middle.x(), middle.y(), 0.7 * em, 0.85 * em, 0.3 * em, 0, palette.ink());
        paintWord(surface, "α", middle, em, palette.surface());
      }
      case WRONG ->
          surface.box(middle.x(), middle.y(), 1.4 * em, 0.8 * em, 0.4 * em, 2, palette.cut());
      case FILL -> {
        var card = Box.around(middle, 4 * em, 1.7 * em).snapped();
        card.draw(surface, 0.35 * em, 0, palette.link());
        card.grown(-CardMetrics.OUTLINE).draw(surface, 0.25 * em, 0, palette.surface());
        var bands = List.of(new Band(0, Fill.FULL), new Band(1, Fill.FULL / 2), new Band(2, 0));
        new Fill(bands, false).paint(surface, palette, card, 0.35 * em);
      }
      case OPERATION, DELTA, PAIR, CART, WHOLE, REPAIR, BAR, REQUEST, REPLY -> {
        paintLink(surface, palette, segment, em);
        var bounds = badges.bounds(content(), middle);
        badges.paint(surface, content(), bounds);
        badges.paintArrowhead(surface, bounds, segment);
      }
      case SIDES -> paintSides(surface, palette, middle, em);
      case COMPARED -> paintWord(surface, "3 > 1", middle, em, palette.node(0));
      case NEWS, OLD -> {
        paintLink(surface, palette, segment, em);
        dots.paint(surface, dot(segment), this == NEWS, DOT_AT);
      }
      case LOST -> {
        paintLink(surface, palette, segment, em);
        LossSign.paint(surface, palette, middle, dots.radius(), 0);
      }
      case CUT, ONE_WAY, DOWN, LOSSY, TREE, ENCRYPTED -> paintLink(surface, palette, segment, em);
    }
  }

  private void paintLink(Surface surface, Palette palette, Segment segment, double em) {
    Map<Link, Box> marks =
        this == CUT ? Map.of(LINK, Box.around(segment.at(0.5), 1.4 * em, 1.4 * em)) : Map.of();
    new LinkPainter(palette, em)
        .paint(surface, new LinkFrame(List.of(line(segment)), Set.of(), Set.of(), marks));
  }

  private static void paintWord(Surface surface, String word, Point at, double em, int argb) {
    surface.centred(word, at.x(), at.y(), em, true, argb);
  }

  private static void paintSides(Surface surface, Palette palette, Point at, double em) {
    for (var side = 0; side < 2; side++) {
      var x = at.x() + (side == 0 ? -1.6 : 1.6) * em;
      surface.box(x, at.y(), 0.85 * em, 0.9 * em, 0.3 * em, 0, palette.diagramPartition());
      paintWord(surface, Group.letter(side), new Point(x, at.y()), em, palette.ink());
    }
    LinkPainter.paintMark(surface, palette, Box.around(at, em, em));
  }

  private void paintEntry(Surface surface, Palette palette, Point at, double em) {
    if (this == UNCONFIRMED) {
      Box.around(at, 2.2 * em, 1.7 * em).dashes(surface, 1.5, 3, 3, palette.node(0));
    } else {
      surface.box(at.x(), at.y(), 1.1 * em, 0.92 * em, 0.3 * em, 0, palette.node(0));
    }
    if (this == CHANGED) {
      surface.box(at.x(), at.y(), 1.3 * em, 1.12 * em, 0.5 * em, 0.15 * em, palette.ink());
    }
    var label = this == RESTARTED ? "n1′" : "n1";
    var figure = this == STATE ? "3−1" : "3";
    var ink = this == UNCONFIRMED ? palette.node(0) : palette.onNode();
    surface.text(label, at.x(), at.y() - 0.2 * em, Surface.Anchor.MIDDLE, 0.7 * em, false, ink);
    surface.text(figure, at.x(), at.y() + 0.7 * em, Surface.Anchor.MIDDLE, 0.9 * em, true, ink);
  }

  private LinkLine line(Segment segment) {
    var forward = this == CUT ? LinkState.SEVERED : this == DOWN ? LinkState.DOWN : LinkState.OPEN;
    return new LinkLine(
        LINK,
        new Route(segment),
        forward,
        this == ONE_WAY ? LinkState.SEVERED : forward,
        this == TREE ? LinkWeight.TREE : LinkWeight.EAGER,
        new LinkDegradation(this == LOSSY ? 0.3 : 0, 0, "", LinkDegradation.Directions.BOTH),
        this == ENCRYPTED);
  }

  private MessageContent content() {
    if (this == REQUEST || this == REPLY) {
      return MessageContent.of(
          this == REPLY ? new Message.WriteAck(0) : new Message.Read(0, PnCounter.empty()),
          Replicas.of(ClusterSnapshot.EMPTY),
          1);
    }
    if (this == OPERATION) {
      return new MessageContent(List.of(new Cell("", "+1", 0, 1)), MessageContent.Form.LINES);
    }
    if (this == CART || this == WHOLE) {
      var value = new Cell("", this == CART ? CartNames.item(Item.MILK) : "3", Cell.NEUTRAL, 1);
      return new MessageContent(List.of(value), MessageContent.Form.LINES);
    }
    var cells =
        this == PAIR
            ? List.of(SlotComparison.cell(new VersionedCounter(4, 2)))
            : List.of(
                new Cell("n1", "3", 0, 3), new Cell("n2", "1", 1, 1), new Cell("n3", "2", 2, 2));
    return new MessageContent(
        this == BAR ? cells : cells.subList(0, this == REPAIR ? 2 : 1),
        this == BAR ? MessageContent.Form.BAR : MessageContent.Form.GRID);
  }

  private FlightTable dot(Segment segment) {
    var frame = new FrameKey(0, 0, 0);
    return new FlightTable(
        List.of(
            new FlightTable.Dot(
                LINK, 1, this == NEWS, 0, false, new Route(segment), 0, 100, frame, 0, null)));
  }
}
