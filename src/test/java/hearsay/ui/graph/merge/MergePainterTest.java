package hearsay.ui.graph.merge;

import static hearsay.journal.merge.Merges.table;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.ShortNames;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.merge.MergeTable.Row;
import hearsay.journal.merge.Merges;
import hearsay.run.PlayedStory;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.geometry.Box;
import java.util.List;
import java.util.Optional;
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

  private static MergeTable merged(Story story) {
    return table(Merges.merged(story)).orElseThrow();
  }

  private static List<MergeTable> tables() {
    var counters =
        Stream.of(
                Merges.healAll(Merges.diverged()),
                Merges.fourSides(),
                Merges.manyEntries(),
                Merges.versioned(),
                Merges.tied(Rule.VERSIONED, 1),
                Merges.tied(Rule.VERSIONED, -1))
            .map(MergePainterTest::merged);
    var carts =
        Stream.of(Rule.LWW, Rule.SIBLINGS, Rule.OR_SET)
            .map(rule -> table(Merges.cart(rule).play("n1>n2").journal()).orElseThrow());
    return Stream.concat(counters, carts).toList();
  }

  @ParameterizedTest
  @CsvSource({"1366, 520", "683, 520", "1366, 260", "960, 330", "540, 400", "420, 560"})
  void everyTableFitsAThirdOfTheStage(double width, double height) {
    var area = new Box(0, 0, width, height);
    for (var table : tables()) {
      var reserved = MergePainter.height(table, area, 16);
      assertThat(reserved).as(table.text()).isPositive().isLessThanOrEqualTo(height / 3);
      var box = new Box(0, 0, width, reserved);
      var texts = texts(table, box);
      assertThat(texts)
          .map(it -> it.group(5))
          .containsAll(table.rows().stream().map(Row::value).filter(it -> !it.isEmpty()).toList())
          .noneMatch(it -> it.endsWith("…"));
      var bounds = texts.stream().map(MergePainterTest::bounds).toList();
      assertThat(bounds)
          .as(table.text())
          .allMatch(box::contains)
          .allMatch(one -> bounds.stream().filter(one::overlaps).count() == 1);
    }
  }

  @Test
  void theMergedValueStandsBelowNoValueOfASide() {
    var texts = texts(merged(Merges.healAll(Merges.diverged())), new Box(0, 0, 1366, 170));
    var sum = texts.stream().filter(it -> it.group(5).equals("4")).findFirst().orElseThrow();
    assertThat(texts).filteredOn(it -> bounds(it).right() > bounds(sum).x()).containsExactly(sum);
  }

  @Test
  void aTieTakesAsMuchHeightAsThePnCounterBesideIt() {
    var story = "nodes 5; manual off; split n1 n4 n5 | n2 n3; n5+1; n2+1; wait; heal all";
    var pn = table(PlayedStory.of(Rule.PN, story)).orElseThrow();
    var tie = table(PlayedStory.of(Rule.VERSIONED, story)).orElseThrow();
    assertThat(List.of(new Box(0, 0, 590, 500), new Box(0, 0, 683, 520), new Box(0, 0, 960, 780)))
        .allMatch(half -> MergePainter.height(pn, half, 16) == MergePainter.height(tie, half, 16));
  }

  @Test
  void aTableThatWouldBeTooSmallToReadTakesNoRoomAndDrawsNothing() {
    var table = merged(Merges.fourSides());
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

  @ParameterizedTest
  @CsvSource({"1366, New York, São Paulo", "420, NY, SP"})
  void columnsHaveShortNamesOnlyWhereWholeOnesWouldShrinkTheTable(
      double width, String one, String other) {
    var story = "names New_York São_Paulo; manual off; split n1 | n2; n1+1; n2+1; wait; heal all";
    var table = table(PlayedStory.of(Rule.PN, story)).orElseThrow();
    var box = new Box(0, 0, width, MergePainter.height(table, new Box(0, 0, width, 520), 16));
    assertThat(texts(table, box)).map(it -> it.group(5)).endsWith(one, other);
    assertThat(table.text()).contains("New York").doesNotContain("NY");
  }

  @Test
  void longTextIsCutOffWithinTheTable() {
    var text = "long text ".repeat(6);
    var cells =
        List.of(
            new MergeTable.Cell(text, MergeTable.Fate.OPEN),
            new MergeTable.Cell(text, MergeTable.Fate.OPEN));
    var row = new Row(text, "", 0, cells, "1");
    var table =
        new MergeTable(
            "", List.of(), List.of(row, row), Optional.empty(), text, "", ShortNames.NONE);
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
    var share = text.group(4).contains("middle") ? 0.5 : text.group(4).contains("\"end\"") ? 1 : 0;
    var x = Double.parseDouble(text.group(1)) - width * share;
    return new Box(x, Double.parseDouble(text.group(2)) - 0.75 * size, width, size);
  }
}
