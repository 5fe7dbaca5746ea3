package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.protocol.Message;
import hearsay.engine.rule.TestRules;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.Mentions;
import hearsay.ui.model.narration.claim.RuleValue;
import hearsay.ui.model.narration.inside.InsideClaim;
import hearsay.ui.model.narration.manual.ManualClaim;
import hearsay.ui.model.narration.operations.OperationClaim;
import hearsay.ui.model.narration.spread.CostText;
import hearsay.ui.model.pulse.ShownMoment;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Makes random manual moves on real nodes, and checks the message bar and "Why?" against a model
/// of those moves.
@Tag("long")
class ManualStatusPropertyTest {
  private static final int RUNS = Integer.getInteger("schedules", 8);
  private static final int MOVES = 40;
  private static final int SEEK_EVERY = 7;
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final String AUTOMATIC_TALK =
      "(?i)spreading|telling|passing|catch up|will merge|still merging|to"
          + " converge|\\bago\\b|\\bhops?\\b";

  private final Set<Class<?>> seen = new HashSet<>();

  @Test
  void everyClaimHoldsAndIsTheSameWhenRewound() throws IOException {
    checkSeeds(1);
  }

  @Test
  @Sweep.WholeOnly
  void everyKindOfClaimHoldsInManyRuns() throws IOException {
    checkSeeds(RUNS);

    assertThat(seen)
        .contains(ManualClaim.Redundant.class.getPermittedSubclasses())
        .contains(ManualClaim.Anomaly.class.getPermittedSubclasses())
        .contains(InsideClaim.Messages.class, InsideClaim.Lost.class, InsideClaim.Takes.class)
        .contains(ManualClaim.NotHigher.class, ManualClaim.Unconverged.class)
        .contains(
            OperationClaim.Holds.class,
            OperationClaim.Released.class,
            OperationClaim.Discarded.class,
            OperationClaim.Repeated.class,
            OperationClaim.Premature.class);
  }

