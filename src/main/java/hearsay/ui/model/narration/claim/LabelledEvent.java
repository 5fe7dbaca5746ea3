package hearsay.ui.model.narration.claim;

import hearsay.base.text.ProcessNames;

/// The diagram's latest event, as the bar describes it.
///
/// @param position the journal position of the event's last entry, or -1 before the first event
/// @param unchanged the headline once a fault has followed the event
/// @param rule the general reason, for "Why?"; may be empty
/// @param isRoutine whether such events never cease, so that speech must leave them out
public record LabelledEvent(
    long position,
    Words headline,
    Words working,
    Words unchanged,
    String rule,
    Role role,
    boolean isRoutine) {

  /// How the labels relate to what the bar usually says of the data.
  public enum Role {
    /// Clocks, or boxes for them. Only faults and errors are reported besides.
    REPLACES_DATA,
    /// Empty boxes, which any statement about the data might fill.
    HIDES_DATA,
    /// Version vectors. They are part of the data, so the `working` joins the usual line.
    ADDS_TO_DATA
  }

  public boolean hidesData() {
    return role == Role.HIDES_DATA;
  }

  public boolean addsToData() {
    return role == Role.ADDS_TO_DATA;
  }

  /// A statement that already has the diagram's names for the nodes.
  public record Words(String words) implements Claim {
    @Override
    public String text() {
      return ProcessNames.verbatim(words);
    }
  }
}
