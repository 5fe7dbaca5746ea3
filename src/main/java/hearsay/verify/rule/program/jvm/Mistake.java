package hearsay.verify.rule.program.jvm;

import java.util.List;
import java.util.Map;

/// A mistake in a rule, as a code that `Faults` has the wording for. It is an [Error], so that the
/// rule's own `catch` blocks let it pass.
final class Mistake extends Error {
  private static final long serialVersionUID = 1L;

  private final transient Map<String, Object> reply;

  Mistake(String code, String... arguments) {
    this(Map.of("error", code, "arguments", List.of(arguments)));
  }

  Mistake(Map<String, Object> reply) {
    this.reply = Map.copyOf(reply);
  }

  Map<String, Object> reply() {
    return reply;
  }
}
