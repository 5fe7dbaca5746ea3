package hearsay.engine.crdt;

import hearsay.base.text.Detail;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Something that a cart can contain.
public enum Item {
  MILK,
  EGGS,
  BREAD;

  /// Parses a [#keyword], ignoring case.
  public static Optional<Item> parse(String text) {
    return Stream.of(values()).filter(item -> item.keyword().equalsIgnoreCase(text)).findFirst();
  }

  /// Returns an immutable set that iterates in the order of the constants.
  public static Set<Item> setOf(Collection<Item> items) {
    var set = EnumSet.noneOf(Item.class);
    set.addAll(items);
    return Collections.unmodifiableSet(set);
  }

  /// Returns the name in stories, lessons and files, which is never translated.
  public String keyword() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Returns the translatable name, as it is written inside a sentence.
  public Detail label() {
    return switch (this) {
      case MILK -> Detail.of("item.milk");
      case EGGS -> Detail.of("item.eggs");
      case BREAD -> Detail.of("item.bread");
    };
  }
}
