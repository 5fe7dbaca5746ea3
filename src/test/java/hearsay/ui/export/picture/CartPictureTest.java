package hearsay.ui.export.picture;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.file.Recording;
import hearsay.ui.graph.CartWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class CartPictureTest {
  @ParameterizedTest
  @CsvSource({"LWW, 0:03", "SIBLINGS, 'milk, eggs'", "OR_SET, n2·1"})
  void svgDrawsTheItemsAndWhatTheRuleDecidesBy(Rule rule, String basis, @TempDir Path directory)
      throws IOException {
    var journal = new CartWorld(rule, 3).play("n1+milk n1>n2 n1-milk n2+eggs n2>n1").journal();
    var session = new Recording(journal, List.of(), Map.of(), 0);
    var options = new PictureExport.Options(1280, 720, false, journal.end(), 0, journal.end());
    var file = directory.resolve("cart.svg");

    PictureExport.write(
        session, PictureExport.Format.SVG, PictureExport.View.GRAPH, options, file, _ -> {});

    assertThat(Files.readString(file))
        .contains(">bread</text>")
        .containsIgnoringCase("#e8b98a") // the brown egg
        .containsPattern(">[^<]*" + basis + "[^<]*</text>");
  }
}
