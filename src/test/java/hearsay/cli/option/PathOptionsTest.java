package hearsay.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathOptionsTest {
  private static final Path HOME = Path.of("home", "ada");

  @ParameterizedTest
  @CsvSource({"~, home/ada", "~/, home/ada", "~/a/b, home/ada/a/b", "~draft.csv, ~draft.csv"})
  void leadingTildeIsTheHomeDirectory(String typed, Path expected) {
    assertThat(PathConverter.expand(typed, HOME, false)).isEqualTo(expected);
  }

  @Test
  void subcommandsExpandTheTilde() {
    var parsed =
        RootCommand.commandLine()
            .parseArgs("node", "--name=a", "--listen=127.0.0.1:0", "--data-dir=~/counter");

    assertThat(parsed.subcommand().matchedOptionValue("--data-dir", HOME))
        .isEqualTo(Path.of(System.getProperty("user.home"), "counter"));
  }

  @Test
  void ambiguousTildeIsRefused() {
    assertThatThrownBy(() -> PathConverter.expand("~/log", HOME, true))
        .hasMessageContainingAll(
            HOME.resolve("log").toString(), Path.of(".", "~", "log").toString());
    assertThatThrownBy(() -> PathConverter.expand("~bob/log", HOME, false))
        .hasMessage(CommandTexts.get("path.user", "~bob/log"));
  }

  @ParameterizedTest
  @CsvSource({
    "x.svg, png, false",
    "x.XLSX, csv, false",
    "x.csv.gz, csv, false",
    "x.PNG, png, true",
    "x.png, apng, true",
    "x.txt, csv, true",
    "png, csv, true",
    "run-1.5, csv, true"
  })
  void onlyTheExtensionOfAnotherFormatIsRefused(String name, String usual, boolean fits) {
    assertThat(OutputExtension.fits(name, usual)).isEqualTo(fits);
  }

  @ParameterizedTest
  @CsvSource({
    "export run.jsonl --as=png --out=, .png",
    "tour --out=pictures --save=, .hearsay",
    "simulate --seed=1 --save=, .hearsay",
    "simulate --dissemination --nodes=10 --csv=, .csv"
  })
  void commandsRefuseAMisleadingExtension(String line, String usual, @TempDir Path directory) {
    var file = directory.resolve("result.pdf");
    var args = line.split(" ", -1);
    args[args.length - 1] += file;
    var text = new StringWriter();

    int exitCode = RootCommand.execute(new PrintWriter(text), new PrintWriter(text), args);

    assertThat(exitCode).isEqualTo(2);
    assertThat(text.toString()).contains(CommandTexts.get("out.extension", file, usual));
    assertThat(file).doesNotExist();
  }
}
