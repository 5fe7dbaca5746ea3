package hearsay.verify.rule.check;

import hearsay.engine.crdt.Rule;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.Counterexample;
import hearsay.verify.rule.FailedCall;
import hearsay.verify.rule.Property;
import hearsay.verify.rule.StorySearch;
import hearsay.verify.rule.Subject;
import hearsay.verify.rule.TimeUse;
import hearsay.verify.rule.program.RuleProgram;
import hearsay.verify.rule.program.RuleSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.DoubleConsumer;

/// The whole check of a rule. Progress is a share from 0 to 1, and may be reported on any thread
/// until the check returns.
///
/// @param timeLimit for the search on a user's rule, whose calls may be slow without any one of
///   them timing out
public record RuleCheck(List<Property> properties, Duration timeLimit) {
  public static final Duration TIME_LIMIT = Duration.ofMinutes(2);

  public RuleCheck {
    properties = List.copyOf(properties);
  }

  /// Checks every property of a user's rule within [#TIME_LIMIT].
  public static CheckOutcome run(RuleSource source, DoubleConsumer progress)
      throws InterruptedException {
    return new RuleCheck(Property.ALL, TIME_LIMIT).check(source, progress);
  }

  public CheckOutcome check(Rule builtIn, DoubleConsumer progress) {
    return search(Subject.of(builtIn), false, progress);
  }

  /// Starts the rule's program, searches, and closes the program. Interrupt the thread to cancel.
  public CheckOutcome check(RuleSource source, DoubleConsumer progress)
      throws InterruptedException {
    try {
      return check(RuleProgram.start(source), progress);
    } catch (RuleFault fault) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return new CheckOutcome.NotLoaded(fault);
    }
  }

  /// Searches on a started program and closes it, which also ends a search that is cut short.
  CheckOutcome check(RuleProgram program, DoubleConsumer progress) throws InterruptedException {
    var threads = Thread.ofPlatform().name("hearsay-rule-check").daemon().factory();
    try (var worker = Executors.newThreadPerTaskExecutor(threads);
        program) {
      return worker
          .submit(() -> search(program, progress))
          .get(timeLimit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException _) {
      return new CheckOutcome.TooSlow(program.meaning(), timeLimit);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  private CheckOutcome search(RuleProgram program, DoubleConsumer progress) {
    ProgramSubject subject;
    try {
      subject = new ProgramSubject(program);
    } catch (RuleFault fault) {
      return new CheckOutcome.Faulted(0, program.meaning(), FailedCall.ofEmpty(fault));
    }
    return search(subject, true, progress);
  }

  private CheckOutcome search(Subject<?> subject, boolean isCustom, DoubleConsumer progress) {
    var result = StorySearch.run(subject, properties, progress);
    var meaning = subject.meaning();
    return switch (result.finding().orElse(null)) {
      case null ->
          new CheckOutcome.Passed(
              result.stories(), meaning, properties, isCustom && TimeUse.isIn(subject));
      case Counterexample it -> new CheckOutcome.Broken(result.stories(), meaning, it, isCustom);
      case FailedCall it -> new CheckOutcome.Faulted(result.stories(), meaning, it);
    };
  }
}
