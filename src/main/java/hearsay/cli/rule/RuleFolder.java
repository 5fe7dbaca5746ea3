package hearsay.cli.rule;

import static java.util.stream.Collectors.toUnmodifiableMap;

import hearsay.base.file.SubmissionFolder;
import hearsay.base.file.SubmissionFolder.Item;
import hearsay.cli.option.PathConverter;
import hearsay.cli.option.ProgramOptions;
import hearsay.cli.support.CommandTexts;
import hearsay.engine.crdt.Rule;
import hearsay.verify.rule.program.RuleSource;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// Finds the rules in folders and zip files, and lists all other files as not checked. The rules
/// from a zip file can be run until [#close].
final class RuleFolder implements AutoCloseable {
  private final CommandSpec spec;
  private final ProgramOptions program;

  /// Every file is wanted, because a rule may read any file beside it.
  private final SubmissionFolder submissions =
      new SubmissionFolder(
          new SubmissionFolder.Wanted(_ -> true, _ -> false, RuleTexts.get("table.type")));

  RuleFolder(CommandSpec spec, ProgramOptions program) {
    this.spec = spec;
    this.program = program;
  }

  /// Whether a word names a folder or a zip file. An empty word, such as an unset shell variable,
  /// must not run the current folder's files.
  static boolean isNamedBy(CommandSpec spec, String word) {
    return !word.isEmpty()
        && Rule.parse(word).isEmpty()
        && (SubmissionFolder.isZip(word) || Files.isDirectory(PathConverter.of(spec, word)));
  }

  /// Returns the rules that a word names, in the order of their names, or throws a usage error.
  List<NamedRule> rules(String word) {
    if (!isNamedBy(spec, word)) {
      return List.of(NamedRule.of(spec, word, program));
    }
    var root = PathConverter.of(spec, word);
    var items = list(root).stream().filter(item -> !item.isGenerated()).toList();
    var realNames = realNames(items);
    var helpers =
        program.command() == null
            ? HelperFiles.among(items.stream().filter(RuleFolder::isSource).toList(), realNames)
            : Map.<Item, Optional<Item>>of();
    var rules = new ArrayList<NamedRule>();
    for (var item : items) {
      var name = root + File.separator + item.name().replace('/', File.separatorChar);
      var user = helpers.get(item);
      var isRule = isCandidate(item) && user == null;
      if (isRule) {
        var source = program.source(item.content()).withRealNames(realNames);
        rules.add(new NamedRule.Custom(name, source, List.of(name)));
      }
      if (!isRule || !item.problem().isEmpty()) {
        var role =
            user == null
                ? RuleTexts.get("table.type")
                : user.map(it -> RuleTexts.get("table.used", it.lastName()))
                    .orElseGet(() -> RuleTexts.get("table.helper"));
        var reason = item.problem().isEmpty() ? role : item.problem();
        RuleTexts.warn(spec, RuleTexts.get("table.skipped", name, reason));
      }
    }
    if (rules.isEmpty()) {
      throw RuleTexts.usage(spec, "table.empty", root.toString());
    }
    return rules;
  }

  /// A long or unusual name is replaced when a zip file is unpacked, but says whose file it is.
  private static Map<Path, String> realNames(List<Item> items) {
    return items.stream()
        .filter(RuleFolder::isSource)
        .filter(item -> !item.lastName().equals(String.valueOf(item.content().getFileName())))
        .collect(toUnmodifiableMap(Item::content, Item::lastName, (first, _) -> first));
  }

  private List<Item> list(Path root) {
    try {
      return submissions.list(root);
    } catch (IOException e) {
      var message = CommandTexts.withAsciiQuotes(String.valueOf(e.getMessage()));
      throw new ParameterException(spec.commandLine(), message, e);
    }
  }

  /// A source file that could not be unpacked still gets its row.
  private boolean isCandidate(Item item) {
    return isSource(item) || (program.command() != null && item.problem().isEmpty());
  }

  private static boolean isSource(Item item) {
    return RuleSource.isRuleFile(item.name())
        && !item.isHidden()
        && (item.problem().isEmpty() || !Files.exists(item.content()));
  }

  @Override
  public void close() {
    submissions.close();
  }
}
