package hearsay.ui.shell;

import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.SHELL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.ui.model.selection.SelectionState.Highlight;
import hearsay.ui.shell.action.ActionSearch;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class NodeAndLinkActionsTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void paletteTracesCutsOneDirectionRemovesAndGoesBack() {
    run("node.increment", "n1");
    lab.until(() -> lab.values().stream().allMatch(value -> value == 1));
    run("node.trace", "n1");
    lab.until(
        () -> lab.viewModel().selection().highlightProperty().get() instanceof Highlight.Trace);
    run("link.cut.direction", "n3 → n1");
    lab.until(() -> lab.severed().equals(Set.of(new Link("n3", "n1"))));
    run("node.remove", "n2");
    lab.untilSnapshot(now -> now.nodes().keySet().equals(Set.of("n1", "n3", "n4", "n5")));
    run("command.back", "");
    lab.until(() -> !lab.viewModel().timeline().isLive());
  }

  @Test
  void restartCaptionNamesTheNewEntry() {
    run("node.increment", "n1");
    lab.until(() -> lab.values().stream().allMatch(value -> value == 1));
    run("node.crash", "n1");
    lab.untilSnapshot(now -> !now.node("n1").orElseThrow().isRunning());
    run("node.restart", "n1");
    lab.until(() -> lab.text("#detail").equals(LAB.text("back.entry", "n1", "n1′")));
  }

  private void run(String menuKey, String item) {
    lab.until(() -> lab.isShown("#node-n1") && !lab.viewModel().isBusy());
    lab.run(() -> {
      var action =
          new ActionSearch(lab.window().actions())
              .find(SHELL.text(menuKey) + (item.isEmpty() ? "" : " › " + item))
              .getFirst()
              .action();
      assertThat(action.isEnabled()).isTrue();
      action.run();
    });
  }
}
