package hearsay.cli.rule;

import hearsay.cli.window.LabLauncher;
import hearsay.cli.window.RuleWindow;
import hearsay.story.Lecture;
import hearsay.ui.model.LabOptions;
import hearsay.ui.shell.LabWindow;
import java.io.IOException;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;

/// Opens a story in the window, at its start.
final class StoryWindow {
  private StoryWindow() {}

  /// Blocks until the window is closed. A user's rule gets the same window as with `--rule-file`,
  /// which checks the file whenever it is saved.
  ///
  /// @param rule that of any scene. The lecture must name its built-in rules.
  static void open(CommandSpec spec, NamedRule rule, Lecture lecture)
      throws IOException, InterruptedException {
    var first = lecture.stories().getFirst();
    var launcher =
        new LabLauncher(
            LabOptions.of(first.rule(), first.opening().nodes()),
            spec.commandLine().getOut(),
            spec.commandLine().getErr());
    Consumer<LabWindow> play = window -> window.viewModel().storyPlayer().play(lecture);
    if (rule instanceof NamedRule.Custom it) {
      RuleWindow.open(it.source(), launcher, play);
    } else {
      launcher.run(play);
    }
  }
}
