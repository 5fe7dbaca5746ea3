package hearsay.ui.export.sheet;

import hearsay.base.text.Texts;
import hearsay.teach.practice.Exercise.Box;
import hearsay.teach.practice.Handout;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.spacetime.DiagramPainter;
import hearsay.ui.spacetime.OffscreenDiagramView;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramLabel;
import hearsay.ui.spacetime.layout.Labelling;
import java.util.List;
import java.util.function.DoubleUnaryOperator;

/// A problem's figure at its size on paper. The question and its solution are drawn from this one
/// layout. Lengths are in millimetres unless they belong to the frame.
///
/// @param scale the length of one of the frame's pixels
/// @param isSideways whether the problem is turned, and has a page of its own
record SheetFigure(DiagramFrame frame, double scale, boolean isSideways) {
  private static final Texts TEXTS = Texts.of(SheetFigure.class);

  /// What both A4 and Letter have within their margins.
  static final int PAGE_WIDTH = 185;

  static final int PAGE_HEIGHT = 254;

  /// The height of the sheet's title and the line for a name.
  static final int HEADER = 10;

  static final double POINT = 25.4 / 72;

  /// Font sizes: the least, the least for which a problem shares a page or stays upright, and the
  /// greatest.
  private static final double READABLE = 8.05 * POINT; // browsers round sizes down

  private static final double COMFORTABLE = 8.5 * POINT;
  private static final double LARGEST = 11 * POINT;

  /// The most height that a figure gains from spare room, relative to what it needs.
  private static final double MAX_STRETCH = 0.6;

  /// Gives a problem its share of a page if that is enough, or else a whole one.
  ///
  /// @param textHeight gives the height of the problem's text for a width
  static SheetFigure of(Handout handout, int perPage, DoubleUnaryOperator textHeight) {
    var figure = of(handout, perPage, textHeight, Labelling.Medium.SHEET);
    return figure.smallestFont() >= READABLE
        ? figure
        : of(handout, perPage, textHeight, Labelling.Medium.CROWDED_SHEET);
  }

  private static SheetFigure of(
      Handout handout, int perPage, DoubleUnaryOperator textHeight, Labelling.Medium medium) {
    var labels = new Labelling(handout.exercise().labels(), true, medium, true);
    var least = OffscreenDiagramView.whole(handout.recording(), labels, 0, 0);
    var text = textHeight.applyAsDouble(PAGE_WIDTH);
    var room = new Room(PAGE_WIDTH, (PAGE_HEIGHT - HEADER) / (double) perPage - text);
    for (var larger :
        List.of(
            new Room(PAGE_WIDTH, PAGE_HEIGHT - HEADER - text),
            new Room(PAGE_HEIGHT, PAGE_WIDTH - HEADER - textHeight.applyAsDouble(PAGE_HEIGHT)))) {
      if (room.fontSize(least) < Math.min(COMFORTABLE, larger.fontSize(least))) {
        room = larger;
      }
    }
    var font = Math.min(LARGEST, room.fontSize(least));
    var needed = OffscreenDiagramView.content(least).getHeight() / least.plot().em();
    var spare = Math.min(room.height / font - needed, MAX_STRETCH * needed);
    var ems = least.plot().height() / least.plot().em() + spare;
    var em = OffscreenDiagramView.LARGEST_EM;
    var frame =
        OffscreenDiagramView.whole(
            handout.recording(),
            labels,
            Math.ceil(room.width / font * em) + 1,
            Math.ceil(ems * em) + 1);
    return new SheetFigure(frame, room.scale(frame), room.width > PAGE_WIDTH);
  }

  private record Room(double width, double height) {
    double scale(DiagramFrame frame) {
      var content = OffscreenDiagramView.content(frame);
      return Math.min(width / content.getWidth(), height / content.getHeight());
    }

    double fontSize(DiagramFrame frame) {
      return scale(frame) * frame.plot().em();
    }
  }

  private double smallestFont() {
    return scale * frame.labels().stream().mapToDouble(DiagramLabel::size).min().orElse(0);
  }

  double width() {
    return scale * frame.plot().width();
  }

  /// Returns what a teacher must know before printing; empty if all is well.
  String warning() {
    var smallest = smallestFont();
    return smallest < READABLE
        ? TEXTS.get("small", Math.floor(10 * smallest / POINT - 0.5) / 10)
        : OffscreenDiagramView.flaw(frame);
  }

  /// Draws an `svg` element in which these boxes have their answers. JavaFX thread only.
  String svg(List<Box> filled) {
    var content = OffscreenDiagramView.content(frame);
    var svg =
        new SvgSurface(
            content.getWidth(), content.getHeight(), Texts.of(DiagramPainter.class).get("picture"));
    var colors = Palette.of(false);
    svg.translated(
        0,
        -content.getMinY(),
        () -> {
          DiagramPainter.paint(svg, frame, colors);
          filled.forEach(box -> fill(svg, box, colors.ink()));
        });
    var document = svg.document();
    return document.substring(document.indexOf("<svg"));
  }

  private void fill(Surface surface, Box box, int color) {
    var place = frame.boxes().get(box.key());
    if (place == null) {
      return; // the warning says that labels are missing
    }
    var size = place.size();
    var lines = DiagramLabel.wrapped(box.answer().label(), place.width() / size - 0.7);
    for (int i = 0; i < lines.size(); i++) {
      var y =
          place.centre().y()
              + (0.36 + (i - (lines.size() - 1) / 2.0) * DiagramLabel.LINE_EM) * size;
      surface.text(lines.get(i), place.centre().x(), y, Surface.Anchor.MIDDLE, size, true, color);
    }
  }
}
