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
public record FailedCall(
    ModelStory story, RuleFault fault, String call, List<Row> arguments, boolean isForLaw)
    implements Finding {
  private static final Texts TEXTS = Texts.of(FailedCall.class);

  /// In a longer story than this, a correct rule's state may outgrow the limit on its size.
  private static final int SMALL_STATE_STEPS = 12;

  public FailedCall {
    arguments = List.copyOf(arguments);
  }

  /// Returns the failure of the call that precedes every story.
  public static FailedCall ofEmpty(RuleFault fault) {
    return new FailedCall(ModelStory.EMPTY, fault, "empty()", List.of(), false);
  }

  /// Whether a search holds the fault against the rule. If not, it only ends the story.
  static boolean counts(Subject<?> subject, ModelStory story, RuleFault fault) {
    return fault.kind() != RuleFault.Kind.TOO_LARGE
        || !subject.isAnswering()
        || story.steps().size() <= SMALL_STATE_STEPS;
  }

  static <S> FailedCall of(
      Subject<S> subject, ModelStory story, Call<S> call, RuleFault fault, boolean isForLaw) {
    return switch (call) {
      case Call.Empty<S> _ -> ofEmpty(fault);
      case Call.Apply<S>(var state, var update) -> {
        var op =
            TEXTS.get(
                "found.op",
                ModelStep.replicaName(update.replica()) + update.operation(),
                Long.toString(update.number()),
                Long.toString(update.timeMillis()));
        var rows = List.of(new Row("state", subject.text(state)), new Row("op", op));
        yield new FailedCall(story, fault, "apply(state, op)", rows, isForLaw);
      }
      case Call.Merge<S>(var own, var other) -> {
        var rows = List.of(new Row("a", subject.text(own)), new Row("b", subject.text(other)));
        yield new FailedCall(story, fault, "merge(a, b)", rows, isForLaw);
      }
    };
  }

  @Override
  public List<String> lines() {
    var lines = new ArrayList<String>();
    if (!story.steps().isEmpty()) {
      lines.add(TEXTS.get("found.story", story.toString()));
      lines.add(TEXTS.get(isForLaw ? "found.law" : "found.call", call));
      lines.addAll(Row.aligned(arguments));
    }
    return lines;
  }

  @Override
  public String keyword() {
    return fault.kind().keyword();
  }

  @Override
  public boolean isLike(Finding other) {
    return other instanceof FailedCall that
        && that.fault.kind() == fault.kind()
        && that.fault.line().equals(fault.line());
  }
}
