package hearsay.verify.rule.program;

import hearsay.base.platform.AotCache;
import hearsay.base.platform.Base64Intrinsics;
import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.program.Launcher.Started;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The start of the runner in the package `jvm`, on the Java runtime that Hearsay itself uses.
final class JavaLauncher {
  private static final String MAIN_CLASS = "hearsay.cli.rule.JavaRuleMain";

  private static final List<String> OPTIONS =
      List.of(
          Base64Intrinsics.OFF,
          "-Xmx1g",
          "-Xms64m",
          "-XX:+UseSerialGC",
          // A check is over before the optimising compiler pays off.
          "-XX:TieredStopAtLevel=1",
          // Replaying a cache's profiles would compile much of javac, which runs only once.
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-AOTReplayTraining",
          "-XX:-UsePerfData",
          "-ea",
          "-Xlog:disable",
          "-Duser.language=en",
          "-Duser.timezone=UTC");

  private JavaLauncher() {}

  /// Starts the runner and waits until it has compiled the rule in `settings`.
  static Started start(byte[] settings, String name) throws InterruptedException {
    var builder = new ProcessBuilder(command());
    builder
        .environment()
        .keySet()
        .removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
    try {
      var child = new ChildProcess(builder);
      child.send(settings);
      var started = Launcher.awaitRunner(child);
      if (started.isEmpty()) {
        throw new Faults(name).ended(child.exitCode(), child.errors());
      }
      return started.get();
    } catch (IOException _) {
      var program = Printable.shortened(builder.command().getFirst());
      throw new RuleFault(RuleFault.Kind.UNREADABLE, Detail.of("rule.command.start", program), 0);
    }
  }

  static List<String> command() {
    var home = Path.of(System.getProperty("java.home"));
    var command = new ArrayList<>(List.of(home.resolve("bin/java").toString()));
    command.addAll(OPTIONS);
    // The Linux package has the compiler's classes ready, which saves most of the start-up time.
    command.addAll(AotCache.options(home.resolveSibling("app").resolve("rule.aot")));
    var module = JavaLauncher.class.getModule();
    // The runner copies states with final fields, which needs permission from JDK 26 on (JEP 500).
    if (Runtime.version().feature() >= 26) {
      command.add(
          "--enable-final-field-mutation=" + (module.isNamed() ? module.getName() : "ALL-UNNAMED"));
    }
    if (!module.isNamed()) {
      command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS));
      return command;
    }
    var modulePath = System.getProperty("jdk.module.path");
    if (modulePath != null) { // null in a runtime image
      command.addAll(List.of("--module-path", modulePath));
    }
    command.addAll(List.of("-m", module.getName() + "/" + MAIN_CLASS));
    return command;
  }
}
