package hearsay.ui.model;

import hearsay.run.Scene;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.presentation.ShownPlace;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.PaneChoice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes the window's [Presentation] from its mode and place, and sets the stage accordingly.
/// Application thread only.
final class PresentationUpdater {
  private final ModeSwitch modes;
  private final Lessons lessons;
  private final Timeline timeline;
  private final ShownPresentation presentation;
  private final PaneChoice panes;
  private final Appearance appearance;

  /// The story's scene that was shown last; null if something else has been shown since.
  private @Nullable Scene scene;

  /// Also updates between frames, because a press must see what the previous one has locked.
  PresentationUpdater(
      ModeSwitch modes,
      Lessons lessons,
      Timeline timeline,
      ShownPresentation presentation,
      PaneChoice panes,
      Appearance appearance) {
    this.modes = modes;
    this.lessons = lessons;
    this.timeline = timeline;
    this.presentation = presentation;
    this.panes = panes;
    this.appearance = appearance;
    modes.modeProperty().subscribe(this::update);
    lessons.viewProperty().subscribe(this::update);
    lessons.comparison().shownProperty().subscribe(this::update);
    timeline.runProperty().subscribe(this::update);
  }

  void update() {
    var script = timeline.script();
    var run = script.place().run();
    var place =
        new ShownPlace(
            ShownPlace.InStory.of(script),
            lessons.openView(),
            lessons.comparison().shownProperty().get() != null,
            run.journal().latest().isTraced());

    var now = Presentation.of(modes.get(), place);
    var shown = run.scene().isStory() ? run.scene() : null;
    // A stage that the user has picked during a story holds until the story's next choice.
    var stage = now.stage();
    boolean isNewChoice =
        shown != null && !(shown.equals(scene) && stage.equals(presentation.get().stage()));
    scene = shown;
    presentation.set(now);
    panes.labelsPreference().limitTo(stage.labels().stream().toList(), isNewChoice);
    appearance.stagePreference().limitTo(stage.views(), isNewChoice);
    appearance
        .allMessagesPreference()
        .limitTo(stage.allMessages() ? List.of(true) : List.of(), false);
    var level = appearance.levelPreference();
    if (now.hides(Concealed.SETUP)) {
      level.limitTo(List.of(DetailLevel.LECTURE), false);
    } else if (!(modes.get() instanceof WindowMode.Viewing)) {
      // A recording keeps the limit that ShownRecording set when it was opened.
      level.limitTo(List.of(), false);
    }
  }
}
