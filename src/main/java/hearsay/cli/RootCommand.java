package hearsay.cli;

import hearsay.cli.lesson.LessonCommand;
import hearsay.cli.option.CommandFiles;
import hearsay.cli.option.EnumConverters;
import hearsay.cli.option.NumberConverters;
import hearsay.cli.option.PathConverter;
import hearsay.cli.option.ValueConverters;
import hearsay.cli.rule.RuleCommand;
import hearsay.cli.server.DiscoveryCommand;
import hearsay.cli.server.NodeCommand;
import hearsay.cli.server.TlsCommand;
import hearsay.cli.support.Failures;
import hearsay.cli.support.HelpOverview;
import hearsay.cli.support.HelpTexts;
import hearsay.cli.support.LanguageArgument;
import hearsay.cli.support.Usage;
import hearsay.cli.support.Version;
import hearsay.cli.verify.CheckNodeCommand;
import hearsay.cli.verify.MaelstromCommand;
import hearsay.cli.verify.SimulateCommand;
import hearsay.cli.window.ExportCommand;
import hearsay.cli.window.JoinCommand;
import hearsay.cli.window.LabArguments;
import hearsay.cli.window.LabCommand;
import hearsay.cli.window.PracticeCommand;
import hearsay.cli.window.TourCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/// `hearsay`, the root of all commands.
@Command(
    name = "hearsay",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    scope = CommandLine.ScopeType.INHERIT)
public final class RootCommand implements Callable<Integer> {
  private static final List<Class<?>> COMMANDS =
      List.of(
          TrainCommand.class,
          LabCommand.class,
          JoinCommand.class,
          TourCommand.class,
          ExportCommand.class,
          LessonCommand.class,
          PracticeCommand.class,
          RuleCommand.class,
          SimulateCommand.class,
          NodeCommand.class,
          DiscoveryCommand.class,
          CheckNodeCommand.class,
          TlsCommand.class,
          MaelstromCommand.class);

  @Spec private CommandSpec spec;

  /// The `--lang` option, declared here only to appear in the help. [LanguageArgument] parses it.
  @Option(names = LanguageArgument.NAME, paramLabel = "LANGUAGE")
  private @Nullable String language;

  @Mixin private LabArguments lab;

  /// The root command that is used when a subcommand is given. It omits the window's options.
  @Command(
      name = "hearsay",
      mixinStandardHelpOptions = true,
      versionProvider = Version.class,
      scope = CommandLine.ScopeType.INHERIT)
  private static final class BareRoot {}

  private RootCommand() {}

  /// Runs a command line and returns its exit code.
  public static int execute(PrintWriter out, PrintWriter err, String... args) {
    // Load only the requested command; loading all of them takes longer than starting a node.
    var named =
        COMMANDS.stream()
            .filter(command ->
                args.length > 0 && command.getAnnotation(Command.class).name().equals(args[0]))
            .toList();
    try {
      return (named.isEmpty() ? commandLine() : commandLine(new BareRoot(), named))
          .setCaseInsensitiveEnumValuesAllowed(true)
          .setOut(out)
          .setErr(err)
          .setExecutionStrategy(RootCommand::run)
          .setParameterExceptionHandler(Failures::badUsage)
          .setExecutionExceptionHandler(Failures::failed)
          .execute(args);
    } catch (OutOfMemoryError e) { // picocli handles only exceptions
      return Failures.failed("hearsay", e, err);
    }
  }

  private static int run(ParseResult parsed) {
    var helpExitCode = CommandLine.executeHelpRequest(parsed);
    if (helpExitCode != null) {
      return helpExitCode;
    }
    CommandFiles.check(parsed);
    return new CommandLine.RunLast().execute(parsed);
  }

  /// Returns the full command tree, from which the build generates the manual.
  public static CommandLine commandLine() {
    var root = commandLine(new RootCommand(), COMMANDS);
    root.getCommandSpec()
        .usageMessage()
        .sectionKeys(List.of("overview"))
        .sectionMap(Map.of("overview", HelpOverview::render));
    return root;
  }

  private static CommandLine commandLine(Object rootCommand, List<Class<?>> commands) {
    // No option uses picocli's date converters, and loading them slows start-up.
    System.setProperty("picocli.converters.excludes", "java\\.(time|sql)\\..*");
    var root = new CommandLine(rootCommand);
    commands.forEach(root::addSubcommand);
    EnumConverters.register(root);
    ValueConverters.register(root);
    root.registerConverter(Path.class, new PathConverter());
    return NumberConverters.register(root).setHelpFactory(RootCommand::help);
  }

  /// Loads the help texts on demand to keep start-up fast.
  private static Help help(CommandSpec command, Help.ColorScheme colors) {
    if (command.resourceBundle() == null) {
      command.root().commandLine().setResourceBundle(new HelpTexts());
    }
    return new Help(command, colors);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (language != null) {
      throw Usage.error(spec, "lang.first");
    }
    return lab.open(spec);
  }
}
