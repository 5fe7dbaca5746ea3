package hearsay.ui.model.narration.cart;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Update;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.recent.ManualStep;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.spread.Spread;
import hearsay.journal.verdict.Explanation;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.claim.Arrival;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClaimKind;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.DataNarrator;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.Mentions;
import hearsay.ui.model.narration.claim.StatusInput;
import hearsay.ui.model.narration.claim.UpdateSummary;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.narration.manual.ManualAnomalies;
import hearsay.ui.model.narration.spread.SpreadNarrator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the [CartClaim]s that hold at one moment.
public final class CartNarrator implements DataNarrator {
  private static final Texts CART = Texts.of(CartNarrator.class, "cart");

  /// The most missing or lost updates that one line names.
  private static final int MAX_NAMED = 2;

  private final StatusInput situation;
  private final ClusterSnapshot now;
  private final Verdict verdict;
  private final VerdictText wording;
  private final CartSentences sentences;
  private final List<Update> lost;
  private final List<Explanation.Missing> missing;

  public CartNarrator(StatusInput situation) {
    this.situation = situation;
    now = situation.now();
    verdict = Verdict.of(now);
    sentences = new CartSentences(now);
    lost = ExpectedCart.lostUpdates(now);
    missing =
        verdict instanceof Verdict.OfCart || now.running().isEmpty()
            ? List.of()
            : Explanation.brief(now, MAX_NAMED).missing().stream().limit(MAX_NAMED).toList();
    wording =
        VerdictText.of(verdict, detail())
            .withHeadline(headline())
            .withPartition(now, situation.recovery())
            .withJoining(joining());
  }

  private List<String> joining() {
    return verdict instanceof Verdict.Spreading ? situation.recent().joining(now) : List.of();
  }

  /// Returns the cart of the running nodes if they all have the same state.
  static Optional<CartState> agreed(ClusterSnapshot now) {
    return now.running().stream()
        .findFirst()
        .filter(_ -> now.isAgreed())
        .flatMap(it -> ExpectedCart.cartOf(it.state()));
  }

  /// What the rule lost and what a crash lost are both named, so that neither hides the other.
  private String headline() {
    if (verdict instanceof Verdict.CartAnomaly && !lost.isEmpty()) {
      return CART.get("lost.also", verdict.text(), named(lost), lost.size());
    }
    if (verdict instanceof Verdict.CartLostWithCrash
        && lost.stream().anyMatch(update -> now.node(update.replica().name()).isEmpty())) {
      return CART.get("lost.removed", named(lost));
    }
    return verdict.text();
  }

  private boolean isLossInHeadline() {
    return verdict instanceof Verdict.CartAnomaly || verdict instanceof Verdict.CartLostWithCrash;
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
    return missing.stream().map(Explanation.Missing::text).collect(Collectors.joining(" · "));
  }

  private String named(List<Update> updates) {
    return NodeNames.joinTruncated(updates.stream().map(sentences::update).toList(), MAX_NAMED);
  }

  @Override
  public Verdict verdict() {
    return verdict;
  }

  @Override
  public Optional<Claim> claim(ClaimKind topic) {
    return switch (topic) {
      case STEP_ANOMALY -> situation.step().flatMap(step -> ManualAnomalies.ofCart(step, now));
      case INVITATION -> Claim.when(newest().isEmpty(), new CartClaim.Invitation());
      case VERDICT -> Optional.of(new CartClaim.Standing(verdict, wording, concerned()));
      case MERGE -> merging();
      case SPREAD -> SpreadNarrator.claim(situation, this::spread);
      case NODE_CHANGE ->
          situation.restart().map(it -> ClusterClaim.Restarted.empty(it, now, CART));
      case RECONNECTED -> Optional.of(new ClusterClaim.Reconnected());
      case INTRODUCTION -> Optional.of(new CartClaim.Replicated());
      case DETAILS -> Optional.of(explained());
      case SETUP -> Optional.of(new CartClaim.Setup(now.rule()));
      case DELIVERY -> delivered();
      case IGNORED_UPDATE -> situation.step().flatMap(ManualStep::applied).flatMap(this::ignored);
      case LOSS -> loss();
      default -> Optional.empty();
    };
  }

  private List<String> concerned() {
    return isLossInHeadline() ? Mentions.origins(lost) : Mentions.of(verdict, now);
  }

