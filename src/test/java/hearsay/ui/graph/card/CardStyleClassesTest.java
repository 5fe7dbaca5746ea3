package hearsay.ui.graph.card;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class CardStyleClassesTest {
  private static final Path STYLES = Path.of("assets", "styles");
  private static final Pattern ANY_CLASS = Pattern.compile("\\.([a-z][a-z0-9-]*)");

  /// A selector such as `.lab .blank`, which matches anywhere in the window.
  private static final Pattern WINDOW_WIDE = Pattern.compile("\\.lab \\.([a-z][a-z0-9-]*)\\s*[,{]");

  /// Such a rule outranks a card's own, and so changes cards only in the window.
  @Test
  void noRuleForTheWholeWindowMatchesAPartOfACard() throws IOException {
    var ofCards = classes(ANY_CLASS, STYLES.resolve("cards.css"));
    try (var sheets = Files.list(STYLES)) {
      for (var sheet : sheets.toList()) {
        assertThat(classes(WINDOW_WIDE, sheet))
            .as(sheet.toString())
            .filteredOn(ofCards::contains)
            .isSubsetOf("graph");
      }
    }
  }

  private static List<String> classes(Pattern pattern, Path sheet) throws IOException {
    return pattern.matcher(Files.readString(sheet)).results().map(it -> it.group(1)).toList();
  }
}
