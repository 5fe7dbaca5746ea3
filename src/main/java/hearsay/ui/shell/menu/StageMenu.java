package hearsay.ui.shell.menu;

import hearsay.base.text.Texts;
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
  private static final Texts TEXTS = Texts.of(StageMenu.class);

  /// The actions other than the choice of a view.
  ActionGroup options() {
    var positions = lab.positions();
    return ActionGroup.of(
        "name.stage",
        Action.of(KeyCommand.WHOLE, this::showNext).enabledIf(this::allowsOtherViews),
        toggleInside(),
        Action.toggle("view.all_messages", lab.appearance().allMessagesProperty()),
        Action.toggle("view.tree", lab.selection().treeShownProperty()),
        Action.of("view.arrange", positions::clear)
            .withText(Caption.Arrange::label)
            .enabledIf(() -> !positions.isEmpty()));
  }

  Action diagram() {
    return choice(StageView.DIAGRAM).withText(() -> TEXTS.get("menu.diagram"));
  }

  Action choice(StageView view) {
    var shown = lab.appearance().stageProperty();
    return Action.of("stage." + view.name().toLowerCase(Locale.ROOT), () -> shown.set(view))
        .checkedIf(() -> shown.get() == view)
        .enabledIf(() -> view == StageView.GRAPH || allowsOtherViews());
  }

  private void showNext() {
    var shown = lab.appearance().stageProperty();
    shown.set(
        switch (shown.get()) {
          case GRAPH -> StageView.BOTH;
          case BOTH -> StageView.DIAGRAM;
          case DIAGRAM -> StageView.INSIDE;
          case INSIDE -> StageView.GRAPH;
        });
  }

  /// Shows *Inside*, or the graph if *Inside* is shown.
  private Action toggleInside() {
    var shown = lab.appearance().stageProperty();
    return Action.of(
            KeyCommand.ARCHITECTURE,
            () -> shown.set(shown.get() == StageView.INSIDE ? StageView.GRAPH : StageView.INSIDE))
        .enabledIf(this::allowsOtherViews);
  }

  /// The diagram and the bytes would give away the fault that a lesson asks the user to find.
  private boolean allowsOtherViews() {
    return !lab.presentation().hides(Concealed.SETUP);
  }
}
