package hearsay.ui.model.history;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.series.StepSize;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.Run;
import hearsay.run.Script;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.pulse.JournalReader;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/// The view model that navigates the displayed run. The view is either live, stopped at a past
/// position, or replaying. The cluster keeps running while history is shown. Seeking is cheap,
/// because the snapshot is not computed until the next [#onFrame].
///
/// The [Script] owns the place shown. A command here is a press that moves the script, and the
/// properties then [#follow] it. Only while *Next* plays a step does the picture lag behind the
/// script, which is already at the step's end. Application thread only.
public final class Timeline {
  private static final Texts TEXTS = Texts.of(Timeline.class);

  /// The length of history replayed after a seek, enough to cover the longest fade animation.
  static final long FADE_MILLIS = 2_500;

  /// Maximum number of journal entries replayed after a seek to restore fade animations.
  public static final int MAX_FADE_ENTRIES = 2_000;

  private final Script script;
  private final Executor presses;
  private final Captions captions;
  private final ReadOnlyBooleanWrapper live = new ReadOnlyBooleanWrapper(true);
  private final ReadOnlyBooleanWrapper playing = new ReadOnlyBooleanWrapper();
  private final ReadOnlyLongWrapper position = new ReadOnlyLongWrapper();
  private final ReadOnlyLongWrapper begin = new ReadOnlyLongWrapper();
  private final ReadOnlyLongWrapper end = new ReadOnlyLongWrapper();
  private final DoubleProperty speed = new SimpleDoubleProperty(1);
  private final Bookmarks bookmarkModel;

  private final Playback playback = new Playback();

  private final ReadOnlyObjectWrapper<Run> run = new ReadOnlyObjectWrapper<>();

  /// The bookmarks that only mark the steps of a recorded story.
  private List<Bookmark> storyBookmarks = List.of();

  /// The step that *Next* is playing.
  private @Nullable StepPlayback step;

  /// The step that was being played when the user paused.
  private @Nullable StepPlayback pausedStep;

  /// Whether the next jump shows no fade animation, which would stay frozen.
  private boolean isStill;

  private ClusterSnapshot shown = ClusterSnapshot.EMPTY;
  private boolean isJumping;

  /// The language of the previous frame, used to detect when the views must rebuild their texts.
  private Locale language = Language.current();

  /// The last viewed position in the running cluster's history; 0 if none.
  private long lastViewedPosition;

  private long lastRealNanos;

  /// @param presses runs a command in its turn
  public Timeline(Script script, Executor presses, Captions captions) {
    this.presses = presses;
    this.script = script;
    this.captions = captions;
    bookmarkModel = new Bookmarks(captions);
    live.set(script.isLive());
    run.set(script.live());
    bookmarkModel.all().subscribe(() -> run.get().setBookmarks(bookmarkModel.all()));
  }

  public ReadOnlyObjectProperty<Run> runProperty() {
    return run.getReadOnlyProperty();
  }

  /// The displayed run.
  public Run run() {
    return run.get();
  }

  public Run liveRun() {
    return script.live();
  }

  /// The displayed moment. A step that is being played counts as over.
  public Run.Place place() {
    return script.place();
  }

  public Script script() {
    return script;
  }

  /// Shows the place to which the script has moved.
  public void follow() {
    var place = script.place();
    pausedStep = null;
    step = null;
    playing.set(false);
    if (!place.run().equals(run())) {
      var marks = place.run().bookmarks();
      storyBookmarks = place.run().storyBookmarks();
      run.set(place.run());
      bookmarkModel.setAll(marks);
    }
    if (live.get() && !script.isLive()) {
      captions.clear(); // the caption describes the live state
    }
    live.set(script.isLive());
    position.set(Math.max(place.position(), journal().begin()));
    isJumping = true;
  }

  /// Like [#follow], for a moment between two steps.
  public void followToStep() {
    follow();
    if (!live.get()) {
      journal().find(position.get()).ifPresent(next -> playback.setSeekTime(next.wallMillis()));
      isStill = true;
    }
  }

