package hearsay.cli.rule;

import static java.util.stream.Collectors.toSet;

import hearsay.base.file.SubmissionFolder.Item;
import hearsay.base.file.TextFile;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/// What the text of a submitted Python or Java file suggests about its role. The file is not run,
/// because a test or a script may do anything when it is loaded.
///
/// @param parts those of a rule's five names that the file defines
/// @param imports the words in its Python `import` statements
record SubmittedFile(Item item, Set<String> parts, Set<String> imports) {
  private static final int MAX_BYTES = 1_000_000;
  private static final Set<String> PARTS = Set.of("TYPE", "empty", "apply", "merge", "value");

  /// A file with this many parts is an attempt at a rule.
  private static final int ENOUGH_PARTS = 3;

  private static final Pattern SOURCE = Pattern.compile("(?is).*\\.(?:py|java)");
  private static final Pattern JAVA = Pattern.compile("(?is).*\\.java");
  private static final Pattern PYTHON_NAME =
      Pattern.compile("(?m)^(?:def[ \\t]++|(?=\\w++[ \\t]*+[:=]))(\\w++)");
  private static final Pattern JAVA_NAME =
      Pattern.compile("\\bstatic\\s[^=;(){}]{0,200}?\\b(\\w++)\\s*+[(=]");
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^[ \\t]*+(?:from|import)[ \\t][^(#\\n]*+(?:\\([^()]*+)?");
  private static final Pattern WORD = Pattern.compile("(?U)\\w++|\\*");
  private static final Pattern TEST_OR_SETUP =
      Pattern.compile(
          "(?s)(?:.*/)?(?:tests?/.*|(?:test_[^/]*|[^/]*_test|tests?|conftest|setup|__init__)\\.py"
              + "|(?:[^/]*Tests?|module-info|package-info)\\.java)");

  static boolean isSource(String name) {
    return SOURCE.matcher(name).matches();
  }

  static SubmittedFile read(Item item) {
    String text;
    try {
      text = TextFile.read(item.content(), MAX_BYTES).text();
    } catch (IOException _) {
      return new SubmittedFile(item, PARTS, Set.of()); // its row gives the reason
    }
    boolean isJava = JAVA.matcher(item.name()).matches();
    var names = (isJava ? JAVA_NAME : PYTHON_NAME).matcher(text).results();
    var imports = IMPORT.matcher(isJava ? "" : text).results();
    return new SubmittedFile(
        item,
        names.map(name -> name.group(1)).filter(PARTS::contains).collect(toSet()),
        imports
            .flatMap(line -> WORD.matcher(line.group()).results())
            .map(word -> word.group())
            .collect(toSet()));
  }

  /// Whether it defines most of a rule, or defines a part and imports more.
  boolean looksLikeRule() {
    var known = new HashSet<>(imports.contains("*") ? PARTS : imports);
    known.addAll(parts);
    known.retainAll(PARTS);
    return parts.size() >= ENOUGH_PARTS
        || (!parts.isEmpty() && known.size() >= ENOUGH_PARTS && !isTestOrSetup());
  }

  boolean isComplete() {
    return parts.equals(PARTS);
  }

  boolean isTestOrSetup() {
    return TEST_OR_SETUP.matcher(item.name()).matches();
  }

  /// Whether it imports a module, or the package of a module, from its own folder.
  boolean imports(SubmittedFile other) {
    var path = other.item.name();
    return !equals(other)
        && path.startsWith(item.folder())
        && imports.contains(path.substring(item.folder().length()).split("[./]", 2)[0]);
  }
}
