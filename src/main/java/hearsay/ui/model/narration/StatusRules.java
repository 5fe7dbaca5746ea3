package hearsay.ui.model.narration;

import static hearsay.ui.model.narration.claim.Claim.when;

import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.recent.LinkChanges;
import hearsay.journal.recent.ManualStep;
import hearsay.journal.recent.RecentEvents;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Lag;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.cart.CartNarrator;
import hearsay.ui.model.narration.claim.Audience;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClaimKind;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.ClusterClaim.NoQuorum;
import hearsay.ui.model.narration.claim.DataNarrator;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.LabelledEvent;
import hearsay.ui.model.narration.claim.LinkClaim;
import hearsay.ui.model.narration.claim.NewcomerClaim;
import hearsay.ui.model.narration.claim.StatusInput;
import hearsay.ui.model.narration.clock.ClockText;
import hearsay.ui.model.narration.counter.Convergence;
import hearsay.ui.model.narration.counter.CounterNarrator;
import hearsay.ui.model.narration.custom.CustomNarrator;
import hearsay.ui.model.narration.inside.InsideNarrator;
import hearsay.ui.model.narration.manual.ManualClaim;
import hearsay.ui.model.narration.manual.ManualNarrator;
import hearsay.ui.model.narration.operations.OperationFacts;
import hearsay.ui.model.narration.operations.OperationNarrator;
import hearsay.ui.model.narration.rounds.RoundClaim;
import hearsay.ui.model.narration.rounds.RoundNarrator;
import hearsay.ui.model.narration.spread.SpreadNarrator;
import hearsay.ui.model.presentation.Concealed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The pure function from a [StatusInput] to its [Status]. It says when the claim of each
/// [ClaimKind] holds.
final class StatusRules {
  private final StatusInput situation;
  private final ClusterSnapshot now;
  private final RecentEvents recent;
  private final Audience audience;
  private final Map<String, Badge> badges;
  private final DataNarrator data;
  private final Kind kind;
  private final Optional<ClusterClaim.Down> down;
  private final Optional<String> restarted;
  private final Optional<ManualStep> step;
  private final Optional<ManualNarrator> manual;
  private final Optional<LinkClaim> links;
  private final Optional<LabelledEvent> event;
  private final boolean hasArrival;

  /// Read without lambdas, which would load the classes of *Inside* on every stage.
  private final Optional<InsideNarrator.Words> inside;

  private StatusRules(StatusInput situation, Map<String, Badge> badges) {
    this.situation = situation;
    this.badges = badges;
    now = situation.now();
    recent = situation.recent();
    audience = situation.audience();
    data = narrator(situation);
    kind = data.kind();
    down = situation.down();
    restarted = situation.restart().map(it -> it.node());
    step = situation.step();
    event = situation.event().filter(it -> !it.addsToData());
    manual = step.map(it -> new ManualNarrator(it, situation, data));
    hasArrival = situation.arrival().isPresent();
    links = recent.links().latest(now).map(it -> LinkClaim.of(it, now));
    inside =
        audience.isInside() && isCalm() ? InsideNarrator.of(situation, kind) : Optional.empty();
  }

  /// Whether neither the data nor a request needs the bar.
  private boolean isCalm() {
    return (kind == Kind.CONVERGED || kind == Kind.IN_PROGRESS)
        && recent.request().isEmpty()
        && now.requests().waiting().isEmpty()
        && data.claim(ClaimKind.UNCONFIRMED_LOSS).isEmpty();
  }

  static Status apply(StatusInput situation) {
    var badges = badges(situation);
    var audience = situation.audience();
    var names = situation.now().names();
    if (!audience.hides(Concealed.STATUS)) {
      return names.draft(() -> new StatusRules(situation, badges).status());
    } else if (!audience.hides(Concealed.PROGRESS)) {
      return names.draft(() -> StepAccount.of(situation, badges));
    }
    // A question may depend on the rule, and a preset may have hidden the toolbar.
    var setup =
        narrator(situation).claim(ClaimKind.SETUP).filter(_ -> !audience.hides(Concealed.SETUP));
    return Status.of(new ClusterClaim.Withheld(), setup, badges, names);
  }

