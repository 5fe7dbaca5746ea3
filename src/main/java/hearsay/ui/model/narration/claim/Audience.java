package hearsay.ui.model.narration.claim;

import java.util.Optional;

/// What the status depends on besides the journal.
///
/// @param isFree whether the user may update the cluster and no lesson or story says what to do
/// @param isAsked whether a lesson question is open
/// @param isStatusHidden whether the status would give away an answer
/// @param isSetupHidden whether even the counter type would
/// @param harm the headline for a harm that the lesson names and that has occurred
public record Audience(
    boolean isFree,
    boolean isAsked,
    boolean isStatusHidden,
    boolean isSetupHidden,
    Optional<String> harm) {
  /// Someone who looks at history or at an export, outside a lesson.
  public static final Audience VIEWER = new Audience(false, false, false, false, Optional.empty());
}
