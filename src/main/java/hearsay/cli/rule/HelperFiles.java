package hearsay.cli.rule;

import static java.util.stream.Collectors.toSet;

import hearsay.base.file.SubmissionFolder.Item;
import hearsay.base.file.Submitters;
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

    boolean liesBeside(Submitted other) {
      return item.folder().equals(other.item.folder())
          && file().name().submitter().equals(other.file().name().submitter());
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

  /// Why a file is not checked.
  ///
  /// @param user a rule that uses it
  /// @param isLinked whether a rule uses it or it uses a rule beside it, so that it is part of that
  ///   work
  record Helper(Optional<Item> user, boolean isLinked) {}

  /// Returns those of the source files that are not checked.
  ///
  /// @param all the source files and all other files
  /// @param realNames the names of the files that were unpacked under other names
  static Map<Item, Helper> among(List<Item> items, List<Item> all, Map<Path, String> realNames) {
    var files = read(items, new Sources(realNames));
    var attempts = files.stream().filter(Submitted::looksLikeRule).toList();
    // Files that are built on each other are not among these, so they all keep their rows.
    var outermost =
        attempts.stream()
            .filter(rule -> attempts.stream().noneMatch(other -> other.isBuiltOn(rule)))
            .toList();
    var attempted = attempts.stream().map(Submitted::item).collect(toSet());
    var besideAttempt =
        Submitters.of(all, attempted::contains).stream()
            .filter(Submitters.Submitter::hasWork)
            .flatMap(it -> it.files().stream())
            .collect(toSet());
    var helpers = new HashMap<Item, Helper>();
    for (var file : files) {
      boolean isAttempt = file.looksLikeRule();
      var user =
          (isAttempt ? outermost : attempts)
              .stream().filter(it -> isAttempt ? it.isBuiltOn(file) : it.uses(file)).findFirst();
      boolean usesRule = attempts.stream().anyMatch(file::uses);
      boolean accompanies =
          isAttempt
              ? file.isTestOrSetup() && usesRule
              : file.isTestOrSetup() || usesRule || besideAttempt.contains(file.item());
      if (user.isPresent() || accompanies) {
        helpers.put(
            file.item(),
            new Helper(
                user.map(Submitted::item),
                user.isPresent()
                    || attempts.stream().anyMatch(it -> file.uses(it) && file.liesBeside(it))));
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
}
