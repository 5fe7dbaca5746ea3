package hearsay.teach.lesson.grade;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.expression.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A vector that a student typed in the application or in an answers file.
///
/// @param vector the vector, or null if the text is invalid or ambiguous
/// @param problem the reason for that in the current language; otherwise empty
public record TypedVector(Value.@Nullable Vector vector, String problem) {
  private static final Texts TEXTS = Texts.of(TypedVector.class);
  private static final int MAX_CHARACTERS = 500;

  private static final String OPENING = "[(\\[{<⟨〈《【‹«]";

  /// Matches a name before a bracket, as in `V(n3) = (2, 1, 0)`.
  private static final Pattern LABEL =
      Pattern.compile("^\\p{L}\\w*(?:\\(\\w+\\))? ?[:=] ?(?=" + OPENING + ")");

  private static final Pattern ENCLOSURE =
      Pattern.compile("^(?:" + OPENING + "|[ `*])+|[)\\]}>⟩〉》】›» `*.,;!。]+$");
  private static final Pattern SEPARATOR = Pattern.compile(" ?[,;|、] ?| ");
  private static final Pattern ASSIGNMENT = Pattern.compile(" ?(?:[:=→↦]|->) ?");
  private static final Pattern NUMBER = Pattern.compile("\\p{Nd}{1,18}");
  private static final Pattern NAMED = Pattern.compile("n(\\d{1,4}):(" + NUMBER + ")");

  /// Parses a form such as `(2, 1, 0)`, `[2,1,0]`, `<2 1 0>` or `n1:2 n2:1 n3:0`. Named entries may
  /// come in any order, and a node that is left out has 0.
  ///
  /// @param size the number of entries that the vector must have
  public static TypedVector parse(String typed, int size) {
    if (typed.length() > MAX_CHARACTERS) {
      return invalid("vector.invalid", size);
    }
    var text = TypedText.fold(typed).replaceAll("[\"'“”„]", "");
    text = ENCLOSURE.matcher(LABEL.matcher(text).replaceFirst("")).replaceAll("");
    var parts = List.of(SEPARATOR.split(ASSIGNMENT.matcher(text).replaceAll(":"), -1));
    if (parts.stream().allMatch(NAMED.asMatchPredicate())) {
      return named(parts, size);
    }
    if (!parts.stream().allMatch(NUMBER.asMatchPredicate())) {
      return invalid("vector.invalid", size);
    }
    return parts.size() == size
        ? new TypedVector(new Value.Vector(parts.stream().map(Long::valueOf).toList()), "")
        : invalid("vector.size", size, parts.size());
  }

  private static TypedVector named(List<String> parts, int size) {
    var entries = new ArrayList<>(Collections.nCopies(size, 0L));
    var seen = new HashSet<Integer>();
    for (var part : parts) {
      int colon = part.indexOf(':');
      int node = Integer.parseInt(part.substring(1, colon));
      if (node < 1 || node > size) {
        return invalid("vector.unknown", "n" + node);
      }
      if (!seen.add(node)) {
        return invalid("vector.twice", "n" + node);
      }
      entries.set(node - 1, Long.valueOf(part.substring(colon + 1)));
    }
    return new TypedVector(new Value.Vector(entries), "");
  }

  private static TypedVector invalid(String key, Object... arguments) {
    return new TypedVector(null, TEXTS.get(key, arguments));
  }
}
