package hearsay.run;

import hearsay.journal.steps.TakenStep;
import hearsay.story.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The scenes in their order, the runs that are kept of them, and the place that is shown. It is
/// the only owner of that place, and starts no cluster. Not thread-safe.
public final class Script {
  /// The position of a run's end. In the running cluster's run, it is the live view.
  public static final long END = Long.MAX_VALUE;

  /// More than a story can have.
  static final int MAX_SCENES = 256;

  private final List<Slot> slots = new ArrayList<>();
  private final KeptRuns kept = new KeptRuns();

  /// The running cluster's run. *Back* may have discarded it, but it stays the live view.
  private Run live;

  private Run shown;
  private long position = END;

  /// The scene shown last. A run that is only being looked at, such as a practice problem, has
  /// none.
  private Slot current;

  private @Nullable UnwrittenPress unwrittenPress;

  /// The steps before the [#unwrittenPress]. A further step or a move on the timeline ends it.
  private int takenAtUnwrittenPress;

  public Script(Run first) {
    live = first;
    shown = first;
    current = first.slot;
    slots.add(current);
    kept.put(first);
  }

  /// The running cluster's run, or an empty one.
  public Run live() {
    return live;
  }

  public Run.Place place() {
    return new Run.Place(shown, Math.min(position, shown.journal().end()));
  }

  /// Whether the running cluster's present is shown.
  public boolean isLive() {
    return shown.equals(live) && position == END && live.journal().end() > 0;
  }

  /// The place shown, in a form that stays live if it is live.
  public Run.Place mark() {
    return new Run.Place(shown, position);
  }

  /// Whether the run shown is that of one of the scenes, and not only being looked at.
  public boolean showsScene() {
    return shown.slot.equals(current);
  }

  /// Every run that is in memory, apart from those of a comparison's other side.
  public Set<Run> runs() {
    return kept.all(live, shown);
  }

  /// Shows a position of a run, which becomes the run of its scene.
  public void moveTo(Run run, long to) {
    if (run.equals(live) && !run.equals(shown) && !slots.contains(run.slot)) {
      insert(run, List.of(), /* isOpened= */ false);
    }
    boolean isOther = !run.equals(shown);
    shown = run;
    position = to;
    unwrittenPress = isOther ? null : unwrittenPress;
    run.slot.noteShown(place().taken());
    if (isOther && slots.contains(run.slot)) {
      current = run.slot;
      if (slots.indexOf(current) < slots.indexOf(story().entry)) {
        story().entry = null;
      }
      kept.put(run);
      kept.trim(slots, live, shown);
    }
  }

  /// Shows the last moment before a step, or the end.
  void moveBefore(Run run, int taken) {
    unwrittenPress = null;
    moveTo(run, taken < run.taken() ? run.before(taken).position() : END);
  }

  /// What takes the place of the story's words, if anything.
  public Optional<UnwrittenPress> unwrittenPress() {
    return Optional.ofNullable(unwrittenPress)
        .filter(_ -> place().taken() == takenAtUnwrittenPress);
  }

  void setUnwrittenPress(@Nullable UnwrittenPress next) {
    unwrittenPress = next;
    takenAtUnwrittenPress = place().taken();
  }

  /// Shows the run of a cluster that has just started. A new scene follows the place shown.
  void setLive(Run run) {
    live = run;
    moveTo(run, END);
  }

  /// Adds the run of a story's first scene, or a recording, after the place shown.
  void open(Run run, List<Scene> later) {
    insert(run, later, /* isOpened= */ true);
  }

  /// Puts `edited` in the place of the scenes of the story shown.
  void replaceStory(List<Slot> edited) {
    var story = current.story();
    int first = slots.indexOf(slotsOfStory().getFirst());
    slots.removeIf(it -> it.story().equals(story));
    slots.addAll(first, edited);
    edited.forEach(it -> it.setStory(story));
  }

  /// Makes the scene shown the first of a story of its own.
  void beginStory() {
    current.setStory(new OpenStory());
  }

  void giveSceneAlone() {
    story().givenAlone = current.scene().source();
    story().entry = current;
  }

