package hearsay.ui.model.narration;

import hearsay.journal.analysis.ManualStep;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import java.util.Optional;
import java.util.stream.Stream;

/// Narrates the operation-based counter. It has the counter's verdicts, but its nodes neither merge
/// nor relay.
final class OperationNarrator extends CounterNarrator {
  private final StatusInput situation;
  private final ClusterSnapshot now;
  private final OperationFacts facts;

  OperationNarrator(StatusInput situation, Broadcasts broadcasts) {
    super(situation);
    this.situation = situation;
    now = situation.now();
    facts = new OperationFacts(broadcasts);
  }

  /// What a manual step did to its receiver, or else what is out of order while updates spread.
  @Override
  public Optional<Claim> ordering() {
    var isSpreading = wording().kind() == Kind.IN_PROGRESS;
    if (situation.step().isEmpty()) {
      return isSpreading ? facts.misordered().findFirst().map(it -> it) : Optional.empty();
    }
    var handled = delivered();
    var isOpen = isSpreading || verdict() instanceof Verdict.Miscounted;
    return handled
        .filter(it -> it instanceof OperationClaim.Repeated)
        .or(
            () ->
                situation
                    .arrival()
                    .flatMap(it -> now.node(it.receiver()).flatMap(facts::premature)))
        .filter(_ -> isOpen)
        .or(
            () ->
                handled.filter(
                    it -> isOpen || (it.kind() == Kind.REDUNDANT && verdict().isConverged())));
  }

  /// A written story sends a message only to the nodes that it delivers it to. In arrival order,
  /// the others have missed it, but that is not what the story is about.
  @Override
  public boolean isVerdictBesideThePoint() {
    return verdict() instanceof Verdict.Miscounted(var repeated, _)
        && repeated.isEmpty()
        && situation
            .step()
            .filter(it -> !(it.move() instanceof Step.Drop) && isStory(it))
            .isPresent();
  }

  private boolean isStory(ManualStep step) {
    return Stream.concat(
            Stream.of(step.move()), step.earlier(JournalEvent.Moved.class).map(it -> it.move()))
        .anyMatch(move -> move instanceof Step.Update it && leavesOutANeighbour(it));
  }

  private boolean leavesOutANeighbour(Step.Update update) {
    return now.running().stream()
        .filter(node -> !update.receivers().contains(node.name()))
        .flatMap(node -> now.link(new Link(update.node(), node.name())).stream())
        .anyMatch(link -> link.isPassable());
  }

  @Override
  public Optional<Claim> introduction() {
    return setup();
  }

  @Override
  public Optional<Claim> setup() {
    return Optional.of(new OperationClaim.Order(facts.broadcasts().order()));
  }

  @Override
  public Optional<Claim> merged() {
    return Optional.empty();
  }

  /// A recent release or resend, or else the reason for the headline.
  @Override
  public Optional<Claim> merging() {
    var released = delivered().filter(it -> it.kind() == Kind.BUFFERING);
    if (released.isPresent()) {
      return released;
    } else if (ordering().orElse(null) instanceof OperationClaim headline) {
      return Optional.of(new OperationClaim.Reason(headline));
    } else if (verdict() instanceof Verdict.Miscounted) {
      var isRestart =
          situation.recent().nodeChange().orElse(null) instanceof JournalEvent.NodeStarted;
      return facts.standing().findFirst().filter(_ -> !isRestart).map(OperationClaim.Reason::new);
    }
    return facts.misordered().findFirst().<Claim>map(it -> it).or(this::delivered);
  }

  @Override
  public Optional<Claim> delivered() {
    return situation.arrival().flatMap(it -> facts.handled(it.delivery()));
  }

  @Override
  public Optional<Claim> spread() {
    if (situation.updates().size() != 1) {
      return super.spread();
    }
    var latest = situation.updates().getFirst();
    return Optional.ofNullable(latest.operation().broadcast())
        .filter(_ -> situation.isSpreadCurrent())
        .map(it -> facts.broadcast(latest, it));
  }

  @Override
  public Optional<Claim> reconnected() {
    return Optional.<Claim>of(new OperationClaim.Reconnected())
        .filter(_ -> now.rule().hasAntiEntropy());
  }
}
