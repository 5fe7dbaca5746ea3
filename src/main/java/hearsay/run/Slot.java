package hearsay.run;

import hearsay.story.Renaming;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A scene's position in the [Script]. It outlives the scene's runs.
///
/// While [KeptRuns] has a run of the scene, that run says where the scene was left. Otherwise
/// [#replay], [#exit] and [#written] do, and only [#keepStepsOf] moves them, all at once.
final class Slot {
  private final boolean beganWithSteps;
  private Replay replay;
  private @Nullable Exit exit;
  private @Nullable WrittenRun written;
  private OpenStory story = new OpenStory();
  private boolean isDetour;
  private boolean isVariation;
  private boolean isOfText;
  private boolean isGuarded;
  private boolean isTouched;
  private @Nullable Renaming renaming;
  private int entry = -1;
  private @Nullable Variant comparison;
  private int said;
  private int saidAfter;

  Slot(Scene scene) {
    beganWithSteps = !scene.steps().isEmpty();
    replay = Replay.startOf(scene);
  }

  /// Returns the slot of a scene that repeats `run` with another setup.
  ///
  /// @param entry the steps after which the user enters it
  /// @param renaming null if more than names differ
  static Slot ofVariation(Run run, Scene scene, int entry, @Nullable Renaming renaming) {
    var slot = new Slot(scene);
    slot.isVariation = true;
    slot.isOfText = run.scene().source() != null || run.isTrial();
    slot.isGuarded = run.slot.isGuarded || (renaming == null && run.scene().hasProse());
    slot.renaming = renaming;
    slot.entry = entry;
    return slot;
  }

  boolean isVariation() {
    return isVariation;
  }

  /// Whether this is a variation of a scene in the story's text, which the text does not follow. It
  /// does once the user takes steps here, but only if that scene has no words or title.
  boolean isTrial(boolean hasOwnSteps) {
    return isOfText && (isGuarded || !hasOwnSteps);
  }

  Optional<Renaming> renaming() {
    return Optional.ofNullable(renaming);
  }

  /// Whether the user has ever acted in this scene.
  boolean isTouched() {
    return isTouched;
  }

  void touch() {
    isTouched = true;
  }

  /// Whether the user entered a variation after `taken` steps, and has seen no earlier one.
  boolean isEntry(int taken) {
    return taken == entry;
  }

  void noteShown(int taken) {
    entry = taken < entry ? -1 : entry;
  }

  /// Whether the scene had a plan from the start, and not only since [#keepStepsOf].
  boolean beganWithSteps() {
    return beganWithSteps;
  }

  /// The scene as it is played without a comparison.
  Scene scene() {
    return replay.scene();
  }

  /// What starts the scene, and leads to where it was left.
  Replay replay() {
    return replay;
  }

  /// The exit at the end of [#replay], even if the plan has more steps.
  Optional<Exit> exit() {
    return Optional.ofNullable(exit);
  }

  /// The text of the last run that was freed, if that differed from the story's.
  @Nullable WrittenRun written() {
    return written;
  }

  OpenStory story() {
    return story;
  }

  void setStory(OpenStory next) {
    story = next;
  }

  /// Whether the user began this scene in the middle of another. *Back* then discards it.
  boolean isDetour() {
    return isDetour;
  }

  void setDetour(boolean isOn) {
    isDetour = isOn;
  }

  /// The comparison that ended only because the next scene began. *Back* brings it back.
  Optional<Variant> comparison() {
    return Optional.ofNullable(comparison);
  }

  void setComparison(@Nullable Variant ended) {
    comparison = ended;
  }

  /// Counts the presses of words that have been shown after `taken` steps. Words are in no journal.
  int said(int taken) {
    return taken == saidAfter ? said : 0;
  }

  void setSaid(int taken, int count) {
    saidAfter = taken;
    said = count;
  }

  /// Notes the steps that lead to where a run was left. Returns false if they cannot be repeated.
  boolean keepStepsOf(Run run) {
    var steps =
        run.title().isEmpty() ? Replay.of(run, run.takenAtExit()) : Optional.<Replay>empty();
    replay = steps.map(it -> run.isAdapted() ? it.in(scene()) : it).orElse(replay);
    exit =
        run.exit()
            .map(it -> new Exit(replay.steps().size(), it.said(), it.dropsRest()))
            .orElse(null);
    written = steps.isPresent() ? WrittenRun.of(run) : null;
    return steps.isPresent();
  }

  /// Whether a story has planned this scene.
  boolean isPlanned() {
    return scene().isStory() && !isDetour;
  }
}
