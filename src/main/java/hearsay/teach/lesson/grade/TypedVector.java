package hearsay.teach.lesson.grade;

import hearsay.base.text.ProcessNames;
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
      Pattern.compile("(?U)^\\p{L}\\w*(?:\\(\\w+\\))? ?[:=] ?(?=" + OPENING + ")");

  private static final Pattern ENCLOSURE =
      Pattern.compile("^(?:" + OPENING + "|[ `*])+|[)\\]}>⟩〉》】›» `*.,;!。]+$");
  private static final Pattern SEPARATOR = Pattern.compile(" ?[,;|、] ?| ");
  private static final Pattern ASSIGNMENT = Pattern.compile(" ?(?:[:=→↦]|->) ?");
  private static final Pattern NUMBER = Pattern.compile("\\p{Nd}{1,18}");
  private static final Pattern NAMED = Pattern.compile(ProcessNames.WORD + "[₀-₉]*:" + NUMBER);
  private static final Pattern ID = Pattern.compile("(?i)n(\\d{1,4})");

  /// Three or more entries between full stops, unlike a decimal, 1.000.000 or 1.10.2026.
  private static final Pattern DOTTED = Pattern.compile("[1-9]?\\d(?:\\.[1-9]?\\d){2,}");

  /// Parses a form such as `(2, 1, 0)`, `[2,1,0]`, `<2 1 0>`, `2.1.0`, `210`, `n1:2 n2:1` or `P:2
  /// Q:1`. Named entries may come in any order, and a node that is left out has 0.
  ///
  /// @param size the number of entries that the vector must have
  public static TypedVector parse(String typed, int size, ProcessNames names) {
    if (typed.length() > MAX_CHARACTERS) {
      return invalid("vector.invalid", size);
    }
    var text =
        names.joined(TypedText.plain(typed)).replaceAll("\\s+", " ").replaceAll("[\"'“”„]", "");
    text = ENCLOSURE.matcher(LABEL.matcher(text).replaceFirst("")).replaceAll("");
    var parts = entries(text, size);
    if (parts.stream().allMatch(NAMED.asMatchPredicate())) {
      return named(parts, size, names);
    }
    if (!parts.stream().allMatch(NUMBER.asMatchPredicate())) {
      return invalid("vector.invalid", size);
    }
    return parts.size() == size
        ? new TypedVector(new Value.Vector(parts.stream().map(Long::valueOf).toList()), "")
        : invalid("vector.size", size, parts.size());
  }

  private static List<String> entries(String text, int size) {
    if (text.length() == size && text.chars().allMatch(Character::isDigit)) {
      return List.of(text.split("")); // with one digit for each entry, 210 can only mean (2, 1, 0)
    }
    return List.of(
        DOTTED.matcher(text).matches()
            ? text.split("\\.", -1)
            : SEPARATOR.split(ASSIGNMENT.matcher(text).replaceAll(":"), -1));
  }

  private static TypedVector named(List<String> parts, int size, ProcessNames names) {
    var entries = new ArrayList<>(Collections.nCopies(size, 0L));
    var seen = new HashSet<Integer>();
    for (var part : parts) {
      int colon = part.indexOf(':');
      var word = part.substring(0, colon);
      var id = ID.matcher(names.node(word).orElse(word));
      int node = id.matches() ? Integer.parseInt(id.group(1)) : 0;
      if (node < 1 || node > size) {
        return invalid("vector.unknown", word);
      }
      if (!seen.add(node)) {
        return invalid("vector.twice", ProcessNames.spaced(word));
      }
      entries.set(node - 1, Long.valueOf(part.substring(colon + 1)));
    }
    return new TypedVector(new Value.Vector(entries), "");
  }

  private static TypedVector invalid(String key, Object... arguments) {
    return new TypedVector(null, TEXTS.get(key, arguments));
  }
}
