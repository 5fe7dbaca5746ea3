package hearsay.ui.model.narration;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Update;
import hearsay.engine.protocol.Message;
import hearsay.journal.analysis.Spread;
import hearsay.journal.event.JournalEvent.NodeStarted;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Explanation;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.entry.Replicas;
import hearsay.ui.model.narration.VerdictText.Tone;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the [CartClaim]s that hold at one moment.
final class CartNarrator implements DataNarrator {
  private static final Texts CART = Texts.of(CartNarrator.class, "cart");

  /// The most missing or lost updates that one line names.
  private static final int MAX_NAMED = 2;

  private final Situation situation;
  private final ClusterSnapshot now;
  private final Verdict verdict;
  private final VerdictText wording;
  private final CartSentences sentences;

  CartNarrator(Situation situation) {
    this.situation = situation;
    now = situation.now();
    verdict = Verdict.of(now);
    sentences = new CartSentences(now);
    wording =
        VerdictText.of(verdict, detail())
            .withHeadline(headline())
            .withPartition(now)
            .withJoining(verdict instanceof Verdict.Spreading ? now.joining() : List.of());
  }

  static Optional<CartState> cart(ReplicaState state) {
    return switch (state) {
      case CartState cart -> Optional.of(cart);
      case CounterState _ -> Optional.empty();
    };
  }

  /// Returns the cart of the running nodes if they all have the same state.
  static Optional<CartState> agreed(ClusterSnapshot now) {
    return now.running().stream()
        .findFirst()
        .filter(_ -> now.isAgreed())
        .flatMap(it -> cart(it.state()));
  }

  /// Returns the expected cart of the updates that can still spread, or of all updates if the
  /// verdict is about those that were lost.
  static Set<Item> expected(Verdict verdict, ClusterSnapshot now) {
    return verdict instanceof Verdict.CartLostWithCrash
        ? ExpectedCart.ofAll(now)
        : ExpectedCart.ofSeen(
            now, PnOperations.join(now.running()).merge(PnOperations.inFlight(now)));
  }

  private String headline() {
    if (verdict instanceof Verdict.CartLostWithCrash(_, var lost)
        && lost.stream().anyMatch(update -> now.node(update.replica().name()).isEmpty())) {
      return CART.get("lost.removed", named(lost));
    }
    return verdict.text();
  }

  private String detail() {
    if (verdict instanceof Verdict.Full) {
      return Texts.of(CartNarrator.class).get("verdict.full");
    }
    if (verdict instanceof Verdict.MergeFailed(_, var reason)) {
      return reason.text();
    }
    if (verdict instanceof Verdict.CartDiverged) {
      return CART.get("diverged");
    }
    if (verdict instanceof Verdict.OfCart || now.running().isEmpty()) {
      return "";
    }
    return Explanation.brief(now, MAX_NAMED).missing().stream()
        .limit(MAX_NAMED)
        .map(Explanation.Missing::text)
        .collect(Collectors.joining(" · "));
  }

  private String named(List<Update> updates) {
    return NodeNames.joinTruncated(updates.stream().map(sentences::update).toList(), MAX_NAMED);
  }

  @Override
  public Verdict verdict() {
    return verdict;
  }

  @Override
  public VerdictText wording() {
    return wording;
  }

  @Override
  public Claim convergence() {
    return new CartClaim.Standing(verdict, wording);
  }

  @Override
  public Claim explained() {
    return lost().or(this::outcome).orElse(new CartClaim.Explained(wording));
  }

  @Override
  public boolean isUntouched() {
    return now.cartLedger().entries().isEmpty();
  }

  @Override
  public Claim invitation() {
    return new CartClaim.Invitation();
  }

  @Override
  public Optional<Claim> introduction() {
    return Optional.of(new CartClaim.Replicated());
  }

  @Override
  public Optional<Claim> setup() {
    return Optional.of(new CartClaim.Setup(now.rule()));
  }

  @Override
  public Optional<Claim> merged() {
    return Optional.empty();
  }

  /// An unexpected cart is explained for as long as the headline names it. Otherwise a crash or a
  /// restart is the newer matter.
  @Override
  public Optional<Claim> merging() {
    if (verdict instanceof Verdict.CartAnomaly) {
      return outcome();
    }
    if (situation.recent().nodeChange().isPresent() && verdict instanceof Verdict.OfCart) {
      return Optional.empty();
    }
    if (verdict instanceof Verdict.CartLostWithCrash(_, var updates)
        && newest().filter(updates::contains).isPresent()) {
      return lost();
    }
    return outcome().or(this::ineffective).or(() -> situation.arrival().flatMap(this::merge));
  }

  private Optional<Update> newest() {
    return now.cartLedger().entries().reversed().stream().findFirst().map(it -> it.update());
  }

  private Optional<Claim> lost() {
    return verdict instanceof Verdict.CartLostWithCrash(_, var updates)
        ? Optional.of(new CartClaim.Lost(updates, CART.get("lost", named(updates))))
        : Optional.empty();
  }

  /// The sides of a partition agree only for the time being, so that is no outcome.
  private Optional<Claim> outcome() {
    return agreed(now)
        .filter(_ -> verdict instanceof Verdict.OfCart && wording.tone() != Tone.APART)
        .map(cart -> new CartOutcome(cart, now).reasons())
        .filter(reasons -> !reasons.isEmpty())
        .map(reasons -> new CartClaim.Outcome(reasons, sentences.line(reasons)));
  }

  private Optional<Claim> ineffective() {
    return situation.updates().reversed().stream()
        .findFirst()
        .filter(_ -> situation.recent().isUpdateNewer())
        .flatMap(latest -> CartMerge.ignored(latest.operation()))
        .map(reason -> new CartClaim.Ineffective(reason, sentences.sentence(reason)));
  }

  private Optional<Claim> merge(Arrival arrival) {
    var reasons =
        arrival.message() instanceof Message.Cart message
            ? CartMerge.reasons(now, arrival.delivery(), message.state())
            : List.<CartReason>of();
    if (reasons.isEmpty()) {
      return Optional.empty();
    }
    var line = CART.get("at", NodeNames.printable(arrival.receiver()), sentences.line(reasons));
    return Optional.of(new CartClaim.Merge(arrival.delivery(), reasons, line));
  }

  /// What became of concurrent updates is left to the outcome.
  @Override
  public Optional<Claim> spread() {
    var updates = situation.updates();
    if (!situation.isSpreadCurrent() || updates.isEmpty()) {
      return Optional.empty();
    }
    var story =
        updates.size() == 1
            ? StoryText.of(updates, now)
            : StoryText.sentence(
                "story.concurrent",
                StoryText.names(updates.stream().map(Spread::origin).toList(), now));
    return story.text().isEmpty()
        ? Optional.empty()
        : Optional.of(new ClusterClaim.Narrated(updates, story));
  }

  @Override
  public Optional<Claim> unconfirmedLostWith(String down) {
    return Optional.empty();
  }

  @Override
  public Claim restarted(NodeStarted back) {
    var label = Replicas.of(now).label(back.actor());
    var key = label.equals(back.node()) ? "restarted" : "restarted.as";
    return new ClusterClaim.Restarted(back.node(), CART.phrase(key, back.node(), label));
  }

  /// The expected cart, whenever a running node shows another.
  @Override
  public List<Claim> totals(Claim line) {
    var expected = expected(verdict, now);
    var isShown =
        now.running().stream()
            .flatMap(node -> cart(node.state()).stream())
            .allMatch(cart -> cart.items().equals(expected));
    return isShown ? List.of() : List.of(new CartClaim.Expected(expected));
  }
}
