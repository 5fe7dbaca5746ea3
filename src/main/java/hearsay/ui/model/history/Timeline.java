package hearsay.ui.model.history;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.cluster.Engine;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.analysis.ManualRun;
import hearsay.journal.analysis.StepSize;
import hearsay.journal.analysis.VisibleSteps;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.command.RunningCluster;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.pulse.JournalReader;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Locale;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/// The view model that navigates the displayed journal. The view is either live, stopped at a past
/// position, or replaying. The cluster keeps running while history is shown. Seeking is cheap,
/// because the snapshot is not computed until the next [#onFrame]. Application thread only.
public final class Timeline {
  private static final Texts TEXTS = Texts.of(Timeline.class);

  /// The length of history replayed after a seek, enough to cover the longest fade animation.
  private static final long FADE_MILLIS = 2_500;

  /// Maximum number of journal entries replayed after a seek to restore fade animations.
  public static final int MAX_FADE_ENTRIES = 2_000;

  private final RunningCluster running;
  private final Captions captions;
  private final ReadOnlyBooleanWrapper live = new ReadOnlyBooleanWrapper(true);
  private final ReadOnlyBooleanWrapper playing = new ReadOnlyBooleanWrapper();
  private final ReadOnlyLongWrapper position = new ReadOnlyLongWrapper();
  private final ReadOnlyLongWrapper begin = new ReadOnlyLongWrapper();
  private final ReadOnlyLongWrapper end = new ReadOnlyLongWrapper();
  private final ObjectProperty<StepSize> stepSize = new SimpleObjectProperty<>(StepSize.VISIBLE);
  private final DoubleProperty speed = new SimpleDoubleProperty(1);
  private final Bookmarks bookmarkModel;

  /// The running cluster's bookmarks, stored while a recording is shown.
  private List<Bookmark> ownBookmarks = List.of();

  private final Playback playback = new Playback();
  private @Nullable Journal recording;
  private @Nullable RecordedStory story;
  private ClusterSnapshot shown = ClusterSnapshot.EMPTY;
  private boolean isJumping;

  /// The language of the previous frame, used to detect when the views must rebuild their texts.
  private Locale language = Language.current();

  /// The last viewed position in the running cluster's history; 0 if none.
  private long lastViewedPosition;

  private long lastRealNanos;

  public Timeline(RunningCluster running, Captions captions) {
    this.running = running;
    this.captions = captions;
    bookmarkModel = new Bookmarks(captions);
    live.set(running.find().isPresent());
  }

  /// Returns the journal of the open recording, if any, or else that of the running cluster. If
  /// neither exists, the result is an empty journal.
  public Journal journal() {
    return recording != null
        ? recording
        : running.find().map(Engine::journal).orElse(EMPTY_JOURNAL);
  }

  private static final Journal EMPTY_JOURNAL = new Journal(() -> 0);

  public ReadOnlyBooleanProperty liveProperty() {
    return live.getReadOnlyProperty();
  }

  public boolean isLive() {
    return live.get();
  }

  public boolean isRecording() {
    return recording != null;
  }

