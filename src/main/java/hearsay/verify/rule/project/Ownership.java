package hearsay.verify.rule.project;

import hearsay.verify.rule.project.FileName.Label;
import hearsay.verify.rule.project.Sources.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Tells from their names which files belong to a rule, in a folder that students may share. A file
/// with a submitter or a label belongs to the rules that have the same. Others belong to all.
final class Ownership {
  /// A file that could supply a class or module.
  record Candidate(SourceFile file, Label label) {}

  private static final Comparator<Candidate> CLOSENESS =
      Comparator.comparingInt((Candidate it) -> it.file().name().submitter().length())
          .thenComparingInt(it -> it.label().length());

  private final SourceFile rule;
  private final Sources sources;
  private final String extension;
  private final Map<Path, List<Entry>> own = new HashMap<>();

  Ownership(SourceFile rule, Sources sources, String extension) {
    this.rule = rule;
    this.sources = sources;
    this.extension = extension;
  }

  /// Returns a folder's source files, less those of other submitters.
  List<Entry> files(Path folder) {
    var all = sources.files(folder, extension);
    return own.computeIfAbsent(
        folder, _ -> all.stream().filter(it -> isOwn(it.name(), all)).toList());
  }

  /// A number that several files share is no file's ID, but a student's, as in `lab_3_4711_`.
  private boolean isOwn(FileName name, List<Entry> folder) {
    return name.upload().isEmpty()
        || name.upload().equals(rule.name().upload())
        || (name.submitter().equals(rule.name().submitter())
            && folder.stream().filter(it -> it.name().upload().equals(name.upload())).count() == 1);
  }

  /// Returns the one file to use, or none, or several if nothing decides between them.
  List<SourceFile> choose(List<Candidate> candidates) {
    var fitting = candidates.stream().filter(it -> rule.name().carries(it.label())).toList();
    var closest =
        fitting.stream()
            .filter(it -> fitting.stream().allMatch(other -> CLOSENESS.compare(it, other) >= 0))
            .map(Candidate::file)
            .toList();
    if (closest.size() < 2) {
      return closest;
    }
    if (closest.stream().allMatch(it -> haveSameContent(it, closest.getFirst()))) {
      return List.of(closest.getFirst());
    }
    var paired =
        closest.stream().filter(it -> it.name().copy().equals(rule.name().copy())).toList();
    return paired.size() == 1 && areNumberedAlike(closest.size()) ? paired : closest;
  }

  /// Whether the rule's nth copy goes with a helper's nth copy. If their counts differ, some
  /// download lacked one of them, unless the rule was never renamed or copied.
  private boolean areNumberedAlike(int helperCopies) {
    var name = rule.name();
    long copies =
        files(Sources.parent(rule.path())).stream().filter(it -> it.name().isCopyOf(name)).count();
    return copies == helperCopies
        || (copies == 1 && name.upload().isEmpty() && name.copy().isEmpty());
  }

  private static boolean haveSameContent(SourceFile one, SourceFile other) {
    try {
      return Files.mismatch(one.path(), other.path()) < 0;
    } catch (IOException _) {
      return false;
    }
  }
}
