package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.cart.CartClaim;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.LinkClaim;
import hearsay.ui.model.narration.claim.VerdictText.Tone;
import hearsay.ui.model.narration.counter.Convergence;
import hearsay.ui.model.narration.counter.CounterClaim;
import hearsay.ui.model.narration.custom.CustomClaim;
import hearsay.ui.model.narration.manual.ManualClaim;
import hearsay.ui.model.narration.operations.OperationClaim;
import hearsay.ui.model.narration.rounds.RoundClaim;
import java.math.BigInteger;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks the claims about a PN-counter cluster against the snapshot and its own record of the
/// journal.
final class ClaimChecker {
  private static final Pattern NODE = Pattern.compile("\\bn\\d+");

  private final Map<Long, JournalEntry> requests = new HashMap<>();
  private Consistency level = Consistency.EVENTUAL;
  private long levelChangedAt = -1;
  private long networkChangedAt = -1;
  private long updatedAt = -1;
  private long stepBeganAt = -1;
  private long changeBeganAt = -1;

  static Stream<Claim> claims(Status status) {
    return Stream.concat(
        Stream.concat(Stream.of(status.headline()), status.line().stream()),
        status.totals().stream());
  }

  /// A claim lists every node that its text names. A narration lists no others.
  static void checkNodes(Claim claim) {
    var named = NODE.matcher(claim.text()).results().map(MatchResult::group).toList();
    assertThat(claim.nodes()).as(claim.text()).containsAll(named);
    if (claim instanceof ClusterClaim.Narrated) {
      assertThat(claim.nodes()).as(claim.text()).isSubsetOf(named);
    }
  }

  void accept(JournalEntry entry) {
    switch (entry.event()) {
      case JournalEvent.RequestEvent event -> requests.put(event.request().id(), entry);
      case JournalEvent.Stepped(var step, long begin) -> {
        stepBeganAt = begin;
        changeBeganAt = step instanceof Step.Read ? changeBeganAt : begin;
      }
      case JournalEvent.OperationsApplied _ -> updatedAt = entry.position();
      case JournalEvent.ConsistencyChanged(var changed) when !changed.equals(level) -> {
        level = changed;
        levelChangedAt = entry.position();
      }
      case JournalEvent.LinkFaultsChanged _,
          JournalEvent.TopologyChanged _,
          JournalEvent.NodeCrashed _,
          JournalEvent.NodeFailed _ ->
          networkChangedAt = entry.position();
      default -> {}
    }
  }

  void check(Status status, ClusterSnapshot now) {
    HeadlineTest.assertFits(status);
    status.badges().forEach((node, badge) -> check(node, badge, now));
    claims(status)
        .forEach(claim -> {
          checkNodes(claim);
          switch (claim) {
            case ClusterClaim it -> check(it, status, now);
            case CounterClaim it -> check(it, status, now);
            case LinkClaim it -> check(it, now);
            case RoundClaim _ -> assertThat(now.rounds().isOn()).isTrue();
            case ManualClaim it -> throw new AssertionError("not manual: " + it);
            case CartClaim it -> throw new AssertionError("not a cart: " + it);
            case OperationClaim it -> throw new AssertionError("sends states: " + it);
            case CustomClaim it -> throw new AssertionError("not a custom rule: " + it);
            default -> throw new AssertionError("unknown: " + claim);
          }
        });
    if (status.text().tone() == Tone.GOOD) {
      checkGreen(status, now);
    }
  }

  private void check(String node, Badge badge, ClusterSnapshot now) {
    var last = requests.get(badge.request().id());
    assertThat(badge.request()).isEqualTo(request(last));
    assertThat(badge.request().node()).isEqualTo(node);
    assertThat(now.running()).map(NodeSnapshot::name).contains(node);
    var isFinished = !badge.request().isWaiting();
    if (stepBeganAt >= 0 || !isFinished) {
      long endsAt = badge.request().isRead() ? changeBeganAt : stepBeganAt;
      assertThat(badge.isFaded()).isEqualTo(isFinished && endsAt > last.position());
    }
    if (isFinished) {
      assertThat(last.position()).isGreaterThan(Math.max(networkChangedAt, levelChangedAt));
    }
  }

