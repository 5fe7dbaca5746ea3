package hearsay.ui.model.narration;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEvent.NodeStarted;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.CustomClaim.Defect;
import java.util.List;
import java.util.Optional;

/// Finds the claims about a custom rule that hold at one moment. A [Defect] outranks the verdict.
/// Without one, the nodes behave like a correct counter or cart, and that type's narrator says how
/// far the updates have spread.
final class CustomNarrator implements DataNarrator {
  private static final Texts RULE = Texts.of(CustomNarrator.class, "rule");

  private final StatusInput situation;
  private final ClusterSnapshot now;
  private final DataNarrator ofType;
  private final RuleAudit audit;
  private final Optional<Defect> defect;

  CustomNarrator(StatusInput situation, DataNarrator ofType) {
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
  public VerdictText wording() {
    var plain = ofType.wording();
    return defect.map(it -> new VerdictText(it.kind(), it.text(), "", plain.heal())).orElse(plain);
  }

  @Override
  public Claim convergence() {
    return defect.map(Claim.class::cast).orElseGet(ofType::convergence);
  }

  @Override
  public Claim explained() {
    return evidence().or(this::allRight).orElseGet(ofType::explained);
  }

  private Optional<Claim> evidence() {
    return defect.map(
        it ->
            new CustomClaim.Evidence(
                it, new UpdateSummary(audit.evidence(it).getFirst(), audit.witnesses())));
  }

  private Optional<Claim> allRight() {
    return wording().kind() == Kind.CONVERGED && !isUntouched()
        ? Optional.of(new CustomClaim.AllRight(now.running().size(), RuleValue.ofAllUpdates(now)))
        : Optional.empty();
  }

  @Override
  public boolean isUntouched() {
    return ofType.isUntouched();
  }

  @Override
  public Claim invitation() {
    return ofType.invitation();
  }

  @Override
  public Optional<Claim> introduction() {
    return Optional.of(new CustomClaim.Replicated(now.ruleName()));
  }

  /// No lesson runs a custom rule, so the status is never withheld.
  @Override
  public Optional<Claim> setup() {
    return Optional.empty();
  }

  /// A fault's message always has the line. A wrong value yields it to a merge that went wrong, and
  /// to a restart.
  @Override
  public Optional<Claim> merging() {
    if (defect.orElse(null) instanceof CustomClaim.Fault) {
      return evidence();
    }
    if (verdict() instanceof Verdict.MergeFailed && defect.isEmpty()) {
      return Optional.of(explained());
    }
    return delivered().or(() -> evidence().filter(_ -> situation.recent().nodeChange().isEmpty()));
  }

  @Override
  public Optional<Claim> delivered() {
    return situation.arrival().flatMap(this::merge);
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

  @Override
  public Optional<Claim> spread() {
    return defect.isEmpty() ? ofType.spread() : Optional.empty();
  }

  @Override
  public Claim restarted(NodeStarted back) {
    return ClusterClaim.Restarted.empty(back, now, RULE);
  }

  @Override
  public Optional<Claim> loss() {
    return ofType.loss();
  }

  /// A defect's headline and line already name the correct value, but not what a crash has lost.
  @Override
  public List<Claim> totals(Claim line) {
    if (defect.isPresent()) {
      return loss().stream().toList();
    }
    return line instanceof CustomClaim.AllRight
        ? List.of()
        : allRight().map(List::of).orElseGet(() -> ofType.totals(line));
  }
}
