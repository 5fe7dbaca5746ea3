package hearsay.ui.control;

import hearsay.base.text.Direction;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.skin.ButtonSkin;
import javafx.scene.control.skin.CheckBoxSkin;
import javafx.scene.control.skin.LabelSkin;
import javafx.scene.control.skin.ListCellSkin;
import javafx.scene.control.skin.RadioButtonSkin;
import javafx.scene.control.skin.TextAreaSkin;
import javafx.scene.control.skin.TextFieldSkin;
import javafx.scene.control.skin.ToggleButtonSkin;
import org.jspecify.annotations.Nullable;

/// The skins that `hearsay.css` gives to every control with a text, including the labels inside
/// tooltips and menus. Each behaves as JavaFX's own, but leaves a complex text to [ShapedLabel].
///
/// They repeat each other because JavaFX's skins must be extended one by one. A width of -1 keeps
/// JavaFX from wrapping while it measures.
public final class Skins {
  private static final PseudoClass RIGHT_TO_LEFT = PseudoClass.getPseudoClass("right-to-left");

  private Skins() {}

  /// Gives an input the pseudo-class `right-to-left` while it has such a text. Its caret depends on
  /// JavaFX's layout, so the style sheet chooses one font for both letters and punctuation instead.
  private static void markRightToLeft(TextInputControl input) {
    input
        .textProperty()
        .map(Direction::hasRightToLeft)
        .orElse(false)
        .subscribe(has -> input.pseudoClassStateChanged(RIGHT_TO_LEFT, has));
  }

  /// The skin of a [TextField].
  public static final class OfTextField extends TextFieldSkin {
    public OfTextField(TextField control) {
      super(control);
      markRightToLeft(control);
    }
  }

  /// The skin of a [TextArea], which must come from [FormControls#textArea].
  public static final class OfTextArea extends TextAreaSkin {
    public OfTextArea(TextArea control) {
      super(control);
      markRightToLeft(control);
    }
  }

  /// The skin of a [Label].
  public static final class OfLabel extends LabelSkin {
    private final ShapedLabel shaped = new ShapedLabel(getSkinnable(), getChildren());

    public OfLabel(Label control) {
      super(control);
    }

    @Override
    protected double computePrefWidth(double h, double t, double r, double b, double l) {
      return super.computePrefWidth(h, t, r, b, l) + shaped.extraWidth();
    }

    @Override
    protected double computePrefHeight(double w, double t, double r, double b, double l) {
      return shaped.isNeeded()
          ? super.computePrefHeight(-1, t, r, b, l)
              + shaped.extraHeight(w, computePrefWidth(-1, t, r, b, l))
          : super.computePrefHeight(w, t, r, b, l);
    }

    @Override
    protected double computeMaxWidth(double h, double t, double r, double b, double l) {
      return shaped.fillsColumn() ? Double.MAX_VALUE : super.computeMaxWidth(h, t, r, b, l);
    }

    @Override
    protected void layoutLabelInArea(double x, double y, double w, double h, @Nullable Pos pos) {
      if (!shaped.layOut(x, y, w, h, pos)) {
        super.layoutLabelInArea(x, y, w, h, pos);
      }
    }
  }

  /// The skin of a [Button].
  public static final class OfButton extends ButtonSkin {
    private final ShapedLabel shaped = new ShapedLabel(getSkinnable(), getChildren());

    public OfButton(Button control) {
      super(control);
    }

    @Override
    protected double computePrefWidth(double h, double t, double r, double b, double l) {
      return super.computePrefWidth(h, t, r, b, l) + shaped.extraWidth();
    }

    @Override
    protected double computePrefHeight(double w, double t, double r, double b, double l) {
      return shaped.isNeeded()
          ? super.computePrefHeight(-1, t, r, b, l)
              + shaped.extraHeight(w, computePrefWidth(-1, t, r, b, l))
          : super.computePrefHeight(w, t, r, b, l);
    }

    @Override
    protected void layoutLabelInArea(double x, double y, double w, double h, @Nullable Pos pos) {
      if (!shaped.layOut(x, y, w, h, pos)) {
        super.layoutLabelInArea(x, y, w, h, pos);
      }
    }
  }

