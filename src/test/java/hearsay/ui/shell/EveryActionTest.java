package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Topology;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.MenuEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Checks the whole action list, so that a new command is covered without a new test.
@Tag("long")
class EveryActionTest {
  /// Commands whose name says that they end the partition or the run.
  private static final Set<String> ENDING =
      Set.of(
          "name.healAll",
          "link.heal",
          "name.startOver",
          "name.resetAll",
          "lessons.next",
          "lessons.practice",
          "lectures");

  /// Commands that leave the window, or change the texts by which the other commands are found.
  private static final Set<String> SKIPPED =
      Set.of("file.quit", "export", "file.link", "language", "help.glossary", "help.version");

  private static final int MAX_NODES = 10;

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void noCommandEndsAPartitionOrAWaitingWriteUnlessBackRestoresThem() {
    var cluster = prepare();
    var titles = List.copyOf(lab.onFx(this::commands).keySet());
    assertThat(titles).hasSizeGreaterThan(100);
    var surprises = new ArrayList<String>();
    for (var title : Sweep.every(5, titles)) {
      var action = lab.onFx(this::commands).get(title);
      if (action == null) {
        continue; // an earlier command has changed the menu
      }
      lab.run(action::run);
      settle();
      var now = cluster.journal().latest();
      var isBridged =
          now.groups().stream().anyMatch(side -> side.members().containsAll(Set.of("n1", "n3")));
      var isReplaced = !cluster.equals(lab.onFx(lab.viewModel()::cluster));
      var isCrash = title.endsWith("node.crash > n1");
      if (isReplaced || isCrash ? !isRestoredByBack() : isBridged || !cluster.isRunning("n1")) {
        surprises.add(title);
      }
      lab.run(lab.viewModel().gate().confirmation()::dismiss);
      lab.run(lab.viewModel().timeline()::backToLive);
      lab.run(lab.viewModel().comparison()::end);
      // An open editor replays its steps before a change, and the prepared partition is no step.
      lab.run(lab.viewModel().editor()::forgetEdits);
      if (isReplaced || isChanged(cluster)) {
        cluster = prepare();
      }
      settle();
    }
    assertThat(surprises).isEmpty();
  }

  @Test
  void lessonDisablesTheControlsThatItLocks() {
    var lockable = List.of("#partition", "#rule", "#consistency", "#healAll");
    lab.run(() -> lab.viewModel().lessons().opener().resume("one-click"));
    lab.until(() -> lab.viewModel().lessons().viewProperty().get() instanceof Lessons.View.Playing);
    settle();
    lab.onFx(lab.viewModel()::cluster).linkEditor().partition(List.of(Set.of("n1")));
    lab.until(() -> lab.viewModel().links().somethingToHealProperty().get());

    lab.until(() -> lab.node("#partition").isDisabled());
    assertThat(lockable).allMatch(id -> lab.node(id).isDisabled());

    assertThat(lab.node("#pause").isDisabled()).isFalse();
  }

  /// Starts a paused ring in which n1 and n2 are cut off and a majority write waits on n1.
  private Cluster prepare() {
    var ring = new ClusterSettings(5, Rule.PN, Topology.RING, 0, 1);
    lab.onFx(() -> {
      lab.viewModel().choice().start(ring);
      return true;
    });
    settle();
    var cluster = lab.onFx(lab.viewModel()::cluster);
    cluster.setConsistency(Consistency.MAJORITY);
    cluster.linkEditor().partition(List.of(Set.of("n1", "n2")));
    cluster.time().pause();
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.untilSnapshot(now -> now.requests().pending() == 1);
    return cluster;
  }

  private boolean isRestoredByBack() {
    if (lab.onFx(lab.viewModel().comparison()::isRunning)) {
      int replayed = lab.onFx(() -> lab.viewModel().timeline().run().steps().size());
      for (int step = 0; step < replayed; step++) {
        lab.run(lab.viewModel().steps()::back);
      }
    }
    lab.run(lab.viewModel().steps()::back);
    settle();
    var shown = lab.onFx(lab.viewModel().timeline()::shown);
    return shown.cutLinks().size() == 4 && shown.requests().pending() == 1;
  }

  private static boolean isChanged(Cluster cluster) {
    var now = cluster.journal().latest();
    return !now.isPaused()
        || now.running().size() != 5
        || now.replicaCount() != 5
        || cluster.topology() != Topology.RING
        || now.cutLinks().size() != 4
        || !now.consistency().equals(Consistency.MAJORITY)
        || now.requests().pending() != 1
        || cluster.state("n2").version().signum() != 0;
  }

  /// Waits until the window has shown the effect of all commands.
  private void settle() {
    var model = lab.viewModel();
    lab.until(() -> {
      var wasBusy = model.isBusy();
      model.pulse(System.nanoTime());
      return !wasBusy && model.recordings().progressProperty().get().isEmpty();
    });
  }

  private Map<String, Action> commands() {
    var found = new LinkedHashMap<String, Action>();
    lab.window().actions().menus().forEach(menu -> collect(menu, "", found));
    return found;
  }

  private static void collect(MenuEntry entry, String path, Map<String, Action> found) {
    switch (entry) {
      case Action action -> {
        var text = action.text().get();
        var isLarge = text.matches("[0-9]+") && Integer.parseInt(text) > MAX_NODES;
        var opensDialog = text.endsWith("…");
        if (isTried(action.id()) && action.isEnabled() && !isLarge && !opensDialog) {
          found.put(path + text, action);
        }
      }
      case ActionGroup group -> {
        if (isTried(group.id()) && group.enabled().getAsBoolean()) {
          group.entries().get().forEach(it -> collect(it, path + group.id() + " > ", found));
        }
      }
      case MenuEntry.Separator _ -> {}
    }
  }

  private static boolean isTried(String id) {
    return !ENDING.contains(id) && !SKIPPED.contains(id);
  }
}
