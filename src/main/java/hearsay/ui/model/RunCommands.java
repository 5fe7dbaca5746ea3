package hearsay.ui.model;

import hearsay.base.text.Texts;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.editor.StoryEditor;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.rule.RuleFiles;
import hearsay.ui.model.session.Sessions;
import hearsay.ui.model.setup.ClusterChoice;

/// The commands that end the current run: starting over, resetting and quitting. Application thread
/// only.
///
/// @param resetView restores the view and layout of the first screen
public record RunCommands(
    CommandGate gate,
    Timeline timeline,
    ClusterChoice choice,
    Lessons lessons,
    RuleFiles rules,
    Sessions sessions,
    StoryEditor editor,
    Runnable resetView) {
  private static final Texts TEXTS = Texts.of(RunCommands.class);

  /// Starts a fresh cluster. During a lesson, asks whether to restart the lesson instead. A story,
  /// or a practice problem that is being watched, goes back to its start.
  public void startOver() {
    gate.press(this::startOverNow);
  }

  private void startOverNow() {
    if (timeline.run().isProblem() || timeline.isStory()) {
      timeline.showStart(timeline.run());
    } else if (lessons.isPlaying()) {
      lessons.askToRestart();
    } else if (lessons.isHidden()) {
      var before = timeline.liveRun();
      lessons.close();
      gate.press(
          () -> {
            if (timeline
                .liveRun()
                .equals(before)) { // otherwise the previous setup has just started
              choice.startOver();
            }
          });
    } else if (rules.isStopped()) {
      rules.restart();
    } else {
      choice.startOver();
    }
  }

  /// Returns to the first screen: five PN-counter nodes, without a lesson or a comparison. The
  /// user's preferences stay.
  public void resetAll() {
    editor.askToDiscard(
        () -> {
          lessons.abandon();
          resetView.run();
          choice.startDefault();
        });
  }

  /// Returns whether the window may close immediately. If the result is false, `quit` runs once
  /// pending files are written and the user has agreed to lose whatever is unsaved.
  public boolean mayQuit(Runnable quit) {
    if (sessions.deferQuit(() -> tryAgain(quit))) {
      return false;
    }
    var unsaved = lessons.unsaved();
    if (editor.hasUnsavedEdits()) {
      var key =
          unsaved.isEmpty() && !sessions.hasUnsavedBookmarks() ? "quit.story" : "quit.story.more";
      gate.confirmation().ask(TEXTS.phrase(key), TEXTS.phrase("quit.yes"), quit);
      return false;
    }
    if (!unsaved.isEmpty()) {
      var title = lessons.text(unsaved.getFirst().title());
      var key = sessions.hasUnsavedBookmarks() ? "quit.both" : "quit.answers";
      gate.confirmation()
          .ask(TEXTS.phrase(key, unsaved.size(), title), TEXTS.phrase("quit.yes"), quit);
      return false;
    }
    if (!sessions.hasUnsavedBookmarks()) {
      return true;
    }
    gate.confirmation().ask(TEXTS.phrase("quit"), TEXTS.phrase("quit.yes"), quit);
    return false;
  }

  private void tryAgain(Runnable quit) {
    if (mayQuit(quit)) {
      quit.run();
    }
  }
}