  private void moveTo(Run in, long to) {
    script.moveTo(in, Math.clamp(to, in.journal().begin(), in.journal().end()));
    follow();
  }

  private void moveTo(Run.Place place) {
    script.moveTo(place.run(), place.position());
    followToStep();
  }

  /// Returns the displayed run's journal, which is empty if there is no cluster and no recording.
  public Journal journal() {
    return run().journal();
  }

  public ReadOnlyBooleanProperty liveProperty() {
    return live.getReadOnlyProperty();
  }

  public boolean isLive() {
    return live.get();
  }

  public boolean isRecording() {
    return run().title().isPresent();
  }

  /// Whether the open recording is that of a story.
  public boolean isRecordedStory() {
    return !storyBookmarks.isEmpty();
  }

  public ReadOnlyBooleanProperty playingProperty() {
    return playing.getReadOnlyProperty();
  }

  /// The displayed journal position: the index of the first entry that has not been applied.
  public ReadOnlyLongProperty positionProperty() {
    return position.getReadOnlyProperty();
  }

  /// The oldest retained journal position, updated once per frame.
  public ReadOnlyLongProperty beginProperty() {
    return begin.getReadOnlyProperty();
  }

  /// The position after the newest journal entry, updated once per frame.
  public ReadOnlyLongProperty endProperty() {
    return end.getReadOnlyProperty();
  }

  /// The playback speed as a multiple of real time, or [Playback#ONE_BY_ONE].
  public DoubleProperty speedProperty() {
    return speed;
  }

  public ObservableList<Bookmark> bookmarks() {
    return bookmarkModel.all();
  }

  public Bookmarks bookmarkModel() {
    return bookmarkModel;
  }

  /// Begins to edit the bookmark at the displayed position, which need not exist yet.
  public void editBookmark() {
    bookmarkModel.beginEdit(position.get());
  }

  /// The cluster's start time in milliseconds since the epoch.
  public long originMillis() {
    return journal().originMillis();
  }

  public String timeText(long wallMillis) {
    return times().text(wallMillis);
  }

  public JournalTimes times() {
    return new JournalTimes(journal());
  }

  public String timeText() {
    return timeTextAt(position.get());
  }

  public String timeTextAt(long at) {
    return times().textAt(at);
  }

  public ClusterSnapshot shown() {
    return shown;
  }

  /// Shows the cluster's state just before journal position `to`. The position is clamped to the
  /// retained history.
  public void seek(long to) {
    seek(run(), to);
  }

  /// Like [#seek(long)], in any run. Nothing happens if an earlier press discards that run.
  public void seek(Run in, long to) {
    presses.execute(() -> {
      if (script.runs().contains(in)) {
        moveTo(in, to);
      }
    });
  }

  public Playback playback() {
    return playback;
  }

  public void seekTo(JournalEntry entry) {
    seek(entry.position() + 1);
  }

  /// Shows a moment between two steps, or with [Script#END] the end of a run.
  public void show(Run.Place place) {
    presses.execute(() -> moveTo(place));
  }

  /// Shows a run before its first step.
  public void showStart(Run other) {
    var steps = other.steps();
    show(new Run.Place(other, steps.isEmpty() ? Script.END : steps.getFirst().begin()));
  }

  /// Plays one of the run's steps at its recorded pace, until its consequences are over. The moment
  /// before the next step follows, or else the end.
  public void playStep(int index) {
    var steps = run().steps();
    moveTo(new Run.Place(run(), steps.get(index).begin()));
    long target = index + 1 < steps.size() ? steps.get(index + 1).begin() : Script.END;
    play(new StepPlayback(steps.get(index).end(), target));
  }

  /// Plays the consequences of the last step from the moment shown.
  public void playRest() {
    play(new StepPlayback(position.get(), Script.END));
  }

  private void play(StepPlayback next) {
    step = next;
    pausedStep = null;
    script.moveTo(run(), next.target());
    playing.set(true);
  }

