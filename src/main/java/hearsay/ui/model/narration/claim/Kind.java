package hearsay.ui.model.narration.claim;

import hearsay.ui.model.narration.claim.VerdictText.Shape;
import hearsay.ui.model.narration.claim.VerdictText.Tone;

/// What a headline means. Decisions depend on the kind. Its icon and colour are only for drawing.
public enum Kind {
  CONVERGED(Shape.CHECK, Tone.GOOD),
  /// The local nodes agree and nothing is known to be wrong, but their result is not confirmed.
  AGREED(Shape.EQUAL, Tone.NEUTRAL),
  /// Updates are spreading, or a request is waiting.
  IN_PROGRESS(Shape.PIE, Tone.SPREADING),
  /// The nodes differ, and will until the user delivers messages.
  AWAITING_USER(Shape.PIE, Tone.SPREADING),
  /// An operation waits in a buffer, or has just left it.
  BUFFERING(Shape.PIE, Tone.SPREADING),
  /// The message that the user delivered brought no new update.
  REDUNDANT(Shape.EQUAL, Tone.NEUTRAL),
  PARTITIONED(Shape.SLASHES, Tone.APART),
  /// A quorum or an update is out of reach for the time being.
  UNAVAILABLE(Shape.EXCLAMATION, Tone.APART),
  /// Updates were lost, or counted more than once.
  WRONG_RESULT(Shape.CROSS, Tone.WRONG),
  DIVERGED(Shape.NOT_EQUAL, Tone.WRONG),
  /// A node or a rule has failed, or a rule that works as designed has done harm.
  ANOMALY(Shape.EXCLAMATION, Tone.WRONG),
  INVITATION(Shape.PLUS, Tone.NEUTRAL),
  /// A statement that passes no judgement.
  REMARK(Shape.NOTHING, Tone.NEUTRAL);

  final Shape shape;
  final Tone tone;

  Kind(Shape shape, Tone tone) {
    this.shape = shape;
    this.tone = tone;
  }

  /// Whether the icon is a pie of the nodes that are up to date.
  public boolean showsProgress() {
    return shape == Shape.PIE;
  }

  /// Whether something has gone wrong that neither waiting nor healing puts right.
  public boolean isWrong() {
    return this == WRONG_RESULT || this == DIVERGED || this == ANOMALY;
  }
}
