package hearsay.verify.rule;

import hearsay.base.text.Texts;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A story that cannot be read or played. The message is written for the user.
public final class StoryException extends Exception {
  private static final long serialVersionUID = 1L;

  static final String INCOMPLETE = "step.incomplete";

  private final transient @Nullable FailedCall failedCall;
  private final boolean isIncompleteStep;

  StoryException(String key, Object... arguments) {
    super(Texts.of(StoryException.class).get(key, arguments));
    failedCall = null;
    isIncompleteStep = key.equals(INCOMPLETE);
  }

  StoryException(FailedCall failedCall) {
    super(failedCall.fault().getLocalizedMessage());
    this.failedCall = failedCall;
    isIncompleteStep = false;
  }

  /// Whether a step is only a name, which is what a shell leaves of an unquoted `n1>n2`.
  public boolean isIncompleteStep() {
    return isIncompleteStep;
  }

  /// Returns the call that failed, if the rule is at fault rather than the story.
  public Optional<FailedCall> failedCall() {
    return Optional.ofNullable(failedCall);
  }
}