  private static DataNarrator narrator(StatusInput situation) {
    var rule = situation.now().rule();
    DataNarrator ofType =
        switch (rule.type()) {
          case PN, VERSIONED, CUSTOM_COUNTER -> new CounterNarrator(situation);
          case CART -> new CartNarrator(situation);
        };
    if (situation.now().rounds().isOn()) {
      return new RoundNarrator(situation, ofType);
    }
    return OperationFacts.of(situation.now())
        .<DataNarrator>map(facts -> new OperationNarrator(situation, facts, ofType))
        .orElseGet(() -> rule.isCustom() ? new CustomNarrator(situation, ofType) : ofType);
  }

  /// A result stays prominent until the next step, however late that comes. Reads stay side by
  /// side, to be compared. The snapshot has already dropped those from before a change of the
  /// network or the level.
  private static Map<String, Badge> badges(StatusInput situation) {
    var now = situation.now();
    var recent = situation.recent();
    var hasAsked = situation.audience().isAsked() || situation.askedAt() <= now.position();
    var badges = new HashMap<String, Badge>();
    for (var request : now.requests().current().values()) {
      long end = recent.requestEntry(request.node()).map(JournalEntry::position).orElse(0L);
      var isBeforeQuestion = hasAsked && end < situation.askedAt();
      // An old recording has no steps, so there only the latest request counts.
      boolean isEarlier =
          recent
              .step()
              .map(it -> (request.isRead() ? recent.changedAt() : it.begin()) > end)
              .orElseGet(() -> recent.request().filter(it -> it.id() == request.id()).isEmpty());
      if (now.node(request.node()).filter(NodeSnapshot::isRunning).isPresent()
          && (request.isWaiting() || !isBeforeQuestion)) {
        var isFaded = !request.isWaiting() && isEarlier;
        badges.put(request.node(), Badge.of(request, isFaded, now, recent));
      }
    }
    return Map.copyOf(badges);
  }

  private Status status() {
    var verdict = data.claim(ClaimKind.VERDICT).orElseThrow();
    var headline = first(ClaimKind::isHeadline, verdict).getValue();
    if (event.isPresent()) {
      return describe(event.get(), headline);
    }
    var chosen = first(topic -> !topic.isHeadline(), headline);
    var line = chosen.getValue();
    var totals = new ArrayList<>(data.totals(line));
    if (now.isManual()) {
      totals.addAll(manualTotals(headline, line));
    }
    var counts = new ClusterClaim.Counts(now.requests().outcomes(), now.requests().pending());
    if (!counts.text().isEmpty()) {
      totals.add(counts);
    }
    return status(headline, line, chosen.getKey(), totals);
  }

  private Status status(Claim headline, Claim line, ClaimKind lineTopic, List<Claim> totals) {
    return new Status(
        headline,
        Optional.of(line),
        lineTopic,
        totals,
        badges,
        data.verdict() instanceof Verdict.Partitioned cut ? cut.heal() : List.of(),
        down.filter(_ -> !audience.hides(Concealed.REMEDY)).map(ClusterClaim.Down::last),
        now.names(),
        event,
        headline.kind().showsProgress() ? upToDate(headline) : 0);
  }

  /// Agrees with the headline's count, if it has one. In a tie, no node has all updates.
  private double upToDate(Claim headline) {
    if (headline instanceof RoundClaim.Progress it) {
      return (double) it.upToDate() / Math.max(1, it.running());
    } else if (data.verdict() instanceof Verdict.Spreading(int upToDate, int nodes)) {
      boolean isTie = upToDate == nodes && !now.rule().type().hasHistory();
      return isTie ? 0 : (double) upToDate / nodes;
    }
    int running = now.running().size();
    return (double) (running - Lag.of(now).behind().size()) / Math.max(1, running);
  }

  /// Whether the headline reports a fault or an error, which clocks must not displace. A message
  /// that overtakes another is neither.
  private static boolean isTrouble(Claim headline) {
    return headline.kind() == Kind.PARTITIONED
        || headline.kind() == Kind.UNAVAILABLE
        || (headline.kind().isWrong() && !(headline instanceof ManualClaim.EffectBeforeCause));
  }

