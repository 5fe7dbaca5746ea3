package hearsay.ui.model.message;

import hearsay.base.text.Phrase;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The current caption, which stays until it expires or is replaced. Application thread only.
public final class Captions {
  /// The display time of a caption, which gives a lecture audience enough time to read it.
  static final long SHOWN_NANOS = 4_000_000_000L;

  /// Display time of a caption with a button, long enough for the user to click the button.
  public static final long WITH_ACTION_SHOWN_NANOS = 7_000_000_000L;

  private final ReadOnlyObjectWrapper<Caption> current = new ReadOnlyObjectWrapper<>(Caption.NONE);
  private boolean isNew;
  private boolean isUnspoken;
  private boolean isHeld;
  private long frameNanos;
  private long endsAtNanos;

  public Captions() {}

  public ReadOnlyObjectProperty<Caption> currentProperty() {
    return current.getReadOnlyProperty();
  }

  public void showText(String text) {
    show(Caption.of(text));
  }

  public void showText(Phrase phrase) {
    show(Caption.of(phrase));
  }

  public void offer(Phrase phrase, Caption.Action action) {
    show(new Caption(phrase, action));
  }

  public void offer(String text, Caption.Action action) {
    show(new Caption(text, action));
  }

  /// Keeps the current caption for another display time. Unlike showing it again, this is silent.
  public void prolong() {
    endsAtNanos = frameNanos + SHOWN_NANOS;
  }

  /// Keeps the current caption until the user acts again.
  public void hold() {
    isHeld = true;
  }

  /// Returns the current caption once each time that it is shown, for speech.
  public Optional<Caption> takeUnspoken() {
    var caption = Optional.of(current.get()).filter(it -> isUnspoken && it.isShown());
    isUnspoken = false;
    return caption;
  }

  public void withdraw(String text) {
    if (current.get().text().equals(text)) {
      clear();
    }
  }

  /// Clears feedback on an earlier action, because the user has acted again. It would hide what the
  /// new action does. Offers stay, unless they are [held][#hold].
  public void withdrawOutdated() {
    if ((isHeld || !current.get().hasAction()) && !isNew) {
      clear();
    }
  }

  public void clear() {
    current.set(Caption.NONE);
  }

  /// Clears an expired caption. A caption's display time starts on the first frame that shows it.
  public void onFrame(long realNanos) {
    frameNanos = realNanos;
    if (isNew) {
      isNew = false;
      endsAtNanos = realNanos + (current.get().hasAction() ? WITH_ACTION_SHOWN_NANOS : SHOWN_NANOS);
    } else if (!isHeld && current.get().isShown() && realNanos - endsAtNanos >= 0) {
      clear();
    }
  }

  public void show(Caption caption) {
    if (caption.isShown()) {
      current.set(caption);
      isNew = true;
      isHeld = false;
      isUnspoken = true;
    }
  }
}
