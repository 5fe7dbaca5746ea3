package hearsay.journal.description;

/// The level of detail at which a cluster's entries are drawn.
public enum EntryStyle {
  /// Each entry is a labelled cell.
  ROW,
  /// Each entry is a segment of a stacked bar, sized by its number of updates.
  BAR,
  /// Entries are not drawn.
  DOT
}
