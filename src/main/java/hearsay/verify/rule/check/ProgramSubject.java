package hearsay.verify.rule.check;

import hearsay.engine.crdt.Update;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.Call;
import hearsay.verify.rule.Meaning;
import hearsay.verify.rule.Subject;
import hearsay.verify.rule.Value;
import hearsay.verify.rule.program.ProgramState;
import hearsay.verify.rule.program.RuleProgram;
import java.util.List;

/// A running program as a rule for stories.
public final class ProgramSubject implements Subject<ProgramState> {
  private final RuleProgram program;
  private final ProgramState empty;

  /// Calls `empty`.
  ///
  /// @throws RuleFault if that call fails
  public ProgramSubject(RuleProgram program) {
    this.program = program;
    this.empty = program.empty();
  }

  @Override
  public void prefetch(List<Call<ProgramState>> calls) {
    program.prefetch(calls);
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
    return program.apply(state, update);
  }

  @Override
  public ProgramState merge(ProgramState own, ProgramState other) {
    return program.merge(own, other);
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

  @Override
  public boolean areEqual(ProgramState one, ProgramState other) {
    return program.areEqual(one, other);
  }
}
