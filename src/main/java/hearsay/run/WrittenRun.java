package hearsay.run;

import hearsay.story.Cue;
import hearsay.story.Insertion;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.story.StoryWriter;
import org.jspecify.annotations.Nullable;

/// The text of a run that no story has planned, or the reason why there is none.
sealed interface WrittenRun {
  /// A run as a story.
  ///
  /// @param taken how many of the run's steps it holds, some of which may have become its setup. It
  ///   also holds the user's pauses, which were no steps.
  /// @param insertion the steps that it adds to a scene of the open story; null if it played none,
  ///   or one that a comparison had changed
  record Text(Story story, int taken, boolean dependsOnTiming, @Nullable Insertion insertion)
      implements WrittenRun {}

  record Refused(String reason) implements WrittenRun {}

  /// Returns null if the open story's text already describes the run.
  static @Nullable WrittenRun of(Run run) {
    return of(run, run.exit().isPresent());
  }

  /// Like the other overload, for a run of which more is known.
  ///
  /// @param isAfterClicks whether the run is shown, or was left, after an improvised step
  static @Nullable WrittenRun of(Run run, boolean isAfterClicks) {
    if (!run.isImprovised() && (run.scene().source() != null || run.journal().end() == 0)) {
      return null;
    }
    if (!run.isImprovised()
        && run.slot.written() instanceof Text earlier
        && earlier.taken() >= run.taken()
        && run.exit().filter(it -> it.taken() < earlier.taken()).isEmpty()) {
      return earlier; // the scene is being played again
    }
    int taken = run.exit().filter(Exit::dropsRest).isPresent() ? run.takenAtExit() : run.taken();
    var source = run.scene().source();
    if (source != null && taken <= run.planned()) {
      return null; // the user has taken the steps back
    }
    try {
      var text = StoryWriter.of(run.journal(), run.before(taken).position(), run::stageAt);
      var insertion =
          source == null || run.isAdapted() ? null : insertion(run, source, taken, isAfterClicks);
      return new Text(Story.parse(text.file()), taken, text.dependsOnTiming(), insertion);
    } catch (StoryException inexpressible) {
      return new Refused(String.valueOf(inexpressible.getMessage()));
    }
  }

  private static Insertion insertion(
      Run run, Lecture.Part source, int taken, boolean isAfterClicks) {
    var scene = run.scene();
    int planned = run.planned();
    // Back keeps the steps after a story's end, and then goes on through its words.
    int said =
        !isAfterClicks && planned == scene.steps().size()
            ? scene.wordsAfter(planned)
            : Math.min(run.said(planned), scene.wordsAfter(planned));
    int words = scene.wordsBefore(planned) + said;
    // The run's scene lacks the steps that were refused and skipped.
    int steps = 0;
    for (var step : scene.steps().subList(0, planned)) {
      steps += source.steps().subList(steps, source.steps().size()).indexOf(step) + 1;
    }
    steps =
        source.cues().stream()
            .filter(it -> it.content() instanceof Cue.Words)
            .limit(words)
            .map(Cue::after)
            .reduce(steps, Math::max);
    return StoryWriter.insertion(
        run.journal(),
        run::stageAt,
        run.steps().subList(0, taken),
        run.before(taken).position(),
        planned,
        source,
        steps,
        words);
  }
}
