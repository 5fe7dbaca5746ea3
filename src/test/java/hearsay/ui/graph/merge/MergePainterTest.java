package hearsay.ui.graph.merge;

import static hearsay.journal.merge.Merges.table;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.merge.Merges;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergePainterTest {
  private static final Pattern TEXT =
      Pattern.compile(
          "<text[^>]* x=\"([^\"]+)\" y=\"([^\"]+)\" font-size=\"([^\"]+)\"([^>]*)>([^<]*)<");

  /// A table at the heal, and once its result has arrived.
  private record Merge(MergeTable first, MergeTable last) {}

  private static List<Merge> merges() {
    var counters =
        Stream.of(
                Merges.healAll(Merges.diverged()),
                Merges.fourSides(),
                Merges.manyEntries(),
                Merges.versioned())
            .map(
                story -> {
                  var first = table(story).orElseThrow();
                  var nodes = List.copyOf(story.snapshot().nodes().keySet());
                  nodes.forEach(node -> story.tell(node, "n1"));
                  return new Merge(first, table(story.tell("n1", "n2")).orElseThrow());
                });
    var carts =
        Stream.of(Rule.LWW, Rule.SIBLINGS, Rule.OR_SET)
            .map(Merges::cart)
            .map(
                it ->
                    new Merge(
                        table(it.journal()).orElseThrow(),
                        table(it.play("n1>n2").journal()).orElseThrow()));
    return Stream.concat(counters, carts).toList();
  }

  @ParameterizedTest
  @CsvSource({"1366, 520", "683, 520", "1366, 260", "960, 330", "540, 400", "420, 560"})
  void everyTableKeepsItsHeightAndFitsAThirdOfTheStage(double width, double height) {
    var area = new Box(0, 0, width, height);
    for (var merge : merges()) {
      var reserved = MergePainter.height(merge.first(), area, 16);
      assertThat(reserved)
          .as(merge.last().text())
          .isPositive()
          .isLessThanOrEqualTo(height / 3)
          .isEqualTo(MergePainter.height(merge.last(), area, 16));
      var box = new Box(0, 0, width, reserved);
      var texts = texts(merge.last(), box);
      assertThat(texts)
          .map(it -> it.group(5))
          .contains(merge.last().result().value())
          .noneMatch(it -> it.endsWith("…"));
      var bounds = texts.stream().map(MergePainterTest::bounds).toList();
      assertThat(bounds)
          .as(merge.last().text())
          .allMatch(box::contains)
          .allMatch(one -> bounds.stream().filter(one::overlaps).count() == 1);
    }
  }

  @Test
  void aTableThatWouldBeTooSmallToReadTakesNoRoomAndDrawsNothing() {
    var table = table(Merges.fourSides()).orElseThrow();
    assertThat(MergePainter.height(table, new Box(0, 0, 1366, 120), 16)).isZero();
    assertThat(texts(table, new Box(0, 0, 1366, 0))).isEmpty();
  }

  @Test
  void aNoteWithoutRowsIsOneLegibleLine() {
    var table = MergeTable.ofNote("n2 crashed before the sides agreed");
    var box = new Box(0, 0, 683, MergePainter.height(table, new Box(0, 0, 683, 520), 16));
    assertThat(texts(table, box)).map(it -> it.group(5)).containsExactly(table.note());
    assertThat(texts(table, box))
        .map(MergePainterTest::bounds)
        .allMatch(it -> box.contains(it) && it.height() >= 20);
  }

  @Test
  void longTextIsCutOffWithinTheTable() {
    var text = "long text ".repeat(6);
    var cells =
        List.of(
            new MergeTable.Cell(text, MergeTable.Fate.OPEN),
            new MergeTable.Cell(text, MergeTable.Fate.OPEN));
    var row = new MergeTable.Row(text, 0, cells, "1");
    var table = new MergeTable(List.of(), List.of(row, row), row, "", "");
    var box = new Box(0, 0, 420, MergePainter.height(table, new Box(0, 0, 420, 560), 16));
    assertThat(texts(table, box))
        .isNotEmpty()
        .map(MergePainterTest::bounds)
        .allMatch(box::contains);
  }

  private static List<MatchResult> texts(MergeTable table, Box box) {
    var painter = new MergePainter(table, Palette.of(false));
    var svg = String.join("", SvgSurface.elements(surface -> painter.paint(surface, box)));
    return TEXT.matcher(svg).results().toList();
  }

  private static Box bounds(MatchResult text) {
    var size = Double.parseDouble(text.group(3));
    var width = TextWidth.of(text.group(5), size);
    var x = Double.parseDouble(text.group(1)) - (text.group(4).contains("middle") ? width / 2 : 0);
    return new Box(x, Double.parseDouble(text.group(2)) - 0.75 * size, width, size);
  }
}
