package hearsay.ui.model.narration.custom;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.claim.Arrival;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClaimKind;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.DataNarrator;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.RuleValue;
import hearsay.ui.model.narration.claim.StatusInput;
import hearsay.ui.model.narration.claim.UpdateSummary;
import hearsay.ui.model.narration.custom.CustomClaim.Defect;
import java.util.List;
import java.util.Optional;

/// Finds the claims about a custom rule that hold at one moment. A [Defect] outranks the verdict.
/// Without one, the nodes behave like a correct counter or cart, and that type's narrator says how
/// far the updates have spread.
public final class CustomNarrator implements DataNarrator {
  private static final Texts RULE = Texts.of(CustomNarrator.class, "rule");

  private final StatusInput situation;
  private final ClusterSnapshot now;
  private final DataNarrator ofType;
  private final RuleAudit audit;
  private final Optional<Defect> defect;

  public CustomNarrator(StatusInput situation, DataNarrator ofType) {
    this.situation = situation;
    this.ofType = ofType;
    now = situation.now();
    audit = new RuleAudit(now);
    defect = audit.defects().stream().findFirst();
  }

  @Override
  public Verdict verdict() {
    return ofType.verdict();
  }

  @Override
  public Optional<Claim> claim(ClaimKind topic) {
    return switch (topic) {
      case INVITATION, RECONNECTED, LOSS -> ofType.claim(topic);
      case VERDICT -> defect.map(Claim.class::cast).or(() -> ofType.claim(topic));
      case MERGE -> merging();
      case SPREAD -> defect.isEmpty() ? ofType.claim(topic) : Optional.empty();
      case NODE_CHANGE ->
          situation.restart().map(it -> ClusterClaim.Restarted.empty(it, now, RULE));
      case INTRODUCTION -> Optional.of(new CustomClaim.Replicated(now.ruleName()));
      case DETAILS -> evidence().or(this::allRight).or(() -> ofType.claim(topic));
      case DELIVERY -> situation.arrival().flatMap(this::merge);
      default -> Optional.empty();
    };
  }

  private Optional<Claim> evidence() {
    return defect.map(it ->
        new CustomClaim.Evidence(
            it, new UpdateSummary(audit.evidence(it).getFirst(), audit.witnesses())));
  }

  private Optional<Claim> allRight() {
    return kind() == Kind.CONVERGED && claim(ClaimKind.INVITATION).isEmpty()
        ? Optional.of(new CustomClaim.AllRight(now.running().size(), RuleValue.ofAllUpdates(now)))
        : Optional.empty();
  }

  /// A fault's message always has the line. A wrong value yields it to a merge that went wrong, and
  /// to a restart.
  private Optional<Claim> merging() {
    if (defect.orElse(null) instanceof CustomClaim.Fault) {
      return evidence();
    }
    if (verdict() instanceof Verdict.MergeFailed && defect.isEmpty()) {
      return claim(ClaimKind.DETAILS);
    }
    return claim(ClaimKind.DELIVERY)
        .or(() -> evidence().filter(_ -> situation.recent().nodeChange().isEmpty()));
  }

  /// Under a defect, only a merge that made a wrong value from two right ones is worth the line.
  private Optional<Claim> merge(Arrival arrival) {
    var delivery = arrival.delivery();
    var isMerged = arrival.isChange() || delivery.reception() == Reception.KNEW;
    if (!isMerged || !(arrival.message() instanceof Message.Whole message)) {
      return Optional.empty();
    }
    var isCause =
        isRight(delivery.before()) && isRight(message.state()) && !isRight(delivery.after());
    return defect.isEmpty() || isCause
        ? Optional.of(
            new CustomClaim.Merge(
                delivery,
                RuleValue.shown(message.state()),
                RuleValue.expected(delivery.after(), now)))
        : Optional.empty();
  }

  private boolean isRight(ReplicaState state) {
    return RuleValue.shown(state).equals(RuleValue.expected(state, now));
  }

  /// A defect's headline and line already name the correct value, but not what a crash has lost.
  @Override
  public List<Claim> totals(Claim line) {
    if (defect.isPresent()) {
      return claim(ClaimKind.LOSS).stream().toList();
    }
    return line instanceof CustomClaim.AllRight
        ? List.of()
        : allRight().map(List::of).orElseGet(() -> ofType.totals(line));
  }
}
