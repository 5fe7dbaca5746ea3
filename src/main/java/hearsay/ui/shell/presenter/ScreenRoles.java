package hearsay.ui.shell.presenter;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Rectangle2D;

/// Which screen the audience sees, and which is left for the presenter.
///
/// @param screens their bounds, the primary screen first; mirrored screens count as one
/// @param audienceIndex an index in `screens`, or 0 if there are none
record ScreenRoles(List<Rectangle2D> screens, int audienceIndex) {
  /// Takes the primary screen for the presenter's.
  static ScreenRoles of(List<Rectangle2D> connected) {
    var screens = new ArrayList<Rectangle2D>();
    for (var screen : connected) {
      if (screens.stream().noneMatch(it -> holdsCentre(it, screen) || holdsCentre(screen, it))) {
        screens.add(screen);
      }
    }
    return new ScreenRoles(List.copyOf(screens), screens.size() > 1 ? 1 : 0);
  }

  /// Returns the roles after a screen was connected, disconnected or changed. Screens are
  /// recognised by their size, because connecting one may move the others.
  ///
  /// The primary screen never counts as the new one: a laptop that has mirrored a projector had the
  /// projector's size, and only seems new when the desktop is extended.
  ScreenRoles changedTo(List<Rectangle2D> connected) {
    var usual = of(connected);
    var now = usual.screens;
    if (screens.isEmpty()) {
      return usual;
    } else if (now.size() > screens.size()) {
      var added = new ArrayList<>(now.subList(1, now.size()));
      screens.stream()
          .skip(1)
          .forEach(old -> withSizeOf(old, added).stream().limit(1).forEach(added::remove));
      return new ScreenRoles(now, now.indexOf(added.getLast()));
    }
    var same = withSizeOf(screens.get(audienceIndex), now);
    if (same.size() == 1 && now.stream().allMatch(it -> withSizeOf(it, screens).size() == 1)) {
      return new ScreenRoles(now, now.indexOf(same.getFirst()));
    }
    return now.size() == screens.size() ? new ScreenRoles(now, audienceIndex) : usual;
  }

  private static List<Rectangle2D> withSizeOf(Rectangle2D screen, List<Rectangle2D> all) {
    return all.stream()
        .filter(it -> it.getWidth() == screen.getWidth() && it.getHeight() == screen.getHeight())
        .toList();
  }

  /// Gives the audience the next screen.
  ScreenRoles swapped() {
    return hasTwo() ? new ScreenRoles(screens, (audienceIndex + 1) % screens.size()) : this;
  }

  /// Whether the presenter has a screen that the audience does not see.
  boolean hasTwo() {
    return screens.size() > 1;
  }

  Optional<Rectangle2D> audience() {
    return screens.stream().skip(audienceIndex).findFirst();
  }

  /// Whether a window is on a connected screen, and wholly out of the audience's sight.
  boolean isPrivate(Rectangle2D window) {
    return isOnScreen(window) && !screens.get(audienceIndex).intersects(withoutBorder(window));
  }

  /// Returns the screens that show more of a window than its border.
  List<Rectangle2D> under(Rectangle2D window) {
    return screens.stream().filter(withoutBorder(window)::intersects).toList();
  }

  /// Returns a window's bounds if they are private, and otherwise a place on the presenter's
  /// screen.
  Rectangle2D forPresenter(Rectangle2D last) {
    return (hasTwo() ? !isPrivate(last) : !isOnScreen(last)) ? centred(last) : last;
  }

  /// Puts a window in the middle of the presenter's screen.
  Rectangle2D centred(Rectangle2D window) {
    if (screens.isEmpty()) {
      return window;
    }
    return centredOn(screens.get(hasTwo() && audienceIndex == 0 ? 1 : 0), window);
  }

  static Rectangle2D centredOn(Rectangle2D screen, Rectangle2D window) {
    double width = Math.min(window.getWidth(), screen.getWidth());
    double height = Math.min(window.getHeight(), screen.getHeight());
    return new Rectangle2D(
        screen.getMinX() + Math.floor((screen.getWidth() - width) / 2),
        screen.getMinY() + Math.floor((screen.getHeight() - height) / 2),
        width,
        height);
  }

  private boolean isOnScreen(Rectangle2D window) {
    return screens.stream().anyMatch(it -> holdsCentre(it, window));
  }

  static boolean holdsCentre(Rectangle2D screen, Rectangle2D window) {
    return screen.contains(
        window.getMinX() + window.getWidth() / 2, window.getMinY() + window.getHeight() / 2);
  }

  /// On Windows, the border of a maximised window extends beyond its screen.
  private static Rectangle2D withoutBorder(Rectangle2D window) {
    int border = 12;
    return new Rectangle2D(
        window.getMinX() + border,
        window.getMinY() + border,
        Math.max(0, window.getWidth() - 2 * border),
        Math.max(0, window.getHeight() - 2 * border));
  }
}
