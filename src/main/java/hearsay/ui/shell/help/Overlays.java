package hearsay.ui.shell.help;

import hearsay.ui.model.settings.Appearance;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.event.Event;
import javafx.geometry.Point2D;

/// The visibility of overlays such as the help sheet and the Partition menu. Overlays are part of
/// the window's scene, so they appear on a projector and in screenshots.
public final class Overlays {
  private final BooleanProperty blank = new SimpleBooleanProperty();
  private final BooleanProperty dropHovered = new SimpleBooleanProperty();
  private final BooleanProperty helpShown = new SimpleBooleanProperty();
  private final BooleanProperty partitionShown = new SimpleBooleanProperty();
  private final ObjectProperty<Point2D> partitionCorner = new SimpleObjectProperty<>(Point2D.ZERO);
  private final KeyRebinder keyRebinder;

  public Overlays(Appearance appearance) {
    keyRebinder = new KeyRebinder(appearance);
    helpShown.addListener(changed -> keyRebinder.cancel());
  }

  public KeyRebinder keyRebinder() {
    return keyRebinder;
  }

  /// Whether the presenter has blanked the screen.
  public BooleanProperty blankProperty() {
    return blank;
  }

  /// Ends screen blanking, and returns whether the screen was blank.
  public boolean unblank() {
    var wasBlank = blank.get();
    blank.set(false);
    return wasBlank;
  }

  /// Whether a supported file is being dragged over the window.
  public BooleanProperty dropHoveredProperty() {
    return dropHovered;
  }

  public BooleanProperty helpShownProperty() {
    return helpShown;
  }

  public BooleanProperty partitionShownProperty() {
    return partitionShown;
  }

  /// Upper left corner of the partition menu in the scene.
  public ObjectProperty<Point2D> partitionCornerProperty() {
    return partitionCorner;
  }

  public void toggleHelp() {
    helpShown.set(!helpShown.get());
  }

  public void togglePartition(Point2D corner) {
    partitionCorner.set(corner);
    partitionShown.set(!partitionShown.get());
  }

  /// Closes the topmost overlay and returns whether one was open.
  public boolean closeTopmost() {
    var wasShown = helpShown.get() || partitionShown.get();
    if (helpShown.get()) {
      helpShown.set(false);
    } else {
      partitionShown.set(false);
    }
    return wasShown;
  }

  /// Closes the Partition menu on a click outside it and consumes that click.
  public void onPressOutside(Event press) {
    if (partitionShownProperty().get()) {
      partitionShownProperty().set(false);
      press.consume();
    }
  }
}
