package hearsay.ui.graph.style;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.Palette;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ColorAccessibilityTest {
  /// Linear RGB transforms for normal vision, protanopia, deuteranopia and tritanopia.
  private static final double[][][] VISIONS = {
    {{1, 0, 0}, {0, 1, 0}, {0, 0, 1}},
    {{0.152, 1.053, -0.205}, {0.115, 0.786, 0.099}, {-0.004, -0.048, 1.052}},
    {{0.367, 0.861, -0.228}, {0.280, 0.673, 0.047}, {-0.012, 0.043, 0.969}},
    {{1.256, -0.077, -0.179}, {-0.078, 0.931, 0.148}, {0.005, 0.691, 0.304}}
  };

  /// The transform from linear RGB to CIE XYZ, relative to white.
  private static final double[][] XYZ = {
    {0.434, 0.376, 0.190}, {0.2126, 0.7152, 0.0722}, {0.018, 0.109, 0.873}
  };

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void linksAndNodeColorsHaveEnoughContrast(boolean isDark) {
    var palette = Palette.of(isDark);
    assertThat(contrast(palette.link(), palette.background())).isGreaterThan(3);
    assertThat(contrast(palette.cut(), palette.background())).isGreaterThan(3);
    for (var i = 0; i < Palette.NODE_COLORS; i++) {
      assertThat(contrast(palette.node(i), palette.onNode())).isGreaterThan(4.5);
      assertThat(contrast(palette.node(i), palette.surface())).isGreaterThan(4.5);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void meaningfulColorsDifferForColorBlindViewers(boolean isDark) {
    var palette = Palette.of(isDark);
    var colors = new ArrayList<>(List.of(palette.cut(), palette.good()));
    IntStream.range(0, Palette.NODE_COLORS).map(palette::node).forEach(colors::add);
    for (var vision : VISIONS) {
      for (var i = 0; i < colors.size(); i++) {
        for (var other : colors.subList(0, i)) {
          assertThat(deltaE(colors.get(i), other, vision))
              .as("%08X and %08X", colors.get(i), other)
              .isGreaterThan(10);
        }
      }
    }
  }

  @Test
  void theStyleSheetHasTheSameNodeColors() throws IOException {
    var sheet = Files.readString(Path.of("assets/styles/hearsay.css"));
    for (var i = 0; i < Palette.NODE_COLORS; i++) {
      assertThat(sheet)
          .containsSubsequence(declaration(i, false), ".root.dark {", declaration(i, true));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bandsDifferFromEachOtherAndFromABlankCard(boolean isDark) {
    var palette = Palette.of(isDark);
    var bands = IntStream.range(-1, Palette.NODE_COLORS).mapToObj(palette::band).toList();

    for (int i = 0; i < bands.size(); i++) {
      int band = bands.get(i);
      // Lightness alone tells a band from a blank one, in grey and on a weak projector.
      assertThat(contrast(band, palette.surface())).isGreaterThan(1.4);
      assertThat(contrast(band, palette.ink())).isGreaterThan(4.5);
      assertThat(contrast(band, palette.accent())).isGreaterThan(3.5);
      for (int other : bands.subList(0, i)) {
        assertThat(Arrays.asList(VISIONS)).allMatch(it -> deltaE(band, other, it) > 10);
      }
    }
  }

  private static String declaration(int node, boolean isDark) {
    return "-hs-node-%s: #%06X;".formatted(node, Palette.of(isDark).node(node) & 0xFFFFFF);
  }

  private static double contrast(int one, int other) {
    var ratio = (apply(XYZ, linear(one))[1] + 0.05) / (apply(XYZ, linear(other))[1] + 0.05);
    return Math.max(ratio, 1 / ratio);
  }

  /// The distance in CIELAB, where about 2 is just noticeable.
  private static double deltaE(int one, int other, double[][] vision) {
    var a = apply(XYZ, apply(vision, linear(one)));
    var b = apply(XYZ, apply(vision, linear(other)));
    var d = IntStream.range(0, 3).mapToDouble(i -> Math.cbrt(a[i]) - Math.cbrt(b[i])).toArray();
    return Math.hypot(116 * d[1], Math.hypot(500 * (d[0] - d[1]), 200 * (d[1] - d[2])));
  }

  private static double[] linear(int argb) {
    return IntStream.of(16, 8, 0)
        .mapToDouble(shift -> ((argb >> shift) & 255) / 255.0)
        .map(part -> part <= 0.04045 ? part / 12.92 : Math.pow((part + 0.055) / 1.055, 2.4))
        .toArray();
  }

  private static double[] apply(double[][] matrix, double[] rgb) {
    return Arrays.stream(matrix)
        .mapToDouble(row -> Math.clamp(row[0] * rgb[0] + row[1] * rgb[1] + row[2] * rgb[2], 0, 1))
        .toArray();
  }
}
