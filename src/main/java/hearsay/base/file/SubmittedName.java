package hearsay.base.file;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the name of a file, folder or archive among a class's files says about its owner.
///
/// @param isFolder whether it is a folder, or an archive that has been opened
record SubmittedName(String text, boolean isFolder) {
  private static final Pattern EXTENSIONS =
      Pattern.compile(
          "(?i)(?<=.)(?:\\.(?:py|java|txt|tar|hearsay))*\\.(?:7z|[a-z][a-z0-9]{0,6})~?$");
  private static final Pattern WORD_BREAK =
      Pattern.compile("[^\\p{L}\\p{M}\\p{N}]+|(?<=\\p{Ll})(?=\\p{Lu})");

  /// Words for the work itself, which any student may use.
  private static final Pattern WORK =
      Pattern.compile(
          "pn|counter|cart|rule|crdt|answers?|solution|homework|copy|hearsay|progress"
              + "|hw|lab|sheet|exercise|assignment");

  /// Words for what comes with the work, or with the download of a class's work.
  private static final Pattern EXTRA =
      Pattern.compile(
          "readme|licen[cs]e|notes|report|docs?|tests?|conftest|setup|init|main|demo|requirements"
              + "|makefile|mvnw|gradlew?|src|build|target|out|libs?|v?env|helpers?|utils?|images"
              + "|screenshots?|index|marks|grades|roster|instructions|template|form|log|module|package|info");

  /// Settings, tables and the output of tools.
  private static final Pattern TOOL_FILE =
      Pattern.compile(
          "(?is).*\\.(?:csv|tsv|xlsx?|ods|ya?ml|jsonl?|xml|toml|cfg|ini|iml|lock|log|pyc|gradle|sh|bat)");

  /// Returns the name without its extensions.
  String stem() {
    return isPlainFolder() ? text : EXTENSIONS.matcher(text).replaceFirst("");
  }

  boolean isPlainFolder() {
    return isFolder && !SubmissionFolder.isZip(text);
  }

  /// Whether it has the form of a learning platform's name. A folder needs Moodle's keyword.
  boolean isUpload() {
    var prefix = Upload.of(stem()).prefix();
    return isPlainFolder() ? prefix.contains("assignsubmission") : !prefix.isEmpty();
  }

  /// Returns what the names of one student's files have in common, such as `anna` for
  /// `anna_counter.py` and `Anna Report.pdf`.
  String owner() {
    return isUpload() ? Upload.of(stem()).submitter() : ownerByWords();
  }

  /// Whether only numbers in it suggest a learning platform.
  boolean isNumbered() {
    return Upload.of(stem()).prefix().matches(".*_\\d+_");
  }

  String ownerByWords() {
    return isAnonymous() ? stem() : String.join(" ", ownWords());
  }

  /// Whether it has only words that anyone might use.
  boolean isAnonymous() {
    return ownWords().isEmpty();
  }

  /// Whether a part of a name has only numbers and words that anyone might use, as `hw1` does.
  static boolean isForAnyone(String part) {
    return new SubmittedName(part.replaceAll("\\d", " "), true).isAnonymous();
  }

  /// Returns the words that could be a person's name, which excludes numbers and codes.
  String personalWords() {
    return String.join(" ", ownWords().stream().filter(it -> it.matches("\\D{2,}")).toList());
  }

  /// Whether it is no student's work by itself, like `README.md`, `tests` or `marks.csv`.
  boolean isExtra() {
    return SubmissionFolder.isHidden(text)
        || (!isFolder && words().anyMatch("receipt"::equals))
        || (!isUpload()
            && (TOOL_FILE.matcher(text).matches() || (isAnonymous() && hasExtraWord())));
  }

  boolean hasExtraWord() {
    return words().anyMatch(EXTRA.asMatchPredicate());
  }

  private List<String> ownWords() {
    return words().filter(WORK.asMatchPredicate().or(EXTRA.asMatchPredicate()).negate()).toList();
  }

  private Stream<String> words() {
    return WORD_BREAK
        .splitAsStream(stem())
        .filter(word -> !word.isEmpty())
        .map(word -> word.toLowerCase(Locale.ROOT));
  }
}
