package hearsay.ui.shell.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import javafx.scene.shape.SVGPath;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PieTest {
  @ParameterizedTest
  @CsvSource({"0, 5, 0", "1, 5, 72", "3, 4, 270", "5, 5, 360", "1, 150, 20", "149, 150, 340"})
  void coversItsShareAndIsEmptyOrFullOnlyIfThatIsSo(double upToDate, int nodes, long degrees) {
    var pie = new SVGPath();
    pie.setContent(Pie.style(upToDate / nodes).split("\"", -1)[1]);

    var covered =
        IntStream.range(0, 360)
            .mapToDouble(it -> Math.toRadians(it + 0.5))
            .filter(it -> pie.contains(10 + 5 * Math.sin(it), 10 - 5 * Math.cos(it)));
    assertThat(covered.count()).isEqualTo(degrees);
  }
}
