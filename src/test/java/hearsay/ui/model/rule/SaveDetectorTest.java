package hearsay.ui.model.rule;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SaveDetectorTest {
  /// A letter is a content, `0` an empty file and `-` a missing one. The file starts as `a`.
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "unchanged, aaaaaaaa, ''",
    "saved once, abbbbbbbb, b",
    "written in pieces, bcdd, d",
    "truncated first, 000bb, b",
    "removed first, ---bb, b",
    "moved away and back, ---aaa, ''",
    "deleted and written again, --------aa, -a",
    "emptied, 00000000, 0",
    "saved twice, bbcc, bc"
  })
  void reportsOnlyFinishedSaves(String name, String readings, String expected) {
    var detector = new SaveDetector(version('a'));
    var reported = new StringBuilder();

    readings
        .chars()
        .filter(it -> detector.isNewlySaved(version(it)))
        .forEach(reported::appendCodePoint);

    assertThat(reported).hasToString(expected);
  }

  private static FileVersion version(int symbol) {
    return symbol == '-' ? FileVersion.MISSING : new FileVersion(symbol == '0' ? 0 : 1, symbol, 0);
  }
}
