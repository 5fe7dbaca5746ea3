package hearsay.verify.rule.project;

import hearsay.verify.rule.project.FileName.Label;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// A Java file, as [JavaScanner] reads it.
///
/// @param packageName empty for the unnamed package
/// @param classes the simple names of the top-level classes
/// @param publicClass the last of them that is public, or an empty string
/// @param declared the simple names of all classes, including nested ones
/// @param imports the imported names, such as `shop.Tally` or `shop.*`
/// @param names the simple and qualified names in the code, such as `Tally.merge`
/// @param namesOutsideMain those that occur outside a `main` method
record JavaFile(
    Path path,
    FileName name,
    Set<String> parts,
    String packageName,
    List<String> classes,
    String publicClass,
    Set<String> declared,
    Set<String> imports,
    Set<String> names,
    Set<String> namesOutsideMain)
    implements SourceFile {
  private static final Pattern LAST_WORD = Pattern.compile("[^-_ ]*$");

  static String qualified(String packageName, String className) {
    return packageName.isEmpty() ? className : packageName + "." + className;
  }

  @Override
  public boolean borrowsParts() {
    return definesType() && (parts.size() > 1 || names.contains("extends"));
  }

  @Override
  public boolean runsCodeOf(SourceFile used) {
    if (!(used instanceof JavaFile other)) {
      return false;
    }
    for (var type : other.classes) {
      // The class itself or a method, but no nested type, constant or ordinary import.
      var member = "(?:.*\\.)?" + Pattern.quote(type) + "(?:\\.(?:\\p{Ll}.*|\\*))";
      if (namesOutsideMain.stream().anyMatch(Pattern.compile(member + "?").asMatchPredicate())
          || imports.stream().anyMatch(Pattern.compile(member).asMatchPredicate())) {
        return true;
      }
    }
    return false;
  }

  /// Returns the label around the class that the file is named after or, failing that, the last
  /// word. A public class once had a file of exactly its name.
  Label label() {
    var stem = name.stem();
    return classes.stream()
        .flatMap(type -> name.around(type).stream())
        .min(Comparator.comparingInt(Label::length))
        .orElseGet(() -> {
          var own =
              !publicClass.isEmpty() && stem.endsWith(publicClass)
                  ? publicClass
                  : LAST_WORD.matcher(stem).results().findFirst().orElseThrow().group();
          return new Label(stem.substring(0, stem.length() - own.length()), own, "");
        });
  }

  /// Whether other files may take a class from this one. The further classes in a rule's file are
  /// its own, because the file beside it may be another student's. A file without a class is
  /// offered under its name, so that the compiler reports its error.
  boolean offers(String packageName, String className) {
    if (!this.packageName.equals(packageName)) {
      return false;
    }
    boolean isRule = definesType() || parts.size() > ENOUGH_PARTS;
    return classes.contains(className)
        ? !isRule || label().name().equalsIgnoreCase(className)
        : classes.isEmpty() && name.stem().equals(className);
  }
}
