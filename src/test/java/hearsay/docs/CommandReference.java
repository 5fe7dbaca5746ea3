package hearsay.docs;

import static java.util.stream.Collectors.joining;

import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.OptionSpec;

/// Generates `docs/cli.md` from the help texts. An option that several commands describe in the
/// same words is described once.
final class CommandReference {
  private static final String HEADER =
      """
      # Command-line reference

      This page is [generated](developers/testing.md#wording-and-approval-files) from the help texts. Every command accepts `--help` and `--version`.
      """;

  private final CommandLine root;
  private final List<CommandLine> commands;

  CommandReference(CommandLine root) {
    this.root = root;
    this.commands = leaves(root).toList();
  }

  String page() {
    var page = new StringBuilder(HEADER);
    page.append(section("hearsay", root.getUsageMessage(Ansi.OFF)));
    page.append(section("Exit codes", help(commands.getFirst()).exitCodeList()));
    page.append(section("Shared options", sharedOptions()));
    commands.forEach(
        command -> page.append(section(command.getCommandSpec().qualifiedName(), usage(command))));
    return page.toString();
  }

  private String sharedOptions() {
    var shared = new TreeMap<String, OptionSpec>();
    commands.stream()
        .flatMap(CommandReference::options)
        .filter(this::isShared)
        .forEach(option -> shared.putIfAbsent(option.names()[0], option));
    return optionList(commands.getFirst(), shared.values().stream());
  }

  private String usage(CommandLine command) {
    var shared =
        options(command)
            .filter(this::isShared)
            .map(option -> option.names()[0])
            .sorted()
            .collect(joining(", "));
    return synopsis(command)
        + help(command).description()
        + help(command).parameterList()
        + optionList(command, options(command).filter(option -> !isShared(option)))
        + (shared.isEmpty() ? "" : "Shared options: " + shared);
  }

  /// Names only the required options and the parameters.
  private static String synopsis(CommandLine command) {
    var spec = command.getCommandSpec();
    var labels = help(command).parameterLabelRenderer();
    var line = new StringBuilder("Usage: " + spec.qualifiedName());
    options(command)
        .filter(option -> option.required() && option.group() == null)
        .forEach(option -> line.append(" " + option.longestName() + "=" + option.paramLabel()));
    if (options(command).findAny().isPresent()) {
      line.append(" [OPTIONS]");
    }
    spec.positionalParameters().stream()
        .filter(parameter -> !parameter.hidden())
        .forEach(it -> line.append(" " + labels.renderParameterLabel(it, Ansi.OFF, List.of())));
    return line + "\n";
  }

  /// Whether the option has the first description that several commands give for its name.
  private boolean isShared(OptionSpec option) {
    var texts =
        commands.stream()
            .flatMap(CommandReference::options)
            .filter(other -> other.longestName().equals(option.longestName()))
            .map(other -> List.of(other.description()))
            .toList();
    return texts.stream()
        .filter(text -> Collections.frequency(texts, text) > 1)
        .findFirst()
        .filter(List.of(option.description())::equals)
        .isPresent();
  }

  private static String optionList(CommandLine command, Stream<OptionSpec> options) {
    var layout = help(command).createDefaultLayout();
    var labels = help(command).parameterLabelRenderer();
    options
        .sorted(Help.createShortOptionNameComparator())
        .forEach(option -> layout.addOption(option, labels));
    return layout.toString();
  }

  private static Stream<OptionSpec> options(CommandLine command) {
    return command.getCommandSpec().options().stream()
        .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp());
  }

  private static Stream<CommandLine> leaves(CommandLine command) {
    return command.getSubcommands().isEmpty()
        ? Stream.of(command)
        : command.getSubcommands().values().stream()
            .filter(each -> !each.getCommandSpec().usageMessage().hidden())
            .flatMap(CommandReference::leaves);
  }

  private static Help help(CommandLine command) {
    return command
        .getHelpFactory()
        .create(command.getCommandSpec(), Help.defaultColorScheme(Ansi.OFF));
  }

  private static String section(String title, String text) {
    return text.lines()
        .map(String::stripTrailing)
        .collect(joining("\n", "\n## " + title + "\n\n```text\n", "\n```\n"));
  }
}