  private Claim explained() {
    var nodes =
        Mentions.all(Stream.concat(Stream.of(joining()), missing.stream().map(Mentions::of)));
    return lost()
        .filter(_ -> isLossInHeadline())
        .or(this::outcome)
        .orElse(new CartClaim.Explained(wording, nodes));
  }

  /// A loss has the line while it is the latest news. An unexpected cart is explained for as long
  /// as the headline names it. Otherwise a crash or a restart is the newer matter.
  private Optional<Claim> merging() {
    var change = situation.recent().nodeChange();
    var isNewestLost = isLossInHeadline() && newest().filter(lost::contains).isPresent();
    if (change.filter(this::hasLostUpdates).isPresent()) {
      return lost();
    }
    if (verdict instanceof Verdict.CartAnomaly) {
      return isNewestLost ? lost() : outcome();
    }
    if (change.isPresent() && verdict instanceof Verdict.OfCart) {
      return Optional.empty();
    }
    return isNewestLost ? lost() : outcome().or(this::ineffective).or(this::delivered);
  }

  private Optional<Claim> delivered() {
    return situation.arrival().flatMap(this::merge);
  }

  private boolean hasLostUpdates(JournalEvent change) {
    return change instanceof JournalEvent.NodeCrashed(var name)
        && now.node(name).stream()
            .anyMatch(node -> lost.stream().anyMatch(it -> it.isIn(node.state().history())));
  }

  private Optional<Update> newest() {
    return now.cartLedger().entries().reversed().stream().findFirst().map(it -> it.update());
  }

  private Optional<Claim> lost() {
    return lost(CART, "lost");
  }

  private Optional<Claim> lost(Texts texts, String key) {
    return lost.isEmpty()
        ? Optional.empty()
        : Optional.of(new CartClaim.Lost(lost, texts.get(key, named(lost))));
  }

  private Optional<Claim> loss() {
    return lost(Texts.of(CartNarrator.class), "verdict.lost");
  }

  /// The sides of a partition agree only for the time being, so that is no outcome.
  private Optional<Claim> outcome() {
    return agreed(now)
        .filter(_ -> verdict instanceof Verdict.OfCart && wording.kind() != Kind.PARTITIONED)
        .map(cart -> new CartOutcome(cart, now).reasons())
        .filter(reasons -> !reasons.isEmpty())
        .map(reasons -> new CartClaim.Outcome(reasons, sentences.line(reasons)));
  }

  private Optional<Claim> ineffective() {
    return situation.updates().reversed().stream()
        .findFirst()
        .filter(_ -> situation.recent().isUpdateNewer())
        .flatMap(latest -> ignored(latest.operation()));
  }

  private Optional<Claim> ignored(JournalEvent.OperationsApplied update) {
    return CartMerge.ignored(update)
        .map(reason -> new CartClaim.Ineffective(reason, sentences.sentence(reason)));
  }

  private Optional<Claim> merge(Arrival arrival) {
    var reasons =
        Optional.of(arrival.message())
            .flatMap(it ->
                it instanceof Message.Whole whole
                    ? ExpectedCart.cartOf(whole.state())
                    : Optional.empty())
            .map(cart -> CartMerge.reasons(now, arrival.delivery(), cart))
            .orElse(List.of());
    if (reasons.isEmpty()) {
      return Optional.empty();
    }
    var line = CART.get("at", NodeNames.printable(arrival.receiver()), sentences.line(reasons));
    return Optional.of(new CartClaim.Merge(arrival.delivery(), reasons, line));
  }

  /// What became of concurrent updates is left to the outcome.
  private UpdateSummary spread() {
    var origins = situation.updates().stream().map(Spread::origin).toList();
    return switch (origins.size()) {
      case 0 -> UpdateSummary.NONE;
      case 1 -> SpreadNarrator.of(situation.updates(), now);
      default -> UpdateSummary.sentence("story.concurrent", UpdateSummary.names(origins, now));
    };
  }

  /// The expected cart, whenever a running node shows another, and a loss that nothing else names.
  @Override
  public List<Claim> totals(Claim line) {
    var expected = ExpectedCart.ofAll(now);
    var isShown =
        now.running().stream()
            .flatMap(node -> ExpectedCart.cartOf(node.state()).stream())
            .allMatch(cart -> cart.items().equals(expected));
    return Stream.concat(
            isShown ? Stream.empty() : Stream.of(new CartClaim.Expected(expected)),
            loss().filter(_ -> !isLossInHeadline() && !(line instanceof CartClaim.Lost)).stream())
        .toList();
  }
}
