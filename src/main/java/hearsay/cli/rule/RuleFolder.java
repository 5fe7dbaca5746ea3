package hearsay.cli.rule;

import hearsay.base.file.SubmissionFolder;
import hearsay.base.file.SubmissionFolder.Item;
import hearsay.cli.option.PathConverter;
import hearsay.cli.option.ProgramOptions;
import hearsay.cli.support.CommandTexts;
import hearsay.engine.crdt.Rule;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
    var helpers = program.command() == null ? helpers(items) : Set.<Item>of();
    var rules = new ArrayList<NamedRule>();
    for (var item : items) {
      var name = root + File.separator + item.name().replace('/', File.separatorChar);
      var isRule = isCandidate(item) && !helpers.contains(item);
      if (isRule) {
        rules.add(new NamedRule.Custom(name, program.source(item.content()), List.of(name)));
      }
      if (!isRule || !item.problem().isEmpty()) {
        var role = RuleTexts.get(helpers.contains(item) ? "table.helper" : "table.type");
        var reason = item.problem().isEmpty() ? role : item.problem();
        RuleTexts.warn(spec, RuleTexts.get("table.skipped", name, reason));
      }
    }
    if (rules.isEmpty()) {
      throw RuleTexts.usage(spec, "table.empty", root.toString());
    }
    return rules;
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
    return SubmittedFile.isSource(item.name())
        && !item.isHidden()
        && (item.problem().isEmpty() || !Files.exists(item.content()));
  }

  /// Returns the source files that only accompany a rule. A file that is no rule and accompanies
  /// none is a student's failed attempt, and so not a helper.
  private static Set<Item> helpers(List<Item> items) {
    var files = items.stream().filter(RuleFolder::isSource).map(SubmittedFile::read).toList();
    var rules = files.stream().filter(SubmittedFile::looksLikeRule).toList();
    int shared = sharedFolder(items).length();
    var students = new HashSet<String>();
    rules.forEach(rule -> students.add(student(rule.item(), shared)));
    var helpers = new HashSet<Item>();
    for (var file : files) {
      var isHelper =
          file.looksLikeRule()
              ? !file.isComplete() && rules.stream().anyMatch(rule -> rule.imports(file))
              : file.isTestOrSetup()
                  || students.contains(student(file.item(), shared))
                  || rules.stream().anyMatch(rule -> rule.imports(file) || file.imports(rule));
      if (isHelper) {
        helpers.add(file.item());
      }
    }
    return helpers;
  }

  /// Returns the folder that holds all source files, with its final slash, or an empty string.
  private static String sharedFolder(List<Item> items) {
    return items.stream()
        .filter(RuleFolder::isSource)
        .map(Item::folder)
        .reduce(
            (shared, folder) -> {
              var both = shared;
              while (!folder.startsWith(both)) {
                both = both.substring(0, both.lastIndexOf('/', both.length() - 2) + 1);
              }
              return both;
            })
        .orElse("");
  }

  /// Each file or folder directly inside the shared folder is one student's.
  private static String student(Item item, int sharedLength) {
    return item.name().substring(sharedLength).split("/", 2)[0];
  }

  @Override
  public void close() {
    submissions.close();
  }
}