  /// Adds a scene in place of the later ones. Those of a story stay, unless another is opened, and
  /// a recording replaces none.
  private void insert(Run run, List<Scene> later, boolean isOpened) {
    var following = following();
    if (run.title().isEmpty()) {
      following.removeIf(it -> !it.isPlanned() || (isOpened && run.scene().isStory()));
    }
    var left = shown.slot.equals(current) ? shown : kept.find(current).orElse(shown);
    int taken = left.equals(shown) ? place().taken() : left.taken();
    boolean hasMore =
        taken < left.taken()
            || !left.unplayed().isEmpty()
            || hasWordsLeft(left)
            || !following.isEmpty()
            || (run.slot.isVariation() && left.scene().source() != null);
    left.setExit(new Exit(taken, left.said(taken), !isOpened && run.scene().steps().isEmpty()));
    if (!isOpened
        && left.title().isEmpty()
        && left.scene().kind() != Scene.Kind.LESSON
        && run.scene().kind() != Scene.Kind.LESSON) {
      run.slot.setStory(current.story());
    }
    run.slot.setDetour(hasMore && !isOpened);
    following.addAll(0, Stream.concat(Stream.of(run.slot), later.stream().map(Slot::new)).toList());
    following.subList(1, later.size() + 1).forEach(it -> it.setStory(run.slot.story()));
    // Back must not lead to an empty cluster, as after a second click on Start over.
    if (left.isBlank() && run.title().isEmpty() && (isOpened || hasSameSetup(left, run))) {
      run.slot.setDetour(!isOpened && (hasMore || current.isDetour()));
      slots.remove(current);
    }
    var oldest =
        slots.subList(0, Math.clamp(slots.size() - MAX_SCENES, 0, slots.indexOf(run.slot)));
    oldest.forEach(it -> it.story().hasLostScene |= it.written() != null);
    oldest.clear();
  }

  private static boolean hasSameSetup(Run earlier, Run run) {
    var setup = run.scene().setup();
    var before = earlier.journal().latest();
    var now = run.journal().latest();
    return before.position() == 0
        || (before.ruleName().equals(now.ruleName()) && setup.at(before).equals(setup.at(now)));
  }

  /// A view of the scenes after the current one.
  private List<Slot> following() {
    return slots.subList(slots.indexOf(current) + 1, slots.size());
  }

  /// The recording shown, and those that were opened directly before or after it. It is empty for a
  /// recording from which the user has gone on to another scene.
  public List<Run> openRecordings() {
    int first = slots.indexOf(current);
    int end = first;
    while (end < slots.size() && isRecording(slots.get(end))) {
      end++;
    }
    while (first > 0 && end > first && isRecording(slots.get(first - 1))) {
      first--;
    }
    var runs = slots.subList(first, end).stream().flatMap(it -> runOf(it).stream()).toList();
    return first > 0 && !runs.isEmpty() && runs.getLast().exit().isEmpty() ? runs : List.of();
  }

  private boolean isRecording(Slot slot) {
    return runOf(slot).flatMap(Run::title).isPresent();
  }

  /// The scene from which a recording was opened.
  Slot before(Run recording) {
    return slots.get(slots.indexOf(recording.slot) - 1);
  }

  /// Discards recordings that are not shown.
  void discard(List<Run> recordings) {
    slots.removeIf(
        slot -> !slot.equals(current) && recordings.stream().anyMatch(it -> it.slot.equals(slot)));
    if (following().stream().limit(1).allMatch(Slot::isPlanned)) {
      shown.setExit(null);
    }
    kept.trim(slots, live, shown);
  }

  Optional<Run> runOf(Slot slot) {
    return kept.find(slot);
  }

  /// Whether a scene has neither a text nor a step.
  boolean isBlank(Slot slot) {
    return runOf(slot)
        .map(it -> it.isBlank() && it.title().isEmpty())
        .orElseGet(() -> !slot.scene().isStory() && slot.scene().steps().isEmpty());
  }

  /// The scene to which *Back* leads from the start of the one shown.
  Optional<Slot> previous() {
    int index =
        slots.indexOf(shown.slot.equals(story().entry) ? slotsOfStory().getFirst() : shown.slot);
    return Optional.ofNullable(index > 0 ? slots.get(index - 1) : null)
        .filter(it -> runOf(it).filter(this::isOnlyBackground).isEmpty());
  }

