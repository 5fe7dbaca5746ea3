package hearsay.ui.spacetime.layout;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.EVENTS;
import static hearsay.base.text.Wording.SPACETIME;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.RowOrder;
import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.spacetime.DiagramLoad;
import hearsay.ui.spacetime.DiagramPainter;
import hearsay.ui.spacetime.OffscreenDiagramView;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiagramSvgTest {
  /// Opening, closing or empty tags, whose attributes are quoted and hold no "<".
  private static final Pattern TAG =
      Pattern.compile("<(/?)([a-z]+)((?: [a-zA-Z0-9:-]+=\"[^\"<]*\")*)(/?)>");

  private static String svg(int nodes, int entries) {
    return svg(nodes, entries, OffscreenDiagramView.DisplayOptions.DEFAULT);
  }

  private static String svg(int nodes, int entries, OffscreenDiagramView.DisplayOptions look) {
    var load = new DiagramLoad(nodes, 100_000, 1);
    load.goOn(entries, entries * 1_000_000L);
    var end = load.journal().end();
    var svg = new SvgSurface(1_280, 250, "");
    DiagramPainter.paint(
        svg,
        new OffscreenDiagramView(
                load.journal(),
                RowOrder.DEFAULT,
                List.of(new Bookmark(end / 2, "look here")),
                0,
                end,
                look,
                false,
                1_280,
                250)
            .frame(end),
        Palette.of(false));
    return svg.document();
  }

  @Test
  void theAxisCountsFromTheStartOfTheRunThoughThatIsForgotten() {
    var load = new DiagramLoad(5, 100_000, 1);
    load.goOn(200, 200_000_000L);
    var whole = load.journal();
    var rest =
        Journal.recorded(
            whole.snapshotAt(50), whole.read(50, 1_000), whole.originMillis() - 7 * 60_000);
    var picture =
        new OffscreenDiagramView(
            rest,
            RowOrder.DEFAULT,
            List.of(),
            50,
            rest.end(),
            OffscreenDiagramView.DisplayOptions.DEFAULT,
            false,
            900,
            250);
    var svg = new SvgSurface(900, 250, "");

    DiagramPainter.paint(svg, picture.frame(rest.end()), Palette.of(false));

    assertThat(svg.document()).containsPattern(SPACETIME.pattern("from", "7:00" + ANY));
  }

  @Test
  void theCursorIsBrokenOffWhereItWouldCrossOutAWord() {
    var load = new DiagramLoad(5, 100_000, 1);
    load.goOn(20, 20_000_000L);
    var end = load.journal().end();
    var look = OffscreenDiagramView.DisplayOptions.DEFAULT;
    var all =
        new OffscreenDiagramView(
                load.journal(), RowOrder.DEFAULT, List.of(), 0, end, look, false, 900, 250)
            .frame(end);

    assertThat(rectangles(all, 500, 510)).isEqualTo(rectangles(all, 500, 700) + 1);
  }

  /// How many are drawn of a picture that has nothing but a cursor and a word.
  private static int rectangles(DiagramFrame like, double cursorX, double wordX) {
    var word =
        new DiagramLabel(
            wordX,
            120,
            Surface.Anchor.MIDDLE,
            EVENTS.text("mark.crashed"),
            DiagramLabel.Role.CUT,
            12,
            false);
    var frame =
        new DiagramFrame(
            like.plot(),
            like.lanes(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            null,
            List.of(),
            List.of(),
            cursorX,
            Double.NaN,
            null,
            List.of(word),
            List.of(),
            List.of(),
            Map.of());
    var svg = new SvgSurface(900, 250, "");
    DiagramPainter.paint(svg, frame, Palette.of(false));
    return svg.document().split("<rect", -1).length;
  }

  @Test
  void framesWithoutNewsAreDrawnWhereTheyAreWanted() {
    var all =
        new OffscreenDiagramView.DisplayOptions(
            Axis.TIME, FrameFilter.ALL, Measure.NONE, Labelling.NONE);

    var updates =
        new OffscreenDiagramView.DisplayOptions(
            Axis.TIME, FrameFilter.UPDATES, Measure.NONE, Labelling.NONE);

    assertThat(svg(5, 200, all).length()).isGreaterThan(svg(5, 200, updates).length());
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 12, 100})
  void theFileIsWellFormedAndWithoutScripts(int nodes) {
    var text = svg(nodes, 800);

    assertThat(text).startsWith("<?xml version=\"1.0\"").doesNotContain("<script");
    var body = text.substring(text.indexOf("?>") + 2);
    var open = new ArrayDeque<String>();
    var tags = TAG.matcher(body);
    while (tags.find()) {
      if (!tags.group(1).isEmpty()) {
        assertThat(open.pop()).isEqualTo(tags.group(2));
      } else if (tags.group(4).isEmpty()) {
        open.push(tags.group(2));
      }
    }
    assertThat(open).isEmpty();
    assertThat(TAG.matcher(body).replaceAll("")).doesNotContain("<", ">");
    assertThat(text).doesNotContain("NaN", "Infinity");
  }

  @Test
  void everyNodeIsNamed() {
    assertThat(svg(5, 300)).contains(">n1<", ">n5<", "+1");
  }

  @Test
  void whatSomebodyNotedIsInThePicture() {
    assertThat(svg(5, 300)).contains("look here");
  }

  @Test
  void aPictureHasTheLinesOfAllNodesAsNobodyCanScrollIt() {
    var load = new DiagramLoad(61, 100_000, 1);
    load.goOn(200, 200_000_000L);
    var end = load.journal().end();
    var look = OffscreenDiagramView.DisplayOptions.DEFAULT;

    var frame =
        new OffscreenDiagramView(
                load.journal(), RowOrder.DEFAULT, List.of(), 0, end, look, false, 1_280, 720)
            .frame(end);

    assertThat(frame.lanes().isVisible(60)).isTrue();
  }
}
