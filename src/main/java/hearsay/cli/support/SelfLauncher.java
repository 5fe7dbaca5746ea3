package hearsay.cli.support;

import hearsay.base.platform.Base64Intrinsics;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Builds the command line that starts another Hearsay process. The command uses either this
/// process's launcher, or this process's JVM together with its module path or class path.
public final class SelfLauncher {
  /// The system property in which the packaged launcher passes its own path.
  private static final String LAUNCHER = "hearsay.launcher";

  /// The name of the main class. A class literal would create a cyclic package dependency.
  private static final String MAIN_CLASS = "hearsay.cli.Main";

  private SelfLauncher() {}

  public static List<String> command() {
    var program = ProcessHandle.current().info().command().orElseGet(SelfLauncher::ownJava);
    program = System.getProperty(LAUNCHER, program);
    var command = new ArrayList<>(List.of(program));
    if (!Path.of(program).getFileName().toString().matches("javaw?(\\.exe)?")) {
      return command; // the packaged launcher supplies the JVM arguments
    }
    command.add(Base64Intrinsics.OFF);
    var module = SelfLauncher.class.getModule();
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

  public static ProcessBuilder with(List<String> arguments) {
    var command = command();
    command.addAll(arguments);
    return new ProcessBuilder(command);
  }

  private static String ownJava() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }
}
