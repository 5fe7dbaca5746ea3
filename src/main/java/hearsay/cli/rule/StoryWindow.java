package hearsay.cli.rule;

import hearsay.cli.window.LabLauncher;
import hearsay.cli.window.RuleWindow;
import hearsay.engine.crdt.Rule;
import hearsay.story.Story;
import hearsay.ui.model.LabOptions;
import hearsay.ui.shell.LabWindow;
import hearsay.verify.rule.program.RuleSource;
import java.io.IOException;
import java.io.PrintWriter;

/// Opens a story in the window, at its start. Both methods block until the window is closed.
final class StoryWindow {
  private StoryWindow() {}

  static void open(Rule rule, Story story, PrintWriter out, PrintWriter err)
      throws IOException, InterruptedException {
    new LabLauncher(LabOptions.of(rule, story.setup().nodes()), out, err)
        .run(window -> play(window, story));
  }

  /// Opens the same window as `--rule-file`, which checks the file whenever it is saved.
  static void open(RuleSource source, Story story, PrintWriter out, PrintWriter err)
      throws IOException, InterruptedException {
    var options = LabOptions.of(null, story.setup().nodes());
    RuleWindow.open(source, new LabLauncher(options, out, err), window -> play(window, story));
  }

  private static void play(LabWindow window, Story story) {
    window.viewModel().storyPlayer().play(story);
  }
}
