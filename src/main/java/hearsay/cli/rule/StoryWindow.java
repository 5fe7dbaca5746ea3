package hearsay.cli.rule;

import hearsay.cli.window.LabLauncher;
import hearsay.cli.window.RuleWindow;
import hearsay.engine.crdt.Rule;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.rule.RuleFiles;
import hearsay.ui.shell.LabWindow;
import hearsay.verify.rule.ModelStory;
import hearsay.verify.rule.program.RuleSource;
import java.io.IOException;
import java.io.PrintWriter;

/// Opens a story in the window, at its start. Both methods block until the window is closed.
final class StoryWindow {
  private StoryWindow() {}

  static void open(Rule rule, ModelStory story, PrintWriter out, PrintWriter err)
      throws IOException, InterruptedException {
    new LabLauncher(LabOptions.of(rule, story.nodes()), out, err)
        .run(window -> play(window, story));
  }

  /// Opens the same window as `--rule-file`, which checks the file whenever it is saved.
  static void open(RuleSource source, ModelStory story, PrintWriter out, PrintWriter err)
      throws IOException, InterruptedException {
    var options = LabOptions.of(null, RuleFiles.nodesFor(story));
    RuleWindow.open(source, new LabLauncher(options, out, err), window -> play(window, story));
  }

  private static void play(LabWindow window, ModelStory story) {
    window.viewModel().storyPlayer().play(story);
  }
}