  public boolean isPlayingStep() {
    return step != null;
  }

  public boolean isStepPaused() {
    return pausedStep != null;
  }

  /// Pauses or resumes the step that *Next* has begun, if any.
  public void setStepPaused(boolean isPaused) {
    var current = step;
    if (isPaused && current != null) {
      stopPlaying();
      pausedStep = current;
    } else if (!isPaused && pausedStep != null) {
      play(pausedStep);
    }
  }

  /// Skips to where the step that is being played leads.
  public void finishStep() {
    if (step != null) {
      followToStep();
    }
  }

  public boolean isAtEnd() {
    return live.get() || position.get() >= journal().end();
  }

  /// Shows the end of the displayed run, which for the running cluster is the live view.
  public void toEnd() {
    presses.execute(() -> {
      if (!live.get()) {
        lastViewedPosition = run().equals(liveRun()) ? position.get() : lastViewedPosition;
        moveTo(new Run.Place(run(), Script.END));
      }
    });
  }

  /// Moves to the next or the previous change of a node, for scrubbing by keyboard.
  public void nudge(boolean isForward) {
    presses.execute(() -> {
      if (isForward && !live.get()) {
        moveTo(run(), StepSize.STATE.after(journal(), position.get()));
      } else if (!isForward) {
        long start = Math.min(position.get(), run().start());
        moveTo(run(), Math.max(start, StepSize.STATE.before(journal(), position.get())));
      }
    });
  }

  public long positionAt(long wallMillis) {
    return times().positionAt(wallMillis);
  }

  /// Starts playback, rewinding first if the journal's end is shown. Does nothing in the live view.
  public void play() {
    presses.execute(() -> {
      if (!live.get() && position.get() >= journal().end()) {
        moveTo(run(), run().start());
      }
      playing.set(!live.get());
    });
  }

  /// Stops where the picture is, which may be in the middle of a step.
  public void stopPlaying() {
    if (step != null) {
      script.moveTo(run(), position.get());
    }
    pausedStep = null;
    step = null;
    playing.set(false);
  }

  public void togglePlaying() {
    if (isPlayingStep() || isStepPaused()) {
      setStepPaused(isPlayingStep());
    } else if (playing.get()) {
      stopPlaying();
    } else {
      play();
    }
  }

  /// Returns to the live view, or jumps to the end of a recording.
  public void backToLive() {
    presses.execute(() -> {
      if (isRecording() || run().equals(liveRun())) {
        toEnd();
      } else {
        showNow();
      }
    });
  }

  public void toStart() {
    presses.execute(() -> moveTo(run(), run().start()));
  }

  public void toBookmark(boolean isNext) {
    var mark =
        isNext ? bookmarkModel.after(position.get()) : bookmarkModel.upTo(position.get() - 1);
    mark.ifPresentOrElse(
        found -> seek(found.position()),
        () -> captions.showText(TEXTS.phrase(isNext ? "bookmark.last" : "bookmark.first")));
  }

  public boolean isStoppedAtStart() {
    return isRecording() && !playing.get() && position.get() <= run().start();
  }

  /// Switches between the live view and the past state that the user last viewed, provided that the
  /// journal still contains that state.
  public void toggleLive() {
    if (!run().equals(liveRun())) {
      return;
    }
    if (!live.get()) {
      backToLive();
    } else if (lastViewedPosition > journal().begin()) {
      seek(lastViewedPosition);
    }
  }

  /// Shows a recording that the script has just opened, at its start.
  public void onOpened() {
    follow();
    if (!isRecordedStory() && bookmarkModel.at(journal().end()).isPresent()) {
      toEnd(); // a bookmark at the end is meant to be seen first
    }
  }

  /// Shows the run of a cluster that has just started.
  public void clusterChanged() {
    lastViewedPosition = 0;
    follow();
    isStill = true;
  }

