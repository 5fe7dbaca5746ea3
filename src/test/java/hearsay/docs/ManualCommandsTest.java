package hearsay.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import hearsay.base.text.Approvals;
import hearsay.cli.RootCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;

class ManualCommandsTest {
  private static final Pattern EXAMPLE = Pattern.compile("(?m)^ *hearsay (.+)");
  private static final Pattern INLINE = Pattern.compile("`hearsay ([^`]+)`");
  private static final Pattern ARGUMENT = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)+");

  /// Commands that finish quickly and need neither a window nor a network.
  private static final Pattern CHEAP =
      Pattern.compile(
          "lesson (list|new .*)|tls new secrets .*|export run.hearsay --as (csv|dot|html).*"
              + "|simulate (--schedules \\d\\d|--bug \\S+|--rule \\S+ --minimal)");

  /// Shared, because building all commands takes far longer than parsing. Each parse resets it.
  private static final CommandLine PARSER = commandLine();

  private static final CommandLine LENIENT_PARSER = collectErrors(commandLine());

  @TempDir private Path directory;

  @Test
  void referenceMatchesTheHelpTexts() {
    Approvals.verify(ManualPages.CLI_REFERENCE, new CommandReference(commandLine()).page());
  }

  @ParameterizedTest
  @MethodSource("examples")
  void examplesParse(String command) {
    assertThatCode(() -> PARSER.parseArgs(arguments(command))).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @MethodSource("inlineCommands")
  void inlineCommandsParseButMayOmitRequiredArguments(String command) {

    for (var result = LENIENT_PARSER.parseArgs(arguments(command));
        result != null;
        result = result.subcommand()) {
      assertThat(result.errors()).allMatch(MissingParameterException.class::isInstance);
      assertThat(result.unmatched()).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("cheapExamples")
  @Tag("long")
  void cheapExamplesRun(String command) throws IOException {
    Files.copy(Path.of("assets/pictures/partition.hearsay"), directory.resolve("run.hearsay"));
    var output = new StringWriter();
    var writer = new PrintWriter(output, true);

    int exitCode = commandLine().setOut(writer).setErr(writer).execute(arguments(command));

    assertThat(exitCode).as("%s: %s", command, output).isZero();
    assertThat(output.toString()).isNotBlank();
  }

  static Stream<String> examples() throws IOException {
    return commands(EXAMPLE);
  }

  static Stream<String> inlineCommands() throws IOException {
    return commands(INLINE);
  }

  static Stream<String> cheapExamples() throws IOException {
    return examples().filter(CHEAP.asMatchPredicate());
  }

  /// Returns the text after `hearsay`, without comments, descriptions and redirections.
  private static Stream<String> commands(Pattern pattern) throws IOException {
    var commands = new LinkedHashSet<String>();
    for (var page : ManualPages.all()) {
      pattern
          .matcher(ManualPages.read(page).replaceAll("\\\\\n *", ""))
          .results()
          .forEach(match -> commands.add(match.group(1).replaceFirst("( [#>] | {2}).*", "")));
    }
    return commands.stream();
  }

  /// Splits a command as a shell would, and moves its files into the temporary directory.
  private String[] arguments(String command) {
    return ARGUMENT
        .matcher(command)
        .results()
        .map(match -> match.group().replaceAll("['\"]", ""))
        .map(arg -> arg.matches("secrets|.*\\.(hearsay|yaml)") ? directory + "/" + arg : arg)
        .toArray(String[]::new);
  }

  private static CommandLine commandLine() {
    return RootCommand.commandLine().setCaseInsensitiveEnumValuesAllowed(true);
  }

  private static CommandLine collectErrors(CommandLine command) {
    command.getCommandSpec().parser().collectErrors(true);
    command.getSubcommands().values().forEach(ManualCommandsTest::collectErrors);
    return command;
  }
}
