package hearsay.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import hearsay.cli.RootCommand;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class HelpOverviewTest {
  @AfterEach
  void restoreEnglish() {
    Language.set(Locale.ENGLISH);
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "de", "tr"})
  void fitsOnOneScreenWithValidExamples(String language) {
    Language.set(Locale.of(language));

    var help = RootCommand.commandLine().getUsageMessage();

    assertThat(help).contains("CRDT", "  check-node ").doesNotContain("  train ");
    assertThat(help.lines()).hasSizeLessThanOrEqualTo(30).allMatch(line -> line.length() <= 80);
    assertThat(help.lines().filter(line -> line.startsWith("  hearsay ")))
        .isNotEmpty()
        .allSatisfy(line ->
            RootCommand.commandLine()
                .setCaseInsensitiveEnumValuesAllowed(true)
                .parseArgs(line.replace("  hearsay ", "").split(" ")));
  }
}