  /// Shows the running cluster's present.
  public void showNow() {
    presses.execute(() -> moveTo(new Run.Place(liveRun(), Script.END)));
  }

  /// Computes the state to display in this frame. `wallNow` is in nanoseconds since the epoch.
  public ShownMoment onFrame(
      JournalReader.Reading reading, long clusterNow, long wallNow, long realNanos) {
    if (step != null && step.isOver()) {
      finishStep();
    }
    var source = journal();
    begin.set(source.begin());
    end.set(source.end());
    bookmarkModel.removeBefore(begin.get());
    isJumping |= !language.equals(Language.current());
    language = Language.current();
    var showing = live.get() ? now(reading, clusterNow, wallNow) : past(realNanos - lastRealNanos);
    shown = showing.snapshot();
    isJumping = false;
    isStill = false;
    lastRealNanos = realNanos;
    position.set(shown.position());
    if (!live.get() && step == null) {
      script.moveTo(run(), shown.position()); // playback or compaction may have moved on
      run().remember(shown);
    }
    bookmarkModel.onFrame(
        live.get() ? -1 : position.get(), playing.get(), realNanos, storyBookmarks);
    return showing;
  }

  private ShownMoment now(JournalReader.Reading reading, long clusterNow, long wallNow) {
    var snapshot = reading.snapshot();
    if (isJumping || reading.isJump()) {
      return jumped(snapshot, true, clusterNow, wallNow);
    }
    return new ShownMoment(shown, snapshot, reading.fresh(), false, true, clusterNow, wallNow);
  }

  private ShownMoment past(long elapsedNanos) {
    if (isJumping || position.get() < begin.get()) {
      playback.seek(journal(), position.get());
      playback.hold(journal());
      if (playback.snapshot().position() > position.get()) {
        onCompacted(playback.snapshot().position());
      }
      return jumped(playback.snapshot(), false, playback.clusterNanos(), playback.wallNanos());
    }
    if (!playing.get()) {
      playback.hold(journal());
    }
    var fresh = playing.get() ? advance((double) elapsedNanos) : List.<JournalEntry>of();
    playing.set(step != null || (playing.get() && !playback.isAtEnd(journal())));
    return new ShownMoment(
        shown,
        playback.snapshot(),
        fresh,
        false,
        false,
        playback.clusterNanos(),
        playback.wallNanos());
  }

  /// A story is recorded without pauses, so it would be over at once in real time.
  private List<JournalEntry> advance(double elapsedNanos) {
    if (step != null) {
      double rate = speed.get() == Playback.ONE_BY_ONE ? 1 : speed.get();
      return step.advance(playback, journal(), elapsedNanos * rate);
    }
    return isRecordedStory() && speed.get() != Playback.ONE_BY_ONE
        ? playback.advance(journal(), elapsedNanos * speed.get(), Playback.ONE_BY_ONE)
        : playback.advance(journal(), elapsedNanos, speed.get());
  }

  /// Stops playback because journal compaction has discarded the displayed position.
  private void onCompacted(long oldest) {
    begin.set(oldest);
    stopPlaying();
    captions.showText(TEXTS.phrase("time.forgotten", timeTextAt(oldest + 1)));
  }

  private ShownMoment jumped(ClusterSnapshot snapshot, boolean isNow, long cluster, long wall) {
    var to = snapshot.position();
    // Time stops at the end of a recording, so fade animations there would never finish.
    var isEnd = !run().equals(liveRun()) && to == journal().end();
    var from = isStill || isEnd ? to : Math.max(journal().begin(), to - MAX_FADE_ENTRIES);
    var since = wall / 1_000_000 - FADE_MILLIS;
    var fading =
        journal().read(from, (int) Math.max(0, to - from)).stream()
            .dropWhile(entry -> entry.wallMillis() < since)
            .toList();
    var before = fading.isEmpty() ? snapshot : journal().snapshotAt(fading.getFirst().position());
    return new ShownMoment(before, snapshot, fading, true, isNow, cluster, wall);
  }
}
