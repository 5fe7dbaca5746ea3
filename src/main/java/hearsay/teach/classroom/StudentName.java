package hearsay.teach.classroom;

import hearsay.base.text.Texts;
import java.text.Normalizer;
import java.util.regex.Pattern;

/// Validation of the untrusted names that students choose for their nodes.
public final class StudentName {
  private static final Texts TEXTS = Texts.of(StudentName.class);

  /// The length of the longest name that fits on a node card.
  static final int MAX_CHARACTERS = 20;

  /// Matches visible text with at most two combining marks per character. Thai needs two combining
  /// marks, and taller stacks of marks would overlap adjacent lines.
  private static final Pattern VISIBLE =
      Pattern.compile("([\\p{L}\\p{N}\\p{P}\\p{S}]\\p{M}{0,2}| (?! ))+");

  private StudentName() {}

  /// Returns the trimmed and normalised name.
  ///
  /// @throws IllegalArgumentException with a user-facing message if the name is invalid
  public static String of(String requested) {
    var name = Normalizer.normalize(requested.strip(), Normalizer.Form.NFC);
    if (name.codePointCount(0, name.length()) > MAX_CHARACTERS) {
      throw new IllegalArgumentException(TEXTS.get("name.long", MAX_CHARACTERS));
    }
    if (!VISIBLE.matcher(name).matches()) {
      throw new IllegalArgumentException(TEXTS.get("name.invisible"));
    }
    return name;
  }
}
