package hearsay.verify.rule.project;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A rule's file with the helper files that it uses, directly or through other helpers.
///
/// @param helpers the file for each qualified name of a Java class or Python module
/// @param ambiguous the names for which several files fit equally well, with those files
/// @param packages the Java packages that are imported with `*` and have a file
public record Project(
    SourceFile rule,
    Map<String, SourceFile> helpers,
    Map<String, List<SourceFile>> ambiguous,
    Set<String> packages) {
  public static Project of(SourceFile rule, Sources sources) {
    return switch (rule) {
      case JavaFile java -> new JavaSearch(java, sources).run();
      case PythonFile python -> new PythonSearch(python, sources).run();
    };
  }

  /// Returns the files that the rule uses or may use, other than its own.
  public Stream<SourceFile> used() {
    return Stream.concat(
            helpers.values().stream(), ambiguous.values().stream().flatMap(List::stream))
        .filter(file -> !file.path().equals(rule.path()));
  }
}