  /// Whether the open recording is that of a story.
  public boolean isStory() {
    return story != null;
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

  public ObjectProperty<StepSize> stepSizeProperty() {
    return stepSize;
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
    var source = journal();
    if (live.get()) {
      captions.clear(); // the caption describes the live state
    }
    playing.set(false);
    live.set(false);
    position.set(Math.clamp(to, source.begin(), source.end()));
    isJumping = true;
  }

  public Playback playback() {
    return playback;
  }

  public void seekTo(JournalEntry entry) {
    seek(entry.position() + 1);
  }

  public long positionAt(long wallMillis) {
    return times().positionAt(wallMillis);
  }

  /// Steps forward. The running cluster's last visible step leads back to the live view, because a
  /// presentation remote has no other key for that.
  public void stepForward(StepSize wanted) {
    var isVisible = wanted == StepSize.VISIBLE;
    var to =
        isVisible && story != null
            ? story.after(position.get())
            : wanted.after(journal(), position.get());
    if (isVisible && recording == null && VisibleSteps.after(journal(), to).isEmpty()) {
      backToLive();
    } else {
      seek(to);
    }
  }

  /// Steps back, but not beyond the cluster's start, because the graph is empty before that point.
  public void stepBack(StepSize wanted) {
    var isVisible = wanted == StepSize.VISIBLE;
    var to =
        isVisible && story != null
            ? story.before(position.get())
            : wanted.before(journal(), position.get());
    var isBeforeStart = to <= (isVisible ? start() : journal().begin());
    seek(isBeforeStart ? Math.min(position.get(), start()) : to);
  }

  private long start() {
    return story != null ? story.start() : Playback.start(journal());
  }

  public void stepForward() {
    stepForward(stepSize.get());
  }

  public void stepBack() {
    stepBack(stepSize.get());
  }

  /// Shows the state before the latest update up to the displayed time, or else the start. Updates
  /// that were made together count as one.
  public void rewind() {
    var updates = shown.operations().recentRequests();
    updates.stream()
        .filter(update -> update.batch() == updates.getLast().batch())
        // A fork inherits updates whose positions belong to another journal.
        .flatMap(update -> journal().find(update.position()).stream())
        .filter(entry -> entry.event() instanceof JournalEvent.OperationClicked)
        .filter(entry -> entry.position() < position.get())
        .findFirst()
        .ifPresentOrElse(entry -> seek(beforeMove(entry.position())), this::toStart);
  }

  /// A manual move is journaled before its update, and would be listed as a step already made.
  private long beforeMove(long update) {
    return ManualRun.of(journal(), shown).stream()
        .flatMap(run -> run.moves().stream())
        .filter(made -> made.move() instanceof Step.Update && made.position() < update)
        .mapToLong(ManualRun.Made::position)
        .max()
        .orElse(update);
  }

  /// Starts playback, rewinding first if the journal's end is shown. Does nothing in the live view.
  public void play() {
    if (live.get()) {
      return;
    }
    if (position.get() >= journal().end()) {
      toStart();
    }
    playing.set(true);
  }

  public void stopPlaying() {
    playing.set(false);
  }

  /// The running cluster's bookmarks, even while a recording is shown.
  public List<Bookmark> runningBookmarks() {
    return recording == null ? List.copyOf(bookmarkModel.all()) : ownBookmarks;
  }

  public void togglePlaying() {
    if (playing.get()) {
      stopPlaying();
    } else {
      play();
    }
  }

  /// Returns to the live view, or jumps to the end of a recording.
  public void backToLive() {
    if (recording != null) {
      seek(recording.end());
    } else if (!live.get() && running.find().isPresent()) {
      lastViewedPosition = position.get();
      showNow();
    }
  }

  public void toStart() {
    seek(start());
  }

  public void toBookmark(boolean isNext) {
    var mark =
        isNext ? bookmarkModel.after(position.get()) : bookmarkModel.upTo(position.get() - 1);
    mark.ifPresentOrElse(
        found -> seek(found.position()),
        () -> captions.showText(TEXTS.phrase(isNext ? "bookmark.last" : "bookmark.first")));
  }

  public boolean isStoppedAtStart() {
    return recording != null && !playing.get() && position.get() <= start();
  }

  /// Switches between the live view and the past state that the user last viewed, provided that the
  /// journal still contains that state.
  public void toggleLive() {
    if (recording != null) {
      return;
    }
    if (!live.get()) {
      backToLive();
    } else if (lastViewedPosition > journal().begin()) {
      seek(lastViewedPosition);
    }
  }

  /// Shows a recording while the cluster keeps running in the background.
  public void open(Journal recorded, List<Bookmark> marks) {
    if (recording == null) {
      ownBookmarks = List.copyOf(bookmarkModel.all());
    }
    recording = recorded;
    bookmarkModel.setAll(marks);
    story = RecordedStory.of(recorded, marks).orElse(null);
    if (story == null && marks.stream().anyMatch(mark -> mark.position() == recorded.end())) {
      backToLive(); // a bookmark at the end is meant to be seen first
    } else {
      toStart();
    }
  }

  public void closeRecording() {
    if (recording != null) {
      recording = null;
      story = null;
      bookmarkModel.setAll(ownBookmarks);
    }
    showNow();
  }

  /// Discards the previous cluster's bookmarks and closes any open recording.
  public void clusterChanged() {
    var wasPast = !live.get() && recording == null && position.get() > 0;
    ownBookmarks = List.of();
    lastViewedPosition = 0;
    bookmarkModel.setAll(List.of());
    closeRecording();
    if (wasPast) {
      captions.showText(TEXTS.phrase("time.another"));
    }
  }

  private void showNow() {
    playing.set(false);
    live.set(running.find().isPresent());
    position.set(journal().end());
    isJumping = true;
  }

  /// Computes the state to display in this frame. `wallNow` is in nanoseconds since the epoch.
  public ShownMoment onFrame(
      JournalReader.Reading reading, long clusterNow, long wallNow, long realNanos) {
    var source = journal();
    begin.set(source.begin());
    end.set(source.end());
    bookmarkModel.removeBefore(begin.get());
    isJumping |= !language.equals(Language.current());
    language = Language.current();
    var showing = live.get() ? now(reading, clusterNow, wallNow) : past(realNanos - lastRealNanos);
    shown = showing.snapshot();
    isJumping = false;
    lastRealNanos = realNanos;
    position.set(shown.position());
    bookmarkModel.onFrame(
        live.get() ? -1 : position.get(),
        playing.get(),
        realNanos,
        story == null ? List.of() : story.steps());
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
    playing.set(playing.get() && !playback.isAtEnd(journal()));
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
    return story != null && speed.get() != Playback.ONE_BY_ONE
        ? playback.advance(journal(), elapsedNanos * speed.get(), Playback.ONE_BY_ONE)
        : playback.advance(journal(), elapsedNanos, speed.get());
  }

  /// Stops playback because journal compaction has discarded the displayed position.
  private void onCompacted(long oldest) {
    begin.set(oldest);
    playing.set(false);
    captions.showText(TEXTS.phrase("time.forgotten", timeTextAt(oldest + 1)));
  }

  private ShownMoment jumped(ClusterSnapshot snapshot, boolean isNow, long cluster, long wall) {
    var to = snapshot.position();
    // Time stops at the end of a recording, so fade animations there would never finish.
    var isEnd = recording != null && to == recording.end();
    var from = isEnd ? to : Math.max(journal().begin(), to - MAX_FADE_ENTRIES);
    var since = wall / 1_000_000 - FADE_MILLIS;
    var fading =
        journal().read(from, (int) Math.max(0, to - from)).stream()
            .dropWhile(entry -> entry.wallMillis() < since)
            .toList();
    var before = fading.isEmpty() ? snapshot : journal().snapshotAt(fading.getFirst().position());
    return new ShownMoment(before, snapshot, fading, true, isNow, cluster, wall);
  }
}
