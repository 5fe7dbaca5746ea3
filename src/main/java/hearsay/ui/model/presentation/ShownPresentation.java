package hearsay.ui.model.presentation;

import java.util.EnumMap;
import java.util.Map;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The current [Presentation], in a form to which views can bind. Application thread only.
public final class ShownPresentation {
  private final ReadOnlyObjectWrapper<Presentation> current =
      new ReadOnlyObjectWrapper<>(Presentation.PLAIN);
  private final Map<Concealed, BooleanExpression> hidden = new EnumMap<>(Concealed.class);
  private final BooleanExpression pressShown =
      BooleanExpression.booleanExpression(current.map(it -> it.press().isPresent()));

  public ShownPresentation() {}

  public Presentation get() {
    return current.get();
  }

  public void set(Presentation next) {
    if (!next.equals(get())) {
      current.set(next);
    }
  }

  public ReadOnlyObjectProperty<Presentation> property() {
    return current.getReadOnlyProperty();
  }

  public boolean hides(Concealed part) {
    return get().hides(part);
  }

  public BooleanExpression hiding(Concealed part) {
    return hidden.computeIfAbsent(
        part, _ -> BooleanExpression.booleanExpression(current.map(it -> it.hides(part))));
  }

  /// Whether a press of a story is shown. To the class it is the present, even after *Back*.
  public BooleanExpression pressShown() {
    return pressShown;
  }
}
