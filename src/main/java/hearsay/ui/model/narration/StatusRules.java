package hearsay.ui.model.narration;

import hearsay.journal.analysis.RecentEvents;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.ClusterClaim.NoQuorum;
import hearsay.ui.model.narration.VerdictText.Shape;
import hearsay.ui.model.narration.VerdictText.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The pure function from a [Situation] to its [Status]. [#headline] and [#line] list the claims in
/// order of priority, and the first one that holds is shown.
final class StatusRules {
  /// How long a finished request stays prominent, in real time.
  static final long FADE_MILLIS = 8_000;

  private final ClusterSnapshot now;
  private final RecentEvents recent;
  private final Audience audience;
  private final Map<String, Badge> badges;
  private final DataNarrator data;
  private final Optional<ClusterClaim.Down> down;

  private StatusRules(Situation situation, Map<String, Badge> badges) {
    this.badges = badges;
    now = situation.now();
    recent = situation.recent();
    audience = situation.audience();
    data = DataNarrator.of(situation);
    down = recent.nodeChange().flatMap(StatusRules::down);
  }

  static Status apply(Situation situation) {
    var badges = badges(situation);
    if (!situation.audience().isStatusHidden()) {
      return new StatusRules(situation, badges).status();
    }
    // A question may depend on the rule, and a preset may have hidden the toolbar.
    var setup =
        DataNarrator.of(situation).setup().filter(_ -> !situation.audience().isSetupHidden());
    return new Status(
        new ClusterClaim.Withheld(), setup, List.of(), badges, List.of(), Optional.empty());
  }

  /// The snapshot has already dropped the results from before a change of the network or the level.
  private static Map<String, Badge> badges(Situation situation) {
    var now = situation.now();
    var hasAsked = situation.audience().isAsked() || situation.askedAt() <= now.position();
    var badges = new HashMap<String, Badge>();
    for (var request : now.requests().current().values()) {
      var end = situation.recent().requestEntry(request.node());
      var isBeforeQuestion =
          hasAsked && end.map(JournalEntry::position).orElse(0L) < situation.askedAt();
      var isRecent = end.filter(it -> situation.wallMillis() - it.wallMillis() < FADE_MILLIS);
      if (now.node(request.node()).filter(NodeSnapshot::isRunning).isPresent()
          && (request.isWaiting() || !isBeforeQuestion)) {
        badges.put(request.node(), new Badge(request, !request.isWaiting() && isRecent.isEmpty()));
      }
    }
    return Map.copyOf(badges);
  }

  private Status status() {
    var headline = headline();
    var line = line(headline);
    var totals = new ArrayList<>(data.totals(line));
    var counts = new ClusterClaim.Counts(now.requests().outcomes(), now.requests().pending());
    if (!counts.text().isEmpty()) {
      totals.add(counts);
    }
    return new Status(
        headline,
        Optional.of(line),
        totals,
        badges,
        data.wording().heal(),
        down.map(ClusterClaim.Down::node));
  }

  /// Only the last two claims are green, so green means that none of the others holds.
  private Claim headline() {
    var tone = data.wording().tone();
    var isSound = tone == Tone.GOOD || tone == Tone.SPREADING;
    var isPartitioned = data.wording().shape() == Shape.SLASHES && now.groups().size() > 1;
    return audience
        .harm()
        .<Claim>map(ClusterClaim.LessonHarm::new)
        .or(() -> isSound || isPartitioned ? noQuorum() : Optional.empty())
        .or(() -> when(!isSound, data.convergence()))
        .or(
            () ->
                newest(recentResults().filter(it -> it.status() != ClientRequest.Status.CONFIRMED)))
        .or(() -> when(tone == Tone.SPREADING, data.convergence()))
        .or(() -> newest(now.requests().waiting().stream()))
        .or(() -> unconfirmedLost().map(_ -> new ClusterClaim.NoPromiseBroken()))
        .or(() -> when(data.isUntouched() && audience.isFree(), data.invitation()))
        .or(() -> when(data.isUntouched(), new ClusterClaim.NoUpdates()))
        .or(data::merged)
        .orElse(data.convergence());
  }

  private Claim line(Claim headline) {
    var isHealed = now.partitionMerge() != null && now.groups().size() == 1;
    var isSpreading = data.verdict() instanceof Verdict.Spreading;
    var isPlainStart = data.isUntouched() && data.wording().tone() == Tone.GOOD;
    var merging = data.merging();
    return merging
        .filter(_ -> isHealed && !recent.isRequestNewer())
        .or(() -> request(headline))
        .or(this::unconfirmedLost)
        .or(() -> headline instanceof NoQuorum it ? topologyLimit(it) : Optional.empty())
        .or(() -> merging)
        .or(data::spread)
        .or(this::nodeChange)
        .or(() -> when(isHealed && isSpreading, new ClusterClaim.Reconnected()))
        .or(() -> headline instanceof NoQuorum it ? quorumSize(it) : Optional.empty())
        .or(() -> data.introduction().filter(_ -> isPlainStart))
        .orElseGet(data::explained);
  }

  private static Optional<Claim> when(boolean holds, Claim claim) {
    return holds ? Optional.of(claim) : Optional.empty();
  }

  private Stream<ClientRequest> recentResults() {
    return badges.values().stream()
        .filter(badge -> !badge.isFaded() && !badge.request().isWaiting())
        .map(Badge::request);
  }

  private static Optional<Claim> newest(Stream<ClientRequest> unsatisfied) {
    return unsatisfied
        .max(Comparator.comparingLong(ClientRequest::id))
        .map(ClusterClaim.Unsatisfied::new);
  }

  private Optional<Claim> noQuorum() {
    var replicas = now.replicaCount();
    return noQuorum(true, now.consistency().writeQuorum(replicas))
        .or(() -> noQuorum(false, now.consistency().readQuorum(replicas)));
  }

  private Optional<Claim> noQuorum(boolean isWrite, int required) {
    var nodes = now.withoutQuorum(required);
    var isEveryNode = !nodes.isEmpty() && nodes.size() == now.running().size();
    return when(
        !nodes.isEmpty(),
        new NoQuorum(nodes, isEveryNode, isWrite, required, now.groups().size() > 1));
  }

  private Optional<Claim> quorumSize(NoQuorum lack) {
    return Optional.of(
        new ClusterClaim.QuorumSize(lack.isWrite(), lack.required(), now.replicaCount()));
  }

  private Optional<Claim> topologyLimit(NoQuorum lack) {
    return topologyLimit(lack.nodes().getFirst(), lack.required());
  }

  private Optional<Claim> topologyLimit(String node, int required) {
    var neighbours = now.links().keySet().stream().filter(it -> it.from().equals(node)).count();
    return when(
        neighbours + 1 < required, new ClusterClaim.TooFewNeighbours(node, neighbours, required));
  }

  /// Explains the request that the headline names, or else the latest one that still has a badge. A
  /// client that is still waiting matters more than one whose write is confirmed.
  private Optional<Claim> request(Claim headline) {
    if (headline instanceof ClusterClaim.Unsatisfied(var named)) {
      return Optional.of(explain(named));
    }
    var waiting = now.requests().waiting();
    return recent
        .request()
        .map(latest -> badges.get(latest.node()))
        .map(Badge::request)
        .map(it -> isConfirmedWrite(it) && !waiting.isEmpty() ? waiting.getLast() : it)
        .map(this::explain);
  }

  private static boolean isConfirmedWrite(ClientRequest request) {
    return !request.isRead() && request.status() == ClientRequest.Status.CONFIRMED;
  }

  private Claim explain(ClientRequest request) {
    var isUnknown = request.status() == ClientRequest.Status.UNKNOWN;
    var isUnanswered =
        isUnknown || (request.isRead() && request.status() == ClientRequest.Status.FAILED);
    var isCounted = isUnknown && data.wording().tone() == Tone.GOOD && !data.isUntouched();
    return (isUnanswered
            ? topologyLimit(request.node(), request.required())
            : Optional.<Claim>empty())
        .or(() -> when(isCounted, new ClusterClaim.CountedAnyway(request)))
        .orElse(new ClusterClaim.RequestStatus(request));
  }

  private Optional<Claim> unconfirmedLost() {
    return down.flatMap(it -> data.unconfirmedLostWith(it.node()));
  }

  /// A crash is left to the headline if that says what the crash has done to the data.
  private Optional<Claim> nodeChange() {
    if (recent.nodeChange().orElse(null) instanceof JournalEvent.NodeStarted back) {
      return Optional.of(data.restarted(back));
    }
    var wording = data.wording();
    var isExplained = wording.tone() == Tone.WRONG || wording.shape() == Shape.EXCLAMATION;
    return down.filter(_ -> !isExplained).map(Claim.class::cast);
  }

  private static Optional<ClusterClaim.Down> down(JournalEvent change) {
    if (change instanceof JournalEvent.NodeCrashed(var node)) {
      return Optional.of(new ClusterClaim.Down(node, false));
    }
    return change instanceof JournalEvent.NodeFailed(var node, _)
        ? Optional.of(new ClusterClaim.Down(node, true))
        : Optional.empty();
  }
}
