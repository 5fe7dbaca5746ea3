package hearsay.verify.rule;

import hearsay.base.text.Texts;
import java.util.List;
import java.util.Locale;

/// What a merge rule must satisfy, in the order in which it is checked.
public enum Property {
  /// merge(a, a) = a
  IDEMPOTENT,
  /// merge(a, b) = merge(b, a)
  COMMUTATIVE,
  /// merge(merge(a, b), c) = merge(a, merge(b, c))
  ASSOCIATIVE,
  /// merge(before, after) = after, for every update
  GROWS,
  /// A node shows the expected cart, or the sum, of the updates that it has seen.
  MEANING,
  /// Nodes that have seen the same updates show the same value, which follows from the laws.
  AGREEMENT;

  /// The properties that together make nodes agree, though perhaps on a surprising value.
  public static final List<Property> LAWS = List.of(IDEMPOTENT, COMMUTATIVE, ASSOCIATIVE, GROWS);

  public static final List<Property> ALL =
      List.of(IDEMPOTENT, COMMUTATIVE, ASSOCIATIVE, GROWS, MEANING);

  public String keyword() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Returns what the property demands, in the current language.
  public String text() {
    return Texts.of(Property.class).get("property." + keyword());
  }
}
