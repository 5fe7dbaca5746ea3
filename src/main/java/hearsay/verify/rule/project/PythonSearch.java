package hearsay.verify.rule.project;

import hearsay.verify.rule.project.Ownership.Candidate;
import hearsay.verify.rule.project.PythonFile.Import;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Follows a Python rule's imports through its folder and the packages below it.
final class PythonSearch {
  /// Standard modules that rules import. They come first, so a file of that name is no helper.
  private static final Pattern STANDARD =
      Pattern.compile(
          "abc|bisect|collections|copy|dataclasses|datetime|enum|functools|hashlib|heapq|itertools"
              + "|json|logging|math|operator|os|queue|random|re|secrets|string|sys|time|types"
              + "|typing|unittest|uuid");

  private final PythonFile rule;
  private final Sources sources;
  private final Ownership ownership;
  private final Path root;
  private final Set<List<String>> tried = new HashSet<>();
  private final Map<String, SourceFile> helpers = new LinkedHashMap<>();
  private final Map<String, List<SourceFile>> ambiguous = new LinkedHashMap<>();

  PythonSearch(PythonFile rule, Sources sources) {
    this.rule = rule;
    this.sources = sources;
    ownership = new Ownership(rule, sources, ".py");
    root = Sources.parent(rule.path());
  }

  Project run() {
    follow(rule, List.of());
    return new Project(rule, helpers, ambiguous, Set.of());
  }

  private void follow(PythonFile file, List<String> ownPackage) {
    file.imports().forEach(it -> follow(it, ownPackage));
    file.scriptImports().forEach(it -> follow(it, ownPackage));
  }

  private void follow(Import statement, List<String> ownPackage) {
    var name = statement.module().replaceFirst("^\\.+", "");
    int dots = statement.module().length() - name.length();
    int kept = dots == 0 ? 0 : Math.max(0, ownPackage.size() + 1 - dots);
    var module = new ArrayList<>(ownPackage.subList(0, kept));
    if (!name.isEmpty()) {
      module.addAll(List.of(name.split("\\.")));
    }
    if (dots == 0 && (module.isEmpty() || STANDARD.matcher(module.getFirst()).matches())) {
      return;
    }
    for (int length = 1; length <= module.size(); length++) {
      add(List.copyOf(module.subList(0, length)));
    }
    if (sources.subfolder(root, module).isPresent()) {
      for (var member : statement.names()) {
        var submodule = new ArrayList<>(module);
        submodule.add(member);
        add(submodule);
      }
    }
  }

  private void add(List<String> module) {
    if (!tried.add(module)) {
      return;
    }
    var parent = module.subList(0, module.size() - 1);
    var init = sources.subfolder(root, module).map(it -> find(it, "__init__")).orElse(List.of());
    // A learning platform puts the files of all packages into one folder.
    var folder = sources.subfolder(root, parent).orElse(root);
    var found = init.isEmpty() ? find(folder, module.getLast()) : init;
    if (found.size() > 1) {
      ambiguous.put(String.join(".", module), found);
    } else if (!found.isEmpty() && found.getFirst() instanceof PythonFile file) {
      helpers.put(String.join(".", module), file);
      follow(file, init.isEmpty() ? parent : module);
    }
  }

  /// A file of exactly the module's name is the module, whatever else the name may resemble.
  private List<SourceFile> find(Path folder, String module) {
    var candidates = new ArrayList<Candidate>();
    for (var entry : ownership.files(folder)) {
      entry
          .name()
          .around(module)
          .filter(label -> label.name().equals(module))
          .filter(label -> label.length() == 0 || !entry.name().isCopyOf(rule.name()))
          .flatMap(label -> sources.read(entry).map(file -> new Candidate(file, label)))
          .ifPresent(candidates::add);
    }
    var exact = candidates.stream().filter(it -> it.label().length() == 0).toList();
    return ownership.choose(exact.isEmpty() ? candidates : exact);
  }
}
