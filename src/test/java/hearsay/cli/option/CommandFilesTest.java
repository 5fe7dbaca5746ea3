package hearsay.cli.option;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/// In these command lines, `$` is a temporary folder and `_` is a space within an argument.
class CommandFilesTest {
  private static final CommandLine ROOT =
      RootCommand.commandLine().setCaseInsensitiveEnumValuesAllowed(true);
  private static final String NODE = "node --listen=127.0.0.1:0 --data-dir=$ ";

  /// Each line is a file, and then a command that would both read and write it.
  static final List<String> CLASHES =
      List.of(
          "a export $/a --as=csv --out=$/a",
          "a.story practice $/a.story --out=$/a.story",
          "a-solutions.html practice @$/a-solutions.html --out=$/a.html",
          "a.story rule play $/a.story --save=$/a.story",
          "a.story rule play pn $/a.story --save=$/a.story",
          "a rule play --command=sh_'$/a' n1+1 --save=$/a",
          "a rule play r.py n1+1 --python=$/a --save=$/a",
          "a.py rule check $/a.py --save=$/a.py",
          "a rule check r.py --like=$/a --save=$/a",
          "a rule check --command=run_'--rule=$/a' --save=$/a",
          "a rule check r.py --python=$/a --excel=$/a",
          "class.csv rule check $ --excel=$/class.csv",
          "a.zip rule check $/a.zip --excel=$/a.zip",
          "a.txt lesson grade $/a.txt class --excel=$/a.txt",
          "ada/answers.txt lesson grade overtaken $ --excel=$/ada/answers.txt",
          "a simulate @$/a --save=$/a",
          "a simulate @$/a --dissemination --csv=$/a",
          "a tour @$/a --out=pictures --save=$/a",
          "a.png tour @$/a.png --out=$",
          "lock " + NODE + "--token-file=$/lock",
          "lock " + NODE + "--tls-cert=$/lock --tls-key=k --tls-ca=a",
          "lock " + NODE + "--tls-cert=c --tls-key=$/lock --tls-ca=a",
          "lock " + NODE + "--tls-cert=c --tls-key=k --tls-ca=$/lock");

  private static final String TLS = " --tls-cert --tls-key --tls-ca";
  private static final String ENGINE = " --engine --engine-home --tune";
  private static final String WINDOW =
      "FILE --rule-file --python --command --lesson --preset --seed --speak --select --note"
          + TLS
          + ENGINE;

  /// The options that name no file, or whose command replaces no file that an option can name.
  private static final Map<String, String> HARMLESS =
      Map.ofEntries(
          Map.entry("hearsay", WINDOW + " --lang"),
          Map.entry("hearsay lab", WINDOW),
          Map.entry("hearsay join", "CODE --name"),
          Map.entry("hearsay lesson new", "FILE"),
          Map.entry("hearsay lesson record", "RECORDING.hearsay FILE"),
          Map.entry("hearsay lesson check", "FILE"),
          Map.entry("hearsay lesson run", "NAME|FILE --seed" + ENGINE),
          Map.entry("hearsay practice", "--seed"),
          Map.entry("hearsay rule new", "FILE --type"),
          Map.entry("hearsay rule check", "--delivery"),
          Map.entry("hearsay node", "--cluster --name"),
          Map.entry("hearsay discovery", "--known-as" + TLS),
          Map.entry("hearsay check-node", "--case --restart" + TLS),
          Map.entry("hearsay tls new", "DIR --names"),
          Map.entry("hearsay maelstrom", "--data-dir"));

  @TempDir private Path folder;

  @ParameterizedTest
  @FieldSource("CLASHES")
  void anOutputMayNotBeAnInput(String clash) throws IOException {
    var parts = clash.split(" ", 2);
    write(parts[0], "");

    assertRefused(parts[1], parts[0], parts[0]);
  }

  @Test
  void everyOptionThatCanNameAFileIsCovered() {
    var covered = new HashSet<String>();
    for (var clash : CLASHES) {
      var line = clash.split(" ", 2)[1].replaceAll(" @\\S+", "");
      var command = ROOT.parseArgs(line.split(" ")).asCommandLineList().getLast();
      command.getParseResult().matchedArgs().stream()
          .filter(arg -> arg.originalStringValues().toString().contains("$"))
          .forEach(arg -> covered.add(name(command, arg)));
    }
    HARMLESS.forEach((command, names) ->
        Stream.of(names.split(" ")).forEach(it -> covered.add(command + " " + it)));

    assertThat(textOptions(ROOT).filter(it -> !covered.contains(it)))
        .as("options to declare to CommandFiles and add to CLASHES, or to add to HARMLESS")
        .isEmpty();
  }