  private static void check(LinkClaim claim, ClusterSnapshot now) {
    assertThat(claim.change().links())
        .map(link -> now.link(link).orElseThrow())
        .allMatch(link ->
            switch (claim.change().effect()) {
              case CLOSED -> link.faults().isSevered() && link.openSockets() == 0;
              case OPENED -> !link.faults().isSevered() && link.openSockets() > 0;
              case ADDED_CUT -> link.faults().isSevered();
            });
  }

  private void checkGreen(Status status, ClusterSnapshot now) {
    assertThat(states(now)).hasSize(1);
    assertThat(now.groups()).hasSize(1);
    assertThat(states(now).getFirst().covers(confirmed(now))).as("has every promise").isTrue();
    var n = now.replicaCount();
    assertThat(below(Math.max(level.writeQuorum(n), level.readQuorum(n)), now)).isEmpty();
    assertThat(now.requests().waiting())
        .noneMatch(request -> now.node(request.node()).orElseThrow().isRunning());
    assertThat(status.badges().values())
        .allMatch(it -> it.isFaded() || it.request().status() == ClientRequest.Status.CONFIRMED);
  }

  private void check(ClusterClaim claim, Status status, ClusterSnapshot now) {
    var n = now.replicaCount();
    switch (claim) {
      case ClusterClaim.Withheld _, ClusterClaim.LessonHarm _ ->
          throw new AssertionError("no lesson is playing");
      case ClusterClaim.NoUpdates() -> assertThat(updatedAt).isNegative();
      case ClusterClaim.NoQuorum(var nodes, var isAll, var isWrite, var required, var isSplit) -> {
        assertThat(required).isEqualTo(isWrite ? level.writeQuorum(n) : level.readQuorum(n));
        assertThat(nodes).isNotEmpty().isEqualTo(below(required, now));
        assertThat(isAll).isEqualTo(nodes.size() == now.running().size());
        assertThat(isSplit).isEqualTo(now.groups().size() > 1);
      }
      case ClusterClaim.QuorumSize(var isWrite, var required, var replicas) ->
          assertThat(List.of(required, replicas))
              .containsExactly(isWrite ? level.writeQuorum(n) : level.readQuorum(n), n);
      case ClusterClaim.TooFewNeighbours(var node, var neighbours, var required) -> {
        assertThat(now.links().keySet())
            .filteredOn(it -> it.to().equals(node))
            .hasSize((int) neighbours);
        assertThat(neighbours + 1).isLessThan(required);
      }
      case ClusterClaim.Unsatisfied(var request) -> {
        assertThat(request).isEqualTo(request(requests.get(request.id())));
        if (!request.isWaiting()) {
          assertThat(status.badges().get(request.node()))
              .returns(request, Badge::request)
              .returns(false, Badge::isFaded);
        }
        assertThat(request.status()).isNotEqualTo(ClientRequest.Status.CONFIRMED);
      }
      case ClusterClaim.RequestStatus(var request) -> {
        assertThat(request).isEqualTo(request(requests.get(request.id())));
        if (!request.isWaiting()) {
          assertThat(status.badges().get(request.node()).request()).isEqualTo(request);
        }
      }
      case ClusterClaim.CountedAnyway(var request) -> {
        assertThat(status.badges().get(request.node()).request()).isEqualTo(request);
        assertThat(states(now)).hasSize(1);
        assertThat(PnOperations.lost(now))
            .doesNotContainKey(now.node(request.node()).orElseThrow().actor());
      }
      case ClusterClaim.NoPromiseBroken() -> assertThat(kept(now).covers(confirmed(now))).isTrue();
      case ClusterClaim.Down(var nodes, _) ->
          assertThat(now.down()).map(NodeSnapshot::name).containsAll(nodes);
      case ClusterClaim.Narrated(var updates, _) -> {
        // A message that has been delivered may have crossed a link that has since been cut.
        if (updates.stream().anyMatch(update -> update.receipts().size() > 1)) {
          assertThat(updatedAt).isGreaterThan(networkChangedAt);
        }
      }
      case ClusterClaim.Restarted(var node, _) ->
          assertThat(now.running()).map(NodeSnapshot::name).contains(node);
      case ClusterClaim.Reconnected() -> assertThat(now.groups()).hasSize(1);
      case ClusterClaim.Counts(var ended, var waiting) ->
          assertThat(
                  List.of(
                      ended.confirmed(),
                      ended.unknown(),
                      ended.staleReads(),
                      ended.failedReads(),
                      waiting))
              .containsExactly(
                  count(false, ClientRequest.Status.CONFIRMED),
                  count(false, ClientRequest.Status.UNKNOWN),
                  count(true, ClientRequest.Status.STALE),
                  count(true, ClientRequest.Status.FAILED),
                  count(false, ClientRequest.Status.WAITING));
    }
  }

