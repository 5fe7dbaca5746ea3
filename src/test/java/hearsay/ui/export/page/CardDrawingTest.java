package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.ShortNames;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Row;
import hearsay.ui.draw.Argb;
import hearsay.ui.graph.model.CardContent;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.Fill;
import hearsay.ui.graph.model.GossipRole;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CardDrawingTest {
  private static final double SMALLEST = 11;
  private static final Pattern TEXT = Pattern.compile("font-size=\"([\\d.]+)\">([^<]+)<");

  @ParameterizedTest
  @CsvSource({
    "SMALL, 160, 60, 1002 n1 2 + n2 1000",
    "SMALL, 160, 44, 1002 2 + 1000",
    "SMALL, 50, 60, 1002 n1 2 n2",
    "SMALL, 160, 28, 1002",
    "TINY, 40, 40, 1002",
    "TINY, 20, 20, ''"
  })
  void aSmallCardLeavesOutDetailInsteadOfShrinkingItsText(
      CardSize size, double width, double height, String expected) {
    var cells = List.of(new Cell("n1", "2", 0, 2), new Cell("n2", "1000", 1, 1000));
    var content = new CardContent(List.of(new Row(Kind.ENTRIES, "", "", cells)), null, "", 0, 0);
    var state =
        new CardState(
            "1002",
            "",
            content,
            Fill.BLANK,
            "",
            "",
            "",
            GossipRole.NONE,
            false,
            false,
            false,
            "",
            false);

    var face = drawing(size, width, height, List.of("n1")).face(state);

    assertThat(String.join(" ", texts(face))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"FULL, 160, 100", "SMALL, 110, 56"})
  void aVersionedCardShowsItsVersionOnce(CardSize size, double width, double height) {
    var row = new Row(Kind.VERSION, "version 4", "v4", List.of());
    var content = new CardContent(List.of(row), null, "", 0, 0);
    var state =
        new CardState(
            "7",
            "v4",
            content,
            Fill.BLANK,
            "",
            "",
            "",
            GossipRole.NONE,
            false,
            false,
            false,
            "",
            false);

    assertThat(texts(drawing(size, width, height, List.of("n1")).face(state)))
        .containsExactly("7", "v4");
  }

  @ParameterizedTest
  @CsvSource({"FULL, 300, 'New York,New York′,Oslo'", "SMALL, 80, 'NY,NY′,Oslo'"})
  void aNameIsWholeWhereThereIsRoomAndElseHasItsShortForm(
      CardSize size, double width, String expected) {
    var cells = List.of(new Cell("New York′", "2", 0, 2), new Cell("Oslo", "1", 1, 1));
    var content = new CardContent(List.of(new Row(Kind.ENTRIES, "", "", cells)), null, "", 0, 0);
    var state =
        new CardState(
            "3",
            "",
            content,
            Fill.BLANK,
            "",
            "",
            "",
            GossipRole.NONE,
            false,
            false,
            false,
            "",
            false);
    var drawing = drawing(size, width, 80, List.of("New York", "Oslo"));

    assertThat(Stream.of(drawing.name("New York", 0), drawing.face(state)))
        .flatMap(CardDrawingTest::texts)
        .containsSubsequence(expected.split(","));
  }

  @Test
  void aPhoneShowsTheNameOfEachOfFiveEntries() {
    var names = List.of("New York", "São Paulo", "Frankfurt", "Lisbon", "Oslo");
    var cells = names.stream().map(it -> new Cell(it, "1", 0, 1)).toList();
    var content = new CardContent(List.of(new Row(Kind.ENTRIES, "", "", cells)), null, "", 0, 0);
    var state =
        new CardState(
            "5",
            "",
            content,
            Fill.BLANK,
            "",
            "",
            "",
            GossipRole.NONE,
            false,
            false,
            false,
            "",
            false);

    assertThat(texts(drawing(CardSize.SMALL, 107, 60, names).face(state)))
        .containsSubsequence("NY", "SP", "Fra", "Lis", "Oslo");
  }

  @ParameterizedTest
  @CsvSource({"FULL, 160, 100", "SMALL, 110, 56", "SMALL, 70, 28", "TINY, 30, 30"})
  void anErasedDiskShowsOnceAtEverySize(CardSize size, double width, double height) {
    var none = new CardContent(List.of(), null, "", 0, 0);
    var state =
        new CardState(
            "",
            "",
            none,
            Fill.BLANK,
            "",
            "down",
            "",
            GossipRole.NONE,
            true,
            false,
            false,
            "disk erased",
            true);

    assertThat(texts(drawing(size, width, height, List.of("n1")).face(state)))
        .containsOnlyOnce("disk erased");
  }

  @ParameterizedTest
  @CsvSource({"FULL, 160, 100", "SMALL, 110, 56", "TINY, 12, 12"})
  void aCardHasTheColoursOfTheBandsThatItHolds(CardSize size, double width, double height) {
    var bands = List.of(new Fill.Band(0, Fill.FULL), new Fill.Band(1, 0), new Fill.Band(2, 3));
    var none = new CardContent(List.of(), null, "", 0, 0);
    var state =
        new CardState(
            "2",
            "",
            none,
            new Fill(bands, false),
            "",
            "",
            "",
            GossipRole.NONE,
            false,
            false,
            false,
            "",
            false);

    var svg = String.join("", drawing(size, width, height, List.of("n1")).face(state));

    assertThat(bands)
        .map(it -> Argb.css(PagePictures.PALETTE.band(it.colour())).toUpperCase(Locale.ROOT))
        .map(svg::contains)
        .containsExactly(true, false, true);
  }

  private static CardDrawing drawing(
      CardSize size, double width, double height, List<String> names) {
    var metrics = new CardMetrics(size, 12, CardFit.TIGHT, width, height);
    return new CardDrawing(
        new CardDrawing.Shape(metrics, false, SMALLEST), names, new ShortNames(names, List.of()));
  }

  /// Returns the texts of a picture, none of which may be too small.
  private static List<String> texts(List<String> svg) {
    var texts = TEXT.matcher(String.join("", svg)).results().toList();
    assertThat(texts).allMatch(it -> Double.parseDouble(it.group(1)) >= SMALLEST);
    return texts.stream().map(it -> it.group(2)).toList();
  }
}
