package hearsay.ui.graph.model;

import hearsay.journal.event.Link;

/// A highlighted directed link.
///
/// @param hop the hop number of the traced update, or [#SELECTED] for a selected link or message
public record LinkHighlight(Link link, int hop) {
  static final int SELECTED = -1;

  /// The `hop` value of a selected link that is cut or degraded. The highlight of such a link must
  /// not hide the fault.
  public static final int SELECTED_FAULTY = -2;
}