  private void check(CounterClaim claim, Status status, ClusterSnapshot now) {
    switch (claim) {
      case CounterClaim.Invitation _, CounterClaim.Setup _, CounterClaim.Tied _ ->
          throw new AssertionError("a viewer of a correct PN-counter is not told this");
      case CounterClaim.Replicated _, CounterClaim.TcpServers _ ->
          assertThat(updatedAt).isNegative();
      case Convergence it -> check(it.verdict(), now);
      case CounterClaim.Explained(var it) -> check(it.verdict(), now);
      case CounterClaim.Total(var increments, var decrements, var lost, _) -> {
        var updates = now.operations();
        var excused = lost.isEmpty() ? PnOperations.sum(PnOperations.lost(now)) : Tally.ZERO;
        assertThat(updates.increments().subtract(increments)).isEqualTo(excused.increments());
        assertThat(updates.decrements().subtract(decrements)).isEqualTo(excused.decrements());
      }
      case CounterClaim.UnconfirmedLost(var updates) -> {
        assertThat(updates).isEqualTo(PnOperations.byNode(PnOperations.lost(now)));
        assertThat(kept(now).covers(confirmed(now))).isTrue();
        assertThat(status.text().tone()).isNotIn(Tone.GOOD, Tone.WRONG);
      }
      case CounterClaim.Merged(var value, _) -> checkAgreed(value, now);
      case CounterClaim.Maxima(var terms) -> terms.forEach(term -> check(term, now));
      case CounterClaim.Arrival(var delivery, _) ->
          assertThat(now.node(delivery.link().to()).orElseThrow().state())
              .isEqualTo(delivery.after());
    }
  }

  private static void check(Verdict verdict, ClusterSnapshot now) {
    switch (verdict) {
      case Verdict.Converged(_, var value) -> checkAgreed(value, now);
      case Verdict.Partitioned _ -> assertThat(now.groups()).hasSizeGreaterThan(1);
      case Verdict.Spreading _ ->
          assertThat(states(now).size() > 1 || !now.flights().isEmpty()).isTrue();
      case Verdict.LostWithCrash _ ->
          assertThat(kept(now).covers(confirmed(now))).as("keeps every promise").isFalse();
      case Verdict.NoneRunning _ -> assertThat(now.running()).isEmpty();
      default ->
          assertThat(verdict)
              .isNotInstanceOf(Verdict.NotChecked.class)
              .hasSameClassAs(Verdict.of(now));
    }
  }

  private static void check(MergeTable.Column term, ClusterSnapshot now) {
    assertThat(term.differs()).isTrue();
    assertThat(now.isAgreed()).isTrue();
    assertThat(Collections.max(term.counts()))
        .isLessThanOrEqualTo(now.running().getFirst().state().version());
  }

  private long count(boolean isRead, ClientRequest.Status status) {
    return requests.values().stream()
        .map(ClaimChecker::request)
        .filter(request -> request.isRead() == isRead && request.status() == status)
        .count();
  }

  private static void checkAgreed(BigInteger value, ClusterSnapshot now) {
    assertThat(states(now)).map(PnCounter::value).containsExactly(value);
  }

  private static ClientRequest request(JournalEntry entry) {
    return ((JournalEvent.RequestEvent) entry.event()).request();
  }

  private static List<PnCounter> states(ClusterSnapshot now) {
    return now.running().stream().map(node -> node.state().history()).distinct().toList();
  }

  private static PnCounter confirmed(ClusterSnapshot now) {
    return now.confirmedState().history();
  }

  private static PnCounter kept(ClusterSnapshot now) {
    return PnOperations.stored(now).merge(PnOperations.inFlight(now));
  }

  private static List<String> below(int quorum, ClusterSnapshot now) {
    return now.running().stream()
        .map(NodeSnapshot::name)
        .filter(now.withoutQuorum(quorum)::contains)
        .toList();
  }
}
