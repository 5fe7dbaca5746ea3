package hearsay.verify.rule.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.project.Project;
import hearsay.verify.rule.project.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// Small rules for tests.
final class Programs {
  /// A limit that no test reaches.
  static final Duration GENEROUS = Duration.ofMinutes(1);

  /// Follows a test's own code, and supplies whatever that code has not defined.
  private static final String DEFAULTS =
      """

      for name, default in dict(TYPE="counter", empty=lambda: 0, apply=lambda state, op: op.amount,
                                merge=lambda a, b: a, value=lambda state: 0).items():
          globals().setdefault(name, default)
      """;

  private Programs() {}

  static Path write(Path folder, String code) throws IOException {
    return Files.writeString(folder.resolve("rule.py"), code + DEFAULTS);
  }

  static RuleProgram start(Path file) {
    return RuleProgram.start(RuleSource.ofFile(file, null), GENEROUS);
  }

  static byte[] settings(Path file, String source) {
    var sources = new Sources(Map.of());
    return Requests.settings(Project.of(sources.scan(file, source), sources), source, GENEROUS);
  }

  static Update increment(int amount) {
    return new Update(Operation.of(amount), new ActorId("n1", 0), 1, 1);
  }

  /// Applies an increment to the empty state. Tests use the amount to choose a case.
  static ProgramState applied(RuleProgram program, int amount) {
    return program.apply(program.empty(), increment(amount));
  }

  static RuleFault faultOf(ThrowingCallable call) {
    var fault = catchThrowableOfType(RuleFault.class, call);
    assertThat(fault).as("the fault").isNotNull();
    return fault;
  }

  /// Returns a fault's message without its place.
  static Detail problem(RuleFault fault) {
    var problem = fault.detail().arguments().getLast();
    return problem.hasKey("rule.where") ? problem.arguments().getFirst() : problem;
  }
}
