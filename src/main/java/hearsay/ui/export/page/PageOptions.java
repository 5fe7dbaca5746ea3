package hearsay.ui.export.page;

import hearsay.journal.spacetime.EventLabels;
import hearsay.story.Cue;
import hearsay.ui.spacetime.layout.Labelling;
import org.jspecify.annotations.Nullable;

/// The stage and the labels that the user has chosen for a page. Null defers to the story.
///
/// @param isBlank whether the labels are empty boxes
public record PageOptions(
    Cue.@Nullable Stage stage, @Nullable EventLabels labels, boolean isBlank) {
  public static final PageOptions DEFAULT = new PageOptions(null, null, false);

  Cue.Stage stageOr(Cue.Show usual) {
    return stage == null ? usual.stage() : stage;
  }

  Labelling labelsOr(Cue.Show usual) {
    return Labelling.of(labels == null ? usual.labels() : labels, isBlank);
  }
}
