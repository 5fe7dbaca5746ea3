package hearsay.verify.rule;

import hearsay.story.StoryException;

/// A story that cannot be played because the rule is at fault, rather than the story.
public final class RuleFailure extends StoryException {
  private static final long serialVersionUID = 1L;

  private final transient FailedCall call;

  public RuleFailure(FailedCall call) {
    super(String.valueOf(call.fault().getLocalizedMessage()));
    this.call = call;
  }

  public FailedCall call() {
    return call;
  }
}
