package hearsay.ui.model.rule;

import hearsay.base.text.Texts;
import hearsay.verify.rule.ModelStory;
import hearsay.verify.rule.check.CheckOutcome;
import hearsay.verify.rule.check.Hint;
import hearsay.verify.rule.program.ChosenClass;
import java.util.List;
import java.util.Optional;

/// What is known about the latest saved version of a rule's file.
public sealed interface RuleVerdict {
  record Checking(int percent) implements RuleVerdict {}

  record Checked(CheckOutcome outcome, Optional<ChosenClass> chosen) implements RuleVerdict {}

  /// The file has been deleted or cannot be read.
  record Missing() implements RuleVerdict {}

  /// The check itself failed, through no fault of the rule.
  record Unchecked(String reason) implements RuleVerdict {}

  /// Returns one line about the rule with this name, in the current language.
  default String headline(String name) {
    var texts = Texts.of(RuleVerdict.class);
    return switch (this) {
      case Checking(var percent) -> texts.get("verdict.checking", name, percent);
      case Checked(var outcome, var chosen) ->
          outcome.summary(chosen.map(it -> it.qualify(name)).orElse(name));
      case Missing _ -> texts.get("verdict.missing", name);
      case Unchecked(var reason) -> texts.get("verdict.unchecked", name, reason);
    };
  }

  /// Returns everything that the check has to say after the headline. States are indented.
  default List<String> details() {
    return this instanceof Checked(var outcome, _) ? outcome.details() : List.of();
  }

  /// Returns the details that show what is wrong: a story, and the two values or states that should
  /// have been equal after it.
  default List<String> evidence() {
    if (this instanceof Checked(CheckOutcome.Broken broken, _)) {
      return storyAndLastTwo(broken.witness().lines());
    }
    if (this instanceof Checked(CheckOutcome.CheckByHand byHand, _)) {
      return storyAndLastTwo(byHand.evidence());
    }
    return isPassed() ? List.of() : details();
  }

  private static List<String> storyAndLastTwo(List<String> lines) {
    return lines.size() <= 3
        ? lines
        : List.of(lines.getFirst(), lines.get(lines.size() - 2), lines.getLast());
  }

  /// Returns a line about the cause of a broken property, or about the limits of a pass.
  default Optional<String> hint() {
    return switch (this) {
      case Checked(CheckOutcome.Passed it, _) -> Optional.of(it.hint());
      case Checked(CheckOutcome.Broken it, _) -> it.hint().map(Hint::text);
      case Checked(CheckOutcome.CheckByHand it, _) -> Optional.of(it.hint().text());
      case Checked _, Checking _, Missing _, Unchecked _ -> Optional.empty();
    };
  }

  /// Returns the story to play. A broken law without a witness has none, because the nodes would
  /// show nothing wrong.
  default Optional<ModelStory> story() {
    return this instanceof Checked(var outcome, _) && !(outcome instanceof CheckOutcome.CheckByHand)
        ? outcome.story()
        : Optional.empty();
  }

  default boolean isPassed() {
    return this instanceof Checked(CheckOutcome.Passed _, _);
  }

  /// Whether the check has neither passed the rule nor found fault with it.
  default boolean isUndecided() {
    return this instanceof Unchecked || this instanceof Checked(CheckOutcome.CheckByHand _, _);
  }

  /// Whether it is worth trying to start nodes with this version.
  default boolean isLoadable() {
    return !(this instanceof Missing || this instanceof Checked(CheckOutcome.NotLoaded _, _));
  }
}
