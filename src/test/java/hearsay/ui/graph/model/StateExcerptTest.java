package hearsay.ui.graph.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Printable;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateExcerptTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {a: 1}                          | 0  | 1 | {a: 1}                    | true
          {a: (1, 0), b: (2, 0)}          | 0  | 2 | {a: (1, 0),/b: (2, 0)}    | true
          {a: (1, 0), b: (2, 0)}          | 0  | 1 | {a: (1, 0), b:…           | false
          {a: 1, b: 2, c: 3, d: 4, e: 5}  | 28 | 1 | …d: 4, e: 5}              | false
          abcdefghijklmnopqrstuvwxyz      | 0  | 2 | abcdefghijklmnop/qrstuvwxyz | true
          """)
  void textWrapsAndIsCutAroundTheDifference(
      String text, int focus, int lines, String expected, boolean isWhole) {
    var excerpt = StateExcerpt.of(text, focus, new StateExcerpt.Room(16, lines, _ -> 1));

    assertThat(String.join("/", excerpt.lines())).isEqualTo(expected);
    assertThat(excerpt.isWhole()).isEqualTo(isWhole);
  }

  @Test
  void anyTextStaysInItsRoomWithWholeCodePoints() {
    var random = new Random(1);
    var parts = new String[] {"a", " ", "), ", "😀"};
    for (var run = 0; run < 2_000; run++) {
      var text = new StringBuilder();
      random.ints(random.nextInt(40), 0, parts.length).forEach(i -> text.append(parts[i]));
      var room = new StateExcerpt.Room(2 + random.nextInt(20), 1 + random.nextInt(3), _ -> 1);

      var lines = StateExcerpt.of(text.toString(), random.nextInt(text.length() + 1), room).lines();

      assertThat(lines)
          .as("%s in %s", text, room)
          .hasSizeLessThanOrEqualTo(room.lines())
          .allMatch(line -> line.codePoints().count() <= room.width() && Printable.isPlain(line));
    }
  }
}
