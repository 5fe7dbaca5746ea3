package hearsay.ui.shell.menu;

import static hearsay.ui.shell.action.MenuEntry.SEARCH_ONLY;

import hearsay.base.text.Texts;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.event.Consistency;
import hearsay.ui.model.format.ConsistencyText;
import hearsay.ui.model.setup.ConsistencyChoice;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.MenuEntry;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The actions that choose the consistency level, built for the cluster's current level and size.
record ConsistencyMenu(ConsistencyChoice choice, Consistency current, int replicas) {
  private static final Texts TEXTS = Texts.of(ConsistencyMenu.class);

  /// The largest quorum that is listed as a number, so that the menu fits on screen.
  private static final int MAX_LISTED = 10;

  List<MenuEntry> entries() {
    return List.of(
        preset("consistency.eventual", Consistency.EVENTUAL),
        preset("consistency.majority", Consistency.MAJORITY),
        SEARCH_ONLY, // the toolbar's drop-down shows the rest too
        levels(
            "consistency.write",
            level -> new Consistency(level, current.read()),
            List.of(ConsistencyLevel.MAJORITY, ConsistencyLevel.ALL)),
        levels(
            "consistency.read",
            level -> new Consistency(current.write(), level),
            List.of(
                ConsistencyLevel.MAJORITY, ConsistencyLevel.ALL, ConsistencyLevel.LINEARIZABLE)),
        // A disabled item would be too faint to read. Choosing this one repeats it as a caption.
        Action.named(ConsistencyText.overlap(current, replicas), () -> choice.set(current)));
  }

  private Action preset(String key, Consistency consistency) {
    return action(TEXTS.get(key, ConsistencyText.sizes(consistency, replicas)), consistency);
  }

  private ActionGroup levels(
      String key, Function<ConsistencyLevel, Consistency> change, List<ConsistencyLevel> named) {
    var counts =
        IntStream.rangeClosed(1, Math.min(replicas, MAX_LISTED)).mapToObj(ConsistencyLevel::of);
    var actions =
        Stream.concat(counts, named.stream())
            .map(level -> action(ConsistencyText.name(level), change.apply(level)))
            .toList();
    return ActionGroup.dynamic(key, () -> actions);
  }

  private Action action(String text, Consistency consistency) {
    return Action.named(text, () -> choice.set(consistency))
        .checkedIf(() -> consistency.equals(current));
  }
}
