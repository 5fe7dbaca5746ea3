package hearsay.run;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.RowOrder;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.file.Recording;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.steps.RunStart;
import hearsay.journal.steps.StepLog;
import hearsay.journal.steps.StoryBookmarks;
import hearsay.journal.steps.TakenStep;
import hearsay.story.Cue;
import hearsay.story.Press;
import hearsay.story.Story;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One playing of a [Scene], or a recording: a journal, and how much of it was planned. The planned
/// steps come first, and any further ones are improvised. Steps are counted from the start of the
/// scene, even after the journal has discarded some. Not thread-safe.
///
/// Invariants:
///
/// - `0 <= hurried <= planned <= scene.steps().size()`.
/// - `planned <= taken()`, except while a planned step is being played. The run is improvised if
///   `planned < taken()`.
/// - A [#refusal] concerns the scene's step number `planned`, counted from 0.
/// - A step that the user takes removes the [#exit].
public final class Run {
  /// A journal position in a run.
  public record Place(Run run, long position) {
    /// Counts the steps that began before this place.
    public int taken() {
      return run.stepsBefore(position) + run.forgotten();
    }

    public ClusterSnapshot snapshot() {
      return run.snapshotAt(position);
    }
  }

  /// Where the user has put the nodes, while another layout is shown. A recording has its own, and
  /// a new cluster shares that of its predecessor.
  public static final class Layout {
    public Map<String, Recording.Position> places = Map.of();
  }

  final Slot slot;

  /// The runs whose later steps an action has replaced, by the number of steps before that action.
  final NavigableMap<Integer, Run> replaced = new TreeMap<>();

  /// The stage that was shown, by the journal position at which it was noted.
  private final NavigableMap<Long, Cue.Show> stages = new TreeMap<>();

  private final Journal journal;
  private final StepLog log;
  private final @Nullable Supplier<String> title;
  private final Layout layout;
  private Scene scene;
  private List<Press> presses;
  private int planned;
  private int hurried;

  /// The [#start], which never changes in a recording; -1 until it is first needed.
  private long recordedStart = -1;

  private @Nullable Exit exit;
  private @Nullable String refusal;
  private boolean isAdapted;

  /// The steps that were already discarded when this run's journal was copied from another.
  private int inherited;

  private ClusterSnapshot lastSnapshot = ClusterSnapshot.EMPTY;
  private List<Bookmark> bookmarks = List.of();
  private List<Bookmark> savedBookmarks = List.of();
  private @Nullable Run counterpart;
  private RowOrder rows = RowOrder.DEFAULT;

  /// Whether this is the run of a practice problem, all of whose bookmarks mark its steps.
  private boolean isProblem;

  private Run(
      Slot slot, Scene scene, Journal journal, @Nullable Supplier<String> title, Layout layout) {
    this.slot = slot;
    this.scene = scene;
    this.presses = scene.presses();
    this.journal = journal;
    this.log = new StepLog(journal);
    this.title = title;
    this.layout = layout;
  }

  public static Run of(Journal journal) {
    return of(ClusterSettings.of(1), journal, null);
  }

  static Run of(ClusterSettings setup, Journal journal, @Nullable Supplier<String> title) {
    var scene = Scene.of(setup);
    return new Run(new Slot(scene), scene, journal, title, new Layout());
  }

  public static Run of(Recording recording, Supplier<String> title) {
    var run = of(ClusterSettings.of(1), recording.journal(), title);
    run.layout.places = recording.layout();
    run.rows = recording.rows();
    run.bookmarks = recording.bookmarks();
    run.savedBookmarks = recording.bookmarks();
    return run;
  }

  public static Run ofProblem(Recording recording, Supplier<String> title) {
    var run = of(recording, title);
    run.isProblem = true;
    return run;
  }

  /// Returns a new run with this one's layout.
  Run startedOver(Slot where, Scene next, Journal fresh) {
    return new Run(where, next, fresh, null, layout);
  }

  /// Returns the run of a journal that repeats this one's up to `position`.
  ///
  /// @param where this run's slot, or that of a variation
  Run continued(Slot where, Journal continuation, long position) {
    boolean isSame = where.equals(slot);
    int taken = new Place(this, position).taken();
    var next = new Run(where, isSame ? scene : where.scene(), continuation, null, layout);
    next.inherited = taken - new Place(next, position).taken();
    next.planned = Math.min(planned, taken);
    next.hurried = Math.min(hurried, taken);
    next.bookmarks = bookmarks.stream().filter(it -> it.position() <= position).toList();
    next.savedBookmarks = savedBookmarks;
    next.rows = rows;
    next.stages.putAll(stages.headMap(position, true));
    if (isSame) {
      next.exit = exit;
      next.isAdapted = isAdapted;
      next.replaced.putAll(replaced.headMap(taken, false));
    }
    return next;
  }

