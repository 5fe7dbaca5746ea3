package hearsay.ui.model.narration;

import hearsay.base.text.Texts;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.text.StepText;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.ClusterClaim.Down.Cause;
import hearsay.ui.model.narration.claim.LabelledEvent;
import hearsay.ui.model.narration.claim.StatusInput;
import hearsay.ui.model.narration.clock.ClockText;
import hearsay.ui.model.narration.manual.ManualClaim;
import hearsay.ui.model.narration.manual.ManualNarrator;
import hearsay.ui.model.narration.rounds.RoundClaim;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// What the latest step did, for the bar just before a story's question. It is made without the
/// verdict, and states only what the stage shows, so it cannot give away the answer.
record StepAccount(Supplier<String> wording, List<String> nodes) implements Claim {
  private static final Texts TEXTS = Texts.of(StepAccount.class);

  static Status of(StatusInput situation, Map<String, Badge> badges) {
    var now = situation.now();
    var taken = situation.recent().step();
    var event =
        situation
            .event()
            .filter(it -> !it.addsToData() && it.position() >= 0)
            .filter(it -> taken.stream().allMatch(step -> step.begin() <= it.position()));
    var headline =
        event
            .<Claim>map(LabelledEvent::headline)
            .or(() -> situation.step().map(ManualNarrator::move))
            .or(() -> taken.map(it -> action(it.step(), situation)))
            .orElseGet(ClusterClaim.NoUpdates::new);
    var line =
        event
            .<Claim>map(LabelledEvent::working)
            .or(() -> result(situation))
            .filter(it -> !it.equals(headline));
    return Status.of(new StepAccount(headline::text, headline.nodes()), line, badges, now.names());
  }

  private static Claim action(Step step, StatusInput situation) {
    return switch (step) {
      case Step.Operate it -> new ManualClaim.Updated(it.node(), it.operation());
      case Step.Read it -> new ManualClaim.Asked(it.node());
      case Step.Crash it ->
          situation.down().orElseGet(() -> new ClusterClaim.Down(List.of(it.node()), Cause.CRASH));
      case Step.Erase it -> new ClusterClaim.Down(List.of(it.node()), Cause.ERASURE);
      case Step.Restart it -> ClockText.restarted(it.node());
      case Step.Split _ -> new ClockText.Partitioned();
      case Step.Round _ when situation.now().rounds().isOn() -> progress(situation);
      case Step _ ->
          ofLinks(step).orElseGet(() -> new StepAccount(() -> StepText.of(step), List.of()));
    };
  }

  /// Says which links a step has cut or healed.
  static Optional<Claim> ofLinks(Step step) {
    return switch (step) {
      case Step.Cut it -> Optional.of(ofLinks("account.cut", it.links()));
      case Step.Heal it -> Optional.of(ofLinks("account.healed", it.links()));
      case Step _ -> Optional.empty();
    };
  }

  private static Claim ofLinks(String key, Set<Link> links) {
    long count = links.stream().map(Link::undirected).distinct().count();
    return new StepAccount(() -> TEXTS.get(key, count, StepText.links(links)), List.of());
  }

  private static Optional<Claim> result(StatusInput situation) {
    var now = situation.now();
    var manual = situation.step();
    var request =
        manual.isPresent()
            ? manual.get().request()
            : situation.recent().request().filter(_ -> situation.recent().isRequestNewer());
    if (request.isPresent()) {
      return request.map(it -> ofRequest(it.asSeenByClient()));
    } else if (now.rounds().curve().isPresent() && now.rounds().isOn()) {
      return Optional.of(progress(situation));
    } else if (situation.event().filter(it -> !it.addsToData()).isPresent()) {
      return Optional.empty();
    }
    return manual
        .flatMap(it -> it.delivery())
        .map(it -> ManualClaim.Shows.after(manual.orElseThrow(), it.link().to(), now));
  }

  /// The usual sentence for a timeout says that the write may still count.
  private static Claim ofRequest(ClientRequest request) {
    return request.status() == ClientRequest.Status.UNKNOWN
        ? new StepAccount(
            () ->
                TEXTS.get("account.timeout", request.node(), request.answers(), request.required()),
            List.of(request.node()))
        : new ClusterClaim.RequestStatus(request);
  }

  private static Claim progress(StatusInput situation) {
    var now = situation.now();
    var running = now.running();
    return new RoundClaim.Progress(
        now.rounds().shownRound(), GossipRounds.upToDate(running).size(), running.size(), true);
  }

  @Override
  public String text() {
    return wording.get();
  }
}
