package hearsay.cli.option;

import hearsay.base.text.Texts;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.program.RuleInputs;
import hearsay.verify.rule.program.RuleSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The options that choose the program that runs a user's rule.
public final class ProgramOptions implements CommandFiles.User {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--python", paramLabel = "PROGRAM", descriptionKey = "program-python")
  private @Nullable String python;

  @Option(names = "--command", paramLabel = "COMMAND", descriptionKey = "program-command")
  private @Nullable String command;

  @Override
  public void declare(CommandFiles files) {
    Stream.ofNullable(command)
        .flatMap(RuleInputs::namedBy)
        .forEach(word -> files.runs(CommandFiles.path(word)));
    files.reads(CommandFiles.path(python));
  }

  public @Nullable String python() {
    return python;
  }

  public @Nullable String command() {
    return command;
  }

  /// Returns the options as they were given, for a command line that Hearsay suggests.
  public List<String> words() {
    if (command != null) {
      return List.of("--command", command);
    }
    return python == null ? List.of() : List.of("--python", python);
  }

  /// Returns the rule's source, or throws a usage error.
  ///
  /// @param file may be null only if there is a [#command]
  public RuleSource source(@Nullable Path file) {
    if (command == null) {
      return RuleSource.ofFile(Objects.requireNonNull(file), python);
    }
    if (python != null) {
      throw new ParameterException(
          spec.commandLine(), Texts.of(ProgramOptions.class, "program").get("both"));
    }
    try {
      return RuleSource.ofCommand(command, file);
    } catch (RuleFault fault) {
      throw new ParameterException(spec.commandLine(), fault.getLocalizedMessage(), fault);
    }
  }
}
