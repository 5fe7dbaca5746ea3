package hearsay.ui.model.narration.inside;

import static hearsay.ui.model.narration.claim.Claim.when;

import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.landing.Landings;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.spread.Exchange;
import hearsay.journal.spread.Exchange.Leg;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.ClusterClaim.Down.Cause;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.NewcomerClaim;
import hearsay.ui.model.narration.claim.StatusInput;
import hearsay.ui.model.narration.counter.Convergence;
import hearsay.ui.model.narration.counter.CounterClaim;
import hearsay.ui.model.narration.counter.MergeText;
import hearsay.ui.model.narration.inside.InsideClaim.Unchanged;
import hearsay.ui.model.narration.manual.ManualClaim;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Finds the [InsideClaim]s of a moment at which nothing more important is to be said.
public final class InsideNarrator {
  /// What the bar says. Without a headline, the verdict keeps its place.
  public record Words(Optional<Claim> headline, Claim line) {
    static Words of(Claim headline, Claim line) {
      return new Words(Optional.of(headline), line);
    }

    /// Returns the line if it belongs under the headline that the bar has chosen.
    public Optional<Claim> lineUnder(Claim chosen) {
      return when(headline.map(chosen::equals).orElse(isIdle(chosen)), line);
    }

    private static boolean isIdle(Claim headline) {
      return headline instanceof ClusterClaim.NoUpdates
          || headline.kind() == Kind.INVITATION
          || (headline instanceof Convergence && headline.kind() == Kind.CONVERGED);
    }
  }

  private final StatusInput situation;
  private final ClusterSnapshot now;

  private InsideNarrator(StatusInput situation) {
    this.situation = situation;
    now = situation.now();
  }

  /// Returns what the bar says on this stage, if anything.
  ///
  /// @param verdict the kind of the data's verdict
  public static Optional<Words> of(StatusInput situation, Kind verdict) {
    var narrator = new InsideNarrator(situation);
    return narrator
        .nodeChange()
        .or(() -> situation.exchange().flatMap(it -> narrator.tell(it, verdict)));
  }

  /// A crash, a restart or a join keeps the headline while the nodes catch up by themselves. The
  /// line then tells the exchange.
  private Optional<Words> nodeChange() {
    var exchange = situation.exchange();
    if (situation.step().isPresent()
        || exchange.filter(it -> now.isManual() || !it.isNews()).isPresent()) {
      return Optional.empty();
    }
    var catchUp = exchange.map(this::summary);
    var introduced = NewcomerClaim.introduced(situation);
    if (introduced.isPresent()) {
      var it = introduced.get();
      return Optional.of(Words.of(it.brief(), catchUp.orElseGet(() -> standing(it.node()))));
    }
    return situation
        .restart()
        .filter(_ -> !now.environment().isAmnesiac())
        .map(it ->
            Words.of(restarted(it), afterRestart(it, catchUp.orElseGet(() -> standing(it.node())))))
        .or(this::crash);
  }

  private Optional<Words> crash() {
    return situation
        .down()
        .filter(it -> it.cause() != Cause.FAILURE)
        .filter(_ -> now.down().stream().noneMatch(NodeSnapshot::isLogDamaged))
        .map(it ->
            Words.of(
                it.cause() == Cause.CRASH ? new InsideClaim.Crashed(it.affected()) : it,
                new InsideClaim.Remains(it.affected().size(), now.keptItsLog(it.last()))));
  }

  private Claim restarted(JournalEvent.NodeStarted back) {
    return new InsideClaim.Restarted(
        back.node(),
        now.environment().isLogged()
            ? OptionalLong.of(situation.recent().replayedRecords())
            : OptionalLong.empty());
  }

  private Claim afterRestart(JournalEvent.NodeStarted back, Claim then) {
    return now.keptItsLog(back.node()) ? new InsideClaim.AfterReplay(then) : then;
  }

  private Claim standing(String node) {
    var version = now.node(node).orElseThrow().state().version();
    return new InsideClaim.Standing(
        node, version, situation.isBehindItsPeers(node), now.runsAntiEntropy());
  }