  /// The skin of a [ToggleButton].
  public static final class OfToggleButton extends ToggleButtonSkin {
    private final ShapedLabel shaped = new ShapedLabel(getSkinnable(), getChildren());

    public OfToggleButton(ToggleButton control) {
      super(control);
    }

    @Override
    protected double computePrefWidth(double h, double t, double r, double b, double l) {
      return super.computePrefWidth(h, t, r, b, l) + shaped.extraWidth();
    }

    @Override
    protected double computePrefHeight(double w, double t, double r, double b, double l) {
      return shaped.isNeeded()
          ? super.computePrefHeight(-1, t, r, b, l)
              + shaped.extraHeight(w, computePrefWidth(-1, t, r, b, l))
          : super.computePrefHeight(w, t, r, b, l);
    }

    @Override
    protected void layoutLabelInArea(double x, double y, double w, double h, @Nullable Pos pos) {
      if (!shaped.layOut(x, y, w, h, pos)) {
        super.layoutLabelInArea(x, y, w, h, pos);
      }
    }
  }

  /// The skin of a [CheckBox].
  public static final class OfCheckBox extends CheckBoxSkin {
    private final ShapedLabel shaped = new ShapedLabel(getSkinnable(), getChildren());

    public OfCheckBox(CheckBox control) {
      super(control);
    }

    @Override
    protected double computePrefWidth(double h, double t, double r, double b, double l) {
      return super.computePrefWidth(h, t, r, b, l) + shaped.extraWidth();
    }

    @Override
    protected double computePrefHeight(double w, double t, double r, double b, double l) {
      return shaped.isNeeded()
          ? super.computePrefHeight(-1, t, r, b, l)
              + shaped.extraHeight(w, computePrefWidth(-1, t, r, b, l))
          : super.computePrefHeight(w, t, r, b, l);
    }

    @Override
    protected void layoutLabelInArea(double x, double y, double w, double h, @Nullable Pos pos) {
      if (!shaped.layOut(x, y, w, h, pos)) {
        super.layoutLabelInArea(x, y, w, h, pos);
      }
    }
  }

  /// The skin of a [RadioButton].
  public static final class OfRadioButton extends RadioButtonSkin {
    private final ShapedLabel shaped = new ShapedLabel(getSkinnable(), getChildren());

    public OfRadioButton(RadioButton control) {
      super(control);
    }

    @Override
    protected double computePrefWidth(double h, double t, double r, double b, double l) {
      return super.computePrefWidth(h, t, r, b, l) + shaped.extraWidth();
    }

    @Override
    protected double computePrefHeight(double w, double t, double r, double b, double l) {
      return shaped.isNeeded()
          ? super.computePrefHeight(-1, t, r, b, l)
              + shaped.extraHeight(w, computePrefWidth(-1, t, r, b, l))
          : super.computePrefHeight(w, t, r, b, l);
    }

    @Override
    protected void layoutLabelInArea(double x, double y, double w, double h, @Nullable Pos pos) {
      if (!shaped.layOut(x, y, w, h, pos)) {
        super.layoutLabelInArea(x, y, w, h, pos);
      }
    }
  }

  /// The skin of a [ListCell].
  public static final class OfListCell<T> extends ListCellSkin<T> {
    private final ShapedLabel shaped = new ShapedLabel(getSkinnable(), getChildren());

    public OfListCell(ListCell<T> control) {
      super(control);
    }

    @Override
    protected double computePrefWidth(double h, double t, double r, double b, double l) {
      return super.computePrefWidth(h, t, r, b, l) + shaped.extraWidth();
    }

    @Override
    protected double computePrefHeight(double w, double t, double r, double b, double l) {
      return shaped.isNeeded()
          ? super.computePrefHeight(-1, t, r, b, l)
              + shaped.extraHeight(w, computePrefWidth(-1, t, r, b, l))
          : super.computePrefHeight(w, t, r, b, l);
    }

    @Override
    protected void layoutLabelInArea(double x, double y, double w, double h, @Nullable Pos pos) {
      if (!shaped.layOut(x, y, w, h, pos)) {
        super.layoutLabelInArea(x, y, w, h, pos);
      }
    }
  }
}
