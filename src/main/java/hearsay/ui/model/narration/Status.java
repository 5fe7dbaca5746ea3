package hearsay.ui.model.narration;

import hearsay.base.text.ProcessNames;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.event.Link;
import hearsay.ui.model.narration.cart.CartClaim;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClaimKind;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.ExplainedClaim;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.LabelledEvent;
import hearsay.ui.model.narration.claim.NewcomerClaim;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.narration.counter.CounterClaim;
import hearsay.ui.model.narration.custom.CustomClaim;
import hearsay.ui.model.narration.inside.InsideClaim;
import hearsay.ui.model.narration.manual.ManualClaim;
import hearsay.ui.model.narration.rounds.RoundClaim;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the status bar and the request badges say at one moment. [StatusRules] derives it.
///
/// @param lineTopic the rank of the line, against the controls that may borrow it
/// @param badges the request to show at each node, by node name
/// @param heal the undirected links to heal in order to reconnect the cluster
/// @param restart the node that has just gone down
/// @param names replace the IDs in every text, so a claim speaks of n1 and n2
/// @param event the diagram's event, if the status describes that in place of the data
/// @param upToDate the share of the running nodes that are up to date, from 0 to 1; 0 unless the
///   headline's kind [shows it][Kind#showsProgress]
public record Status(
    Claim headline,
    Optional<Claim> line,
    ClaimKind lineTopic,
    List<Claim> totals,
    Map<String, Badge> badges,
    List<Link> heal,
    Optional<String> restart,
    ProcessNames names,
    Optional<LabelledEvent> event,
    double upToDate) {
  public static final String TOTALS_SEPARATOR = " · ";

  static final Status NONE =
      of(new ClusterClaim.NoUpdates(), Optional.empty(), Map.of(), ProcessNames.NONE);

  /// Returns a status without totals, and without an offer to heal or restart.
  static Status of(
      Claim headline, Optional<Claim> line, Map<String, Badge> badges, ProcessNames names) {
    return new Status(
        headline,
        line,
        ClaimKind.DETAILS,
        List.of(),
        badges,
        List.of(),
        Optional.empty(),
        names,
        Optional.empty(),
        0);
  }

  /// Whether a question withholds the verdict, and so also its explanation.
  boolean isWithheld() {
    return headline instanceof ClusterClaim.Withheld || headline instanceof StepAccount;
  }

  /// Returns the headline and the line in the current language, with the headline's kind.
  public VerdictText text() {
    return new VerdictText(headline.kind(), say(headline), line.map(this::say).orElse(""), heal);
  }

  /// Returns this status with another headline and its line. Only the badges stay.
  public Status replacedBy(ExplainedClaim claim) {
    return of(claim, Optional.of(claim.line()), badges, names);
  }

  private String say(Claim claim) {
    return names.in(claim::text);
  }

  /// Returns the gossip that the line recommends for nodes that are left behind.
  Optional<GossipMode> remedy() {
    return line.orElse(null) instanceof RoundClaim.LeftBehind it
        ? Optional.of(it.remedy())
        : Optional.empty();
  }

  /// Whether the status says that newcomers wait for the stopped discovery server.
  boolean needsDiscovery() {
    return Stream.concat(Stream.of(headline), line.stream())
        .anyMatch(claim ->
            claim instanceof NewcomerClaim.Alone it
                && it.obstacle() == NewcomerClaim.Obstacle.SERVER_STOPPED);
  }

  /// Whether the line spells out a merge.
  public boolean showsMerge() {
    return line.filter(it ->
            it instanceof CounterClaim.Arrival
                || it instanceof CounterClaim.Maxima
                || it instanceof CartClaim.Merge
                || it instanceof CartClaim.Outcome
                || it instanceof CustomClaim.Merge)
        .isPresent();
  }

  /// What speech says of this status; empty while it is changing too fast to follow. The reasons
  /// for a cart, a defect, a manual step or the end of rounds are included, since no event states
  /// them.
  String announcement() {
    var text = text();
    if (event.isPresent()) {
      var isHeadline = headline instanceof LabelledEvent.Words;
      return !event.get().isRoutine()
          ? text.text() + ". " + text.detail()
          : isHeadline ? "" : text.text();
    }
    if (lineTopic == ClaimKind.INSIDE_DETAILS && headline instanceof InsideClaim it) {
      return it.isRoutine() ? "" : text.text() + ". " + text.detail();
    }
    var isStep = line.filter(ManualClaim.class::isInstance).isPresent();
    var reason =
        line.filter(it ->
            isStep
                || headline instanceof ExplainedClaim
                || it instanceof RoundClaim.Outcome
                || it instanceof CartClaim.Outcome
                || it instanceof CustomClaim.Evidence);
    return headline.kind() == Kind.IN_PROGRESS && !isStep
        ? ""
        : text.text() + reason.map(it -> ". " + say(it)).orElse("");
  }

  public String totalsText() {
    return totals.stream().map(this::say).collect(Collectors.joining(TOTALS_SEPARATOR));
  }
}
