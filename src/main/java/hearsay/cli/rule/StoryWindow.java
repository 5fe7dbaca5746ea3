package hearsay.cli.rule;

import hearsay.cli.window.LabLauncher;
import hearsay.cli.window.RuleWindow;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.ui.model.LabOptions;
import hearsay.ui.shell.LabWindow;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.function.Consumer;

/// Opens a story in the window, at its start.
final class StoryWindow {
  private StoryWindow() {}

  /// Blocks until the window is closed. A user's rule gets the same window as with `--rule-file`,
  /// which checks the file whenever it is saved.
  static void open(NamedRule rule, Story story, PrintWriter out, PrintWriter err)
      throws IOException, InterruptedException {
    var builtIn = rule instanceof NamedRule.BuiltIn it ? it.rule() : null;
    var launcher = new LabLauncher(LabOptions.of(builtIn, story.opening().nodes()), out, err);
    Consumer<LabWindow> play =
        window -> window.viewModel().storyPlayer().play(Lecture.of(story.withRule(builtIn)));
    if (rule instanceof NamedRule.Custom it) {
      RuleWindow.open(it.source(), launcher, play);
    } else {
      launcher.run(play);
    }
  }
}
