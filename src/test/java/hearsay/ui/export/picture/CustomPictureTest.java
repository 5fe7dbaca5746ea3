package hearsay.ui.export.picture;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.journal.Journal;
import hearsay.journal.event.CartNames;
import hearsay.journal.file.Recording;
import hearsay.ui.export.picture.PictureExport.Format;
import hearsay.ui.export.picture.PictureExport.Options;
import hearsay.ui.export.picture.PictureExport.View;
import hearsay.ui.graph.CustomWorld;
import hearsay.ui.graph.GraphView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads what the cards of a user's own rule draw from an exported picture.
@Tag("long")
class CustomPictureTest {
  private static final Texts RULE = Texts.of(GraphView.class, "rule");

  @Test
  void countersShowTheirStatesLettersAndCorrection(@TempDir Path folder) throws IOException {
    var world = new CustomWorld(3, Math::max).increment("n1").increment("n2").merge("n2", "n1");

    assertThat(svg(world.journal(), folder))
        .contains(">Counter( total=1)<", ">Counter( total=0)<", ">β<")
        .containsOnlyOnce(">" + RULE.get("wrong.counter", "2") + "<");
  }

  @Test
  void cartsShowTheirStatesAndCorrection(@TempDir Path folder) throws IOException {
    var world = CustomWorld.growingCart(3).play("n1+milk n1+eggs n1-milk");

    assertThat(svg(world.journal(), folder))
        .contains(">{milk eggs}<", ">{}<", ">β<")
        .containsOnlyOnce(">" + RULE.get("wrong.cart", CartNames.item(Item.EGGS)) + "<");
  }

  private static String svg(Journal journal, Path folder) throws IOException {
    var file = folder.resolve("graph.svg");
    var session = new Recording(journal, List.of(), Map.of(), 0);
    var options = new Options(1280, 800, false, journal.end(), 0, journal.end());
    PictureExport.write(session, Format.SVG, View.GRAPH, options, file, _ -> {});
    return Files.readString(file);
  }
}
