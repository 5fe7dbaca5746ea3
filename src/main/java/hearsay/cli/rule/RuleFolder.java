package hearsay.cli.rule;

import static java.util.stream.Collectors.toSet;
import static java.util.stream.Collectors.toUnmodifiableMap;

import hearsay.base.file.SubmissionFolder;
import hearsay.base.file.SubmissionFolder.Item;
import hearsay.base.file.Submitters;
import hearsay.base.file.Submitters.Submitter;
import hearsay.base.text.PersonNames;
import hearsay.cli.option.PathConverter;
import hearsay.cli.option.ProgramOptions;
import hearsay.cli.rule.HelperFiles.Helper;
import hearsay.cli.rule.MarkedWork.WithoutRule;
import hearsay.cli.support.CommandTexts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.rule.RuleFault.Kind;
import hearsay.verify.rule.program.RuleSource;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// Finds the rules in folders and zip files, and the students who handed in none. It lists all
/// other files as not checked. The rules from a zip file can be run until [#close].
final class RuleFolder implements AutoCloseable {
  private final CommandSpec spec;
  private final ProgramOptions program;

  /// Every file is wanted, because a rule may read any file beside it.
  private final SubmissionFolder submissions =
      new SubmissionFolder(
          new SubmissionFolder.Wanted(_ -> true, _ -> false, RuleTexts.get("table.type")));

  private final Map<String, String> remarks = new HashMap<>();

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

  /// Returns the work that a word names, in the order of its names, or throws a usage error.
  ///
  /// @param isOneOfMany whether there are other words, so that this one may be a single student's
  List<MarkedWork> work(String word, boolean isOneOfMany) {
    if (!isNamedBy(spec, word)) {
      return List.of(NamedRule.of(spec, word, program));
    }
    var root = PathConverter.of(spec, word);
    List<MarkedWork> work;
    try {
      work = work(root, submissions.list(root), isOneOfMany);
    } catch (IOException e) {
      var message = CommandTexts.withAsciiQuotes(String.valueOf(e.getMessage()));
      if (isOneOfMany && Files.exists(root)) {
        return List.of(new WithoutRule(root.toString(), Kind.UNREADABLE, message));
      }
      throw new ParameterException(spec.commandLine(), message, e);
    }
    if (work.isEmpty() && !isOneOfMany) {
      throw RuleTexts.usage(spec, "table.empty", root.toString());
    }
    return work.isEmpty()
        ? List.of(
            new WithoutRule(
                root.toString(), Kind.MISSING, RuleTexts.get("table.empty", root.toString())))
        : work;
  }

  /// Returns the doubt about the name of a row that [#work] has returned, if there is any.
  Optional<String> remark(MarkedWork work) {
    return Optional.ofNullable(remarks.get(work.name()));
  }

  private void noteEncoding(MarkedWork work, List<Item> files) {
    SubmissionFolder.encodingRemark(files)
        .ifPresent(remark -> {
          remarks.put(work.name(), remark);
          RuleTexts.warn(spec, remark);
        });
  }

  private List<MarkedWork> work(Path root, List<Item> items, boolean isOneOfMany) {
    var realNames = realNames(items);
    var helpers =
        program.command() == null
            ? HelperFiles.among(
                items.stream().filter(RuleFolder::isSource).toList(), items, realNames)
            : Map.<Item, Helper>of();
    Predicate<Item> isRule = item -> isCandidate(item) && !helpers.containsKey(item);
    var work = new ArrayList<MarkedWork>();
    for (var item : items.stream().filter(isRule).toList()) {
      var name = name(root, item.name());
      var source = program.source(item.content()).withRealNames(realNames);
      work.add(new NamedRule.Custom(name, source, List.of(name)));
      noteEncoding(work.getLast(), List.of(item));
    }
    boolean isOneStudent =
        isOneOfMany
            && work.size() <= 1
            && items.stream()
                .anyMatch(it ->
                    it.folder().isEmpty() && (work.isEmpty() ? !it.isHidden() : isRule.test(it)));
    var explained = new HashSet<Item>();
    for (var student :
        isOneStudent ? List.<Submitter>of() : studentsWithoutRule(items, isRule, helpers)) {
      work.add(withoutRule(root, student, helpers));
      noteEncoding(work.getLast(), student.files());
      explained.addAll(student.files().size() == 1 ? student.files() : List.of());
    }
    for (var item : items) {
      if (!item.isGenerated()
          && !explained.contains(item)
          && !(isRule.test(item) && item.problem().isEmpty())) {
        RuleTexts.warn(
            spec, RuleTexts.get("table.skipped", name(root, item.name()), reason(item, helpers)));
      }
    }
    work.sort(Comparator.comparing(MarkedWork::name, PersonNames.order()));
    return work;
  }

  /// A part of a rule's project is no student, and neither is the folder that holds it.
  private static List<Submitter> studentsWithoutRule(
      List<Item> items, Predicate<Item> isRule, Map<Item, Helper> helpers) {
    var parts =
        helpers.entrySet().stream()
            .filter(it -> it.getValue().isLinked())
            .map(Map.Entry::getKey)
            .collect(toSet());
    return Submitters.of(items.stream().filter(it -> !parts.contains(it)).toList(), isRule).stream()
        .filter(student -> !student.hasWork())
        .filter(
            student -> parts.stream().noneMatch(it -> it.name().startsWith(student.path() + "/")))
        .toList();
  }

  private static WithoutRule withoutRule(Path root, Submitter student, Map<Item, Helper> helpers) {
    var files = student.files();
    boolean isDamaged =
        files.stream().anyMatch(it -> SubmissionFolder.isZip(it.name()) && !it.isHidden());
    return new WithoutRule(
        name(root, files.size() == 1 ? files.getFirst().name() : student.path()),
        isDamaged ? Kind.UNREADABLE : Kind.MISSING,
        RuleTexts.get("table.no_rule", student.listing(item -> reason(item, helpers))));
  }

  private static String name(Path root, String path) {
    return root + File.separator + path.replace('/', File.separatorChar);
  }

  private static String reason(Item item, Map<Item, Helper> helpers) {
    if (!item.problem().isEmpty()) {
      return item.problem();
    }
    var helper = helpers.get(item);
    return helper == null
        ? RuleTexts.get("table.type")
        : helper
            .user()
            .map(it -> RuleTexts.get("table.used", it.lastName()))
            .orElseGet(() -> RuleTexts.get("table.helper"));
  }

  /// A long or unusual name is replaced when a zip file is unpacked, but says whose file it is.
  private static Map<Path, String> realNames(List<Item> items) {
    return items.stream()
        .filter(RuleFolder::isSource)
        .filter(item -> !item.lastName().equals(String.valueOf(item.content().getFileName())))
        .collect(toUnmodifiableMap(Item::content, Item::lastName, (first, _) -> first));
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