  /// Whether a run is merely what the window had before it opened a recording.
  private boolean isOnlyBackground(Run run) {
    return run.journal().end() == 0 || (run.isBlank() && shown.title().isPresent());
  }

  /// The scene to which *Next* leads after `taken` steps of the run shown.
  Optional<Slot> next(int taken) {
    boolean isAtEnd = taken == shown.taken() && shown.unplayed().isEmpty();
    boolean isOver =
        shown.exit().filter(it -> isAtEnd || it.taken() == taken).isPresent()
            || (isAtEnd && !shown.isImprovised() && hasLaterScene());
    return isOver && showsScene()
        ? following().stream().findFirst().map(this::entryAt)
        : Optional.empty();
  }

  /// Returns the scene at which *Next* enters the story of `first`.
  private Slot entryAt(Slot first) {
    var entry = first.story().entry;
    return entry != null && following().contains(entry) ? entry : first;
  }

  /// Whether the plan of the scene shown leads on to another scene of the same story. A detour
  /// leads back to where it began instead.
  private boolean hasLaterScene() {
    var scene = shown.scene();
    return (scene.isStory() || !scene.steps().isEmpty())
        && (scene.source() != null || !current.isDetour())
        && following().stream().limit(1).anyMatch(it -> it.story().equals(current.story()));
  }

  /// Discards the next scene if it was a detour, so that *Next* goes on with the one shown.
  void endDetour() {
    var following = following();
    if (!following.isEmpty() && following.getFirst().isDetour()) {
      following
          .subList(0, (int) following.stream().takeWhile(it -> !it.isPlanned()).count())
          .clear();
      shown.setExit(null);
      kept.trim(slots, live, shown);
    }
  }

  /// Whether *Next* would lead anywhere from a place of the run shown.
  boolean hasMore(Run.Place place) {
    return place.taken() < shown.taken()
        || !shown.unplayed().isEmpty()
        || next(place.taken()).isPresent();
  }

  /// Notes that the next step of `run` takes the place of what follows `place`.
  void replace(Run.Place place, Run run) {
    kept.replace(place, run);
  }

  /// Whether the run shown has planned steps or scenes that it has not reached.
  boolean hasPlanLeft() {
    return shown.planned() < shown.scene().steps().size() || hasWordsLeft(shown) || hasLaterScene();
  }

  private static boolean hasWordsLeft(Run run) {
    return run.said(run.planned()) < run.scene().wordsAfter(run.planned());
  }

  /// Counts the presses of words that have been shown since the latest step.
  int said() {
    int taken = place().taken();
    return Math.min(shown.said(taken), wordsAfter(taken));
  }

  /// Counts the presses of words that *Next* passes after `taken` steps of the run shown.
  int wordsAfter(int taken) {
    int words = taken > shown.planned() ? 0 : shown.scene().wordsAfter(taken);
    return shown
        .exit()
        .filter(it -> it.taken() == taken)
        .map(it -> Math.min(words, it.said()))
        .orElse(words);
  }

  public OpenStory story() {
    return current.story();
  }

  List<Slot> slotsOfStory() {
    return slots.stream().filter(it -> it.story().equals(current.story())).toList();
  }

  /// Describes the place shown in terms of scenes and presses.
  public Outline outline() {
    return new Outline(this, slots, current);
  }

  /// The steps of the run shown that *Next* passes before it leaves the scene.
  public List<TakenStep> steps() {
    var steps = shown.steps();
    return steps.subList(0, Math.clamp(exitAhead() - shown.forgotten(), 0, steps.size()));
  }

  private int exitAhead() {
    return shown
        .exit()
        .map(Exit::taken)
        .filter(it -> it >= place().taken())
        .orElse(Integer.MAX_VALUE);
  }

  /// The planned steps that *Next* would play after those [#steps], in the same scene.
  public List<Story.Entry> upcoming() {
    return shown.unplayed().stream().limit(Math.max(0, exitAhead() - shown.taken())).toList();
  }
}