  /// Describes the diagram's event, or the fault that followed it. Trouble keeps the headline, and
  /// leaves the line to them.
  private Status describe(LabelledEvent latest, Claim usual) {
    var fault = faultAfter(latest.position());
    var isSplit = usual.kind() == Kind.PARTITIONED && !(usual instanceof NoQuorum);
    var isTrouble = isSplit || (isTrouble(usual) && !latest.hidesData());
    Claim trouble = isSplit ? new ClockText.Partitioned() : usual;
    var result =
        step.filter(it -> it.position() > latest.position() && !latest.hidesData())
            .flatMap(ManualStep::request)
            .map(this::explain);
    var news = fault.or(() -> result);
    var headline = isTrouble ? trouble : news.isPresent() ? latest.unchanged() : latest.headline();
    var line = news.orElse(isTrouble ? latest.headline() : latest.working());
    return status(headline, line, ClaimKind.STEP_EFFECT, List.of());
  }

  private Optional<Claim> faultAfter(long position) {
    if (step.filter(it -> it.position() > position).isPresent()) {
      return manual
          .<Claim>map(ManualNarrator::made)
          .filter(it -> it instanceof ManualClaim.Dropped || it instanceof ManualClaim.Copied);
    }
    return recent.networkChangedAt() > position
        ? down.map(Claim.class::cast)
            .or(() -> restarted.map(ClockText::restarted))
            .or(() -> links)
            .or(this::linkStep)
        : Optional.empty();
  }

  private Optional<Claim> linkStep() {
    return recent.step().flatMap(it -> StepAccount.ofLinks(it.step()));
  }

  /// A step takes the line from the verdict's details, which name a counter's lost updates.
  private List<Claim> manualTotals(Claim headline, Claim line) {
    var isLossUnnamed =
        line instanceof ManualClaim
            && headline instanceof Convergence it
            && (it.verdict() instanceof Verdict.AgreeButWrong
                || it.verdict() instanceof Verdict.Stuck);
    var isCountShown =
        headline instanceof ManualClaim.Step && headline.kind() == Kind.AWAITING_USER;
    return Stream.concat(
            data.claim(ClaimKind.LOSS).filter(_ -> isLossUnnamed).stream(),
            when(isCountShown, new ManualClaim.Waiting(now.waiting().size())).stream())
        .toList();
  }

  /// The last topic of the headline always holds, and so does that of the line.
  private Map.Entry<ClaimKind, Claim> first(Predicate<ClaimKind> isCandidate, Claim headline) {
    return Stream.of(ClaimKind.values())
        .filter(isCandidate)
        .flatMap(topic -> claim(topic, headline).map(it -> Map.entry(topic, it)).stream())
        .findFirst()
        .orElseThrow();
  }

