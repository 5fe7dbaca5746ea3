package hearsay.ui.model.rule;

import hearsay.base.text.Texts;
import hearsay.verify.rule.Story;
import hearsay.verify.rule.check.CheckOutcome;
import java.util.List;
import java.util.Optional;

/// What is known about the latest saved version of a rule's file.
public sealed interface RuleVerdict {
  record Checking(int percent) implements RuleVerdict {}

  record Checked(CheckOutcome outcome) implements RuleVerdict {}

  /// The file has been deleted or cannot be read.
  record Missing() implements RuleVerdict {}

  /// The check itself failed, through no fault of the rule.
  record Unchecked(String reason) implements RuleVerdict {}

  /// Returns one line about the rule with this name, in the current language.
  default String headline(String name) {
    var texts = Texts.of(RuleVerdict.class);
    return switch (this) {
      case Checking(var percent) -> texts.get("verdict.checking", name, percent);
      case Checked(var outcome) -> outcome.summary(name);
      case Missing _ -> texts.get("verdict.missing", name);
      case Unchecked(var reason) -> texts.get("verdict.unchecked", name, reason);
    };
  }

  /// Returns everything that the check has to say after the headline. States are indented.
  default List<String> details() {
    return this instanceof Checked(var outcome) ? outcome.details() : List.of();
  }

  /// Returns the details that show what is wrong. Of a counterexample's states, these are only the
  /// two that should have been equal.
  default List<String> evidence() {
    if (this instanceof Checked(CheckOutcome.Broken broken)) {
      var lines = broken.counterexample().lines();
      return List.of(lines.getFirst(), lines.get(lines.size() - 2), lines.getLast());
    }
    return isPassed() ? List.of() : details();
  }

  /// Returns a line about the usual cause of a broken property, or about the limits of a pass.
  default Optional<String> hint() {
    if (this instanceof Checked(CheckOutcome.Passed passed)) {
      return Optional.of(passed.hint());
    }
    return this instanceof Checked(CheckOutcome.Broken broken)
        ? Optional.of(broken.hint())
        : Optional.empty();
  }

  default Optional<Story> story() {
    return this instanceof Checked(var outcome) ? outcome.story() : Optional.empty();
  }

  default boolean isPassed() {
    return this instanceof Checked(CheckOutcome.Passed _);
  }

  /// Whether it is worth trying to start nodes with this version.
  default boolean isLoadable() {
    return !(this instanceof Missing || this instanceof Checked(CheckOutcome.NotLoaded _));
  }
}
