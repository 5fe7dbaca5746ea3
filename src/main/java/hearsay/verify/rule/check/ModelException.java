package hearsay.verify.rule.check;

import hearsay.base.text.Texts;

/// The model of a [RuleCheck] failed, so no rule can be judged. The message is for the user.
public final class ModelException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ModelException(String reason) {
    super(Texts.of(ModelException.class).get("model.failed", reason));
  }
}
