package hearsay.ui.model.history;

import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.RowOrder;
import hearsay.journal.file.Session;
import hearsay.journal.steps.StepLog;
import hearsay.journal.steps.StoryBookmarks;
import hearsay.journal.steps.TakenStep;
import hearsay.story.Story;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A run as the window holds it: a journal, the steps of a story that are still to come, and the
/// runs to which *Back* leads from it. Application thread only.
public final class Run {
  /// How many runs before this one are kept, and how many that it has replaced. Each has a journal.
  private static final int MAX_EARLIER = 3;

  private static final int MAX_REPLACED = 8;

  /// A journal position in a run.
  public record Place(Run run, long position) {}

  /// Where the user has put the nodes, while another layout is shown. A recording has its own, and
  /// a new cluster shares that of its predecessor.
  public static final class Layout {
    public Map<String, Session.Position> places = Map.of();
  }

  private final Journal journal;
  private final StepLog log;
  private final @Nullable Supplier<String> title;
  private final Layout layout;

  /// The runs whose later steps an action has replaced, by the position of that action.
  private final NavigableMap<Long, Run> replaced = new TreeMap<>();

  private List<Story.Entry> script = List.of();
  private List<Bookmark> bookmarks = List.of();
  private List<Bookmark> savedBookmarks = List.of();
  private @Nullable Place previous;
  private @Nullable Run following;
  private @Nullable Run counterpart;
  private RowOrder rows = RowOrder.DEFAULT;
  private boolean isProblem;

  private Run(Journal journal, @Nullable Supplier<String> title, Layout layout) {
    this.journal = journal;
    this.log = new StepLog(journal);
    this.title = title;
    this.layout = layout;
  }

  static Run of(Journal journal) {
    return new Run(journal, null, new Layout());
  }

  public static Run of(Session recording, Supplier<String> title) {
    var run = new Run(recording.journal(), title, new Layout());
    run.layout.places = recording.layout();
    run.rows = recording.rows();
    run.bookmarks = recording.bookmarks();
    run.savedBookmarks = recording.bookmarks();
    return run;
  }

  public static Run ofProblem(Session recording, Supplier<String> title) {
    var run = of(recording, title);
    run.isProblem = true;
    return run;
  }

  /// Whether this is the run of a practice problem, whose later events would give answers away.
  public boolean isProblem() {
    return isProblem;
  }

  /// Returns a new run with this one's layout.
  public Run startedOver(Journal fresh) {
    return new Run(fresh, null, layout);
  }

  /// Returns the run of a journal that repeats this one's up to `position`.
  public Run continued(Journal continuation, long position) {
    var next = new Run(continuation, null, layout);
    next.bookmarks = bookmarks.stream().filter(it -> it.position() <= position).toList();
    next.savedBookmarks = savedBookmarks;
    next.rows = rows;
    next.previous = previous;
    next.replaced.putAll(replaced.headMap(position, true));
    return next;
  }

  /// Notes that the next step after `position` takes the place of what `other` holds from there on.
  /// If that is itself a detour from the same point, the original is the one to return to.
  public void replace(Run other, long position) {
    replaced.putIfAbsent(position, other);
    if (replaced.size() > MAX_REPLACED) {
      replaced.remove(replaced.higherKey(replaced.firstKey())); // the first may be the script
    }
  }

  /// Returns the run that was replaced at a position from `from` to `to`, both included.
  public Optional<Place> replacedBetween(long from, long to) {
    return Optional.ofNullable(replaced.ceilingEntry(from))
        .filter(it -> it.getKey() <= to)
        .map(it -> new Place(it.getValue(), it.getKey()));
  }

  /// Forgets and returns the first run that was replaced at or after a position.
  public Optional<Place> takeReplacedFrom(long position) {
    var found = replacedBetween(position, Long.MAX_VALUE);
    found.ifPresent(it -> replaced.remove(it.position()));
    return found;
  }

  /// Makes *Back* lead from this run's start to another run.
  public void follow(@Nullable Place earlier) {
    previous = earlier;
    var oldest = this;
    for (int kept = 0; kept < MAX_EARLIER && oldest.previous != null; kept++) {
      oldest = oldest.previous.run();
    }
    oldest.previous = null;
  }

  public Optional<Place> previous() {
    return Optional.ofNullable(previous);
  }

  /// The run that *Next* leads to from this one's end, because *Back* has come from there.
  public Optional<Run> following() {
    return Optional.ofNullable(following);
  }

  public void setFollowing(@Nullable Run later) {
    following = later;
  }

  /// The run on the other side of a comparison, which has the same steps.
  public @Nullable Run counterpart() {
    return counterpart;
  }

  public void setCounterpart(@Nullable Run other) {
    counterpart = other;
  }

  /// Returns the position in `other` at which it has taken as many steps as this run at `position`.
  /// Between two steps, it is as close as possible to `preferred`.
  public long positionIn(Run other, long position, long preferred) {
    var own = steps();
    var others = other.steps();
    int taken = Math.min(stepsBefore(position), others.size());
    long latest = taken < others.size() ? others.get(taken).begin() : other.journal.end();
    if (position >= (taken < own.size() ? own.get(taken).begin() : journal.end())) {
      return latest;
    }
    return Math.min(latest, Math.max(preferred, taken == 0 ? 0 : others.get(taken - 1).end()));
  }

  public RowOrder rows() {
    return rows;
  }

  public Journal journal() {
    return journal;
  }

  public List<TakenStep> steps() {
    return log.steps();
  }

  /// Counts the steps that began before a position.
  public int stepsBefore(long position) {
    var steps = steps();
    int count = steps.size();
    while (count > 0 && steps.get(count - 1).begin() >= position) {
      count--;
    }
    return count;
  }

  /// The position after the nodes have started, and before the first step.
  public long start() {
    long started = Playback.start(journal);
    return steps().isEmpty() ? started : Math.min(started, steps().getFirst().begin());
  }

  /// The steps of a story that have not been played.
  public List<Story.Entry> script() {
    return script;
  }

  public void setScript(List<Story.Entry> entries) {
    script = List.copyOf(entries);
  }

  /// The name of a recording; empty for a run of this window.
  public Optional<Supplier<String>> title() {
    return Optional.ofNullable(title);
  }

  public Layout layout() {
    return layout;
  }

  List<Bookmark> bookmarks() {
    return bookmarks;
  }

  void setBookmarks(List<Bookmark> marks) {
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
  public boolean isBlank() {
    return steps().isEmpty() && script.isEmpty() && !hasUnsavedBookmarks();
  }

  /// Returns this run and those that *Back* can lead to.
  public Stream<Run> withEarlier() {
    return Stream.concat(
        Stream.concat(Stream.of(this), replaced.values().stream()),
        previous().stream().flatMap(it -> it.run().withEarlier()));
  }

  /// Returns the bookmarks that a recorded story has after its steps, named as the story wrote
  /// them.
  List<Bookmark> storyBookmarks() {
    if (bookmarks.isEmpty() || isProblem) {
      return bookmarks;
    }
    return StoryBookmarks.among(bookmarks, steps(), journal().latest().names());
  }
}
