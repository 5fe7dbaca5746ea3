package hearsay.ui.model;

import hearsay.story.BundledLecture;
import hearsay.teach.course.CourseTopic;
import hearsay.ui.model.lesson.CourseContents;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.WindowMode;
import java.nio.file.Path;

/// The commands that end the current run: starting over, resetting, opening a lecture and quitting.
/// Application thread only.
public record RunCommands(LabViewModel lab) {

  /// Starts a fresh cluster. During a lesson, asks whether to restart the lesson instead. A story,
  /// or a practice problem that is being watched, goes back to its start.
  public void startOver() {
    lab.gate().press(this::startOverNow);
  }

  private void startOverNow() {
    var timeline = lab.timeline();
    switch (lab.modes().get()) {
      case WindowMode.Practising it -> {
        if (it.isWatching()) {
          timeline.showStart(timeline.run());
        }
      }
      case WindowMode.Viewing it when it.behind() != null || timeline.isRecordedStory() ->
          timeline.showStart(timeline.run());
      case WindowMode.InLesson it when !it.isHidden() -> lab.lessons().opener().askToRestart();
      case WindowMode.InLesson _ -> leaveHiddenLesson();
      case WindowMode.Lab _, WindowMode.Presenting _, WindowMode.Viewing _ -> {
        if (lab.rules().isStopped()) {
          lab.rules().restart();
        } else {
          lab.choice().startOver();
        }
      }
    }
  }

  private void leaveHiddenLesson() {
    var before = lab.timeline().liveRun();
    lab.lessons().close();
    lab.gate()
        .press(() -> {
          boolean hasRestoredSetup = !lab.timeline().liveRun().equals(before);
          if (!hasRestoredSetup) {
            lab.choice().startOver();
          }
        });
  }

  /// Returns to the first screen: five PN-counter nodes, and nothing else. The user's preferences
  /// stay.
  public void resetAll() {
    lab.modes()
        .startNew(() -> {
          lab.resetView();
          lab.choice().startDefault();
        });
  }

  /// Presents a lecture from a scene, counted from 0, once the user has saved or discarded their
  /// work. It has the view of the first screen, for which its words are written. Any scene but the
  /// first, which is the title page, is given alone.
  public void present(BundledLecture bundled, int scene) {
    Runnable opened =
        () -> {
          lab.lessons().contents().tabProperty().set(CourseContents.PRESENT_TAB);
          lab.appearance().projectorProperty().set(true);
          if (scene > 0) {
            lab.steps().giveSceneAlone();
          }
        };
    lab.recordings()
        .open(
            Path.of(bundled.fileName()),
            _ -> {
              var lecture = bundled.read();
              return () -> lab.storyPlayer().playFrom(lecture, scene, lab::resetView, opened);
            });
  }

  /// Plays a topic's scenes from one of them, counted from 0. Unlike [#present], it stays in the
  /// window.
  void watch(CourseTopic topic, int scene, Runnable opened) {
    Runnable prepare =
        () -> {
          lab.resetView();
          lab.appearance().projectorProperty().set(false);
        };
    lab.recordings()
        .open(
            Path.of(topic.scenes().get(scene).lecture().fileName()),
            _ -> {
              var lecture = topic.readScenes();
              return () -> lab.storyPlayer().playFrom(lecture, scene, prepare, opened);
            });
  }

  /// Like [ModeSwitch#mayQuit], but first waits until all files are written.
  public boolean mayQuit(Runnable quit) {
    Runnable tryAgain =
        () -> {
          if (mayQuit(quit)) {
            quit.run();
          }
        };
    var work = lab.work();
    work.retry();
    if (work.isSaving()) {
      work.afterSaving(() -> {
        if (mayQuitNow(quit, tryAgain)) {
          quit.run();
        }
      });
      return false;
    }
    return mayQuitNow(quit, tryAgain);
  }

  private boolean mayQuitNow(Runnable quit, Runnable tryAgain) {
    return !lab.recordings().deferQuit(tryAgain) && lab.modes().mayQuit(quit);
  }
}
