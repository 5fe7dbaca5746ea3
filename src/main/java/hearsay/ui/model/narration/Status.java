package hearsay.ui.model.narration;

import hearsay.journal.event.Link;
import hearsay.ui.model.narration.VerdictText.Shape;
import hearsay.ui.model.narration.VerdictText.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// What the status bar and the request badges say at one moment. [StatusRules] derives it.
///
/// @param badges the request to show at each node, by node name
/// @param heal the undirected links to heal in order to reconnect the cluster
/// @param restart the node that has just gone down
public record Status(
    Claim headline,
    Optional<Claim> line,
    List<Claim> totals,
    Map<String, Badge> badges,
    List<Link> heal,
    Optional<String> restart) {
  static final Status NONE =
      new Status(
          new ClusterClaim.NoUpdates(),
          Optional.empty(),
          List.of(),
          Map.of(),
          List.of(),
          Optional.empty());

  /// Returns the headline and the line in the current language, with the headline's icon and tone.
  public VerdictText text() {
    return switch (headline) {
      case Convergence it -> text(it.wording().shape(), it.wording().tone());
      case CartClaim.Standing it -> text(it.wording().shape(), it.wording().tone());
      case CustomClaim.Defect it -> text(it.shape(), Tone.WRONG);
      case CounterClaim.Merged _ -> text(Shape.CHECK, Tone.GOOD);
      case ClusterClaim.LessonHarm _ -> text(Shape.EXCLAMATION, Tone.WRONG);
      case ClusterClaim.NoQuorum it ->
          text(it.isPartitioned() ? Shape.SLASHES : Shape.EXCLAMATION, Tone.APART);
      case ClusterClaim.Unsatisfied(var request) ->
          request.isWaiting()
              ? text(Shape.PIE, Tone.SPREADING)
              : text(Shape.EXCLAMATION, Tone.APART);
      case ClusterClaim.NoPromiseBroken _ -> text(Shape.EQUAL, Tone.NEUTRAL);
      case CounterClaim.Invitation _, CartClaim.Invitation _ -> text(Shape.PLUS, Tone.NEUTRAL);
      case ClusterClaim _, CounterClaim _, CartClaim _, CustomClaim _ ->
          text(Shape.NOTHING, Tone.NEUTRAL);
    };
  }

  private VerdictText text(Shape shape, Tone tone) {
    return new VerdictText(shape, tone, headline.text(), line.map(Claim::text).orElse(""), heal);
  }

  /// Whether the line spells out a merge.
  public boolean showsMerge() {
    return line.filter(
            it ->
                it instanceof CounterClaim.Arrival
                    || it instanceof CounterClaim.Maxima
                    || it instanceof CartClaim.Merge
                    || it instanceof CartClaim.Outcome
                    || it instanceof CustomClaim.Merge)
        .isPresent();
  }

  /// What speech says of this status; empty while it is changing too fast to follow. The reasons
  /// for a cart or a defect are included, since no event states them.
  String announcement() {
    var text = text();
    var reason =
        line.filter(it -> it instanceof CartClaim.Outcome || it instanceof CustomClaim.Evidence);
    return text.tone() == Tone.SPREADING
        ? ""
        : text.text() + reason.map(it -> ". " + it.text()).orElse("");
  }

  public String totalsText() {
    return totals.stream().map(Claim::text).collect(Collectors.joining(" · "));
  }
}
