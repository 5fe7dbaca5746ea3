package hearsay.ui.inspector.content;

import java.util.List;

/// The layout of one column in a section.
///
/// @param ems the minimum width in ems, or 0 to share the remaining width
/// @param isFigures whether the column uses fixed-width digits
/// @param isRightAligned whether the column is right-aligned
public record SectionColumn(double ems, boolean isFigures, boolean isRightAligned) {
  /// A generous estimate of the width of a digit, in ems.
  private static final double FIGURE_EMS = 0.62;

  private static final double LETTER_EMS = 0.56;

  private static final double GAP_EMS = 0.8;

  /// The maximum column width, in ems: about half the inspector's width. Longer text is truncated.
  private static final double MAX_EMS = 13;

  /// Columns for name, increments, decrements and a note.
  public static final List<SectionColumn> VECTOR =
      List.of(figures(3.8), figures(2.4), figures(2.4), note());

  /// Columns for comparing two counter entries: name, both entries, their order and their maximum.
  public static final List<SectionColumn> MERGE =
      List.of(
          figures(2.8),
          figures(2),
          figures(2),
          text(1.8),
          figures(2),
          figures(2),
          figures(2),
          figures(2));

  /// Columns for a label and a value.
  public static final List<SectionColumn> FACTS = List.of(text(5.6), rest());

  /// Like [#FACTS], but the labels wrap.
  public static final List<SectionColumn> HALVES = List.of(rest(), rest());

  public static final List<SectionColumn> FULL_WIDTH = List.of(rest());

  /// One wrapping column in a fixed-width font.
  public static final List<SectionColumn> CODE = List.of(new SectionColumn(0, true, false));

  /// Like [#FACTS], with wider labels.
  public static final List<SectionColumn> SUMMARY = List.of(text(8.8), rest());

  /// Columns for a node's name, its value in each of two clusters, and a note.
  public static final List<SectionColumn> COMPARISON =
      List.of(figures(2.8), figures(5), figures(5), rest());

  /// Like [#COMPARISON], but the carts wrap.
  public static final List<SectionColumn> COMPARED_CARTS =
      List.of(figures(2.8), rest(), rest(), rest());

  /// Columns for a frame field's name and value.
  public static final List<SectionColumn> FIELDS =
      List.of(text(5.6), new SectionColumn(0, true, false));

  /// Columns for a label and two values, such as one for each direction of a link.
  public static final List<SectionColumn> TWO_VALUES = List.of(text(6), rest(), rest());

  /// Columns for message kind, receiver and arrival time.
  public static final List<SectionColumn> FLIGHTS = List.of(text(6.4), figures(3.6), note());

  /// Columns for hop count, node, arrival time and the message that delivered the update.
  public static final List<SectionColumn> TRACE =
      List.of(text(3.2), figures(3), figures(4), note());

  /// Columns for an update of a cart: its dot, operation and timestamp, and a note.
  public static final List<SectionColumn> UPDATES =
      List.of(figures(3), text(4), figures(5), note());

  /// Columns for a symbol, a name and a note.
  public static final List<SectionColumn> WITH_SYMBOL = List.of(text(1.3), text(3.2), rest());

  /// Returns the width in ems needed for this many characters, or 0 for a flexible column.
  public double emsFor(int characters) {
    return ems == 0
        ? 0
        : Math.clamp(characters * (isFigures ? FIGURE_EMS : LETTER_EMS) + GAP_EMS, ems, MAX_EMS);
  }

  private static SectionColumn figures(double ems) {
    return new SectionColumn(ems, true, false);
  }

  private static SectionColumn text(double ems) {
    return new SectionColumn(ems, false, false);
  }

  private static SectionColumn rest() {
    return new SectionColumn(0, false, false);
  }

  private static SectionColumn note() {
    return new SectionColumn(0, false, true);
  }
}
