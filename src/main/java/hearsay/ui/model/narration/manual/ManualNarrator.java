package hearsay.ui.model.narration.manual;

import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.recent.ManualStep;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.model.narration.claim.Arrival;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClaimKind;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.DataNarrator;
import hearsay.ui.model.narration.claim.LabelledEvent;
import hearsay.ui.model.narration.claim.StatusInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the [ManualClaim]s about the user's latest step.
public final class ManualNarrator {
  private final ManualStep step;
  private final ClusterSnapshot now;
  private final DataNarrator data;
  private final boolean isFree;
  private final Optional<Arrival> arrival;
  private final ManualClaim.Step made;
  private final Optional<Claim> anomaly;
  private final Optional<Claim> version;

  public ManualNarrator(ManualStep step, StatusInput situation, DataNarrator data) {
    this.step = step;
    this.data = data;
    now = situation.now();
    isFree = situation.audience().isFree();
    arrival = situation.arrival();
    version =
        situation
            .event()
            .filter(it -> it.addsToData() && it.position() >= step.position())
            .map(LabelledEvent::working);
    made = step.move() instanceof Step.Deliver it ? delivered(it.message()) : move(step);
    anomaly = data.claim(ClaimKind.STEP_ANOMALY);
  }

  public ManualClaim.Step made() {
    return made;
  }

  public Optional<Claim> anomaly() {
    return anomaly;
  }

  /// Says what the user did, without judging a delivery.
  public static ManualClaim.Step move(ManualStep step) {
    return switch (step.move()) {
      case Step.Update it -> new ManualClaim.Updated(it.node(), it.operation());
      case Step.Send it -> new ManualClaim.Sent(it.node(), it.message());
      case Step.Deliver it ->
          new ManualClaim.Received(it.message(), step.delivery().orElseThrow().link());
      case Step.Drop(var message, var to) -> new ManualClaim.Dropped(message, to);
      case Step.Duplicate(var message, var to) -> new ManualClaim.Copied(message, to);
      case Step.Read(var node) -> new ManualClaim.Asked(node);
      case Step _ -> throw new IllegalArgumentException("a manual step is no fault or setting");
    };
  }

  private ManualClaim.Step delivered(String name) {
    var delivery = step.delivery().orElseThrow();
    if (!delivery.handlings().isEmpty()) { // the node itself has said what the message was to it
      return new ManualClaim.Received(name, delivery.link());
    }
    var hasNewUpdates = !delivery.before().version().equals(delivery.after().version());
    if (!hasNewUpdates && step.isDuplicate()) {
      return new ManualClaim.Duplicate(name, delivery.link());
    }
    return arrival.filter(it -> isOutdated(it.message(), delivery.before())).isPresent()
        ? new ManualClaim.Outdated(name, delivery.link())
        : new ManualClaim.Received(name, delivery.link());
  }

  /// A delta is compared with the receiver's copy of its entries, and a state with the whole state.
  /// A quorum's message is needed for its request, whatever it carries, and a digest is no state.
  private boolean isOutdated(Message message, ReplicaState own) {
    if (message instanceof Message.Push(var sent)) {
      return sent.version().compareTo(own.version()) < 0 && hasAllUpdatesOfTheMessage();
    }
    var carried = PnOperations.carried(message);
    var ahead = PnOperations.missing(carried, own.history()).keySet();
    var isState =
        message instanceof Message.Delta
            || message instanceof Message.State
            || message instanceof Message.Request
            || message instanceof Message.Whole;
    return isState
        && own.history().covers(carried)
        && (message instanceof Message.Delta
            ? !carried.known(List.copyOf(ahead)).isEmpty()
            : !ahead.isEmpty());
  }

  /// A lower version with a concurrent update is not outdated: ignoring it loses that update.
  private boolean hasAllUpdatesOfTheMessage() {
    var own =
        now.knowledge().applied(now.node(step.delivery().orElseThrow().link().to()).orElseThrow());
    return step.flight().stream().map(now.knowledge()::carried).allMatch(own::containsAll);
  }

