package hearsay.verify.rule.check;

import hearsay.engine.rule.RuleFault;
import hearsay.story.StoryException;
import hearsay.verify.rule.FailedCall;
import hearsay.verify.rule.ModelState;
import hearsay.verify.rule.ModelStep;
import hearsay.verify.rule.ModelStory;
import hearsay.verify.rule.RuleFailure;
import hearsay.verify.rule.Value;
import hearsay.verify.rule.program.Handling;
import hearsay.verify.rule.program.RuleProgram;
import hearsay.verify.rule.program.RuleSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Plays a story under a user's rule as a [Confirmation] does, so that it ends as the check's
/// report says: first on copies of the states, and then on the rule's own objects.
public final class RulePlay {
  /// How far a story got.
  ///
  /// @param values what the node of each step showed after it
  /// @param end the situation after the last step, or null if the story stopped
  /// @param stop why the next step could not be played, or null if none is left
  private record Attempt(
      List<Value> values,
      boolean showedWrongValue,
      @Nullable ModelState<?> end,
      @Nullable StoryException stop) {
    /// Returns the fault if it is not the rule's exception, but a limit or a test of the runner.
    Optional<RuleFault> runnerFault() {
      return stop instanceof RuleFailure it && !Confirmation.isException(it.call())
          ? Optional.of(it.call().fault())
          : Optional.empty();
    }

    ModelState<?> result() throws StoryException {
      if (stop != null) {
        throw stop;
      }
      return Objects.requireNonNull(end);
    }
  }

  private RulePlay() {}

  /// Returns the end of the story.
  ///
  /// @param onCopies the rule's program, which has not been called yet
  /// @param notes is told if the two runs differ, or if only the first was possible
  /// @throws StoryException if a step cannot be played, which is a [RuleFailure] if the rule fails
  public static ModelState<?> play(
      RuleSource source, RuleProgram onCopies, ModelStory story, Consumer<Hint> notes)
      throws StoryException {
    var copied = attempt(onCopies, story);
    if (source.command() != null
        || (copied.runnerFault().isPresent() && !copied.showedWrongValue())) {
      return copied.result();
    }
    // A wrong value may be a witness, which is worth the wait for a call's time limit.
    if (isTooLong(story) && !copied.showedWrongValue()) {
      CopyAudit.of(source, onCopies).ifPresent(_ -> notes.accept(Hint.of("play.long")));
      return copied.result();
    }
    Attempt own;
    try (var program = RuleProgram.start(source)) {
      program.handleStates(Handling.ORIGINALS);
      own = attempt(program, story);
    }
    var fault = own.runnerFault().orElse(null);
    if (fault != null && fault.kind() != RuleFault.Kind.RETURN_TYPE) {
      if (copied.runnerFault().isEmpty()) {
        notes.accept(
            fault.kind() == RuleFault.Kind.UNREPEATABLE
                ? Hints.forEmpty(fault)
                : Hint.of("play.long"));
      }
      return copied.result();
    }
    if (!own.values().equals(copied.values())) {
      notes.accept(CopyAudit.of(source, onCopies).orElse(Hint.of("play.differs")));
      notes.accept(Hint.of("play.own"));
    }
    return own.result();
  }

  private static Attempt attempt(RuleProgram program, ModelStory story) {
    var values = new ArrayList<Value>();
    boolean isWrong = false;
    try {
      var now = ModelState.start(program, story.nodes());
      for (var step : story.steps()) {
        now = now.then(step);
        values.add(now.shown(step.node()));
        isWrong |= !values.getLast().equals(now.expected(step.node()));
      }
      return new Attempt(values, isWrong, now, null);
    } catch (RuleFault fault) {
      return new Attempt(values, isWrong, null, new RuleFailure(FailedCall.ofEmpty(fault)));
    } catch (StoryException stop) {
      return new Attempt(values, isWrong, null, stop);
    }
  }

  /// Whether rebuilding one of the story's states takes too many calls.
  private static boolean isTooLong(ModelStory story) {
    var ofNode = new int[story.nodes() + 1];
    var ofMessage = new HashMap<Integer, Integer>();
    for (var step : story.steps()) {
      int before = ofNode[step.node()];
      int calls =
          switch (step) {
            case ModelStep.Apply _ -> before + 1;
            case ModelStep.Merge it -> before + ofNode[it.from()] + 1;
            case ModelStep.Deliver it -> before + ofMessage.getOrDefault(it.message(), 0) + 1;
            case ModelStep.Send _ -> before;
            case ModelStep.Restart _ -> 0;
          };
      if (calls > CopyAudit.MAX_REBUILD_CALLS) {
        return true;
      }
      ofNode[step.node()] = calls;
      step.sent().ifPresent(message -> ofMessage.put(message, calls));
    }
    return false;
  }
}
