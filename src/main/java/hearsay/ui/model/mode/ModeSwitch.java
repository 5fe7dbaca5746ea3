package hearsay.ui.model.mode;

import static java.util.Objects.requireNonNull;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.run.Run;
import hearsay.run.RunController;
import hearsay.run.Scene;
import hearsay.teach.practice.Handout;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.mode.UnsavedWork.Subject;
import hearsay.ui.model.mode.WindowMode.InLesson;
import hearsay.ui.model.mode.WindowMode.Lab;
import hearsay.ui.model.mode.WindowMode.Practising;
import hearsay.ui.model.mode.WindowMode.Presenting;
import hearsay.ui.model.mode.WindowMode.Viewing;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// The only writer of the [WindowMode]. Each request is a press. It lists what would be lost, asks
/// once, and only then sets the mode and runs the caller's way in.
///
/// No feature closes another. Each follows [#modeProperty], and cleans up when the mode no longer
/// includes it. Application thread only.
public final class ModeSwitch {
  private static final Texts TEXTS = Texts.of(ModeSwitch.class);

  /// The most pieces of work that the question names.
  private static final int MAX_LISTED = 4;

  /// What a change of mode needs from the rest of the window.
  public interface Features {
    List<UnsavedWork> unsaved();

    /// Closes the editor, and gives up the edits that the user has saved or agreed to lose.
    void forgetStoryEdits();

    void closeLessonList();

    /// Brings back the setup that a lesson has replaced.
    void returnTo(ClusterSettings previous);
  }

  private final RunController run;
  private final Confirmation confirmation;
  private final Features features;
  private final ReadOnlyObjectWrapper<WindowMode> mode = new ReadOnlyObjectWrapper<>(new Lab());
  private @Nullable SaveDialogs dialogs;

  public ModeSwitch(RunController run, Confirmation confirmation, Features features) {
    this.run = run;
    this.confirmation = confirmation;
    this.features = features;
  }

  /// Sets the dialogs for the answer *Save*.
  public void setDialogs(SaveDialogs next) {
    dialogs = next;
  }

  public SaveDialogs dialogs() {
    return requireNonNull(dialogs);
  }

  public WindowMode get() {
    return mode.get();
  }

  public ReadOnlyObjectProperty<WindowMode> modeProperty() {
    return mode.getReadOnlyProperty();
  }

  private void set(WindowMode next) {
    if (!next.equals(get())) {
      mode.set(next);
    }
  }

  /// Ends any lesson and Practice, and leaves the story. `start` then begins the next run, such as
  /// another story or the first screen, and the mode follows that run.
  public void startNew(Runnable start) {
    leaveStory(this::leaveLesson, start);
  }

  /// Ends Practice and leaves the story. `start` then begins the lesson.
  ///
  /// @param current the setup to return to, unless an earlier lesson has one
  public void startLesson(Supplier<ClusterSettings> current, Runnable start) {
    leaveStory(
        () -> set(new InLesson(false, get().lesson().map(InLesson::previous).orElseGet(current))),
        start);
  }

  private void leaveStory(Runnable change, Runnable enter) {
    protect(
        UnsavedWork.StoryText.class::isInstance,
        () -> {
          features.forgetStoryEdits();
          features.closeLessonList();
          leavePractice();
          change.run();
          run.submit(enter);
        });
  }

  /// Hides or shows the pane of the lesson that has the stage.
  public void setLessonHidden(boolean isHidden) {
    run.submitStep(() -> {
      if (get() instanceof InLesson it) {
        set(new InLesson(isHidden, it.previous()));
      }
    });
  }

  /// Ends any lesson and Practice, and returns to the setup before the lesson. Its answers are
  /// kept, so there is nothing to ask.
  public void leaveLesson() {
    run.submitStep(() -> {
      var left = get().lesson();
      leavePractice();
      set(ofPlace(null));
      left.map(InLesson::previous).ifPresent(features::returnTo);
    });
  }

