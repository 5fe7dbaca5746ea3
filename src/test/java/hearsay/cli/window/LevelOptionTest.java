package hearsay.cli.window;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import hearsay.ui.model.settings.DetailLevel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LevelOptionTest {
  @ParameterizedTest
  @CsvSource({"simple, LECTURE", "Details, EXPLORE"})
  void aLevelIsChosenByItsKeyword(String word, DetailLevel expected) {
    var parsed = RootCommand.commandLine().parseArgs("lab", "--level", word).subcommand();

    assertThat(parsed.matchedOption("--level").<DetailLevel>getValue()).isEqualTo(expected);
  }
}
