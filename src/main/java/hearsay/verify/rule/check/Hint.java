package hearsay.verify.rule.check;

import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import java.util.List;
import java.util.stream.Stream;

/// A line about the cause of a verdict, which does not give the solution away.
public record Hint(String key, List<String> arguments) {
  public Hint {
    arguments = List.copyOf(arguments);
  }

  static Hint of(String key, String... arguments) {
    return new Hint(key, Stream.of(arguments).map(Printable::shortened).toList());
  }

  /// Returns the line in the current language.
  public String text() {
    return Texts.of(Hint.class).get(key, arguments.toArray());
  }
}
