package hearsay.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

class OutputPathTest {
  @ParameterizedTest
  @ValueSource(strings = {"new/", "new\\", "new/.", "new/..", ".", "..", "~", "~/new/"})
  void aFolderIsNeverAFile(String text) {
    assertThat(OutputPath.parse(text, true).isFolder()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"new", ".new", "a/b.csv", "-1.csv", "Ada's.csv", "$5.csv"})
  void otherNamesAreFiles(String text) {
    assertThat(new OutputPath.ToFile().convert(text)).isEqualTo(Path.of(text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          out.empty    | ``
          out.folder   | new.csv/
          out.standard | -
          out.option   | --drak
          out.option   | –dark
          out.quotes   | new"
          out.quotes   | new" --dark
          out.quotes   | 'a.csv'
          out.quotes   | “a.csv”
          out.variable | $HOME/a.csv
          out.variable | %TEMP%\\a.csv
          """)
  void aSlipIsRefusedWithItsCause(String key, String text) {
    assertThatThrownBy(() -> new OutputPath.ToFile().convert(text))
        .hasMessage(CommandTexts.get(key, text));
  }

  @Test
  void aFinalBackslashIsRefusedWhereItSeparatesNothing() {
    assertThatThrownBy(() -> OutputPath.parse("new\\", false))
        .hasMessage(CommandTexts.get("out.backslash", "new\\"));
  }

  @Test
  void onlyInputsLackAnOutputConverter() {
    assertThat(plainPaths(RootCommand.commandLine()).distinct())
        .containsExactlyInAnyOrder(
            "--rule-file",
            "--engine-home",
            "--token-file",
            "--tls-cert",
            "--tls-key",
            "--tls-ca",
            "hearsay FILE",
            "lab FILE",
            "export FILE",
            "check FILE",
            "record RECORDING.hearsay",
            "grade DIR");
  }

  private static Stream<String> plainPaths(CommandLine command) {
    return Stream.concat(
        command.getCommandSpec().args().stream()
            .filter(arg -> arg.auxiliaryTypes()[0] == Path.class && arg.converters().length == 0)
            .map(arg ->
                arg instanceof OptionSpec option
                    ? option.longestName()
                    : command.getCommandName() + " " + arg.paramLabel()),
        command.getSubcommands().values().stream().flatMap(OutputPathTest::plainPaths));
  }
}
