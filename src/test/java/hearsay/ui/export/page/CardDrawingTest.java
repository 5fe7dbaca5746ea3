package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Row;
import hearsay.ui.graph.model.CardContent;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.GossipRole;
import java.util.List;
import java.util.regex.Pattern;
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
        new CardState("1002", "", content, "", "", "", GossipRole.NONE, false, false, false, "");

    var face = drawing(size, width, height, List.of("n1")).face(state);

    assertThat(String.join(" ", texts(face))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"FULL, 160, 100", "SMALL, 110, 56"})
  void aVersionedCardShowsItsVersionOnce(CardSize size, double width, double height) {
    var row = new Row(Kind.VERSION, "version 4", "v4", List.of());
    var content = new CardContent(List.of(row), null, "", 0, 0);
    var state =
        new CardState("7", "v4", content, "", "", "", GossipRole.NONE, false, false, false, "");

    assertThat(texts(drawing(size, width, height, List.of("n1")).face(state)))
        .containsExactly("7", "v4");
  }

  @Test
  void shortenedNamesStayDistinct() {
    var names = List.of("eu-west-replica-a-primary", "eu-west-replica-b-primary", "Johannesburg");
    var drawing = drawing(CardSize.SMALL, 110, 56, names);

    assertThat(names.stream().flatMap(it -> texts(drawing.name(it, 0)).stream()))
        .hasSize(3)
        .doesNotHaveDuplicates()
        .allMatch(it -> it.contains("…"));
  }

  private static CardDrawing drawing(
      CardSize size, double width, double height, List<String> names) {
    var metrics = new CardMetrics(size, 12, CardFit.TIGHT, width, height);
    return new CardDrawing(new CardDrawing.Shape(metrics, false, SMALLEST), names);
  }

  /// Returns the texts of a picture, none of which may be too small.
  private static List<String> texts(List<String> svg) {
    var texts = TEXT.matcher(String.join("", svg)).results().toList();
    assertThat(texts).allMatch(it -> Double.parseDouble(it.group(1)) >= SMALLEST);
    return texts.stream().map(it -> it.group(2)).toList();
  }
}