  private static Stream<String> textOptions(CommandLine command) {
    var types = Set.<Class<?>>of(Path.class, File.class, String.class);
    return Stream.concat(
        command.getCommandSpec().args().stream()
            .filter(arg -> Stream.of(arg.auxiliaryTypes()).anyMatch(types::contains))
            .map(arg -> name(command, arg)),
        command.getSubcommands().values().stream()
            .filter(it -> !it.getCommandSpec().usageMessage().hidden())
            .flatMap(CommandFilesTest::textOptions));
  }

  private static String name(CommandLine command, ArgSpec arg) {
    return command.getCommandSpec().qualifiedName()
        + " "
        + (arg instanceof OptionSpec option ? option.longestName() : arg.paramLabel());
  }

  @ParameterizedTest
  @DisabledOnOs(OS.WINDOWS)
  @ValueSource(strings = {"in/../in/./a", "soft", "hard", "alias/a", "alias/../in/a"})
  void everySpellingOfAPathCounts(String spelling) throws IOException {
    var file = write("in/a", "work");
    Files.createSymbolicLink(folder.resolve("soft"), file);
    Files.createLink(folder.resolve("hard"), file);
    Files.createSymbolicLink(folder.resolve("alias"), Path.of("in"));

    assertRefused("rule check $/in/a --save=$/" + spelling, spelling, "in/a");
    assertRefused("rule check $/" + spelling + " --save=$/in/a", "in/a", spelling);
    assertRefused("rule check $/in --excel=$/" + spelling, spelling, "in/a");
  }

  @Test
  void aDefaultOutputCounts() throws IOException {
    Files.createLink(folder.resolve("a.csv"), write("a.story", "n1+1"));

    assertRefused("export $/a.story --as=csv", "a.csv", "a.story");
  }

  @Test
  void filesThatInputsNameAreInputs() throws IOException {
    folder = folder.toRealPath();
    write("rule.py", "import helper\n");
    write("helper.py", "open('table.csv')\n");
    write("table.csv", "");
    write("outer", "'@" + write("inner", "").toString().replace('\\', '/') + "'");

    assertRefused("rule check $/rule.py --save=$/helper.py", "helper.py", "helper.py");
    assertRefused("rule check $/rule.py --excel=$/table.csv", "table.csv", "table.csv");
    assertRefused("simulate @$/outer --save=$/inner", "inner", "inner");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void twoOutputsMayNotBeOneFile() throws IOException {
    var sheet = folder.resolve("a.html");
    var solutions = Files.createSymbolicLink(folder.resolve("a-solutions.html"), sheet);

    assertThatThrownBy(() -> check("practice fifo --out=$/a.html"))
        .hasMessage(CommandTexts.get("out.twice", sheet, solutions));
    assertThatThrownBy(() -> check("tour --out=$/a.html --save=$/a.html"))
        .hasMessage(CommandTexts.get("out.twice", sheet, sheet));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rule check $ --excel=$/rules.csv",
        "rule check $ --excel=$/new.csv",
        "lesson grade overtaken $ --excel=$/resaved.csv",
        "rule check --command=java_-cp_'$'_Rule --save=$/old.hearsay",
        NODE + "--token-file=$/token"
      })
  void anEarlierOutputMayBeReplaced(String line) throws IOException {
    Files.writeString(
        folder.resolve("rules.csv"), "\uFEFF\"file\"\t\"type\"\t\"verdict\"", UTF_16LE);
    write("resaved.csv", "student;summary;all;failed;lacking\n");
    for (var name : List.of("old.hearsay", "token", "lock")) {
      write(name, "old");
    }

    assertThatCode(() -> check(line)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(strings = {"new.story", "new.STORY", "new.story.txt", "new.py", "New.java"})
  void aRecordingUnderTheNameOfASourceIsRefusedBeforeAnyWork(String name) {
    var out = new StringWriter();
    var err = new StringWriter();

    int exitCode =
        RootCommand.execute(
            new PrintWriter(out), new PrintWriter(err), args("rule play pn n1+1 --save=$/" + name));

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString())
        .contains(CommandTexts.get("out.extension", folder.resolve(name), ".hearsay"));
    assertThat(out.toString()).isEmpty();
    assertThat(folder).isEmptyDirectory();
  }

  private void assertRefused(String line, String output, String input) {
    assertThatThrownBy(() -> check(line))
        .hasMessage(CommandTexts.get("out.input", folder.resolve(output), folder.resolve(input)));
  }

  private void check(String line) {
    CommandFiles.check(ROOT.parseArgs(args(line)));
  }

  private String[] args(String line) {
    return Stream.of(line.split(" "))
        .map(word -> word.replace('_', ' ').replace("$", folder.toString()))
        .toArray(String[]::new);
  }

  private Path write(String name, String text) throws IOException {
    var file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }
}