  private Optional<Words> tell(Exchange exchange, Kind verdict) {
    if (!situation.isExchangeTold()) {
      // Idle nodes ask rarely, so their last round stays in the line.
      return Optional.of(exchange)
          .filter(it -> it.isPull() && !it.isOpen() && !it.isNews())
          .map(it -> new Words(Optional.empty(), new InsideClaim.LastRound(summary(it))));
    }
    var kind =
        now.isManual() ? Kind.AWAITING_USER : verdict == Kind.CONVERGED ? Kind.REMARK : verdict;
    var waits = waits(exchange);
    var parts = new ArrayList<>(progress(exchange));
    if (parts.isEmpty()) {
      parts.add(new InsideClaim.Reason(exchange.cause(), exchange.first().link().from()));
    }
    waits.ifPresent(parts::add);
    if (situation.audience().isFree()
        && waits.filter(it -> it.to().size() == now.waiting().size()).isPresent()) {
      parts.add(new ManualClaim.Invitation());
    }
    return Optional.of(
        Words.of(
            new InsideClaim.Messages(exchange, receivers(exchange), kind),
            new InsideClaim.Sentences(List.copyOf(parts))));
  }

  private List<String> receivers(Exchange exchange) {
    var first = now.flights().get(exchange.first().frame());
    return first == null ? List.of(exchange.first().link().to()) : Landings.receivers(first, now);
  }

  /// The whole exchange in one line.
  private Claim summary(Exchange exchange) {
    var parts = new ArrayList<Claim>();
    parts.add(new InsideClaim.Messages(exchange, receivers(exchange), Kind.REMARK));
    parts.addAll(progress(exchange));
    return new InsideClaim.Sentences(List.copyOf(parts));
  }

  /// What has come of the exchange so far; empty while there is nothing to report.
  private List<Claim> progress(Exchange exchange) {
    var parts = new ArrayList<Claim>();
    var last = exchange.last();
    if (exchange.legs().size() > 2) {
      parts.add(new InsideClaim.Returned(last));
    }
    exchange.outcome().flatMap(this::decision).ifPresent(parts::add);
    if (last.isLost()) {
      parts.add(new InsideClaim.Lost(last));
    }
    var bringsEntries =
        last.message() instanceof Message.Request || last.message() instanceof Message.State;
    return parts.isEmpty() && exchange.isPull() && bringsEntries
        ? List.of(new InsideClaim.Differ())
        : parts;
  }

  private Optional<Claim> decision(Leg leg) {
    var delivery = leg.delivery();
    if (delivery == null || delivery.reception() == Reception.IGNORED) {
      return Optional.empty();
    }
    return switch (leg.message()) {
      case Message.Pull(var sent) -> Optional.of(compared(delivery, sent.version()));
      case Message.Push(var sent) -> Optional.of(compared(delivery, sent.version()));
      case Message.DigestAck(var digest) ->
          Optional.of(
              new Unchanged(
                  delivery,
                  digest.hash().equals(delivery.after().hash())
                      ? Unchanged.Why.SAME_STATE
                      : Unchanged.Why.POSTPONED));
      case Message message ->
          MergeText.narrate(delivery, message, now)
              .<Claim>map(text -> new CounterClaim.Arrival(delivery, text))
              .or(() ->
                  when(
                      delivery.reception() == Reception.KNEW,
                      new Unchanged(delivery, Unchanged.Why.NOTHING_NEW)));
    };
  }

  private static Claim compared(FrameDelivered delivery, BigInteger received) {
    if (delivery.reception() == Reception.CHANGED) {
      return new InsideClaim.Takes(delivery, received);
    }
    return delivery.reception() == Reception.KNEW
        ? new Unchanged(delivery, Unchanged.Why.SAME_VERSION)
        : new ManualClaim.NotHigher(delivery.link().to(), delivery.before().version(), received);
  }

  /// Says under which name the exchange's last message waits for the user, and for which nodes.
  private Optional<ManualClaim.Waits> waits(Exchange exchange) {
    return Optional.ofNullable(now.flights().get(exchange.last().frame()))
        .map(InFlightMessage::name)
        .map(name ->
            new ManualClaim.Waits(
                name,
                now.waiting().stream()
                    .filter(it -> name.equals(it.name()))
                    .map(it -> it.link().to())
                    .toList()));
  }
}
