package hearsay.verify.rule.project;

import static java.util.stream.Collectors.toSet;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// A Python file.
///
/// @param imports those that can run when the file is loaded as a module
/// @param scriptImports those under `if __name__ == "__main__"`
record PythonFile(
    Path path, FileName name, Set<String> parts, List<Import> imports, List<Import> scriptImports)
    implements SourceFile {
  private static final Pattern DEFINITION =
      Pattern.compile("(?m)^(?:def[ \\t]++|(?=\\w++[ \\t]*+[:=]))(\\w++)");
  private static final Pattern IMPORT =
      Pattern.compile(
          "(?U)\\b(?:from[ \\t]*+([\\w.]++)[ \\t]++)?import\\b[ \\t]*+(\\([^()]*+|[^;\\n]*+)");
  private static final Pattern IMPORTED =
      Pattern.compile("(?U)([\\w.]++|\\*)(?:\\s++as\\s++\\w++)?");
  private static final Pattern SCRIPT =
      Pattern.compile("(?ms)^if[ (]++__name__ *+==.*?(?=\\n\\S|\\z)");

  /// An import of a module and, after `from`, of names that may be modules too.
  ///
  /// @param module begins with dots if the import is relative
  record Import(String module, List<String> names) {}

  static PythonFile scan(Path path, FileName name, String text) {
    var code = withoutCommentsAndStrings(text);
    var script = SCRIPT.matcher(code).results().flatMap(it -> imports(it.group()).stream());
    var defined = DEFINITION.matcher(code).results().map(it -> it.group(1));
    return new PythonFile(
        path,
        name,
        defined.filter(PARTS::contains).collect(toSet()),
        imports(SCRIPT.matcher(code).replaceAll("")),
        script.toList());
  }

  private static List<Import> imports(String code) {
    var imports = new ArrayList<Import>();
    for (var statement : IMPORT.matcher(code).results().toList()) {
      var names = IMPORTED.matcher(statement.group(2)).results().map(it -> it.group(1)).toList();
      if (statement.group(1) == null) {
        names.forEach(module -> imports.add(new Import(module, List.of())));
      } else {
        imports.add(new Import(statement.group(1), names));
      }
    }
    return imports;
  }

  private static String withoutCommentsAndStrings(String text) {
    var code = new StringBuilder();
    for (int i = 0; i < text.length(); ) {
      switch (text.charAt(i)) {
        case '#' -> i = text.indexOf('\n', i) < 0 ? text.length() : text.indexOf('\n', i);
        case '"', '\'' -> i = Literals.end(text, i);
        case '\\' -> i += 2; // joins two lines
        default -> code.append(text.charAt(i++));
      }
    }
    return code.toString();
  }

  @Override
  public boolean borrowsParts() {
    var known = new HashSet<>(parts);
    imports.forEach(it -> known.addAll(it.names().contains("*") ? PARTS : it.names()));
    known.retainAll(PARTS);
    return !parts.isEmpty() && known.size() >= ENOUGH_PARTS;
  }

  /// A comparison with another rule in the file's script does not count.
  @Override
  public boolean runsCodeOf(SourceFile used) {
    return mentions(imports, used) || !mentions(scriptImports, used);
  }

  private static boolean mentions(List<Import> imports, SourceFile file) {
    return imports.stream()
        .map(it -> it.module().substring(it.module().lastIndexOf('.') + 1))
        .anyMatch(module -> !module.isEmpty() && file.name().around(module).isPresent());
  }
}
