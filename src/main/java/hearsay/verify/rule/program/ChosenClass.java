package hearsay.verify.rule.program;

import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The class whose methods a runner calls as the rule.
///
/// @param others the other classes in the file that are rules of their own
public record ChosenClass(String name, List<String> others) {
  public ChosenClass {
    others = List.copyOf(others);
  }

  /// Reads a runner's reply to `hello`.
  static Optional<ChosenClass> in(Reply reply) {
    var others = Objects.requireNonNullElse(reply.texts("otherClasses"), List.<String>of());
    return Optional.ofNullable(reply.text("class"))
        .map(name ->
            new ChosenClass(
                Printable.shortened(name), others.stream().map(Printable::shortened).toList()));
  }

  /// Returns the name of the rule's file, followed by this class if the file has other rules.
  public String qualify(String file) {
    return others.isEmpty() ? file : file + " (" + name + ")";
  }

  /// Returns one line in the current language.
  public String text() {
    return (others.isEmpty()
            ? Detail.of("rule.class", name)
            : Detail.of("rule.class.others", name, String.join(", ", others)))
        .text();
  }
}
