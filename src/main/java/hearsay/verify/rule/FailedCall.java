package hearsay.verify.rule;

import hearsay.base.text.Texts;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.Violation.Row;
import java.util.ArrayList;
import java.util.List;

/// A story that leads to a call in which a user's rule fails.
///
/// @param call the function with its parameters, such as `merge(a, b)`
/// @param arguments the value of each parameter
/// @param isForLaw true if the story plays to its end, and the call then tests a law of merging
/// @param isShortest whether it is known that no shorter story fails
public record FailedCall(
    Story story,
    RuleFault fault,
    String call,
    List<Row> arguments,
    boolean isForLaw,
    boolean isShortest)
    implements Finding {
  private static final Texts TEXTS = Texts.of(FailedCall.class);

  public FailedCall {
    arguments = List.copyOf(arguments);
  }

  /// Returns the failure of the call that precedes every story.
  public static FailedCall ofEmpty(RuleFault fault) {
    return new FailedCall(Story.EMPTY, fault, "empty()", List.of(), false, true);
  }

  static <S> FailedCall of(
      Subject<S> subject,
      Story story,
      Call.Failure<S> failure,
      boolean isForLaw,
      boolean isShortest) {
    return switch (failure.call()) {
      case Call.Empty<S> _ -> ofEmpty(failure.fault());
      case Call.Apply<S>(var state, var update) -> {
        var op =
            TEXTS.get(
                "found.op",
                Step.replicaName(update.replica()) + update.operation(),
                Long.toString(update.number()),
                Long.toString(update.timeMillis()));
        var rows = List.of(new Row("state", subject.text(state)), new Row("op", op));
        yield new FailedCall(
            story, failure.fault(), "apply(state, op)", rows, isForLaw, isShortest);
      }
      case Call.Merge<S>(var own, var other) -> {
        var rows = List.of(new Row("a", subject.text(own)), new Row("b", subject.text(other)));
        yield new FailedCall(story, failure.fault(), "merge(a, b)", rows, isForLaw, isShortest);
      }
    };
  }

  @Override
  public List<String> lines() {
    var lines = new ArrayList<String>();
    if (!story.steps().isEmpty()) {
      lines.add(TEXTS.get(isShortest ? "found.shortest" : "found.story", story.toString()));
      lines.add(TEXTS.get(isForLaw ? "found.law" : "found.call", call));
      lines.addAll(Row.aligned(arguments));
    }
    return lines;
  }

  @Override
  public boolean isLike(Finding other) {
    return other instanceof FailedCall that && that.fault.detail().equals(fault.detail());
  }
}
