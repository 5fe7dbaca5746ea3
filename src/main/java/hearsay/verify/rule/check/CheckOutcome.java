package hearsay.verify.rule.check;

import hearsay.base.text.Texts;
import hearsay.engine.rule.RuleFault;
import hearsay.story.Story;
import hearsay.verify.rule.Counterexample;
import hearsay.verify.rule.FailedCall;
import hearsay.verify.rule.Finding;
import hearsay.verify.rule.Meaning;
import hearsay.verify.rule.ModelStory;
import hearsay.verify.rule.Property;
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
  default Optional<ModelStory> story() {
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
              Story.MAX_NODES,
              Story.MAX_STEPS),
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
  /// @param hint for a user's rule, if there is evidence for one
  record Broken(
      int stories,
      Meaning meaning,
      Counterexample witness,
      Optional<Counterexample> law,
      Optional<Hint> hint)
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
      law.flatMap(it -> it.violation().where()).ifPresent(it -> lines.add(it.text()));
      hint.ifPresent(it -> lines.add(it.text()));
      return lines;
    }

    /// Returns the witness.
    @Override
    public Optional<ModelStory> story() {
      return Optional.of(witness.story());
    }
  }

  /// Why a finding does not settle the verdict.
  enum Doubt {
    /// States break a law, but no story shows harm.
    LAW,
    /// The finding needs two copies of an object whose class lacks equality.
    EQUALITY,
    /// It shows on Hearsay's copies of the states, but not on the rule's own objects.
    COPIES,
    /// Each call of `empty` gives another state, whereas all nodes start from copies of one.
    EMPTY,
    /// A new process did not show it again.
    ONCE
  }

  /// Something was found, but it may be no mistake of the rule.
  record CheckByHand(int stories, Meaning meaning, Finding finding, Doubt doubt, Hint hint)
      implements CheckOutcome {
    @Override
    public String summary(String name) {
      return switch (doubt) {
        case LAW -> text("hand", name, finding.keyword());
        case EQUALITY -> text("hand.equality", name);
        case COPIES, EMPTY -> text("hand.copies", name);
        case ONCE -> text("hand.once", name);
      };
    }

    @Override
    public List<String> details() {
      var lines = new ArrayList<>(evidence());
      lines.add(hint.text());
      return lines;
    }

    /// Returns the story, followed by the states if the rule's own objects showed them.
    public List<String> evidence() {
      var story = finding.story();
      if (doubt != Doubt.LAW && doubt != Doubt.EQUALITY) {
        return story.steps().isEmpty() ? List.of() : List.of(text("hand.steps", story.toString()));
      }
      var lines = new ArrayList<>(finding.lines());
      if (finding instanceof Counterexample) {
        lines.set(0, text("hand.story", story.toString()));
      }
      return lines;
    }

    @Override
    public Optional<ModelStory> story() {
      return Optional.of(finding.story()).filter(story -> !story.steps().isEmpty());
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
    public Optional<ModelStory> story() {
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
