package hearsay.ui.model.command;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.teach.lesson.Page.Control;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// The controls that the current lesson has unlocked. Outside a lesson, all controls are unlocked.
/// Application thread only.
public final class LessonPermissions {
  private static final Texts TEXTS = Texts.of(LessonPermissions.class);

  private Set<Control> unlocked = EnumSet.allOf(Control.class);

  public void allow(Set<Control> controls) {
    unlocked = controls;
  }

  /// Returns a refusal message if `anyOf` is not empty and the lesson locks all of its controls.
  Optional<Phrase> refusal(Set<Control> anyOf) {
    return anyOf.isEmpty() || !Collections.disjoint(unlocked, anyOf)
        ? Optional.empty()
        : Optional.of(TEXTS.phrase("later"));
  }
}
