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

      for (var side : journal.latest().groups()) {
        var tint = Palette.of(false).side(side.index());
        if (format == Format.SVG) {
          assertThat(FILL.matcher(Files.readString(file)).results())
              .anyMatch(fill -> isTinted(Integer.parseInt(fill.group(1), 16), tint));
        } else {
          var pixels = ImageIO.read(file.toFile()).getRGB(0, 0, WIDTH, HEIGHT, null, 0, WIDTH);
          assertThat(Arrays.stream(pixels).filter(pixel -> isTinted(pixel, tint)).count())
              .as("%s of side %s", format, side.letter())
              .isGreaterThan(WIDTH * HEIGHT / 50);
        }
      }
    }
  }

  private static boolean isTinted(int pixel, int tint) {
    var opacity = (tint >>> 24) / 255.0;
    var background = Palette.of(false).background();
    return Stream.of(0, 8, 16)
        .allMatch(shift -> {
          var blended =
              opacity * (tint >> shift & 255) + (1 - opacity) * (background >> shift & 255);
          return Math.abs((pixel >> shift & 255) - blended) < 6;
        });
  }
}
