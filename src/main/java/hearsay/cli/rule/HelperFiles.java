package hearsay.cli.rule;

import static java.util.stream.Collectors.toSet;

import hearsay.base.file.SubmissionFolder.Item;
import hearsay.verify.rule.project.Project;
import hearsay.verify.rule.project.SourceFile;
import hearsay.verify.rule.project.Sources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Decides which submitted source files only accompany a rule. A file that is no rule and
/// accompanies none is a student's failed attempt, and so not a helper.
final class HelperFiles {
  private static final Pattern TEST_OR_SETUP =
      Pattern.compile(
          "(?s)(?:.*/)?(?:tests?/.*|(?:test_[^/]*|[^/]*_test|tests?|conftest|setup|__init__)\\.py"
              + "|(?:[^/]*Tests?|module-info|package-info)\\.java)");

  /// A readable file.
  ///
  /// @param uses the paths of the files that it uses
  private record Submitted(Item item, Project project, Set<Path> uses) {
    SourceFile file() {
      return project.rule();
    }

    int parts() {
      return file().parts().size();
    }

    boolean isTestOrSetup() {
      var extension = item.name().substring(item.name().lastIndexOf('.'));
      return TEST_OR_SETUP.matcher(item.folder() + file().name().stem() + extension).matches();
    }

    boolean looksLikeRule() {
      return parts() >= SourceFile.ENOUGH_PARTS || (file().borrowsParts() && !isTestOrSetup());
    }

    boolean uses(Submitted other) {
      return uses.contains(other.file().path());
    }

    /// Whether another file that looks like a rule is only a part of this one. A test, a script or
    /// an earlier attempt that borrows a type must not cost the real rule its row.
    boolean isBuiltOn(Submitted other) {
      if (!uses(other) || isTestOrSetup() || (other.uses(this) && other.parts() > parts())) {
        return false;
      }
      return other.parts() < SourceFile.PARTS.size()
          || ((file().definesType() || parts() >= SourceFile.ENOUGH_PARTS)
              && Stream.concat(Stream.of(file()), project.used())
                  .filter(it -> !it.path().equals(other.file().path()))
                  .anyMatch(it -> it.runsCodeOf(other.file())));
    }
  }

  private HelperFiles() {}

  /// Returns the files that get no row, each with a rule that uses it, if there is one.
  ///
  /// @param realNames the names of the files that were unpacked under other names
  static Map<Item, Optional<Item>> among(List<Item> items, Map<Path, String> realNames) {
    var files = read(items, new Sources(realNames));
    var attempts = files.stream().filter(Submitted::looksLikeRule).toList();
    // Files that are built on each other are not among these, so they all keep their rows.
    var outermost =
        attempts.stream()
            .filter(rule -> attempts.stream().noneMatch(other -> other.isBuiltOn(rule)))
            .toList();
    var sharedFolder = sharedFolder(items);
    int shared = sharedFolder.length();
    boolean isOneProject = outermost.size() == 1 && ("/" + sharedFolder).contains("/src/");
    var students = attempts.stream().map(it -> student(it, shared)).collect(toSet());
    var helpers = new HashMap<Item, Optional<Item>>();
    for (var file : files) {
      boolean isAttempt = file.looksLikeRule();
      var user =
          (isAttempt ? outermost : attempts)
              .stream().filter(it -> isAttempt ? it.isBuiltOn(file) : it.uses(file)).findFirst();
      boolean usesRule = attempts.stream().anyMatch(file::uses);
      boolean accompanies =
          isAttempt
              ? file.isTestOrSetup() && usesRule
              : file.isTestOrSetup()
                  || usesRule
                  || isOneProject
                  || students.contains(student(file, shared));
      if (user.isPresent() || accompanies) {
        helpers.put(file.item(), user.map(Submitted::item));
      }
    }
    return helpers;
  }

  /// An unreadable file is left out, so that its row gives the reason.
  private static List<Submitted> read(List<Item> items, Sources sources) {
    var files = new ArrayList<Submitted>();
    for (var item : items) {
      sources
          .read(item.content())
          .map(file -> Project.of(file, sources))
          .map(it -> new Submitted(item, it, it.used().map(SourceFile::path).collect(toSet())))
          .ifPresent(files::add);
    }
    return files;
  }

  /// Returns the folder that holds all files, with its final slash, or an empty string.
  private static String sharedFolder(List<Item> items) {
    return items.stream()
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

  /// Each file or folder directly inside the shared folder is one student's, unless a learning
  /// platform has named the submitter.
  private static String student(Submitted file, int sharedLength) {
    var submitter = file.file().name().submitter();
    return submitter.isEmpty()
        ? file.item().name().substring(sharedLength).split("/", 2)[0]
        : file.item().folder() + submitter;
  }
}
