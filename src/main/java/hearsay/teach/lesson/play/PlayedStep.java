package hearsay.teach.lesson.play;

import hearsay.base.text.Texts;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.StepText;
import java.util.Optional;

/// A command of a lesson that the audience is watching.
///
/// @param number its place among the `count` steps of its list, from 1
public record PlayedStep(Command command, int number, int count) {
  private static final Texts TEXTS = Texts.of(PlayedStep.class);

  /// The time in which the words for a step can be read.
  private static final long READING_NANOS = 1_500_000_000L;

  /// The most message delays that reading may take, so that a short delay also speeds up the steps.
  private static final int MAX_READING_HOPS = 3;

  /// Whether a command does something that an audience can see.
  static boolean isStep(Command command) {
    return words(command).isPresent();
  }

  /// Says what is done, and never what comes of it.
  private static Optional<String> words(Command command) {
    return switch (command) {
      case Step.SetManual _, Step.OnTime _, Command.Wait _, Command.Remember _ -> Optional.empty();
      case Step step -> Optional.of(StepText.of(step));
      case Command.StoryStep it -> words(it.step());
      case Command.StartExternalNode _ -> Optional.of(TEXTS.get("step.visit"));
      case Command.StartOver _ -> Optional.of(TEXTS.get("step.start_over"));
    };
  }

  /// Returns how long the step is shown by itself, in real time. A round is timed from its end.
  long nanos(ClusterSnapshot now) {
    long hopNanos = now.hopNanos();
    long nanos = Math.max(hopNanos, Math.min(READING_NANOS, MAX_READING_HOPS * hopNanos));
    return switch (command instanceof Command.StoryStep it ? it.step() : command) {
      case Step.Round _ -> hopNanos;
      // The node first replays its log.
      case Step.Restart _, Step.Reset _ when now.environment().isLogged() -> 2 * nanos;
      case Command _ -> nanos;
    };
  }

  /// Names the step, as in "Step 2 of 3: Restart n4".
  public String text() {
    var words = words(command).orElseThrow();
    return count == 1 ? words : TEXTS.get("step.of", number, count, words);
  }
}
