package hearsay.verify.rule.check;

import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.FailedCall;
import hearsay.verify.rule.Finding;
import hearsay.verify.rule.Meaning;
import hearsay.verify.rule.SearchResult;
import hearsay.verify.rule.StorySearch;
import hearsay.verify.rule.Subject;
import hearsay.verify.rule.check.CheckOutcome.CheckByHand;
import hearsay.verify.rule.check.CheckOutcome.Doubt;
import hearsay.verify.rule.program.Handling;
import hearsay.verify.rule.program.RuleProgram;
import hearsay.verify.rule.program.RuleSource;
import java.util.Optional;
import java.util.function.BiFunction;

/// Turns what a search found in a user's rule into a verdict.
///
/// The search works on copies of states, and takes states that look alike for one. Neither is
/// faithful for every class, so a finding counts only if a new process shows it again on the rule's
/// own objects. The report is made from that second run.
record Confirmation(RuleCheck check, RuleSource source, Meaning meaning, SearchResult search) {
  CheckOutcome of(Finding found) {
    if (found instanceof FailedCall call && (isCommand() || !isException(call))) {
      return new CheckOutcome.Faulted(search.stories(), meaning, call);
    }
    var outcome = confirm(found);
    if (outcome instanceof CheckByHand it
        && (it.doubt() == Doubt.COPIES || it.doubt() == Doubt.EQUALITY)) {
      // The search stopped early, so the rule may have a real mistake as well.
      return searchWithoutCopies(it.doubt() == Doubt.COPIES ? Handling.ORIGINALS : Handling.SHARED)
          .map(this::confirm)
          .filter(other -> !(other instanceof CheckByHand))
          .orElse(outcome);
    }
    return outcome;
  }

  private Optional<Finding> searchWithoutCopies(Handling handling) {
    try {
      return inNewProcess(
              Optional.of(handling),
              (_, subject) -> StorySearch.runShort(subject, check.properties()))
          .filter(it -> !(it instanceof FailedCall call) || isException(call));
    } catch (RuleFault _) {
      return Optional.empty();
    }
  }

  static boolean isException(FailedCall call) {
    return call.fault().kind() == RuleFault.Kind.EXCEPTION;
  }

  private CheckOutcome confirm(Finding found) {
    try {
      return inNewProcess(
              Optional.of(Handling.ORIGINALS),
              (program, subject) -> new Trial(this, program, subject).judge(found))
          .orElseGet(() -> unconfirmed(found));
    } catch (RuleFault fault) {
      if (fault.kind() == RuleFault.Kind.UNREPEATABLE) {
        return byHand(found, Doubt.EMPTY, Hints.forEmpty(fault));
      }
      return found instanceof FailedCall call && call.story().steps().isEmpty()
          ? new CheckOutcome.Faulted(search.stories(), meaning, call)
          : unconfirmed(found);
    }
  }

  /// The copies are to blame if a new process that makes them shows the finding again.
  private CheckOutcome unconfirmed(Finding found) {
    return (isCommand() ? Optional.<Hint>empty() : blameCopies(found))
        .map(hint -> byHand(found, Doubt.COPIES, hint))
        .orElseGet(() -> byHand(found, Doubt.ONCE, Hint.of("cause.once")));
  }

  private Optional<Hint> blameCopies(Finding found) {
    var hint = Hint.of("cause.copies");
    try {
      return inNewProcess(
          Optional.empty(),
          (program, subject) ->
              StorySearch.replay(subject, check.properties(), found)
                  .map(_ -> hint.at(CopyAudit.of(source, program).flatMap(Hint::where))));
    } catch (RuleFault _) {
      return Optional.of(hint).filter(_ -> found.story().steps().isEmpty());
    }
  }

  /// @throws RuleFault if the rule cannot be loaded, or `empty` fails
  private <R> R inNewProcess(
      Optional<Handling> handling, BiFunction<RuleProgram, Subject<?>, R> work) {
    try (var program = RuleProgram.startForSearch(source)) {
      handling.ifPresent(program::handleStates);
      var _ = program.empty();
      return check.besideModel(program, it -> work.apply(program, it));
    }
  }

  CheckByHand byHand(Finding found, Doubt doubt, Hint hint) {
    return new CheckByHand(search.stories(), meaning, found, doubt, hint);
  }

  boolean isCommand() {
    return source.command() != null;
  }
}
