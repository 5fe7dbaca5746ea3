package hearsay.ui.shell.menu;

import hearsay.ui.control.Visibility;
import hearsay.ui.model.settings.Appearance;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Labeled;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;

/// Fits the menu row and the toolbar into the window's width without hiding a control. The font
/// shrinks a little, then some buttons show only their icons, and then the font shrinks further.
///
/// @param header the parent of both rows
/// @param changing the controls whose text changes, each with its usual texts. Such a control is as
///   wide as the longest, so that a new text moves nothing.
record ToolbarFit(
    Region header,
    Region toolbar,
    Appearance appearance,
    Map<Labeled, Supplier<Stream<String>>> changing) {
  private static final PseudoClass FOLDED = PseudoClass.getPseudoClass("folded");

  private static final double TEXT_PIXELS = 15;
  private static final double MIN_PROJECTOR_TEXT_PIXELS = 16;
  private static final double MAX_PROJECTOR_TEXT_PIXELS = 22;

  /// The share of the full font size below which icons are easier to read than words.
  private static final double FOLD_BELOW = 0.86;

  private static final int MIN_TEXT_PIXELS = 8;

  /// The toolbar's height at the full font size. It stays, so that a smaller font moves no card.
  private static final double HEIGHT_EM = 3.15;

  /// Does nothing while presenting hides the rows, because fitting is slow.
  void fit() {
    if (appearance.presenting().get() && !appearance.controlsShownProperty().get()) {
      return;
    }
    int full = (int) (basePixels() * appearance.scaleProperty().get());
    toolbar.setPrefHeight(Math.rint(full * HEIGHT_EM));
    if (!shrink(full, (int) Math.ceil(full * FOLD_BELOW), false)) {
      shrink(full, MIN_TEXT_PIXELS, true);
    }
  }

  private double basePixels() {
    double inProportion = MIN_PROJECTOR_TEXT_PIXELS * appearance.windowScaleProperty().get();
    return appearance.projectorProperty().get()
        ? Math.clamp(inProportion, MIN_PROJECTOR_TEXT_PIXELS, MAX_PROJECTOR_TEXT_PIXELS)
        : TEXT_PIXELS;
  }

  /// Applies the largest font size of a range at which all controls fit, and returns whether there
  /// is one.
  private boolean shrink(int largest, int smallest, boolean isFolded) {
    header.pseudoClassStateChanged(FOLDED, isFolded);
    int pixels = largest;
    while (pixels >= smallest) {
      header.setStyle("-fx-font-size: " + pixels + "px");
      if (header.getWidth() == 0 || !Visibility.isInOpenWindow(header)) {
        return true;
      }
      header.applyCss();
      changing.forEach((control, texts) -> reserve(control, texts.get()));
      double needed = Math.max(header.prefWidth(-1), toolbar.prefWidth(-1) + hiddenWidth(toolbar));
      double share = header.getWidth() / needed;
      if (share >= 1) {
        return true;
      }
      // The width is about proportional to the font, so the sizes in between cannot fit.
      pixels = Math.min(pixels - 1, Math.max(smallest, (int) Math.ceil(pixels * share)));
    }
    return false;
  }

  /// Hidden controls count, or the others would grow and move when a lesson hides some.
  private static double hiddenWidth(Node node) {
    if (!(node instanceof HBox row)) {
      return 0;
    }
    return row.getChildren().stream()
        .mapToDouble(it ->
            it.isManaged()
                ? hiddenWidth(it)
                : row.snapSizeX(Math.max(it.minWidth(-1), it.prefWidth(-1)))
                    + row.snapSpaceX(row.getSpacing()))
        .sum();
  }

  private static void reserve(Labeled control, Stream<String> texts) {
    double longest = texts.mapToDouble(text -> width(text, control)).max().orElse(0);
    double missing = Math.max(0, longest - width(control.getText(), control));
    control.setMinWidth(control.snapSizeX(control.prefWidth(-1)) + missing);
  }

  private static double width(String text, Labeled control) {
    if (control.getContentDisplay() == ContentDisplay.GRAPHIC_ONLY) {
      return 0;
    }
    var drawn = new Text(text);
    drawn.setFont(control.getFont());
    return control.snapSizeX(drawn.getLayoutBounds().getWidth());
  }
}
