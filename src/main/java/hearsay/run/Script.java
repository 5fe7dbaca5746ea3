package hearsay.run;

import hearsay.journal.steps.TakenStep;
import hearsay.story.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The scenes in their order, the runs that are kept of them, and the place that is shown. It
/// starts no cluster. Not thread-safe.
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
    if (isOther && slots.contains(run.slot)) {
      current = run.slot;
      kept.put(run);
      kept.trim(slots, live, shown);
    }
  }

  /// Shows the last moment before a step, or the end.
  void moveBefore(Run run, int taken) {
    moveTo(run, taken < run.taken() ? run.before(taken).position() : END);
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
    var story = current.story;
    int first = slots.indexOf(slotsOfStory().getFirst());
    slots.removeIf(it -> it.story.equals(story));
    slots.addAll(first, edited);
    edited.forEach(it -> it.story = story);
  }

  /// Makes the scene shown the first of a story of its own.
  void beginStory() {
    current.story = new OpenStory();
  }

  /// Adds a scene in place of the later ones. Those of a story stay, unless another is opened.
  private void insert(Run run, List<Scene> later, boolean isOpened) {
    var following = following();
    following.removeIf(it -> !it.isPlanned() || (isOpened && run.scene().isStory()));
    var left = shown.slot.equals(current) ? shown : kept.find(current).orElse(shown);
    int taken = left.equals(shown) ? place().taken() : left.taken();
    boolean hasMore =
        taken < left.taken()
            || !left.unplayed().isEmpty()
            || hasWordsLeft(left)
            || !following.isEmpty();
    left.exit = taken;
    left.slot.saidAtExit = left.slot.said(taken);
    left.slot.endsAtExit = !isOpened && run.scene().steps().isEmpty();
    if (!isOpened
        && left.title().isEmpty()
        && left.scene().kind() != Scene.Kind.LESSON
        && run.scene().kind() != Scene.Kind.LESSON) {
      run.slot.story = current.story;
    }
    run.slot.isDetour = hasMore && !isOpened;
    following.addAll(0, Stream.concat(Stream.of(run.slot), later.stream().map(Slot::new)).toList());
    following.subList(1, later.size() + 1).forEach(it -> it.story = run.slot.story);
    // Back must not lead to an empty cluster, as after a second click on Start over.
    if (left.isBlank() && run.title().isEmpty() && (isOpened || hasSameSetup(left, run))) {
      run.slot.isDetour |= current.isDetour && !isOpened;
      slots.remove(current);
    }
    var oldest =
        slots.subList(0, Math.clamp(slots.size() - MAX_SCENES, 0, slots.indexOf(run.slot)));
    oldest.forEach(it -> it.story.hasLostScene |= it.written != null);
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

  /// The recordings that were opened after the running cluster's scene.
  public List<Run> openRecordings() {
    return slots.stream()
        .skip(slots.indexOf(live.slot) + 1L)
        .flatMap(slot -> kept.find(slot).stream())
        .filter(run -> run.title().isPresent())
        .toList();
  }

  /// Discards the [#openRecordings], and shows the running cluster's present.
  void closeRecordings() {
    var closed = openRecordings();
    moveTo(live, END);
    for (var recording : closed) {
      if (!recording.slot.equals(current) && slots.remove(recording.slot)) {
        live.exit = -1;
      }
    }
    kept.trim(slots, live, shown);
  }

  Optional<Run> runOf(Slot slot) {
    return kept.find(slot);
  }

  /// The scene to which *Back* leads from the start of the one shown.
  Optional<Slot> previous() {
    int index = slots.indexOf(shown.slot);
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
    boolean isOver = taken == shown.exit || (isAtEnd && shown.exit >= 0);
    return leadsOn(isOver || (isAtEnd && isAsPlanned()));
  }

  private boolean isAsPlanned() {
    return hasPlan() && !shown.isImprovised();
  }

  private boolean hasPlan() {
    return shown.scene().isStory() || !shown.scene().steps().isEmpty();
  }

  private Optional<Slot> leadsOn(boolean isOver) {
    return isOver && shown.slot.equals(current)
        ? following().stream().findFirst()
        : Optional.empty();
  }

  /// Discards the next scene if it was a detour, so that *Next* goes on with the one shown.
  void endDetour() {
    var following = following();
    if (!following.isEmpty() && following.getFirst().isDetour) {
      following
          .subList(0, (int) following.stream().takeWhile(it -> !it.isPlanned()).count())
          .clear();
      shown.exit = -1;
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
    return shown.planned() < shown.scene().steps().size()
        || hasWordsLeft(shown)
        || (hasPlan() && !following().isEmpty());
  }

  private static boolean hasWordsLeft(Run run) {
    return run.slot.said(run.planned()) < run.scene().wordsAfter(run.planned());
  }

  /// Counts the presses of words that have been shown since the latest step.
  int said() {
    int taken = place().taken();
    return Math.min(shown.slot.said(taken), wordsAfter(taken));
  }

  /// Counts the presses of words that *Next* passes after `taken` steps of the run shown.
  int wordsAfter(int taken) {
    int words = taken > shown.planned() ? 0 : shown.scene().wordsAfter(taken);
    return taken == shown.exit ? Math.min(words, shown.slot.saidAtExit) : words;
  }

  public OpenStory story() {
    return current.story;
  }

  List<Slot> slotsOfStory() {
    return slots.stream().filter(it -> it.story.equals(current.story)).toList();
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
    return shown.exit >= place().taken() ? shown.exit : Integer.MAX_VALUE;
  }

  /// The planned steps that *Next* would play after those [#steps], in the same scene.
  public List<Story.Entry> upcoming() {
    return shown.unplayed().stream().limit(Math.max(0, exitAhead() - shown.taken())).toList();
  }
}
