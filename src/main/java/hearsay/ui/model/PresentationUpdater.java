package hearsay.ui.model;

import hearsay.run.Scene;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.presentation.ShownPlace;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes the window's [Presentation] from its mode and place, and sets the stage accordingly.
/// Application thread only.
final class PresentationUpdater {
  private final LabViewModel lab;

  /// The story's scene that was shown last; null if something else has been shown since.
  private @Nullable Scene scene;

  /// Also updates between frames, because a press must see what the previous one has locked.
  PresentationUpdater(LabViewModel lab) {
    this.lab = lab;
    lab.modes().modeProperty().subscribe(this::update);
    lab.lessons().viewProperty().subscribe(this::update);
    lab.lessons().comparison().shownProperty().subscribe(this::update);
    lab.timeline().runProperty().subscribe(this::update);
  }

  void update() {
    var script = lab.timeline().script();
    var run = script.place().run();
    var place =
        new ShownPlace(
            ShownPlace.InStory.of(script),
            lab.lessons().openView(),
            lab.lessons().comparison().shownProperty().get() != null,
            run.journal().latest().isTraced());

    var now = Presentation.of(lab.modes().get(), place);
    var shown = run.scene().isStory() ? run.scene() : null;
    // A stage that the user has picked during a story holds until the story's next choice.
    var stage = now.stage();
    boolean isNewChoice =
        shown != null && !(shown.equals(scene) && stage.equals(lab.presentation().get().stage()));
    scene = shown;
    lab.presentation().set(now);
    lab.panes().labelsPreference().limitTo(stage.labels().stream().toList(), isNewChoice);
    lab.appearance().stagePreference().limitTo(stage.views(), isNewChoice);
    lab.appearance()
        .allMessagesPreference()
        .limitTo(stage.allMessages() ? List.of(true) : List.of(), false);
    var level = lab.appearance().levelPreference();
    if (now.hides(Concealed.SETUP)) {
      level.limitTo(List.of(DetailLevel.LECTURE), false);
    } else if (!(lab.modes().get() instanceof WindowMode.Viewing)) {
      // A recording keeps the limit that ShownSession set when it was opened.
      level.limitTo(List.of(), false);
    }
  }
}
