package hearsay.verify.rule.project;

import hearsay.base.file.Upload;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// A file's name, split into what its author chose and what a download added. The parts of
/// `anna_101_9001_Counter-1.java` serve as examples.
///
/// @param text the whole name
/// @param upload what a learning platform put in front (`anna_101_9001_`), or an empty string
/// @param submitter the part of `upload` that all files of one submission share (`anna_101_`)
/// @param stem the rest, without the copy's number and the extension (`Counter`)
/// @param copy what tells files of the same name apart (`-1`), or an empty string
public record FileName(String text, String upload, String submitter, String stem, String copy) {
  private static final Pattern COPY =
      Pattern.compile("(?i)(?:[- ]\\d{1,2}|[ _+]?\\(\\d{1,3}\\)|__\\d{1,2}_|(?: -)? copy){1,4}$");
  private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{N}]+");

  /// The text around a class or module name in a stem. It says whose file this is, as in
  /// `anna_Tally` or `Tally - Anna Lee`.
  record Label(String before, String name, String after) {
    int length() {
      return before.length() + after.length();
    }
  }

  public static FileName of(String text) {
    var rest = text.lastIndexOf('.') < 0 ? text : text.substring(0, text.lastIndexOf('.'));
    var upload = Upload.of(rest);
    rest = rest.substring(upload.prefix().length());
    var copy = COPY.matcher(rest);
    int end = copy.find() ? copy.start() : rest.length();
    return new FileName(
        text, upload.prefix(), upload.submitter(), rest.substring(0, end), rest.substring(end));
  }

  /// Whether the stem ends with the words of a class name, as `anna_pn_counter` does with those of
  /// `PnCounter` and `Counter`.
  public boolean endsWithName(String className) {
    var wanted = SEPARATORS.matcher(className).replaceAll("");
    var tail = "";
    for (var word : SEPARATORS.splitAsStream(stem).toList().reversed()) {
      tail = word + tail;
      if (tail.equalsIgnoreCase(wanted)) {
        return true;
      }
    }
    return false;
  }

  boolean hasExtension(String extension) {
    return text.toLowerCase(Locale.ROOT).endsWith(extension);
  }

  /// Returns the label, if the stem contains the name, in any case and with no letter next to it.
  Optional<Label> around(String name) {
    for (int start = stem.length() - name.length(); start >= 0; start--) {
      int end = start + name.length();
      if (stem.regionMatches(true, start, name, 0, name.length())
          && !(start > 0 && Character.isLetter(stem.charAt(start - 1)))
          && !(end < stem.length() && Character.isLetter(stem.charAt(end)))) {
        return Optional.of(
            new Label(stem.substring(0, start), stem.substring(start, end), stem.substring(end)));
      }
    }
    return Optional.empty();
  }

  /// Whether this name has another file's label too. Every name has the empty label.
  boolean carries(Label label) {
    return stem.startsWith(label.before()) && stem.endsWith(label.after());
  }

  /// Whether the names differ at most in the copy's number and in a platform's number of the file.
  boolean isCopyOf(FileName other) {
    return submitter.equals(other.submitter) && stem.equals(other.stem);
  }
}
