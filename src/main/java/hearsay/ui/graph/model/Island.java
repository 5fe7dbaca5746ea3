package hearsay.ui.graph.model;

import hearsay.ui.graph.geometry.Box;
import java.util.Set;

/// The grey area on which the cards of one side of a partition stand.
///
/// @param side the side's index
/// @param cards the side's nodes, and any that belong to no side but stand here, such as a crashed
///   one
/// @param em the font size of the notes in the heading, from which its other sizes are derived
/// @param notes the number of lines for which the heading has room under the side's name
/// @param opacity from 0 to 1; below 1 while the island comes or goes
public record Island(int side, Set<String> cards, Box frame, double em, int notes, double opacity) {
  /// With more sides, islands would be too narrow, so the cards stay where they are.
  public static final int MAX_SIDES = 4;

  /// Without islands, a side's name stands above its cards. This is its largest height, in pixels.
  public static final double NAME_TAB = 32;

  /// The heights of the name with the padding above it, and of a note, in em.
  public static final double TITLE_EMS = 2.3;

  public static final double NOTE_EMS = 1.3;

  public Island {
    cards = Set.copyOf(cards);
  }

  /// The part below the heading.
  public Box body() {
    var heading = Math.min(frame.height() / 2, (TITLE_EMS + notes * NOTE_EMS) * em);
    return new Box(frame.x(), frame.y() + heading, frame.width(), frame.height() - heading);
  }

  /// The part above the [#body].
  public Box heading() {
    return new Box(frame.x(), frame.y(), frame.width(), body().y() - frame.y());
  }

  public Island in(Box other, double otherOpacity) {
    return new Island(side, cards, other, em, notes, otherOpacity);
  }

  /// The space between this island and the next, which is to its right or below it. It is empty
  /// while they slide over each other.
  public Box gapTo(Island next) {
    var other = next.frame;
    return Math.abs(other.center().x() - frame.center().x())
            >= Math.abs(other.center().y() - frame.center().y())
        ? new Box(frame.right(), frame.y(), Math.max(0, other.x() - frame.right()), frame.height())
        : new Box(
            frame.x(), frame.bottom(), frame.width(), Math.max(0, other.y() - frame.bottom()));
  }
}
