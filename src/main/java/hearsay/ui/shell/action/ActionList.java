package hearsay.ui.shell.action;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// All actions of a window, by menu. The menu bar shows each group up to [MenuEntry#SEARCH_ONLY].
/// JavaFX thread only.
public record ActionList(List<ActionGroup> menus) {
  public ActionList {
    menus = List.copyOf(menus);
  }

  /// Returns the action with this ID, which must exist outside the dynamic groups.
  public Action get(String id) {
    return fixedActions().filter(action -> action.id().equals(id)).findFirst().orElseThrow();
  }

  /// Finds the action for a key press. Shift is ignored unless it selects a different action,
  /// because some keyboard layouts need it to type the key.
  public Optional<Action> find(Shortcut pressed) {
    return findExact(pressed).or(() -> findExact(pressed.withShift(false)));
  }

  private Optional<Action> findExact(Shortcut pressed) {
    return fixedActions()
        .filter(action -> action.shortcuts().stream().anyMatch(pressed::matches))
        .findFirst();
  }

  private Stream<Action> fixedActions() {
    return menus.stream().flatMap(ActionGroup::fixedActions);
  }
}