  private void checkSeeds(int runsEach) throws IOException {
    var base = new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1).withManual(true);
    var all =
        Stream.concat(
                Rule.BUILT_IN.stream().map(base::withRule),
                Stream.of(
                    base.withConsistency(Consistency.MAJORITY),
                    base.withRule(TestRules.counter()),
                    base.withRule(TestRules.oneNumber(BigInteger::add)),
                    base.withRule(TestRules.unionCart())))
            .toList();
    for (int seed = 0; seed < runsEach * all.size(); seed++) {
      try (var cluster = Cluster.start(all.get(seed % all.size()))) {
        var run = new Run(cluster, new Random(seed));
        for (int move = 0; move < MOVES; move++) {
          run.move();
        }
        checkFrames(cluster.journal());
        seen.addAll(InsideClaimChecker.checkAll(cluster.journal()));
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  /// Also covers the moments in the middle of a move, which a live window can show.
  private static void checkFrames(Journal journal) {
    var line = new StatusFollower(() -> journal);
    var shown = ClusterSnapshot.EMPTY;
    for (var entry : journal.read(0, (int) journal.end())) {
      var now = ClusterFold.apply(shown, entry);
      var status =
          line.onFrame(new ShownMoment(shown, now, List.of(entry), false, true, now.atNanos(), 0));
      shown = now;
      if (entry.position() % SEEK_EVERY != 0) {
        continue;
      }
      var jump = new ShownMoment(now, now, List.of(), true, false, now.atNanos(), 0);
      assertThat(new StatusFollower(() -> journal).onFrame(jump)).isEqualTo(status);
      if (now.isManual()) {
        var why = WhyText.of(now, new JournalTimes(journal), 0).withStep(status);
        assertThat(status.text().spoken() + status.totalsText() + why.lines())
            .doesNotContainPattern(AUTOMATIC_TALK);
        assertThat(line.costProperty().get()).isEqualTo(CostText.NONE);
      }
    }
  }

  private final class Run {
    private final Cluster cluster;
    private final Random random;
    private final Set<Step> delivered = new HashSet<>();

    /// What each update's node had seen, by the entry that the update produced.
    private final Map<PnCounter, PnCounter> causes = new HashMap<>();

    private final DeliveryOracle oracle;

    private ClusterSnapshot before;
    private ClusterSnapshot now;
    private Step move;
    private Message message;

    Run(Cluster cluster, Random random) {
      this.cluster = cluster;
      this.random = random;
      now = cluster.journal().latest();
      oracle =
          new DeliveryOracle(now.broadcasts().map(Broadcasts::order).orElse(DeliveryOrder.ARRIVAL));
    }

    void move() throws IOException {
      before = now;
      move = play(pick(NODES), random.nextInt(21));
      now = cluster.journal().snapshotAt(cluster.journal().end());
      if (now.rule().isOperationBased()) {
        oracle.accept(move, "u" + before.position());
      }
      var status = StatusFollower.at(cluster.journal(), now.position(), Optional.empty());
      var claims = new ArrayList<>(ClaimChecker.claims(status).toList());
      if (status.line().orElseThrow() instanceof ManualClaim.Account(var parts)) {
        claims.addAll(parts);
      }
      try {
        HeadlineTest.assertFits(status);
        claims.forEach(this::check);
        checkNothingIsOmitted(claims);
      } catch (AssertionError e) {
        throw new AssertionError("after %s: %s".formatted(move, status.text().spoken()), e);
      }
      delivered.add(move);
      if (move instanceof Step.Update it) {
        var seenBefore = state(before, it.node()).history();
        causes.put(state(now, it.node()).history().deltaSince(seenBefore), seenBefore);
      }
    }

    private Step play(String node, int choice) throws IOException {
      if (choice < 10 && !now.waiting().isEmpty()) {
        return onMessage(pick(now.waiting()), choice);
      } else if (choice < 15 || (choice > 15 && choice < 20 && now.rule().isOperationBased())) {
        var operation =
            state(now, node) instanceof CartState cart
                ? operation(cart, pick(List.of(Item.values())))
                : Operation.of(
                    pick(now.rule().type().hasHistory() ? List.of(1, -1, 10) : List.of(1, 10)));
        var name = now.consistency().waitsForWrites() ? null : "u" + now.position();
        var to = NODES.stream().filter(it -> name != null && !it.equals(node)).toList();
        cluster
            .manual()
            .play(new Step.Update(node, operation, (long) random.nextInt(99), name, to));
        return new Step.Update(node, operation, 0L, null, List.of());
      } else if (choice < 16) {
        cluster.crash(node);
        cluster.restart(node);
        return new Step.Restart(node);
      } else if (choice == 20) {
        var link = new Link(node, pick(NODES.stream().filter(it -> !it.equals(node)).toList()));
        var cut = now.cutLinks().stream().min(Comparator.comparing(Link::toString));
        var faults = cut.isEmpty() ? LinkFaults.SEVERED : LinkFaults.NONE;
        var change =
            Step.SetFaults.of(
                Map.of(cut.orElse(link), faults, cut.orElse(link).reversed(), faults));
        StepRunner.perform(cluster, change);
        return change;
      } else if (choice < 19 && now.rule().equals(Rule.PN)) {
        var _ = cluster.read(node);
        return new Step.Read(node);
      }
      return new Step.Send(node, cluster.manual().send(node), List.of());
    }

    private static Operation operation(CartState cart, Item item) {
      return cart.items().contains(item) ? new Operation.Remove(item) : new Operation.Add(item);
    }

    private Step onMessage(InFlightMessage copy, int choice) {
      var to = copy.link().to();
      Step.Move chosen =
          choice < 7
              ? new Step.Deliver(copy.name(), to)
              : choice < 9 ? new Step.Duplicate(copy.name(), to) : new Step.Drop(copy.name(), to);
      message = copy.message();
      cluster.manual().play(chosen);
      return chosen;
    }

    private void checkNothingIsOmitted(List<Claim> claims) {
      if (now.rule().isOperationBased() && move instanceof Step.Deliver delivery) {
        oracle.checkIsTold(delivery, claims);
        return;
      }
      if (!(move instanceof Step.Restart || move instanceof Step.SetFaults)) {
        assertThat(claims)
            .anyMatch(it -> it instanceof ManualClaim.Step || it instanceof ManualClaim.Anomaly);
      }
      if (move instanceof Step.Deliver(_, var to)
          && claims.stream().noneMatch(ManualClaim.NewThenOld.class::isInstance)) {
        assertThat(claims.stream().anyMatch(ManualClaim.EffectBeforeCause.class::isInstance))
            .isEqualTo(hasNewEffectWithoutCause(to));
        assertThat(claims.stream().anyMatch(ManualClaim.Duplicate.class::isInstance))
            .isEqualTo(delivered.contains(move) && learnsNothing(to));
      }
    }

    private boolean hasNewEffectWithoutCause(String node) {
      var had = state(before, node).history();
      var has = state(now, node).history();
      return causes.entrySet().stream()
          .anyMatch(it ->
              has.covers(it.getKey()) && !had.covers(it.getKey()) && !has.covers(it.getValue()));
    }

    private boolean learnsNothing(String node) {
      return state(before, node).version().equals(state(now, node).version());
    }

    private void check(Claim claim) {
      seen.add(claim.getClass());
      claim.nodes().forEach(node -> assertThat(NODES).contains(node));
      if (claim instanceof ManualClaim it) {
        it.nodes()
            .forEach(node ->
                assertThat(it instanceof ManualClaim.Account ? node : it.text()).contains(node));
        check(it);
      } else if (claim instanceof OperationClaim it) {
        oracle.check(it);
      }
    }

    private void check(ManualClaim claim) {
      switch (claim) {
        case ManualClaim.Step it -> checkStep(it);
        case ManualClaim.EffectBeforeCause it -> checkCause(it);
        case ManualClaim.Cause(var anomaly) -> checkCause(anomaly);
        case ManualClaim.NewThenOld it -> checkReads(it.earlier(), it.later());
        case ManualClaim.ReadOrder(var it) -> checkReads(it.earlier(), it.later());
        case ManualClaim.WrongCart(var node, var items, var isLost) -> {
          var cart = (CartState) state(now, node);
          var expected = ExpectedCart.ofSeen(now, cart.history());
          assertThat(isLost ? expected : cart.items()).containsAll(items);
          assertThat(isLost ? cart.items() : expected).doesNotContainAnyElementsOf(items);
        }
        case ManualClaim.Waits(var name, var to) ->
            assertThat(now.waiting())
                .filteredOn(it -> name.equals(it.name()) && to.contains(it.link().to()))
                .map(it -> it.link().to())
                .containsExactlyInAnyOrderElementsOf(to);
        case ManualClaim.Invitation() -> throw new AssertionError("a viewer cannot click");
        case ManualClaim.Unsent() -> assertThat(now.waiting()).isEqualTo(before.waiting());
        case ManualClaim.Shows(var node, var value, var isChange) -> {
          assertThat(RuleValue.shown(state(now, node))).isEqualTo(value);
          assertThat(RuleValue.shown(state(before, node)).equals(value)).isNotEqualTo(isChange);
        }
        case ManualClaim.NotHigher(var node, var own, var received) -> {
          assertThat(state(now, node)).isEqualTo(state(before, node));
          assertThat(own).isEqualTo(state(now, node).version()).isGreaterThanOrEqualTo(received);
        }
        case ManualClaim.Refused it -> throw new AssertionError("no rule fails here: " + it);
        case ManualClaim.Account(var parts) -> assertThat(parts).isNotEmpty();
        case ManualClaim.Unconverged(int waiting) -> {
          assertThat(now.waiting()).hasSize(waiting);
          assertThat(Verdict.of(now).isConverged()).isFalse();
        }
        case ManualClaim.Waiting(int count) -> assertThat(now.waiting()).hasSize(count);
      }
    }

    private void checkStep(ManualClaim.Step step) {
      var claimed =
          switch (step) {
            case ManualClaim.Updated it ->
                new Step.Update(it.node(), it.operation(), 0L, null, List.of());
            case ManualClaim.Sent it -> new Step.Send(it.node(), it.message(), List.of());
            case ManualClaim.Received it -> new Step.Deliver(it.message(), it.link().to());
            case ManualClaim.Duplicate it -> new Step.Deliver(it.message(), it.link().to());
            case ManualClaim.Outdated it -> new Step.Deliver(it.message(), it.link().to());
            case ManualClaim.Dropped it -> new Step.Drop(it.message(), it.to());
            case ManualClaim.Copied it -> new Step.Duplicate(it.message(), it.to());
            case ManualClaim.Asked it -> new Step.Read(it.node());
          };
      assertThat(claimed).isEqualTo(move);
      if (step instanceof ManualClaim.Outdated(_, var link)) {
        assertThat(learnsNothing(link.to())).isTrue();
        assertThat(state(before, link.to()).version())
            .isGreaterThan(
                message instanceof Message.Push(var sent)
                    ? sent.version()
                    : PnOperations.carried(message).version());
      }
    }

    private void checkCause(ManualClaim.EffectBeforeCause claim) {
      assertThat(hasNewEffectWithoutCause(claim.node())).isTrue();
      if (claim.isOnItsWay()) {
        assertThat(now.waiting())
            .filteredOn(it -> it.link().to().equals(claim.node()))
            .flatMap(it -> Mentions.of(PnOperations.carried(it.message())))
            .contains(claim.causeAuthor());
      }
    }

    private void checkReads(ClientRequest earlier, ClientRequest later) {
      assertThat(
              cluster.journal().read(0, (int) now.position()).stream()
                  .map(it -> it.event())
                  .filter(it ->
                      it.equals(new JournalEvent.RequestEnded(earlier))
                          || (it instanceof JournalEvent.RequestStarted(var start)
                              && start.id() == later.id())))
          .hasExactlyElementsOfTypes(
              JournalEvent.RequestEnded.class, JournalEvent.RequestStarted.class);
      assertThat(later.state().history().covers(earlier.state().history())).isFalse();
    }

    private static ReplicaState state(ClusterSnapshot snapshot, String node) {
      return snapshot.node(node).orElseThrow().state();
    }

    private <T> T pick(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }
  }
}
