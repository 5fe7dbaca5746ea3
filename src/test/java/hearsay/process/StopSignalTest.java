package hearsay.process;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.support.StopSignal;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
@Tag("long")
class StopSignalTest {
  private final Children children = new Children();

  @TempDir private Path directory;

  @AfterEach
  void killAll() {
    children.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"TERM", "INT", "HUP"})
  void aCleanStopLetsSlowerHooksFinish(String signal) throws Exception {
    var temporary = Files.createFile(directory.resolve("temporary"));
    var process = start(temporary, "0").process();

    new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process.pid()).start().waitFor();

    assertThat(process.waitFor(60, SECONDS)).isTrue();
    assertThat(process.exitValue()).isZero();
    assertThat(temporary).doesNotExist();
  }

  @Test
  void aFailedStopSetsTheExitCode() throws Exception {
    assertThat(start(directory.resolve("none"), "3").terminate()).isEqualTo(3);
  }

  @Test
  void aStopThatThrowsIsReportedAsAFailure() throws Exception {
    var child = start(directory.resolve("none"), "no number");

    assertThat(child.terminate()).isEqualTo(1);
    assertThat(child.awaitLine(line -> line.contains("Exception"))).contains("no number");
  }

  @Test
  void removingTheHookRestoresTheSignalsExitCode() throws Exception {
    assertThat(start(directory.resolve("none"), "removed").terminate()).isEqualTo(143);
  }

  private Child start(Path temporary, String result) throws Exception {
    var tests = Path.of(Program.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    var classPath =
        String.join(
            File.pathSeparator,
            tests.toString(),
            System.getProperty("jdk.module.path", ""),
            System.getProperty("java.class.path"));
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    // A build in the background may ignore SIGINT and SIGHUP, and its children inherit that.
    var command = new ArrayList<>(List.of("env", "--default-signal", java, "-cp", classPath));
    command.addAll(List.of(Program.class.getName(), temporary.toString(), result));
    var child = children.startOther("program", command);
    child.awaitLine("ready"::equals);
    return child;
  }

  /// Has a second shutdown hook, which deletes a file only after the stop hook's thread has ended.
  static final class Program {
    private Program() {}

    public static void main(String[] args) throws InterruptedException {
      var stopping = new CompletableFuture<Thread>();
      var remove =
          StopSignal.exitWith(() -> {
            stopping.complete(Thread.currentThread());
            return Integer.parseInt(args[1]);
          });
      if (args[1].equals("removed")) {
        remove.run();
      } else {
        Runtime.getRuntime()
            .addShutdownHook(new Thread(() -> deleteAfter(stopping.join(), Path.of(args[0]))));
      }
      System.out.println("ready");
      new CountDownLatch(1).await();
    }

    private static void deleteAfter(Thread thread, Path file) {
      try {
        thread.join();
        Files.deleteIfExists(file);
      } catch (InterruptedException | IOException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
