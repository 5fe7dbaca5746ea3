package hearsay.verify.rule.check;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.story.Story;
import hearsay.verify.rule.Counterexample;
import hearsay.verify.rule.FailedCall;
import hearsay.verify.rule.Finding;
import hearsay.verify.rule.ModelStep;
import hearsay.verify.rule.ModelStory;
import hearsay.verify.rule.StorySearch;
import hearsay.verify.rule.Subject;
import hearsay.verify.rule.check.CheckOutcome.Doubt;
import hearsay.verify.rule.program.Handling;
import hearsay.verify.rule.program.RuleProgram;
import java.util.Optional;

/// Plays a finding in a new process, on [Handling#ORIGINALS]. It then changes one thing at a time
/// and plays it again, to learn what the finding depends on.
record Trial(Confirmation confirmation, RuleProgram program, Subject<?> subject) {
  /// Returns the verdict, or nothing if the finding does not show again.
  Optional<CheckOutcome> judge(Finding found) {
    var shown = replay(found).or(() -> onBystander(found));
    return shown
        .filter(it -> !(it instanceof FailedCall call) || Confirmation.isException(call))
        .map(this::verdict);
  }

  /// A rule that keeps its state in a global variable is right on one node, although its copies are
  /// not. It goes wrong on a node that has taken no part.
  private Optional<Finding> onBystander(Finding found) {
    var story = found.story();
    if (found.isForLaw() || story.nodes() == Story.MAX_NODES) {
      return Optional.empty();
    }
    var update = subject.meaning().isCart() ? new Operation.Add(Item.BREAD) : Operation.of(1);
    return replay(story.then(new ModelStep.Apply(story.nodes() + 1, update)));
  }

  private CheckOutcome verdict(Finding shown) {
    if (shown instanceof Counterexample it && !it.isForLaw() && !isRepeatable(it)) {
      return broken(it, Optional.empty(), Optional.of(Hint.of("cause.once")));
    }
    if (disappears(shown, Handling.SHARED) && program.sharedClass().isPresent()) {
      var where =
          shown instanceof Counterexample it ? it.violation().where() : Optional.<Detail>empty();
      return confirmation.byHand(
          shown, Doubt.EQUALITY, equality(program.sharedClass().get()).at(where));
    }
    return switch (shown) {
      case FailedCall it ->
          new CheckOutcome.Faulted(confirmation.search().stories(), confirmation.meaning(), it);
      case Counterexample it when it.isForLaw() ->
          confirmation.byHand(it, Doubt.LAW, Hints.forLaw(it));
      case Counterexample it -> explained(it);
    };
  }

  /// Objects are still shared, so twins that only merging has made take no blame.
  private CheckOutcome explained(Counterexample witness) {
    var lookAlikes = program.lookAlikeClass().map(this::equality);
    var law = StorySearch.explain(subject, witness, confirmation.search().law());
    var hint = lookAlikes.filter(_ -> law.isEmpty()).or(() -> hint(witness, law));
    if (disappears(witness, Handling.INTERNED)) {
      hint = Optional.of(Hint.of("hint.strings." + language()));
    }
    return broken(witness, law, hint);
  }

  private CheckOutcome broken(
      Counterexample witness, Optional<Counterexample> law, Optional<Hint> hint) {
    return new CheckOutcome.Broken(
        confirmation.search().stories(), confirmation.meaning(), witness, law, hint);
  }

  /// Whether the same calls give the same values a second time.
  private boolean isRepeatable(Counterexample witness) {
    program.handleStates(Handling.ORIGINALS);
    return replay(witness).orElse(null) instanceof Counterexample again
        && again.story().equals(witness.story())
        && again.violation().values().equals(witness.violation().values());
  }

  private Optional<Hint> hint(Counterexample witness, Optional<Counterexample> law) {
    var story = witness.story();
    if (!story.withExactClocks().equals(story) && replay(story.withExactClocks()).isEmpty()) {
      return Optional.of(Hint.of("hint.time"));
    }
    var model = confirmation.check().model();
    return law.isEmpty() && model != null
        ? Optional.of(Hint.of("hint.model", model.name()))
        : Hints.forWitness(subject, story, law.orElse(witness).property());
  }

  private boolean disappears(Finding shown, Handling handling) {
    program.handleStates(handling);
    return replay(shown).isEmpty();
  }

  private Hint equality(String className) {
    return Hint.of("hint.equality." + language(), className);
  }

  private String language() {
    return program.interpreter().orElse("").startsWith("Java") ? "java" : "python";
  }

  private Optional<Finding> replay(Finding found) {
    return StorySearch.replay(subject, confirmation.check().properties(), found);
  }

  private Optional<Finding> replay(ModelStory story) {
    return StorySearch.replay(subject, confirmation.check().properties(), story);
  }
}