  /// Returns this run as it was before its first improvised step.
  Run withoutImprovised() {
    long end = before(planned).position();
    var plain = continued(slot, journal.recordedUntil(end), end);
    plain.counterpart = counterpart;
    plain.exit = null;
    return plain;
  }

  public Scene scene() {
    return scene;
  }

  /// See [Scene#presses].
  public List<Press> presses() {
    return presses;
  }

  public Journal journal() {
    return journal;
  }

  /// The steps that the journal still has.
  public List<TakenStep> steps() {
    return log.steps();
  }

  /// Counts the steps before the first of [#steps].
  public int forgotten() {
    return inherited + log.forgotten();
  }

  /// Counts all steps.
  int taken() {
    return steps().size() + forgotten();
  }

  /// Counts the scene's steps that have been played, or are being played.
  public int planned() {
    return planned;
  }

  /// Notes that the first `count` steps are those of the scene.
  void setPlanned(int count) {
    planned = count;
    hurried = Math.min(hurried, count);
  }

  /// Counts the steps that were played without the message delay. The journal cannot show them.
  int hurried() {
    return hurried;
  }

  /// Notes that the planned steps so far were played without the message delay.
  void markHurried() {
    hurried = planned;
  }

  /// Where the user began the next scene, if they have.
  Optional<Exit> exit() {
    return Optional.ofNullable(exit);
  }

  void setExit(@Nullable Exit next) {
    exit = next;
  }

  /// Notes that the user is about to take a step.
  void beginAction() {
    exit = null;
    slot.touch();
  }

  /// Counts the steps before the [#exit], or else all of them.
  int takenAtExit() {
    return exit == null ? taken() : Math.min(exit.taken(), taken());
  }

  /// Why the next planned step could not be played, if it has been tried.
  Optional<String> refusal() {
    return Optional.ofNullable(refusal);
  }

  /// Notes that playing has stopped early. The steps that are not in the journal stay unplayed.
  void stopPlaying(int wanted, String reason) {
    setPlanned(Math.min(wanted, taken()));
    refusal = planned < wanted ? reason : null;
  }

  /// Takes the refused step out of the scene, with those that are concurrent with it.
  void skipRefused() {
    var refused = Story.firstGroup(unplayed());
    scene = scene.keeping(index -> index < planned || index >= planned + refused.size());
    presses = scene.presses();
    isAdapted |= counterpart != null;
    refusal = null;
  }

  /// Whether a comparison has changed the setup or the steps of a story's scene. Without its
  /// [#counterpart], such a run would contradict the story's words.
  public boolean isAdapted() {
    return isAdapted;
  }

  void markAdapted() {
    isAdapted = true;
  }

  /// Counts the presses of words that have been shown after `taken` steps.
  int said(int taken) {
    return Math.max(slot.said(taken), saidAtOnce(taken));
  }

  /// Counts the words that are shown in the same press as the last of `taken` steps, which is then
  /// a `pause` or `play`.
  int saidAtOnce(int taken) {
    var press = presses.get(Press.indexAt(presses, taken, 0));
    return taken <= planned && press.taken() == taken ? press.said() : 0;
  }

  /// Whether the scene holds the messages after `taken` steps.
  public boolean isHeld(int taken) {
    return Story.isHeldAfter(scene.steps(), Math.min(taken, planned));
  }

  /// Returns the steps that remain after *Back*. A story's concurrent steps are one press.
  int pressBefore(int taken) {
    return scene.isStory() && taken <= planned
        ? Math.max(forgotten(), presses.get(Press.indexAt(presses, taken, 0) - 1).taken())
        : taken - 1;
  }

  /// The same for *Next*, over steps that have been taken.
  int pressAfter(int taken) {
    int played = Math.min(planned, taken());
    return scene.isStory() && taken < played
        ? Math.min(played, presses.get(Press.indexAt(presses, taken + 1, 0)).taken())
        : taken + 1;
  }

  public boolean isImprovised() {
    return taken() > planned;
  }

  /// Whether this is a variation in which the user has taken no step of their own.
  boolean isBareVariation() {
    return slot.isVariation() && !(slot.isTouched() && isImprovised());
  }

  /// See [Slot#isTrial].
  public boolean isTrial() {
    return slot.isTrial(!isBareVariation());
  }