  /// @param headline the chosen headline or, while it is being chosen, the verdict
  private Optional<Claim> claim(ClaimKind topic, Claim headline) {
    var isSound = kind == Kind.CONVERGED || kind == Kind.IN_PROGRESS;
    var isPartitioned = kind == Kind.PARTITIONED && now.groups().size() > 1;
    var isHealed = isMerging() && now.groups().size() == 1;
    return switch (topic) {
      case LESSON_HARM -> audience.harm().map(ClusterClaim.LessonHarm::new);
      case ORDERING, HEALED, UNCONFIRMED_LOSS, DETAILS -> data.claim(topic);
      case STEP_ANOMALY -> manual.filter(_ -> !kind.isWrong()).flatMap(ManualNarrator::anomaly);
      case NEWCOMER ->
          NewcomerClaim.alone(now)
              .filter(_ -> !kind.isWrong() && now.groups().size() <= 1)
              .map(Claim.class::cast);
      case INSIDE -> inside.isPresent() ? inside.get().headline() : Optional.empty();
      case NO_QUORUM -> isSound || isPartitioned ? noQuorum() : Optional.empty();
      case UNSOUND_DATA -> when(!isSound, headline);
      case FAILED_REQUEST ->
          newest(recentResults().filter(it -> it.status() != ClientRequest.Status.CONFIRMED));
      case STEP ->
          manual
              .<Claim>map(ManualNarrator::made)
              .filter(it ->
                  kind == Kind.IN_PROGRESS
                      || it instanceof ManualClaim.Redundant
                      || (isUntouched() && !audience.isFree()));
      case SPREADING ->
          when(
              kind == Kind.IN_PROGRESS,
              now.isManual() ? new ManualClaim.Unconverged(now.waiting().size()) : headline);
      case WAITING_REQUEST -> newest(now.requests().waiting().stream());
      case NO_PROMISE_BROKEN ->
          data.claim(ClaimKind.UNCONFIRMED_LOSS).map(_ -> new ClusterClaim.NoPromiseBroken());
      case INVITATION -> data.claim(topic).filter(_ -> audience.isFree());
      case NO_UPDATES -> when(isUntouched(), new ClusterClaim.NoUpdates());

      case VERDICT -> Optional.of(headline);
      case BOOKMARK_EDITOR, PROGRESS, QUEUED_UPDATES, CAPTION, NOTICE, BOOKMARK -> Optional.empty();
      case INSIDE_DETAILS ->
          inside.isPresent() ? inside.get().lineUnder(headline) : Optional.empty();
      case NEWCOMER_DETAILS ->
          NewcomerClaim.alone(now).map(it -> it.equals(headline) ? it.line() : it);
      case STEP_EFFECT -> manual.map(it -> it.withVersion(it.line(headline)));
      case MERGE_AFTER_HEAL ->
          isHealed && !recent.isRequestNewer() && linkChange(headline).isEmpty()
              ? data.claim(ClaimKind.MERGE)
              : Optional.empty();
      case REQUEST -> request(headline);

      case TOPOLOGY_LIMIT -> headline instanceof NoQuorum it ? topologyLimit(it) : Optional.empty();

      case LINK_CHANGE -> linkChange(headline);
      case MERGE -> data.claim(topic).filter(_ -> !isWaitExplained());
      case SPREAD -> now.isManual() ? Optional.empty() : data.claim(topic);
      case NODE_CHANGE ->
          data.claim(topic).or(this::crash).or(() -> NewcomerClaim.introduced(situation));
      case RECONNECTED ->
          data.claim(topic)
              .filter(
                  _ -> isHealed && !now.isManual() && data.verdict() instanceof Verdict.Spreading);
      case QUORUM_SIZE -> headline instanceof NoQuorum it ? quorumSize(it) : Optional.empty();
      case INTRODUCTION -> data.claim(topic).filter(_ -> isUntouched() && kind == Kind.CONVERGED);
      case SETUP, DELIVERY, IGNORED_UPDATE, LOSS -> Optional.empty();
    };
  }

  /// Whether healed sides merge their states, or have just done so.
  private boolean isMerging() {
    var bug = now.environment().bug();
    return situation.recovery().exists()
        && now.rule().hasAntiEntropy()
        && bug != InjectedBug.ADDITION
        && bug != InjectedBug.SILENCE;
  }

  /// Why a node is still behind matters more than what a message did at another node.
  private boolean isWaitExplained() {
    return SpreadNarrator.dependsOnAntiEntropy(situation)
        && data.claim(ClaimKind.SPREAD).filter(ClusterClaim.Narrated.class::isInstance).isPresent();
  }

  /// A change of links takes the line unless something more important needs explaining.
  private Optional<Claim> linkChange(Claim headline) {
    return links
        .filter(it -> !needsExplanation(headline) && !yieldsToMerge(it))
        .filter(_ -> claim(ClaimKind.SPREAD, headline).isEmpty())
        .map(it -> claim(ClaimKind.RECONNECTED, headline).filter(_ -> isHeal(it)).orElse(it));
  }

  private static boolean needsExplanation(Claim headline) {
    return switch (headline.kind()) {
      case CONVERGED, IN_PROGRESS, AWAITING_USER, INVITATION, REMARK -> false;
      case PARTITIONED -> headline instanceof NoQuorum;
      case AGREED, BUFFERING, REDUNDANT, UNAVAILABLE, WRONG_RESULT, DIVERGED, ANOMALY -> true;
    };
  }

