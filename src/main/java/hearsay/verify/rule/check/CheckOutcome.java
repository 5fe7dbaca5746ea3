package hearsay.verify.rule.check;

import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.Counterexample;
import hearsay.verify.rule.FailedCall;
import hearsay.verify.rule.Meaning;
import hearsay.verify.rule.Property;
import hearsay.verify.rule.Step;
import hearsay.verify.rule.Story;
import hearsay.verify.rule.StoryParser;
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

  /// Returns the verdict as JSON and CSV name it: `passed`, `broken`, `check-by-hand`, `fault` or
  /// `not-loaded`.
  default String verdict() {
    return switch (this) {
      case Passed _ -> "passed";
      case Broken _ -> "broken";
      case CheckByHand _ -> "check-by-hand";
      case Faulted _, TooSlow _ -> "fault";
      case NotLoaded _ -> "not-loaded";
    };
  }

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
  /// @param model the name of the rule that gave the expected values
  record Passed(int stories, Meaning meaning, List<Property> properties, Optional<String> model)
      implements CheckOutcome {
    public Passed {
      properties = List.copyOf(properties);
    }

    @Override
    public String summary(String name) {
      var names = properties.stream().map(Property::keyword).collect(Collectors.joining(", "));
      return model.isPresent()
          ? text("passed.model", name, names, model.get())
          : text("passed", name, names);
    }

    @Override
    public List<String> details() {
      return List.of(
          text(
              "searched",
              stories,
              StorySearch.NODES,
              StorySearch.EXHAUSTIVE_STEPS,
              StorySearch.randomStories(meaning),
              StoryParser.MAX_NODES,
              StoryParser.MAX_STEPS),
          hint());
    }

    /// Returns a line about what a pass does not show.
    public String hint() {
      return text("unproved");
    }
  }

  /// After a story, a node shows a wrong value.
  ///
  /// @param law the broken law that explains the witness, if there is one
  /// @param isCustom whether it is a user's rule, whose author gets a hint
  /// @param model the name of the rule that gave the expected values
  record Broken(
      int stories,
      Meaning meaning,
      Counterexample witness,
      Optional<Counterexample> law,
      boolean isCustom,
      Optional<String> model)
      implements CheckOutcome {
    /// Returns the evidence for [#property].
    public Counterexample counterexample() {
      return law.orElse(witness);
    }

    public Property property() {
      return counterexample().property();
    }

    @Override
    public String summary(String name) {
      return text("broken", name, property().keyword(), property().text());
    }

    @Override
    public List<String> details() {
      var lines = new ArrayList<>(witness.lines());
      law.ifPresent(it -> lines.addAll(it.lines()));
      if (isCustom) {
        lines.add(hint());
      }
      return lines;
    }

    /// Returns a line about the usual cause, which does not give the solution away.
    public String hint() {
      var steps = witness.story().steps();
      if (steps.stream().anyMatch(s -> s instanceof Step.Apply it && it.timeMillis().isPresent())) {
        return text("hint.time");
      }
      return switch (property()) {
        case IDEMPOTENT -> text("hint.idempotent");
        case COMMUTATIVE -> text("hint.commutative");
        case ASSOCIATIVE, AGREEMENT -> text("hint.associative");
        case GROWS -> text(meaning.isCart() ? "hint.grows.cart" : "hint.grows.counter");
        case MEANING -> {
          if (steps.stream().anyMatch(Step.Restart.class::isInstance)) {
            yield text("hint.restart");
          }
          yield model.isPresent()
              ? text("hint.model", model.get())
              : text(meaning.isCart() ? "hint.meaning.cart" : "hint.meaning.counter");
        }
      };
    }

    /// Returns the witness.
    @Override
    public Optional<Story> story() {
      return Optional.of(witness.story());
    }
  }

  /// Something is wrong with the states, but no story shows harm.
  ///
  /// @param counterexample a broken law, or a wrong value that a new process did not show again
  record CheckByHand(int stories, Meaning meaning, Counterexample counterexample)
      implements CheckOutcome {
    public Property property() {
      return counterexample.property();
    }

    @Override
    public String summary(String name) {
      return text(counterexample.isForLaw() ? "hand" : "hand.once", name, property().keyword());
    }

    @Override
    public List<String> details() {
      var lines = new ArrayList<String>();
      lines.add(text("hand.story", counterexample.story().toString()));
      counterexample.lines().stream().skip(1).forEach(lines::add);
      lines.add(hint());
      return lines;
    }

    /// Returns a line that names the cause.
    public String hint() {
      if (!counterexample.isForLaw()) {
        return text("cause.once");
      }
      var difference = counterexample.violation().difference();
      return switch (difference.kind()) {
        case INVISIBLE -> text("cause.invisible");
        case ORDER -> text("cause.order");
        case DUPLICATES -> text("cause.duplicates");
        case EMPTY_ENTRY -> text("cause.empty");
        case CONTENT ->
            text(
                "cause.content",
                Printable.shortened(difference.one()),
                Printable.shortened(difference.other()));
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
