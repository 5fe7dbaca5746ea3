package hearsay.run;

import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.story.StoryWriter;
import org.jspecify.annotations.Nullable;

/// The text of a run that no story has planned, or the reason why there is none.
sealed interface WrittenRun {
  /// A run as a story.
  ///
  /// @param taken how many of the run's steps it holds, some of which may have become its setup
  record Text(Story story, int taken, boolean dependsOnTiming) implements WrittenRun {}

  record Refused(String reason) implements WrittenRun {}

  /// Returns null if the open story's text already describes the run.
  static @Nullable WrittenRun of(Run run) {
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
    try {
      var text = StoryWriter.of(run.journal(), run.before(taken).position());
      return new Text(Story.parse(text.file()), taken, text.dependsOnTiming());
    } catch (StoryException inexpressible) {
      return new Refused(String.valueOf(inexpressible.getMessage()));
    }
  }
}
