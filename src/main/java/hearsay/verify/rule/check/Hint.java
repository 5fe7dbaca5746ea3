package hearsay.verify.rule.check;

import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A line about the cause of a verdict, which does not give the solution away.
///
/// @param where a sentence that says where two states differ
public record Hint(String key, List<String> arguments, Optional<Detail> where) {
  public Hint {
    arguments = List.copyOf(arguments);
  }

  static Hint of(String key, String... arguments) {
    return new Hint(key, Stream.of(arguments).map(Printable::shortened).toList(), Optional.empty());
  }

  Hint at(Optional<Detail> place) {
    return new Hint(key, arguments, place);
  }

  /// Returns the line in the current language.
  public String text() {
    return Texts.of(Hint.class).get(key, arguments.toArray())
        + where.map(it -> " " + it.text()).orElse("");
  }
}
