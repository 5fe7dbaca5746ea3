package hearsay.ui.export.picture;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.journal.Journal;
import hearsay.journal.file.Recording;
import hearsay.ui.draw.Palette;
import hearsay.ui.export.picture.PictureExport.Format;
import hearsay.ui.graph.Splits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
class PartitionPictureTest {
  private static final Pattern FILL = Pattern.compile("fill=\"#(\\p{XDigit}{6})\"");
  private static final int WIDTH = 640;
  private static final int HEIGHT = 400;

  static Stream<String> splits() {
    return Stream.of(Splits.ofFiveInTwo(), Splits.random(12, 3), Splits.random(30, 3))
        .flatMap(it -> it);
  }

  @ParameterizedTest
  @MethodSource("splits")
  @Sweep.Sample(from = 3, every = 13)
  void everyFormatShowsEachIsland(String split, @TempDir Path folder) throws IOException {
    var journal = new Journal(() -> 0);
    Splits.world(split).click("n1").entriesSince(0).forEach(entry -> journal.append(entry.event()));
    var session = new Recording(journal, List.of(), Map.of(), 0);
    var end = journal.end();
    var options = new PictureExport.Options(WIDTH, HEIGHT, false, end, end - 1, end);

    for (var format : Format.values()) {
      var file = folder.resolve(format.name());
      var _ =
          PictureExport.write(session, format, PictureExport.View.GRAPH, options, file, _ -> {});

      var ground = Palette.of(false).diagramPartition();
      var sides = journal.latest().groups().size();
      if (format == Format.SVG) {
        assertThat(FILL.matcher(Files.readString(file)).results())
            .filteredOn(fill -> isNear(Integer.parseInt(fill.group(1), 16), ground))
            .hasSizeGreaterThanOrEqualTo(sides);
      } else {
        var pixels = ImageIO.read(file.toFile()).getRGB(0, 0, WIDTH, HEIGHT, null, 0, WIDTH);
        assertThat(Arrays.stream(pixels).filter(pixel -> isNear(pixel, ground)).count())
            .as("%s", format)
            .isGreaterThan(sides * WIDTH * HEIGHT / 50);
      }
    }
  }

  private static boolean isNear(int pixel, int colour) {
    return Stream.of(0, 8, 16)
        .allMatch(shift -> Math.abs((pixel >> shift & 255) - (colour >> shift & 255)) < 6);
  }
}
