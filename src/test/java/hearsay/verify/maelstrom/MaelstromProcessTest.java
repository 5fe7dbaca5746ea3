package hearsay.verify.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.support.SelfLauncher;
import hearsay.engine.net.transport.SystemClock;
import hearsay.verify.maelstrom.Trial.Fault;
import hearsay.verify.maelstrom.Trial.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `hearsay maelstrom` as a process of its own.
class MaelstromProcessTest {
  private static final String REQUESTS =
      """
      {"src":"c1","dest":"n1","body":{"type":"init","msg_id":1,"node_id":"n1","node_ids":["n1"]}}
      this is no message
      {"src":"c1","dest":"n1","body":{"type":"add","delta":-5,"msg_id":2}}
      {"src":"c1","dest":"n1","body":{"type":"read","msg_id":3}}
      """;

  @TempDir private Path directory;

  @Test
  @Tag("long")
  void saysOnlyMessagesAndEndsWithItsInput() throws Exception {
    var process = SelfLauncher.with(List.of("maelstrom")).redirectError(Redirect.DISCARD).start();
    try (var in = process.outputWriter(StandardCharsets.UTF_8)) {
      in.write(REQUESTS);
    }

    var lines = process.inputReader(StandardCharsets.UTF_8).readAllLines();

    assertThat(lines)
        .extracting(line -> Envelope.parse(line).type())
        .containsExactly("init_ok", "add_ok", "read_ok");
    assertThat(lines.getLast()).contains("\"value\":-5");
    assertThat(process.waitFor()).isZero();
  }

  @Test
  @Tag("long")
  void aLineThatIsLongerThanMemoryIsPassedOver() throws Exception {
    var start = SelfLauncher.with(List.of("maelstrom")).redirectError(Redirect.DISCARD);
    start.environment().put("_JAVA_OPTIONS", "-Xmx96m");
    var process = start.start();
    try (var in = process.getOutputStream()) {
      var mebibyte = "a".repeat(1 << 20).getBytes(StandardCharsets.UTF_8);
      for (int i = 0; i < 100; i++) {
        in.write(mebibyte);
      }
      in.write(("\n" + REQUESTS).getBytes(StandardCharsets.UTF_8));
    }

    assertThat(process.inputReader(StandardCharsets.UTF_8).readAllLines()).hasSize(3);
  }

  /// Takes a minute for each fault: `-Dhearsay.maelstrom.processes=true`.
  @ParameterizedTest
  @EnumSource
  @EnabledIfSystemProperty(named = "hearsay.maelstrom.processes", matches = "true")
  void allProcessesEndAtWhatWasAcknowledged(Fault fault) {
    var length = Duration.ofSeconds(20);
    var plan = new Plan(5, false, Duration.ofMillis(10), 20, length, fault);

    var trial =
        new Trial(
            plan,
            SystemClock.shared(),
            time -> LockSupport.parkNanos(time.toNanos()),
            this::start,
            1);

    assertThat(trial.run()).isEmpty();
  }

  private Program start(String node, Consumer<String> out) {
    try {
      var arguments = List.of("maelstrom", "--data-dir", directory.toString());
      var process = SelfLauncher.with(arguments).redirectError(Redirect.INHERIT).start();
      Thread.startVirtualThread(() -> process.inputReader().lines().forEach(out));
      return new Child(process);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private record Child(Process process) implements Program {
    @Override
    public synchronized void write(String line) {
      try {
        var in = process.outputWriter();
        in.write(line + "\n");
        in.flush();
      } catch (IOException e) {
        // It was killed: what was sent is lost.
      }
    }

    @Override
    public void kill() {
      process.destroyForcibly().onExit().join();
    }
  }
}
