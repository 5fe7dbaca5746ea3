package hearsay.ui.model.narration.claim;

import hearsay.story.Cue;
import hearsay.ui.model.presentation.Concealed;
import java.util.Optional;
import java.util.Set;

/// What the status depends on besides the journal.
///
/// @param isFree whether the user may update the cluster and no lesson or story says what to do
/// @param concealed what would give away an answer
/// @param harm the headline for a harm that the lesson names and that has occurred
/// @param hasTcpServers whether the cluster that the window runs has a TCP server for each node
/// @param isInside whether the stage is *Inside*
public record Audience(
    boolean isFree,
    Set<Concealed> concealed,
    Optional<String> harm,
    boolean hasTcpServers,
    boolean isInside) {
  /// Someone who looks at history or at an export, outside a lesson.
  public static final Audience VIEWER = new Audience(false, Set.of(), Optional.empty());

  public Audience {
    concealed = Set.copyOf(concealed);
  }

  public Audience(
      boolean isFree, Set<Concealed> concealed, Optional<String> harm, boolean hasTcpServers) {
    this(isFree, concealed, harm, hasTcpServers, false);
  }

  /// An audience that has no TCP servers before it.
  public Audience(boolean isFree, Set<Concealed> concealed, Optional<String> harm) {
    this(isFree, concealed, harm, false);
  }

  /// Returns this audience before a stage.
  public Audience at(Cue.Stage stage) {
    return new Audience(isFree, concealed, harm, hasTcpServers, stage == Cue.Stage.INSIDE);
  }

  /// Whether a lesson question is open.
  public boolean isAsked() {
    return hides(Concealed.RESULTS);
  }

  public boolean hides(Concealed part) {
    return concealed.contains(part);
  }
}
