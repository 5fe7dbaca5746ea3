package hearsay.verify.rule.project;

import hearsay.verify.rule.project.Ownership.Candidate;
import hearsay.verify.rule.project.Sources.Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Follows the names in a Java rule to the files that declare them. It may find a file too many,
/// which does no harm, because the compiler opens only those that it needs.
final class JavaSearch {
  /// How many files of a folder are opened to find a class that no file is named after.
  private static final int MAX_OPENED = 200;

  private static final Pattern CLASS_NAME = Pattern.compile("\\p{Lu}.*\\p{Ll}.*");
  private static final Pattern JDK = Pattern.compile("javax?(?:\\..*)?");

  /// Where to look for a class, in this order.
  private enum Reach {
    /// The files in its package's folders that are named after it.
    NAMED,
    /// All files in those folders.
    PACKAGE,
    /// All files of the project.
    PROJECT
  }

  private final JavaFile rule;
  private final Sources sources;
  private final Ownership ownership;
  private final JavaFolders folders;
  private final Deque<JavaFile> unread = new ArrayDeque<>();
  private final Set<String> known = new HashSet<>();
  private final Map<String, SourceFile> helpers = new LinkedHashMap<>();
  private final Map<String, List<SourceFile>> ambiguous = new LinkedHashMap<>();
  private final Set<String> packages = new LinkedHashSet<>();
  private @Nullable List<JavaFile> projectFiles;

  JavaSearch(JavaFile rule, Sources sources) {
    this.rule = rule;
    this.sources = sources;
    ownership = new Ownership(rule, sources, ".java");
    folders = new JavaFolders(rule, sources);
  }

  Project run() {
    rule.classes().forEach(type -> known.add(JavaFile.qualified(rule.packageName(), type)));
    unread.add(rule);
    while (!unread.isEmpty()) {
      follow(unread.remove());
    }
    return new Project(rule, helpers, ambiguous, packages);
  }

  private void follow(JavaFile file) {
    var visible = new ArrayList<>(List.of(file.packageName()));
    var jdkPackages = new ArrayList<>(List.of("java.lang", "java.util"));
    var settled = new HashSet<>(file.declared());
    for (var imported : file.imports()) {
      int dot = imported.lastIndexOf('.');
      var container = imported.substring(0, Math.max(dot, 0));
      settled.add(imported.substring(dot + 1));
      if (JDK.matcher(container).matches()) {
        jdkPackages.add(container);
      } else if (!findQualified(imported, true) && imported.endsWith("*")) {
        visible.add(container);
        addPackage(container);
      }
    }
    for (var name : file.names()) {
      var first = name.split("\\.", 2)[0];
      if (settled.add(first)) {
        find(visible, first, isClassName(first) && !isInJdk(jdkPackages, first));
      }
      if (!JDK.matcher(first).matches()) {
        findQualified(name, Character.isLowerCase(name.charAt(0)));
      }
    }
  }

  /// Finds the class in a name such as `shop.util.Tally.merge`.
  private boolean findQualified(String name, boolean isNeeded) {
    var words = List.of(name.split("\\."));
    for (int i = 1; i < words.size(); i++) {
      var packageName = String.join(".", words.subList(0, i));
      if (find(List.of(packageName), words.get(i), isNeeded && isClassName(words.get(i)))) {
        return true;
      }
    }
    return false;
  }

  /// Looks beyond the files of a class's name only if the rule seems to need it. That keeps an
  /// ordinary rule fast, and keeps a stray file from hiding a class of the JDK.
  private boolean find(List<String> packageNames, String type, boolean isNeeded) {
    for (var reach : isNeeded ? List.of(Reach.values()) : List.of(Reach.NAMED)) {
      for (var packageName : packageNames) {
        var name = JavaFile.qualified(packageName, type);
        if (known.contains(name) || add(name, search(reach, packageName, type))) {
          return true;
        }
      }
    }
    return false;
  }

  private List<SourceFile> search(Reach reach, String packageName, String type) {
    if (reach == Reach.PROJECT) {
      var found = choose(projectFiles().stream(), packageName, type);
      return found.isEmpty() || hasOtherRule(packageName, type) ? List.of() : found;
    }
    for (var folder : folders.of(packageName)) {
      var entries =
          ownership.files(folder).stream()
              .filter(it -> reach != Reach.NAMED || isNamedAfter(it.name(), type));
      var found = choose(read(entries), packageName, type);
      if (!found.isEmpty()) {
        return found;
      }
    }
    return List.of();
  }

  private boolean isNamedAfter(FileName name, String type) {
    return name.around(type).filter(rule.name()::carries).isPresent();
  }

  /// A folder with other rules may hold a class's submissions, and not one project.
  private boolean hasOtherRule(String packageName, String wanted) {
    return projectFiles().stream()
        .filter(file -> file.definesType() && !file.path().equals(rule.path()))
        .filter(file -> !helpers.containsValue(file))
        .anyMatch(file -> packageName.isEmpty() || !file.offers(packageName, wanted));
  }

  /// A file that a learning platform renamed was handed in without folders.
  private List<JavaFile> projectFiles() {
    if (projectFiles == null) {
      var entries =
          rule.name().upload().isEmpty()
              ? folders.all().stream().flatMap(it -> sources.files(it, ".java").stream()).toList()
              : List.<Entry>of();
      boolean isOneProject =
          entries.size() <= MAX_OPENED
              && entries.stream().allMatch(it -> it.name().upload().isEmpty());
      projectFiles = isOneProject ? read(entries.stream()).toList() : List.of();
    }
    return projectFiles;
  }

  private List<SourceFile> choose(Stream<JavaFile> files, String packageName, String type) {
    return ownership.choose(
        files
            .filter(file -> file.offers(packageName, type))
            .map(file -> new Candidate(file, file.label()))
            .toList());
  }

  private boolean add(String name, List<SourceFile> found) {
    if (found.size() > 1) {
      known.add(name);
      ambiguous.put(name, found);
    } else if (!found.isEmpty() && found.getFirst() instanceof JavaFile file) {
      unread.add(file);
      known.add(name);
      helpers.put(name, file);
      file.classes().stream()
          .map(type -> JavaFile.qualified(file.packageName(), type))
          .filter(known::add)
          .forEach(type -> helpers.put(type, file));
    }
    return !found.isEmpty();
  }

  /// An imported package must exist, even if none of its classes is used.
  private void addPackage(String name) {
    if (folders.of(name).stream()
        .flatMap(folder -> read(ownership.files(folder).stream()))
        .anyMatch(file -> file.packageName().equals(name))) {
      packages.add(name);
    }
  }

  private Stream<JavaFile> read(Stream<Entry> entries) {
    return entries
        .limit(MAX_OPENED)
        .flatMap(entry -> sources.read(entry).stream())
        .map(JavaFile.class::cast);
  }

  private static boolean isClassName(String name) {
    return CLASS_NAME.matcher(name).matches();
  }

  private static boolean isInJdk(List<String> packageNames, String type) {
    var base = Object.class.getModule();
    return packageNames.stream().anyMatch(name -> Class.forName(base, name + "." + type) != null);
  }
}
