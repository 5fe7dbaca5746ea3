package hearsay.verify.rule.check;

import hearsay.engine.crdt.Update;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.Call;
import hearsay.verify.rule.Meaning;
import hearsay.verify.rule.Subject;
import hearsay.verify.rule.Value;
import hearsay.verify.rule.program.ProgramState;
import hearsay.verify.rule.program.RuleProgram;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A running program as a rule for stories.
public final class ProgramSubject implements Subject<ProgramState> {
  private final RuleProgram program;
  private final ProgramState empty;

  /// The results of the prepared calls. The length and the number of the stories bound it.
  private final Map<Call<ProgramState>, ProgramState> results = new HashMap<>();

  /// Calls `empty`.
  ///
  /// @throws RuleFault if that call fails
  public ProgramSubject(RuleProgram program) {
    this.program = program;
    this.empty = program.empty();
  }

  @Override
  public Optional<Call.Failure<ProgramState>> prepare(Stream<Call<ProgramState>> calls) {
    var unknown = calls.filter(call -> !results.containsKey(call)).distinct().toList();
    program.prefetch(unknown);
    for (var call : unknown) {
      try {
        results.put(call, program.call(call));
      } catch (RuleFault fault) {
        return Optional.of(new Call.Failure<>(call, fault));
      }
    }
    return Optional.empty();
  }

  @Override
  public boolean isAnswering() {
    return program.fatalCall().isEmpty();
  }

  @Override
  public ProgramState empty() {
    return empty;
  }

  @Override
  public ProgramState apply(ProgramState state, Update update) {
    return result(new Call.Apply<>(state, update));
  }

  @Override
  public ProgramState merge(ProgramState own, ProgramState other) {
    return result(new Call.Merge<>(own, other));
  }

  private ProgramState result(Call<ProgramState> call) {
    return Objects.requireNonNull(results.get(call), "a call must be prepared");
  }

  @Override
  public Value value(ProgramState state) {
    return state.value();
  }

  @Override
  public Meaning meaning() {
    return program.meaning();
  }

  @Override
  public String text(ProgramState state) {
    return state.text();
  }

  @Override
  public boolean isValueInText() {
    return false;
  }

  @Override
  public Object key(ProgramState state) {
    return state.key();
  }
}
