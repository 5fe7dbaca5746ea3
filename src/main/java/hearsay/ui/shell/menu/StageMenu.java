package hearsay.ui.shell.menu;

import static hearsay.ui.shell.action.MenuEntry.SEPARATOR;

import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import java.util.Locale;

/// The actions that choose what the stage shows.
record StageMenu(LabViewModel lab) {
  ActionGroup menu(Action architecture) {
    var positions = lab.positions();
    return ActionGroup.of(
        "name.stage",
        choice(StageView.GRAPH),
        choice(StageView.BOTH),
        choice(StageView.DIAGRAM),
        Action.of(KeyCommand.WHOLE, this::showNext).enabledIf(this::allowsDiagram),
        SEPARATOR,
        Action.toggle("view.all_messages", lab.appearance().allMessagesProperty()),
        architecture,
        Action.toggle("view.tree", lab.selection().treeShownProperty()),
        Action.of("view.arrange", positions::clear)
            .withText(Caption.Arrange::label)
            .enabledIf(() -> !positions.isEmpty()));
  }

  private Action choice(StageView view) {
    var shown = lab.appearance().stageProperty();
    return Action.of("stage." + view.name().toLowerCase(Locale.ROOT), () -> shown.set(view))
        .checkedIf(() -> shown.get() == view)
        .enabledIf(() -> !view.hasDiagram() || allowsDiagram());
  }

  private void showNext() {
    var shown = lab.appearance().stageProperty();
    shown.set(
        switch (shown.get()) {
          case GRAPH -> StageView.BOTH;
          case BOTH -> StageView.DIAGRAM;
          case DIAGRAM, INSIDE -> StageView.GRAPH;
        });
  }

  /// The diagram would give away the fault that a lesson asks the user to find.
  private boolean allowsDiagram() {
    return !lab.presentation().hides(Concealed.SETUP);
  }
}
