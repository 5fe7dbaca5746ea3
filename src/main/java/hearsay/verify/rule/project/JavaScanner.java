package hearsay.verify.rule.project;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Reads the declarations and names in Java source. Starting the compiler's parser would take
/// longer than loading a rule does.
final class JavaScanner {
  private static final Set<String> CLASS_WORDS = Set.of("class", "record", "enum", "interface");

  private final List<String> classes = new ArrayList<>();
  private final Set<String> declared = new HashSet<>();
  private final Set<String> imports = new LinkedHashSet<>();
  private final Set<String> names = new LinkedHashSet<>();
  private final Set<String> namesOutsideMain = new HashSet<>();
  private final Set<String> parts = new HashSet<>();
  private final Set<String> instanceParts = new HashSet<>();
  private final Set<String> modifiers = new HashSet<>();
  private String packageName = "";
  private String publicClass = "";
  private int depth;

  /// The depth of braces at which the `main` method that is being read was declared, or -1.
  private int mainDepth = -1;

  private JavaScanner() {}

  static JavaFile scan(Path path, FileName name, String text) {
    var scanner = new JavaScanner();
    var tokens = tokens(text);
    for (int i = 1; i < tokens.size() - 1; i++) {
      scanner.accept(tokens.get(i - 1), tokens.get(i), tokens.get(i + 1));
    }
    return scanner.result(path, name);
  }

  private JavaFile result(Path path, FileName name) {
    if (parts.contains("TYPE")) {
      parts.addAll(instanceParts); // Its author forgot `static`.
    }
    return new JavaFile(
        path,
        name,
        parts,
        packageName,
        classes,
        publicClass,
        declared,
        imports,
        names,
        namesOutsideMain);
  }

  private void accept(String previous, String token, String next) {
    switch (token) {
      case "{", "}", ";" -> {
        depth += token.equals("{") ? 1 : token.equals("}") ? -1 : 0;
        mainDepth = depth <= mainDepth ? -1 : mainDepth;
        modifiers.clear();
      }
      case "import", "public", "static" -> modifiers.add(token);
      default -> {
        if (isName(token)) {
          acceptName(previous, token, next);
        }
      }
    }
  }

  private void acceptName(String previous, String name, String next) {
    if (modifiers.contains("import")) {
      imports.add(name);
    } else if (previous.equals("package")) {
      packageName = name;
    } else if (CLASS_WORDS.contains(previous)) {
      declared.add(name);
      if (depth == 0) {
        classes.add(name);
        publicClass = modifiers.contains("public") ? name : publicClass;
      }
    } else if (name.equals("main") && previous.equals("void")) {
      mainDepth = depth;
    } else if (declaresPart(previous, name, next)) {
      (name.equals("TYPE") || modifiers.contains("static") ? parts : instanceParts).add(name);
    } else {
      names.add(name);
      if (mainDepth < 0) {
        namesOutsideMain.add(name);
      }
    }
  }

  private static boolean declaresPart(String previous, String name, String next) {
    boolean followsType =
        (isName(previous) && !previous.equals("return"))
            || previous.equals(">")
            || previous.equals("]");
    return SourceFile.PARTS.contains(name)
        && followsType
        && next.equals(name.equals("TYPE") ? "=" : "(");
  }

  private static boolean isName(String token) {
    return Character.isJavaIdentifierStart(token.charAt(0));
  }

  /// Returns qualified names and single characters, between two semicolons. A literal becomes its
  /// quotation mark, and comments are left out.
  private static List<String> tokens(String text) {
    var tokens = new ArrayList<>(List.of(";"));
    for (int start = 0; start < text.length(); ) {
      char first = text.charAt(start);
      int end = start + 1;
      if (text.startsWith("//", start)) {
        end = after(text, "\n", start);
      } else if (text.startsWith("/*", start)) {
        end = after(text, "*/", start + 2);
      } else if (first == '"' || first == '\'') {
        end = Literals.end(text, start);
        tokens.add("\"");
      } else if (!Character.isWhitespace(first)) {
        while (Character.isJavaIdentifierPart(first)
            && end < text.length()
            && Character.isJavaIdentifierPart(text.charAt(end))) {
          end++;
        }
        add(tokens, text.substring(start, end));
      }
      start = end;
    }
    tokens.add(";");
    return tokens;
  }

  private static void add(List<String> tokens, String token) {
    if (tokens.getLast().equals(".")
        && isName(tokens.get(tokens.size() - 2))
        && (isName(token) || token.equals("*"))) {
      tokens.removeLast();
      tokens.add(tokens.removeLast() + "." + token);
    } else {
      tokens.add(token);
    }
  }

  private static int after(String text, String end, int start) {
    int index = text.indexOf(end, start);
    return index < 0 ? text.length() : index + end.length();
  }
}
