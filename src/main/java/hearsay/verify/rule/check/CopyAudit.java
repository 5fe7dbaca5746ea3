package hearsay.verify.rule.check;

import hearsay.base.text.Detail;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.Call;
import hearsay.verify.rule.Difference;
import hearsay.verify.rule.program.Handling;
import hearsay.verify.rule.program.ProgramState;
import hearsay.verify.rule.program.RuleProgram;
import hearsay.verify.rule.program.RuleSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Repeats the calls that a runner made on copies of states, in a new process and on the rule's own
/// objects, to find the first that gives another value.
public final class CopyAudit {
  /// The most calls that rebuilding one state on [Handling#ORIGINALS] may take. The number can
  /// double with each merge.
  static final int MAX_REBUILD_CALLS = 20_000;

  /// The most calls, with those for rebuilding, that an audit makes.
  private static final int MAX_CALLS = 10 * MAX_REBUILD_CALLS;

  private record Original(ProgramState state, int rebuildCalls) {}

  private CopyAudit() {}

  /// Returns a note if the copies behaved differently. Calls beyond the limits are left out.
  public static Optional<Hint> of(RuleSource source, RuleProgram onCopies) {
    if (source.command() != null) {
      return Optional.empty();
    }
    try (var program = RuleProgram.start(source)) {
      program.handleStates(Handling.ORIGINALS);
      return compare(onCopies.results(), program);
    } catch (RuleFault fault) {
      return fault.kind() == RuleFault.Kind.UNREPEATABLE
          ? Optional.of(Hints.forEmpty(fault))
          : Optional.of(Hint.of("play.differs"))
              .filter(_ -> fault.kind() == RuleFault.Kind.EXCEPTION);
    }
  }

  private static Optional<Hint> compare(
      Map<Call<ProgramState>, ProgramState> results, RuleProgram program) {
    var originals = new HashMap<ProgramState, Original>();
    int allCalls = 0;
    for (var result : results.entrySet()) {
      var inputs = inputs(result.getKey());
      var own = inputs.stream().flatMap(it -> Stream.ofNullable(originals.get(it))).toList();
      int calls = 1 + own.stream().mapToInt(Original::rebuildCalls).sum();
      if (own.size() < inputs.size() || calls > Math.min(MAX_REBUILD_CALLS, MAX_CALLS - allCalls)) {
        continue;
      }
      allCalls += calls;
      var state =
          switch (result.getKey()) {
            case Call.Empty<ProgramState> _ -> program.empty();
            case Call.Apply<ProgramState> it -> program.apply(own.getFirst().state(), it.update());
            case Call.Merge<ProgramState> _ ->
                program.merge(own.getFirst().state(), own.getLast().state());
          };
      var copy = result.getValue();
      if (!state.value().equals(copy.value())) {
        return Optional.of(Hint.of("play.differs").at(Optional.of(where(state, copy))));
      }
      originals.putIfAbsent(copy, new Original(state, calls));
    }
    return Optional.empty();
  }

  private static List<ProgramState> inputs(Call<ProgramState> call) {
    return switch (call) {
      case Call.Empty<ProgramState> _ -> List.of();
      case Call.Apply<ProgramState> it -> List.of(it.state());
      case Call.Merge<ProgramState> it -> List.of(it.own(), it.other());
    };
  }

  private static Detail where(ProgramState own, ProgramState copy) {
    var ownName = Detail.of("rule.differs.own");
    var copyName = Detail.of("rule.differs.copy");
    return Difference.between(own.text(), copy.text())
        .where(ownName, "", copyName, "")
        .orElseGet(() ->
            Detail.of(
                "rule.differs",
                "value(state)",
                ownName,
                own.value().text(),
                copyName,
                copy.value().text()));
  }
}
