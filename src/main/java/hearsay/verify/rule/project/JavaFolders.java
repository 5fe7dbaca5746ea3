package hearsay.verify.rule.project;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// The folders in which a Java rule's helpers may lie.
final class JavaFolders {
  /// A folder with more files and folders than this is not one project.
  private static final int MAX_PROJECT_ENTRIES = 2_000;

  private static final Pattern NO_SOURCES = Pattern.compile("tests?|target|build|out|bin");
  private static final Set<String> BUILD_FILES =
      Set.of("pom.xml", "settings.gradle", "settings.gradle.kts");

  private final Sources sources;
  private final String ownPackage;

  /// The rule's folder and those above it, as far as their names spell the rule's package.
  private final List<Path> bases = new ArrayList<>();

  private final Map<String, List<Path>> byPackage = new HashMap<>();

  JavaFolders(JavaFile rule, Sources sources) {
    this.sources = sources;
    ownPackage = rule.packageName();
    bases.add(Sources.parent(rule.path()));
    for (var step : steps(ownPackage).reversed()) {
      if (!sources.nameOf(bases.getLast()).equalsIgnoreCase(step)) {
        break;
      }
      bases.add(Sources.parent(bases.getLast()));
    }
  }

  /// Returns the folders that a package's name leads to, the most likely first. The rule's own
  /// folder is always among them, because a submission may have been flattened.
  List<Path> of(String packageName) {
    return byPackage.computeIfAbsent(packageName, this::find);
  }

  private List<Path> find(String packageName) {
    var folders = new LinkedHashSet<Path>();
    if (packageName.equals(ownPackage)) {
      folders.add(bases.getFirst());
    }
    var steps = steps(packageName);
    for (int skipped = 0; skipped <= steps.size(); skipped++) {
      for (var base : bases) {
        sources.subfolder(base, steps.subList(skipped, steps.size())).ifPresent(folders::add);
      }
    }
    return List.copyOf(folders);
  }

  /// Returns all folders of the rule's project, or none if there are too many.
  List<Path> all() {
    var folders = new ArrayList<>(List.of(top()));
    int entries = 0;
    for (int i = 0; i < folders.size(); i++) {
      var children = sources.children(folders.get(i));
      entries += children.size();
      if (entries > MAX_PROJECT_ENTRIES) {
        return List.of();
      }
      children.stream()
          .filter(path -> !NO_SOURCES.matcher(sources.nameOf(path)).matches())
          .filter(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
          .forEach(folders::add);
    }
    return List.copyOf(folders);
  }

  /// Returns the source root or, in an IDE's layout, the folder that holds all source roots.
  private Path top() {
    var root = bases.getLast();
    var src = root.endsWith("src/main/java") ? Sources.parent(Sources.parent(root)) : root;
    if (!src.endsWith("src")) {
      return Sources.parent(root).endsWith("src") ? Sources.parent(root) : root;
    }
    var module = Sources.parent(src);
    var above = Sources.parent(module);
    return BUILD_FILES.stream().map(above::resolve).anyMatch(Files::exists) ? above : module;
  }

  private static List<String> steps(String packageName) {
    return packageName.isEmpty() ? List.of() : List.of(packageName.split("\\."));
  }
}
