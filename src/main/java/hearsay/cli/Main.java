package hearsay.cli;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Language;
import hearsay.cli.support.Console;
import hearsay.cli.support.ConsoleWriter;
import hearsay.cli.support.Encoding;
import hearsay.cli.support.Failures;
import hearsay.cli.support.LanguageArgument;
import hearsay.cli.support.WindowsArguments;
import hearsay.cli.window.LabLauncher;
import hearsay.engine.net.http.Json;
import hearsay.ui.model.LabOptions;
import java.io.IOException;
import java.io.PrintWriter;

/// The entry point. It opens the window if there are no arguments, and otherwise runs
/// [RootCommand].
public final class Main {
  private static final int BAD_USAGE = 2;

  private Main() {}

  public static void main(String[] args) {
    Console.install(args);
    if (args.length > 0 && args[0].equals("node")) {
      // Load Jackson in the background to speed up the first response after a restart.
      var preparing = new SerialExecutor("hearsay-prepare");
      var _ = preparing.submit(Json::object);
      preparing.close();
    }
    Language.initialize();
    var exitCode = run(args);
    Console.finish();
    System.exit(exitCode);
  }

  private static int run(String... received) {
    var err = new ConsoleWriter(System.err);
    var problem = Encoding.problem();
    if (problem.isPresent()) {
      err.println("hearsay: " + problem.get());
      return BAD_USAGE;
    }
    String[] args;
    try {
      args = OperatingSystem.WINDOWS.isCurrent() ? WindowsArguments.restore(received) : received;
    } catch (IOException lost) {
      err.println("hearsay: " + lost.getMessage());
      return BAD_USAGE;
    }
    var out = new ConsoleWriter(System.out);
    if (args.length > 0 && LanguageArgument.matches(args[0])) {
      return LanguageArgument.read(args, err)
          .map(rest -> rest.length == 0 ? openLab(out, err) : RootCommand.execute(out, err, rest))
          .orElse(BAD_USAGE);
    }
    return args.length == 0 ? openLab(out, err) : RootCommand.execute(out, err, args);
  }

  /// Opens the window without loading picocli, which takes about 250 ms to load.
  private static int openLab(PrintWriter out, PrintWriter err) {
    try {
      return new LabLauncher(LabOptions.NONE, out, err).run();
    } catch (Exception e) {
      return Failures.failed("hearsay", e, err);
    }
  }
}
