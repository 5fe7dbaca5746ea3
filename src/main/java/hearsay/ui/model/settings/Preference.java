package hearsay.ui.model.settings;

import java.util.List;
import javafx.beans.property.Property;
import org.jspecify.annotations.Nullable;

/// A choice of the user's for which a story, a lesson or a practice problem may show something
/// else. That never changes the choice, so nothing needs restoring. Application thread only.
public final class Preference<T> {
  private final Property<T> shown;
  private T chosen;
  private List<T> suitable = List.of();

  /// What the user has picked since the last [#limitTo]. It holds until the next limit, and becomes
  /// the choice if there is none.
  private @Nullable T picked;

  /// @param shown the value to show. Whoever else sets it picks a value for the user.
  Preference(Property<T> shown) {
    this.shown = shown;
    chosen = shown.getValue();
    shown.subscribe((_, now) -> picked = now);
  }

  /// The user's choice, which is the one to save.
  public T chosen() {
    return picked == null ? chosen : picked;
  }

  /// Makes a choice for the user, and shows it.
  public void choose(T value) {
    chosen = value;
    show(value);
  }

  /// Shows the user's choice if it is one of `values` or they are empty, and otherwise the first.
  ///
  /// @param isRenewed whether this also applies if the values are the same as before
  public void limitTo(List<T> values, boolean isRenewed) {
    if (isRenewed || !values.equals(suitable)) {
      chosen = suitable.isEmpty() || values.isEmpty() ? chosen() : chosen;
      suitable = values;
      show(values.isEmpty() || values.contains(chosen) ? chosen : values.getFirst());
    }
  }

  private void show(T value) {
    shown.setValue(value);
    picked = null;
  }
}
