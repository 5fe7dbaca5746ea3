package hearsay.ui.model.narration.operations;

import hearsay.engine.crdt.Handling.Outcome;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.recent.ManualStep;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClaimKind;
import hearsay.ui.model.narration.claim.DataNarrator;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.StatusInput;
import hearsay.ui.model.narration.manual.ManualClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Narrates the operation-based counter. It has the counter's verdicts, but its nodes neither merge
/// nor relay.
public record OperationNarrator(StatusInput situation, OperationFacts facts, DataNarrator counter)
    implements DataNarrator {
  @Override
  public Verdict verdict() {
    return counter.verdict();
  }

  @Override
  public Optional<Claim> claim(ClaimKind topic) {
    return switch (topic) {
      case ORDERING -> ordering().map(it -> it);
      case STEP_ANOMALY, HEALED -> Optional.empty();
      case STEP_EFFECT ->
          situation.step().flatMap(step -> ordering().map(headline -> account(step, headline)));
      case MERGE -> merging();
      case SPREAD -> situation.updates().size() == 1 ? broadcast() : counter.claim(topic);
      case RECONNECTED ->
          Claim.when(situation.now().rule().hasAntiEntropy(), new OperationClaim.Reconnected());
      case INTRODUCTION, SETUP -> Optional.of(new OperationClaim.Order(facts.broadcasts().order()));
      case DELIVERY -> delivered().map(it -> it);
      default -> counter.claim(topic);
    };
  }

  @Override
  public List<Claim> totals(Claim line) {
    return counter.totals(line);
  }

  /// What a manual step did to its receiver, or else what is out of order while updates spread.
  private Optional<OperationClaim> ordering() {
    var isSpreading = counter.kind() == Kind.IN_PROGRESS;
    if (situation.step().isEmpty()) {
      return isSpreading ? facts.misordered().findFirst() : Optional.empty();
    }
    var handled = delivered();
    var isOpen = isSpreading || verdict() instanceof Verdict.Miscounted;
    return handled
        .filter(it -> it instanceof OperationClaim.Repeated)
        .or(() ->
            situation
                .arrival()
                .flatMap(it -> situation.now().node(it.receiver()).flatMap(facts::premature)))
        .filter(_ -> isOpen)
        .or(() ->
            handled.filter(
                it -> isOpen || (it.kind() == Kind.REDUNDANT && verdict().isConverged())));
  }

  /// Gives the reason for the headline, after what else the step did.
  private Claim account(ManualStep step, OperationClaim headline) {
    var delivery = step.delivery().orElseThrow();
    var parts = new ArrayList<Claim>();
    if (delivered().isPresent()) {
      delivered().filter(it -> !it.equals(headline)).ifPresent(parts::add);
    } else if (headline instanceof OperationClaim.Premature early
        && step.move() instanceof Step.Deliver(var message, _)
        && !delivery.operations(Outcome.DELIVERED).contains(early.effect().operation())) {
      parts.add(new ManualClaim.Received(message, delivery.link()));
    }
    parts.add(new OperationClaim.Reason(headline));
    parts.add(ManualClaim.Shows.after(step, headline.nodes().getLast(), situation.now()));
    return new ManualClaim.Account(List.copyOf(parts));
  }

  /// A written story sends a message only to the nodes that it delivers it to. In arrival order,
  /// the others have missed it, but that is not what the story is about.
  @Override
  public Kind kind() {
    var isMissedByStory =
        verdict() instanceof Verdict.Miscounted(var repeated, _)
            && repeated.isEmpty()
            && situation
                .step()
                .filter(it -> !(it.move() instanceof Step.Drop) && isStory(it))
                .isPresent();
    return isMissedByStory ? Kind.IN_PROGRESS : counter.kind();
  }

  private boolean isStory(ManualStep step) {
    return Stream.concat(
            Stream.of(step.move()), step.earlier(JournalEvent.Moved.class).map(it -> it.move()))
        .anyMatch(move -> move instanceof Step.Update it && leavesOutANeighbour(it));
  }

  private boolean leavesOutANeighbour(Step.Update update) {
    var now = situation.now();
    return now.running().stream()
        .filter(node -> !update.receivers().contains(node.name()))
        .flatMap(node -> now.link(new Link(update.node(), node.name())).stream())
        .anyMatch(link -> link.isPassable());
  }

  /// A recent release or resend, or else the reason for the headline.
  private Optional<Claim> merging() {
    var released = delivered().filter(it -> it.kind() == Kind.BUFFERING);
    if (released.isPresent()) {
      return Optional.of(released.get());
    } else if (ordering().isPresent()) {
      return ordering().map(OperationClaim.Reason::new);
    } else if (verdict() instanceof Verdict.Miscounted) {
      var isRestart = situation.restart().isPresent();
      return facts.standing().findFirst().filter(_ -> !isRestart).map(OperationClaim.Reason::new);
    }
    return facts.misordered().findFirst().<Claim>map(it -> it).or(this::delivered);
  }

  private Optional<OperationClaim> delivered() {
    return situation.arrival().flatMap(it -> facts.handled(it.delivery()));
  }

  private Optional<Claim> broadcast() {
    var latest = situation.updates().getFirst();
    return Optional.ofNullable(latest.operation().broadcast())
        .filter(_ -> situation.isSpreadCurrent())
        .map(it -> facts.broadcast(latest, it));
  }
}
