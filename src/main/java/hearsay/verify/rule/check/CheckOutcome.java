package hearsay.verify.rule.check;

import hearsay.base.text.Texts;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.Counterexample;
import hearsay.verify.rule.FailedCall;
import hearsay.verify.rule.Meaning;
import hearsay.verify.rule.Property;
import hearsay.verify.rule.Story;
import hearsay.verify.rule.StorySearch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The result of a [RuleCheck]. Its texts are in the current language.
public sealed interface CheckOutcome {
  /// Returns the verdict in one line, for a rule called `name`.
  String summary(String name);

  /// Returns the lines that follow the summary, for a monospaced font.
  default List<String> details() {
    return List.of();
  }

  /// Returns the story in which the rule went wrong, if it has any steps.
  default Optional<Story> story() {
    return Optional.empty();
  }

  /// Returns how many stories were tried, or 0 if that is unknown.
  default int stories() {
    return 0;
  }

  /// No story breaks a property.
  ///
  /// @param usesTime whether the states of a user's rule depend on the time of an update. Stories
  ///   have perfect clocks, so such a rule may still fail on a cluster.
  record Passed(int stories, Meaning meaning, List<Property> properties, boolean usesTime)
      implements CheckOutcome {
    public Passed {
      properties = List.copyOf(properties);
    }

    @Override
    public String summary(String name) {
      var names = properties.stream().map(Property::keyword).collect(Collectors.joining(", "));
      return usesTime ? text("passed.time", name) : text("passed", name, names);
    }

    @Override
    public List<String> details() {
      return List.of(
          text(
              meaning.isCart() ? "searched.cart" : "searched.counter",
              stories,
              StorySearch.NODES,
              StorySearch.EXHAUSTIVE_STEPS,
              StorySearch.RANDOM_STORIES,
              StorySearch.RANDOM_STEPS),
          hint());
    }

    /// Returns a line about what a pass does not show.
    public String hint() {
      return usesTime ? text("hint.time") : text("unproved");
    }
  }

  /// A story breaks a property.
  ///
  /// @param isCustom whether it is a user's rule, whose author gets a hint
  record Broken(int stories, Meaning meaning, Counterexample counterexample, boolean isCustom)
      implements CheckOutcome {
    public Property property() {
      return counterexample.violation().property();
    }

    @Override
    public String summary(String name) {
      return text("broken", name, property().keyword(), property().text());
    }

    @Override
    public List<String> details() {
      var lines = new ArrayList<>(counterexample.lines());
      if (isCustom) {
        lines.add(hint());
      }
      return lines;
    }

    /// Returns a line about the usual cause, which does not give the solution away.
    public String hint() {
      return switch (property()) {
        case IDEMPOTENT -> text("hint.idempotent");
        case COMMUTATIVE -> text("hint.commutative");
        case ASSOCIATIVE -> text("hint.associative");
        case GROWS -> text(meaning.isCart() ? "hint.grows.cart" : "hint.grows.counter");
        case MEANING -> text(meaning.isCart() ? "hint.meaning.cart" : "hint.meaning.counter");
      };
    }

    @Override
    public Optional<Story> story() {
      return Optional.of(counterexample.story());
    }
  }

  /// The rule was loaded, but a call failed.
  record Faulted(int stories, Meaning meaning, FailedCall call) implements CheckOutcome {
    public RuleFault fault() {
      return call.fault();
    }

    @Override
    public String summary(String name) {
      return fault().getLocalizedMessage();
    }

    @Override
    public List<String> details() {
      return call.lines();
    }

    @Override
    public Optional<Story> story() {
      return Optional.of(call.story()).filter(story -> !story.steps().isEmpty());
    }
  }

  /// The search found nothing wrong before its time ran out.
  record TooSlow(Meaning meaning, Duration limit) implements CheckOutcome {
    @Override
    public String summary(String name) {
      return text("slow", name, limit.toMillis() / 1000.0);
    }
  }

  record NotLoaded(RuleFault fault) implements CheckOutcome {
    @Override
    public String summary(String name) {
      return fault.getLocalizedMessage();
    }
  }

  private static String text(String key, Object... arguments) {
    return Texts.of(CheckOutcome.class).get(key, arguments);
  }
}
