package hearsay.ui.model.format;

import org.jspecify.annotations.Nullable;

/// A reference to a point in a recording.
///
/// @param at the point in time; null for the recording's default position
/// @param selection the selection in the format of [hearsay.ui.model.MomentLinks]; may be empty
/// @param note text for a bookmark; may be empty
public record Moment(@Nullable PointInTime at, String selection, String note) {
  public static final Moment ANY = new Moment(null, "", "");
}
