package hearsay.ui.model.format;

import hearsay.base.text.Language;
import java.util.Locale;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The current [Language] as an observable property. The property outlives every window, so
/// observers must use weak listeners or bindings. Application thread only.
public final class CurrentLanguage {
  private static final LanguageProperty CURRENT = new LanguageProperty();

  private static final class LanguageProperty extends ReadOnlyObjectWrapper<Locale> {
    LanguageProperty() {
      super(Language.current());
    }

    /// Reads the property after each change, because JavaFX reports no further changes until it is
    /// read. The listeners cannot be relied on to do so, since they read [Language] instead.
    @Override
    protected void invalidated() {
      var _ = get();
    }

    void refresh() {
      fireValueChangedEvent();
    }
  }

  private CurrentLanguage() {}

  public static ReadOnlyObjectProperty<Locale> property() {
    return CURRENT.getReadOnlyProperty();
  }

  public static void set(Locale language) {
    Language.set(language);
    CURRENT.set(language);
  }

  /// Makes listeners rebuild their texts although the language has not changed.
  public static void refresh() {
    CURRENT.refresh();
  }
}
