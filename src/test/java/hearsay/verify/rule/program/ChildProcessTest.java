package hearsay.verify.rule.program;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildProcessTest {
  @TempDir Path folder;

  @Test
  void onMacOsTheTimeOfARuleGrowsWhileHearsayWaitsForIt() throws IOException {
    var file = Programs.write(folder, "");
    var started = new ArrayList<RuleProgram>();
    OperatingSystem.MAC.simulate(() -> started.add(Programs.start(file)));

    try (var program = started.getFirst()) {
      // The system's own figure moves only every 10 ms, and on macOS not at all.
      for (int amount = 1; amount <= 20; amount++) {
        var before = program.processorTime();
        Programs.applied(program, amount);
        assertThat(program.processorTime()).isGreaterThan(before);
      }
    }
  }

  @Test
  @Tag("long")
  void assertionsOfAJavaRuleAreChecked() throws IOException {
    var file =
        Files.writeString(
            folder.resolve("Sum.java"),
            """
            class Sum {
              static final String TYPE = "counter";
              record Op(int amount) {}
              static int empty() { return 0; }
              static int apply(int state, Op op) { assert op.amount() < 5 : "large"; return 1; }
              static int merge(int a, int b) { return a; }
              static int value(int state) { return state; }
            }
            """);

    try (var program = Programs.start(file)) {
      var fault = Programs.faultOf(() -> Programs.applied(program, 5));

      assertThat(fault.line()).hasValue(5);
      assertThat(fault.getMessage()).contains("AssertionError: large");
    }
  }
}
