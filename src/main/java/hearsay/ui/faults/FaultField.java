package hearsay.ui.faults;

import hearsay.base.text.Texts;
import hearsay.journal.text.FaultText;
import hearsay.ui.model.format.CurrentLanguage;
import java.util.Locale;
import java.util.regex.Pattern;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.StringBinding;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// A numeric fault setting, edited as text or with a slider. An unedited field leaves each link's
/// value unchanged. Application thread only.
final class FaultField {
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,6}([.,][0-9]+)?");

  /// Matches numbers such as "1.500", whose separator could mark either decimals or thousands.
  private static final Pattern AMBIGUOUS = Pattern.compile("[1-9][0-9]{0,2}[.,][0-9]{3}");

  /// The unit and range of a field. Values between `sliderMax` and `max` can only be typed.
  record Unit(String name, double max, double sliderMax, double step) {
    /// The unit for delays. The maximum is one minute, because a slower message would appear to be
    /// lost.
    static final Unit MILLIS = new Unit("ms", 60_000, 2_000, 10);

    static final Unit PERCENT = new Unit("%", 100, 100, 1);
  }

  private static final Texts TEXTS = Texts.of(FaultField.class);

  private final String id;
  private final Unit unit;
  private final StringProperty text = new SimpleStringProperty("0");
  private final DoubleProperty slider = new SimpleDoubleProperty();
  private final StringProperty present = new SimpleStringProperty("0");
  private final StringBinding error =
      Bindings.createStringBinding(this::problem, text, present, CurrentLanguage.property());
  private boolean isFollowing;

  /// Creates a field whose `id`, such as "Latency", is used in control IDs and translation keys.
  FaultField(String id, Unit unit) {
    this.id = id;
    this.unit = unit;
    text.subscribe(this::onTextChanged);
    slider.subscribe(this::onSliderMoved);
  }

  String id() {
    return id;
  }

  String name() {
    return TEXTS.get("field." + id.toLowerCase(Locale.ROOT));
  }

  Unit unit() {
    return unit;
  }

  /// The field's text; empty if the links being edited have different values.
  StringProperty textProperty() {
    return text;
  }

  void type(double number) {
    text.set(FaultText.number(Math.min(unit.max(), number)));
  }

  /// The slider's value, from 0 to [Unit#sliderMax], kept in sync with the text.
  DoubleProperty sliderProperty() {
    return slider;
  }

  /// The validation message; empty if the text is valid.
  StringBinding errorProperty() {
    return error;
  }

  /// Tells this field the current value of the links being edited. `now` is empty if their values
  /// differ. Text that the user has typed is kept.
  void setCurrent(String now) {
    var wasTouched = isEdited();
    present.set(now);
    if (!wasTouched) {
      text.set(now);
    }
  }

  void reset() {
    text.set(present.get());
  }

  /// Marks the field as unedited after its value has been applied to the links.
  void commit() {
    present.set(text.get());
  }

  boolean isEdited() {
    return !text.get().equals(present.get());
  }

  boolean isValid() {
    return problem().isEmpty();
  }

  /// Parses the field's text, which must be valid and not empty.
  double value() {
    return Double.parseDouble(text.get().strip().replace(',', '.'));
  }

  private void onTextChanged() {
    if (isValid() && !text.get().isEmpty()) {
      follow(() -> slider.set(Math.min(value(), unit.sliderMax())));
    }
  }

  private String problem() {
    if (!isEdited()) {
      return "";
    }
    if (!NUMBER.matcher(text.get().strip()).matches()) {
      return TEXTS.get("wrong.number", FaultText.number(unit.max()));
    }
    if (unit.equals(Unit.MILLIS) && AMBIGUOUS.matcher(text.get().strip()).matches()) {
      return TEXTS.get("wrong.ambiguous");
    }
    return value() > unit.max()
        ? TEXTS.get("wrong.large", FaultText.number(unit.max()), unit.name())
        : "";
  }

  private void onSliderMoved() {
    var rounded = Math.round(slider.get() / unit.step()) * unit.step();
    follow(() -> text.set(FaultText.number(rounded)));
  }

  /// Prevents a feedback loop between the text and the slider.
  private void follow(Runnable change) {
    if (!isFollowing) {
      isFollowing = true;
      change.run();
      isFollowing = false;
    }
  }
}