  /// Says what the step did, and what it was unless the headline does.
  public Claim line(Claim headline) {
    if (headline instanceof ManualClaim.EffectBeforeCause it) {
      return new ManualClaim.Cause(it);
    } else if (headline instanceof ManualClaim.NewThenOld it) {
      return new ManualClaim.ReadOrder(it);
    } else if (data.claim(ClaimKind.ORDERING).filter(headline::equals).isPresent()) {
      return data.claim(ClaimKind.STEP_EFFECT).orElseThrow();
    }
    var parts = new ArrayList<Claim>();
    if (!headline.equals(made)) {
      parts.add(made);
    }
    // What a crash has lost stays in the headline, and must not hide what later steps bring about.
    anomaly
        .filter(it -> !it.equals(headline) && !(it instanceof ManualClaim.WrongCart))
        .ifPresent(parts::add);
    parts.addAll(effects());
    if (isFree && hasSentAllThatWait()) {
      parts.add(new ManualClaim.Invitation());
    }
    return new ManualClaim.Account(List.copyOf(parts));
  }

  /// If the diagram labels the step with a version vector, the line gives that vector in place of
  /// the value.
  public Claim withVersion(Claim line) {
    if (version.isEmpty() || !(line instanceof ManualClaim.Account(var parts))) {
      return line;
    }
    if (parts.stream().anyMatch(ManualClaim.Shows.class::isInstance)) {
      return new ManualClaim.Account(
          parts.stream()
              .map(it -> it instanceof ManualClaim.Shows ? version.orElseThrow() : it)
              .toList());
    }
    var rest = parts.stream().filter(it -> !it.equals(made));
    var start = Stream.concat(parts.stream().filter(made::equals), version.stream());
    return new ManualClaim.Account(Stream.concat(start, rest).toList());
  }

  private boolean hasSentAllThatWait() {
    return !now.waiting().isEmpty()
        && now.waiting().stream().allMatch(it -> it.position() > step.position());
  }

  private List<Claim> effects() {
    var request = step.request().<Claim>map(ClusterClaim.RequestStatus::new);
    if (request.isPresent()) {
      return List.of(request.get());
    } else if (step.move() instanceof Step.OnMessage it && step.delivery().isEmpty()) {
      return List.of(
          waits(copy -> it.message().equals(copy.name()) && it.to().equals(copy.link().to()))
              .filter(_ -> it instanceof Step.Duplicate)
              .orElseGet(() -> shows(it.to())));
    }
    var result =
        defect()
            .or(() -> step.delivery().map(this::result))
            .or(() -> data.claim(ClaimKind.IGNORED_UPDATE));
    var sent = waits(it -> it.position() > step.position());
    var parts = Stream.concat(result.stream(), sent.stream()).toList();
    return parts.isEmpty() ? List.of(withoutMessage()) : parts;
  }

  /// The reason for a wrong cart or a rule's defect matters more than the arithmetic of one merge.
  private Optional<Claim> defect() {
    var hasReasons = now.rule().isCustom() || !now.rule().type().isCounter();
    return hasReasons && data.kind().isWrong() ? data.claim(ClaimKind.MERGE) : Optional.empty();
  }

  private Claim result(FrameDelivered delivery) {
    var node = delivery.link().to();
    if (delivery.reception() != Reception.CHANGED
        && arrival.map(Arrival::message).orElse(null) instanceof Message.Push(var sent)) {
      return new ManualClaim.NotHigher(node, delivery.before().version(), sent.version());
    } else if (delivery.reception() == Reception.REFUSED) {
      return new ManualClaim.Refused(node, delivery.reason());
    }
    return data.claim(ClaimKind.DELIVERY).orElseGet(() -> shows(node));
  }

  /// A message that has receivers may still be crossing its sockets.
  private Claim withoutMessage() {
    return switch (step.move()) {
      case Step.Update it when !it.receivers().isEmpty() -> shows(it.node());
      case Step.Send it when !it.receivers().isEmpty() -> shows(it.node());
      case Step _ -> new ManualClaim.Unsent();
    };
  }

  private Claim shows(String node) {
    return ManualClaim.Shows.after(step, node, now);
  }

  /// Describes the first of the chosen waiting messages.
  private Optional<Claim> waits(Predicate<InFlightMessage> isChosen) {
    var chosen = now.waiting().stream().filter(isChosen).toList();
    return chosen.stream()
        .findFirst()
        .map(InFlightMessage::name)
        .map(name ->
            new ManualClaim.Waits(
                name,
                NodeNames.sorted(
                    chosen.stream()
                        .filter(it -> name.equals(it.name()))
                        .map(it -> it.link().to())
                        .toList())));
  }
}