  /// Shows the practice screen, or else the run of the `watched` problem.
  public void practise(@Nullable Handout watched) {
    run.submitStep(() -> {
      confirmation.dismiss();
      set(new Practising(watched, get() instanceof Practising it ? it.behind() : get()));
    });
  }

  public void leavePractice() {
    run.submitStep(() -> {
      if (get() instanceof Practising it) {
        set(it.behind());
      }
    });
  }

  /// Ends Practice and shows a recording. The cluster keeps running, and any lesson waits.
  public void view(Run recording) {
    run.submit(() -> {
      features.closeLessonList();
      leavePractice();
      run.open(recording);
    });
  }

  /// Returns from a recording, or from a problem's run, to what is behind it.
  public void closeRecording() {
    run.submit(() -> {
      if (get() instanceof Practising) {
        practise(null);
      } else {
        protect(this::isInOpenRecording, this::closeRecordingNow);
      }
    });
  }

  private boolean isInOpenRecording(Subject subject) {
    return subject instanceof UnsavedWork.Bookmarks(var marked)
        && run.script().openRecordings().contains(marked);
  }

  private void closeRecordingNow() {
    run.script().openRecordings().forEach(it -> it.markSaved(it.bookmarks()));
    run.closeRecordings();
  }

  /// Returns whether nothing is unsaved. Otherwise `quit` runs once the user has saved or discarded
  /// it. This is no press, so that a stuck disk or rule cannot keep the window open.
  public boolean mayQuit(Runnable quit) {
    return !ask(_ -> true, quit);
  }

  /// Runs a press that loses some work, once the user has saved or discarded that work.
  public void protect(Predicate<Subject> isLost, Runnable press) {
    run.submit(() -> {
      if (!ask(isLost, () -> run.submit(press))) {
        confirmation.dismiss();
        press.run();
      }
    });
  }

  /// Asks about the work that would be lost, and returns false if there is none.
  private boolean ask(Predicate<Subject> isLost, Runnable then) {
    var lost = unsaved(isLost);
    if (!lost.isEmpty()) {
      confirmation.ask(
          () -> question(lost),
          TEXTS.phrase("save"),
          () -> save(unsaved(isLost), then),
          TEXTS.phrase("discard"),
          then);
    }
    return !lost.isEmpty();
  }

  private List<UnsavedWork> unsaved(Predicate<Subject> isLost) {
    return features.unsaved().stream().filter(it -> isLost.test(it.subject())).toList();
  }

  private static String question(List<UnsavedWork> lost) {
    var more = lost.size() > MAX_LISTED ? "\n" + TEXTS.get("more", lost.size() - MAX_LISTED) : "";
    return lost.stream()
        .limit(MAX_LISTED)
        .map(it -> "\n• " + it.name())
        .collect(Collectors.joining("", TEXTS.get("question"), more));
  }

  private void save(List<UnsavedWork> left, Runnable then) {
    if (left.isEmpty()) {
      then.run();
    } else {
      var rest = left.subList(1, left.size());
      left.getFirst().save().accept(dialogs(), () -> save(rest, then));
    }
  }

  /// Follows the script to another place. *Back* and *Next* can cross between free play, stories
  /// and recordings, and lose nothing by that.
  public void followPlace() {
    if (!(get() instanceof Practising)) {
      set(ofPlace(get().lesson().orElse(null)));
    }
  }

  /// Follows a fresh cluster. Unless the lesson has asked for it, the user has chosen another
  /// setup, which ends the lesson.
  public void onClusterStarted() {
    if (get() instanceof InLesson && run.script().live().scene().kind() != Scene.Kind.LESSON) {
      set(ofPlace(null));
    }
  }

  /// Returns the mode for the place shown. A lesson shows its earlier pages as recordings, but they
  /// are no scenes.
  private WindowMode ofPlace(@Nullable InLesson lesson) {
    var script = run.script();
    var shown = script.place().run();
    if (shown.title().isPresent() && (lesson == null || script.showsScene())) {
      return new Viewing(lesson);
    } else if (lesson != null) {
      return lesson;
    }
    return shown.scene().isStory() || script.outline().isAside() ? new Presenting() : new Lab();
  }
}
