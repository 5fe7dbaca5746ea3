package hearsay.verify.rule.program;

import static hearsay.verify.rule.program.Programs.applied;
import static hearsay.verify.rule.program.Programs.faultOf;
import static hearsay.verify.rule.program.Programs.increment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.engine.rule.RuleFault;
import hearsay.engine.rule.RuleFault.Kind;
import hearsay.verify.rule.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// How the Python runner ends.
class RuleProcessTest {
  /// Starts a process of its own, names both processes in a file, and then never returns.
  private static final String SPINNER =
      """
      import itertools, os, subprocess, sys
      def spin():
          child = subprocess.Popen([sys.executable, "-c", "import time; time.sleep(600)"])
          with open(__file__ + ".new", "w") as file:
              print(os.getpid(), child.pid, file=file)
          os.rename(__file__ + ".new", __file__ + ".pids")
          sum(itertools.count())
      """;

  @TempDir Path folder;

  @Test
  @Tag("long")
  void endlessLoopIsBlamedOnItsLineAndItsCall() throws IOException {
    var file =
        Programs.write(folder, "def apply(state, op):\n  while op.amount == 2: pass\n  return 5");
    try (var program = RuleProgram.start(RuleSource.ofFile(file, null))) {
      var empty = program.empty();
      var calls = Stream.of(1, 2, 3).map(it -> new Call.Apply<>(empty, increment(it))).toList();

      program.prefetch(calls);

      assertThat(applied(program, 1).text()).isEqualTo("5");
      var fault = faultOf(() -> applied(program, 2));
      assertThat(fault.kind()).isEqualTo(Kind.TIMEOUT);
      assertThat(fault.line()).hasValue(2);
      assertThat(program.isAnswering()).isFalse();
      assertThat(program.isAlive()).isFalse();
      assertThat(faultOf(() -> applied(program, 4))).isSameAs(fault);
    }
  }

  @Test
  @Tag("long")
  void loopInsideABuiltInFunctionIsStoppedDuringLoading() throws IOException {
    var file = Programs.write(folder, "import itertools\nsum(itertools.count())");

    var fault =
        faultOf(() -> RuleProgram.start(RuleSource.ofFile(file, null), Duration.ofMillis(600)));

    assertThat(fault.kind()).isEqualTo(Kind.TIMEOUT);
  }

  @Test
  @Tag("long")
  void crashNamesItsLine() throws IOException {
    try (var program =
        Programs.start(Programs.write(folder, "import os\ndef empty(): os.abort()"))) {
      var fault = faultOf(program::empty);

      assertThat(fault.kind()).isEqualTo(Kind.EXIT);
      assertThat(fault.line()).hasValue(2);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("long")
  void memoryIsLimited() throws IOException {
    try (var program = Programs.start(Programs.write(folder, "def empty(): bytes(2 << 30)"))) {
      var fault = faultOf(program::empty);

      assertThat(Programs.problem(fault).hasKey("rule.memory")).isTrue();
      assertThat(fault.line()).hasValue(1);
    }
  }

  @Test
  void interruptedCallerLeavesTheProgramInStep() throws Exception {
    var code =
        """
        import os, time
        def apply(state, op):
            open(__file__ + ".called", "w").close()
            while not os.path.exists(__file__ + ".go"): time.sleep(0.01)
            return op.amount
        """;
    try (var program = Programs.start(Programs.write(folder, code))) {
      var call = new FutureTask<RuleFault>(() -> faultOf(() -> applied(program, 1)));
      var caller = Thread.ofPlatform().start(call);
      await().until(() -> Files.exists(folder.resolve("rule.py.called")));

      caller.interrupt();

      assertThat(call.get().kind()).isEqualTo(Kind.STOPPED);
      Files.createFile(folder.resolve("rule.py.go"));
      assertThat(applied(program, 2).text()).isEqualTo("2");
      assertThat(applied(program, 1).text()).isEqualTo("1");
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("long")
  void closingEndsTheWaitingCallAndEveryProcess() throws Exception {
    var program = Programs.start(Programs.write(folder, SPINNER + "empty = spin"));
    var call = new FutureTask<RuleFault>(() -> faultOf(program::empty));
    List<String> pids;
    try (program) {
      Thread.ofPlatform().start(call);
      pids = spinningProcesses();
    }

    assertThat(call.get().kind()).isEqualTo(Kind.STOPPED);
    await().until(() -> pids.stream().allMatch(this::hasEnded));
  }

  /// A Python script stands in for Hearsay, because it starts much faster than a JVM.
  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("long")
  void killingTheParentEndsEveryProcess() throws Exception {
    var parent =
        new ProcessBuilder(
                "python3",
                "-c",
                "import subprocess, sys; subprocess.run([sys.executable, '-c', sys.argv[1]])",
                PythonLauncher.bootstrap())
            .start();
    List<String> pids;
    try {
      var requests = parent.getOutputStream();
      requests.write(PythonLauncher.loader());
      requests.write(PythonLauncher.modules());
      requests.flush();
      assertThat(parent.inputReader().lines().filter(line -> !line.isEmpty()).findFirst())
          .isPresent();
      requests.write(Programs.settings(folder.resolve("rule.py"), SPINNER + "spin()"));
      requests.write(Requests.hello());
      requests.flush();
      pids = spinningProcesses();
    } finally {
      parent.toHandle().destroyForcibly();
    }

    await().until(() -> pids.stream().allMatch(this::hasEnded));
  }

  private List<String> spinningProcesses() throws IOException {
    var file = folder.resolve("rule.py.pids");
    await().until(() -> Files.exists(file));
    var pids = List.of(Files.readString(file).strip().split(" "));
    assertThat(pids).hasSize(2).noneMatch(this::hasEnded);
    return pids;
  }

  /// A zombie has ended too. In a container, nothing may ever collect it.
  private boolean hasEnded(String pid) {
    try {
      return Files.readString(Path.of("/proc", pid, "stat")).contains(") Z ");
    } catch (IOException _) {
      return true;
    }
  }
}
