package hearsay.cli.window;

import hearsay.base.text.Printable;
import hearsay.engine.rule.RuleFault;
import hearsay.ui.model.rule.LoadedRule;
import hearsay.ui.shell.LabWindow;
import hearsay.verify.rule.program.RuleSource;
import java.io.IOException;
import java.util.function.Consumer;
import picocli.CommandLine.ExitCode;

/// Opens the window with a user's rule.
public final class RuleWindow {
  private RuleWindow() {}

  /// Blocks until the window is closed, and returns the exit code. If the rule cannot be loaded,
  /// this method prints the reason and opens no window.
  public static int open(RuleSource source, LabLauncher launcher, Consumer<LabWindow> onShown)
      throws IOException, InterruptedException {
    LoadedRule loaded;
    try {
      loaded = LoadedRule.load(source);
    } catch (RuleFault fault) {
      launcher.err().println("hearsay: " + Printable.line(fault.getLocalizedMessage()));
      return ExitCode.USAGE;
    }
    try (loaded) { // the window closes it too, but may never open
      return new LabLauncher(launcher.options().withOwnRule(loaded), launcher.out(), launcher.err())
          .run(onShown);
    }
  }
}
