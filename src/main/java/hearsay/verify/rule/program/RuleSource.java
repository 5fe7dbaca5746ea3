package hearsay.verify.rule.program;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Printable;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A rule as the user named it: a Python or Java file, or a command that speaks the rule protocol.
/// Create one only from the user's own options or choice of file, because starting it runs its
/// code.
///
/// @param file the rule file, which a command gets as its last argument
/// @param python the value of `--python`, or null to search for Python
/// @param command the value of `--command`, or null to run the file by itself
/// @param realNames the names of the files nearby that were unpacked under other names
public record RuleSource(
    @Nullable Path file,
    @Nullable String python,
    @Nullable String command,
    Map<Path, String> realNames) {
  public static final List<String> EXTENSIONS = List.of(".py", ".java");

  public RuleSource {
    require(file != null || command != null, "a rule needs a file or a command");
    realNames = Map.copyOf(realNames);
  }

  /// Whether a name is that of a file which runs without a command.
  public static boolean isRuleFile(String name) {
    return EXTENSIONS.stream().anyMatch(name.toLowerCase(Locale.ROOT)::endsWith);
  }

  public static boolean isJava(Path file) {
    return file.toString().toLowerCase(Locale.ROOT).endsWith(".java");
  }

  public static RuleSource ofFile(Path file, @Nullable String python) {
    return new RuleSource(file, python, null, Map.of());
  }

  /// Returns the source for a command.
  ///
  /// @throws hearsay.engine.rule.RuleFault if the command is empty or has an unclosed quotation
  public static RuleSource ofCommand(String command, @Nullable Path file) {
    CommandWords.split(command);
    return new RuleSource(file, null, command, Map.of());
  }

  public RuleSource withRealNames(Map<Path, String> names) {
    return new RuleSource(file, python, command, names);
  }

  /// Returns the file's name or, without a file, the command's last word that is not an option. The
  /// name has no folder, because recordings store it.
  public String name() {
    var path =
        file != null
            ? realNames.getOrDefault(file, file.toString())
            : CommandWords.split(String.valueOf(command)).stream()
                .reduce((earlier, word) -> word.startsWith("-") ? earlier : word)
                .orElseThrow();
    var name = path.replaceFirst("(?s)^.*[/\\\\](?=.)", "");
    return Printable.shortened(name.isBlank() ? "?" : name);
  }

  /// Returns the file whose changes make a new version of the rule.
  public Optional<Path> watched() {
    return Optional.ofNullable(file);
  }
}