  /// The merge of two sides matters more, and so does the outcome under any rule but the built-in
  /// counters. The deliveries of an update that is still spreading do not.
  private boolean yieldsToMerge(LinkClaim change) {
    var joinsSides = isHeal(change) && (isMerging() || change.isPartitioned());
    var isOutcome = !now.rule().isStateBasedCounter() && kind != Kind.IN_PROGRESS;
    return (joinsSides || isOutcome)
        && (recent.links().isMergeNewer() || hasArrival)
        && data.claim(ClaimKind.MERGE).isPresent();
  }

  private static boolean isHeal(LinkClaim claim) {
    return claim.change().effect() == LinkChanges.Effect.OPENED;
  }

  private Stream<ClientRequest> recentResults() {
    if (now.isManual()) {
      return step.flatMap(ManualStep::request).filter(it -> !it.isWaiting()).stream();
    }
    return badges.values().stream()
        .filter(badge -> !badge.isFaded() && !badge.request().isWaiting())
        .map(Badge::request);
  }

  private static Optional<Claim> newest(Stream<ClientRequest> unsatisfied) {
    return unsatisfied
        .max(Comparator.comparingLong(ClientRequest::id))
        .map(ClusterClaim.Unsatisfied::new);
  }

  private Optional<Claim> noQuorum() {
    var replicas = now.replicaCount();
    return noQuorum(true, now.consistency().writeQuorum(replicas))
        .or(() -> noQuorum(false, now.consistency().readQuorum(replicas)));
  }

  private Optional<Claim> noQuorum(boolean isWrite, int required) {
    var nodes = now.withoutQuorum(required);
    var isEveryNode = !nodes.isEmpty() && nodes.size() == now.running().size();
    return when(
        !nodes.isEmpty(),
        new NoQuorum(nodes, isEveryNode, isWrite, required, now.groups().size() > 1));
  }

  private Optional<Claim> quorumSize(NoQuorum lack) {
    return Optional.of(
        new ClusterClaim.QuorumSize(lack.isWrite(), lack.required(), now.replicaCount()));
  }

  private Optional<Claim> topologyLimit(NoQuorum lack) {
    return topologyLimit(lack.affected().getFirst(), lack.required());
  }

  private Optional<Claim> topologyLimit(String node, int required) {
    var neighbours = now.links().keySet().stream().filter(it -> it.from().equals(node)).count();
    return when(
        neighbours + 1 < required, new ClusterClaim.TooFewNeighbours(node, neighbours, required));
  }

  /// Explains the request that the headline names, or else the latest one that still has a badge. A
  /// client that is still waiting matters more than one whose write is confirmed.
  private Optional<Claim> request(Claim headline) {
    if (headline instanceof ClusterClaim.Unsatisfied(var named)) {
      return Optional.of(explain(named));
    }
    var waiting = now.requests().waiting();
    return recent
        .request()
        .map(latest -> badges.get(latest.node()))
        .map(Badge::request)
        .map(it -> isConfirmedWrite(it) && !waiting.isEmpty() ? waiting.getLast() : it)
        .map(this::explain);
  }

  private static boolean isConfirmedWrite(ClientRequest request) {
    return !request.isRead() && request.status() == ClientRequest.Status.CONFIRMED;
  }

  private Claim explain(ClientRequest request) {
    var isUnknown = request.status() == ClientRequest.Status.UNKNOWN;
    var isUnanswered =
        isUnknown || (request.isRead() && request.status() == ClientRequest.Status.FAILED);
    var isCounted = isUnknown && kind == Kind.CONVERGED && !isUntouched();
    return (isUnanswered
            ? topologyLimit(request.node(), request.required())
            : Optional.<Claim>empty())
        .or(() -> when(isCounted, new ClusterClaim.CountedAnyway(request)))
        .orElse(new ClusterClaim.RequestStatus(request));
  }

  private boolean isUntouched() {
    return data.claim(ClaimKind.INVITATION).isPresent();
  }

  /// A crash is left to the headline if that says what the crash has done to the data.
  private Optional<Claim> crash() {
    var isExplained = kind.isWrong() || kind == Kind.UNAVAILABLE;
    return down.filter(_ -> !isExplained).map(Claim.class::cast);
  }
}
