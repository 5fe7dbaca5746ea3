package hearsay.verify.rule;

import hearsay.base.text.Texts;

/// A story that cannot be read or played. The message is written for the user.
public final class StoryException extends Exception {
  private static final long serialVersionUID = 1L;

  StoryException(String key, Object... arguments) {
    super(Texts.of(StoryException.class).get(key, arguments));
  }
}
