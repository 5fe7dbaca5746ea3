package hearsay.ui.model.message;

import hearsay.base.text.Phrase;

/// A warning or informational message that is not about a single node or link. `problem` and
/// `advice` are each a [Phrase] or a literal string.
///
/// @param advice the suggested remedy, or the button's label if the notice has an action
/// @param isInfo true for information, false for a warning
public record Notice(Object problem, Object advice, Runnable action, boolean isInfo) {
  @SuppressWarnings("UnnecessaryLambda") // a sentinel, compared by identity
  private static final Runnable NOTHING = () -> {};

  public Notice(Object problem, Object advice, Runnable action) {
    this(problem, advice, action, false);
  }

  public static Notice warning(Object problem, Object advice) {
    return new Notice(problem, advice, NOTHING);
  }

  public static Notice info(Object problem, Object advice) {
    return new Notice(problem, advice, NOTHING, true);
  }

  /// Returns the problem in the current language.
  public String text() {
    return problem.toString();
  }

  /// Returns the advice in the current language.
  public String remedy() {
    return advice.toString();
  }

  public boolean hasAction() {
    return !NOTHING.equals(action);
  }
}
