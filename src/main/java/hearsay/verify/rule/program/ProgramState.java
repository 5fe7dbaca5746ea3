package hearsay.verify.rule.program;

import hearsay.verify.rule.Value;
import org.jspecify.annotations.Nullable;

/// A state that a [RuleProgram] returned. `equals` compares IDs. Use [#isEqualTo] for the rule's
/// own equality, under which a `dict` may equal a `defaultdict` although the two behave
/// differently.
///
/// @param id the program's name for exactly this state
/// @param key the ID of the first state that is equal to this one
/// @param text this state as people read it, on one printable line
/// @param content all that the state holds, if the runner has spelt it out, and otherwise `text`
public record ProgramState(String id, String key, String text, String content, Value value) {
  public boolean isEqualTo(ProgramState other) {
    return key.equals(other.key);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ProgramState that && id.equals(that.id);
  }

  @Override
  public int hashCode() {
    // Short numeric IDs have crowded hash codes, and pairs of them would often collide.
    int mixed = id.hashCode() * 0x9E3779B9;
    return mixed ^ (mixed >>> 15);
  }
}
