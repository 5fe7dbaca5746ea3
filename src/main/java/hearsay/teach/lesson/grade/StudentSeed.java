package hearsay.teach.lesson.grade;

import hearsay.journal.Bookmark;
import hearsay.journal.file.Recording;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/// Derives the seed of a student's lesson variant from the student's name or number. Both the
/// `--seed` option and the grader use this class.
public final class StudentSeed {
  private static final Pattern NUMBER = Pattern.compile("-?\\p{Nd}{1,18}");

  /// The prefix of the bookmark that stores the seed in a recording. It is never translated.
  private static final String LABEL = "Seed: ";

  private StudentSeed() {}

  /// Returns the seed for a student. A student number is used directly, whereas a name is
  /// normalised, case-folded and hashed.
  public static long of(String student) {
    var name = TypedText.fold(student);
    return NUMBER.matcher(name).matches() ? Long.parseLong(name) : hash(name);
  }

  /// Returns the seed that older Hearsay releases computed. It differs from the current seed if the
  /// name contains letters such as ı or ß.
  static long legacy(String student) {
    var name = Normalizer.normalize(student.strip(), Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
    return NUMBER.matcher(name).matches() ? of(name) : hash(name);
  }

  /// Adds the value of `--seed` to a recording. The value is stored as a bookmark.
  public static Recording label(Recording recording, String seed) {
    return recording.withFirstBookmark(LABEL + seed);
  }

  /// Returns the seed that [#label] stored in the recording, or an empty string.
  public static String labelOf(Recording recording) {
    return recording.bookmarks().stream()
        .map(Bookmark::text)
        .filter(text -> text.startsWith(LABEL))
        .map(text -> text.substring(LABEL.length()))
        .findFirst()
        .orElse("");
  }

  private static long hash(String name) {
    var sum = new CRC32();
    sum.update(name.getBytes(StandardCharsets.UTF_8));
    return sum.getValue();
  }
}