  /// The scene's steps that are still to come. An improvised step sets them aside.
  public List<Story.Entry> unplayed() {
    int taken = taken();
    return taken > planned ? List.of() : scene.steps().subList(taken, scene.steps().size());
  }

  /// Counts those of [#steps] that began before a position.
  public int stepsBefore(long position) {
    var steps = steps();
    int count = steps.size();
    while (count > 0 && steps.get(count - 1).begin() >= position) {
      count--;
    }
    return count;
  }

  /// Returns the last moment at which no more than `taken` steps have begun.
  Place before(int taken) {
    var steps = steps();
    int index = Math.max(0, taken - forgotten());
    return new Place(this, index < steps.size() ? steps.get(index).begin() : journal.end());
  }

  /// Returns the position closest to `wanted` at which `taken` steps are over and no other has
  /// begun. If steps on slow nodes overlap, the later one has not begun.
  Place between(int taken, long wanted) {
    var steps = steps();
    int index = Math.clamp(taken - forgotten(), 0, steps.size());
    long earliest = index == 0 ? start() : steps.get(index - 1).end();
    return new Place(this, Math.min(Math.max(wanted, earliest), before(taken).position()));
  }

  /// The position after the nodes have started, and before the first step.
  public long start() {
    if (recordedStart < 0 || title == null) {
      recordedStart = Math.min(RunStart.position(journal), before(0).position());
    }
    return recordedStart;
  }

  private ClusterSnapshot snapshotAt(long position) {
    if (lastSnapshot.position() != position) {
      lastSnapshot = journal.snapshotAt(position, lastSnapshot);
    }
    return lastSnapshot;
  }

  /// Keeps a snapshot of this run's journal, so that [Place#snapshot] need not compute it again.
  public void remember(ClusterSnapshot snapshot) {
    lastSnapshot = snapshot;
  }

  /// The run on the other side of the comparison, which has the same steps.
  public Optional<Run> counterpart() {
    return Optional.ofNullable(counterpart);
  }

  void setCounterpart(@Nullable Run other) {
    counterpart = other;
  }

  /// Returns where the other side has taken as many steps as this run at `position`. Between two
  /// steps, it is as close as possible to a wall-clock time.
  public Optional<Place> counterpartAt(long position, long wallMillis) {
    int taken = new Place(this, position).taken();
    return counterpart()
        .map(other ->
            position >= before(taken).position()
                ? other.before(taken)
                : other.between(taken, other.journal.positionAtWall(wallMillis)));
  }

  Optional<Place> counterpartAt(long position) {
    return counterpartAt(
        position, journal.find(position - 1).map(JournalEntry::wallMillis).orElse(0L));
  }

  /// Notes the stage that is shown from now on.
  void noteStage(Cue.Show stage) {
    if (!stage.equals(stageAt(journal.end()))) {
      stages.put(journal.end(), stage);
    }
  }

  /// Steps that were played before the run was shown count as on its first stage.
  Cue.@Nullable Show stageAt(long position) {
    var noted = Optional.ofNullable(stages.floorEntry(position)).orElseGet(stages::firstEntry);
    return noted == null ? null : noted.getValue();
  }

  public RowOrder rows() {
    return rows;
  }

  /// The name of a recording; empty for a run of this window.
  public Optional<Supplier<String>> title() {
    return Optional.ofNullable(title);
  }

  public Layout layout() {
    return layout;
  }

  public List<Bookmark> bookmarks() {
    return bookmarks;
  }

  public void setBookmarks(List<Bookmark> marks) {
    bookmarks = List.copyOf(marks);
  }

  public void markSaved(List<Bookmark> marks) {
    savedBookmarks = List.copyOf(marks);
  }

  public boolean hasUnsavedBookmarks() {
    return !unsavedBookmarks().isEmpty();
  }

  public List<Bookmark> unsavedBookmarks() {
    return bookmarks.stream().filter(it -> !savedBookmarks.contains(it)).toList();
  }

  /// Whether there is nothing in this run to return to.
  boolean isBlank() {
    return steps().isEmpty() && !scene.isStory() && unplayed().isEmpty() && !hasUnsavedBookmarks();
  }

  /// Returns the bookmarks that a recorded story has after its steps, named as the story wrote
  /// them.
  public List<Bookmark> storyBookmarks() {
    if (bookmarks.isEmpty() || isProblem) {
      return bookmarks;
    }
    return StoryBookmarks.among(bookmarks, steps(), journal().latest().names());
  }
}
