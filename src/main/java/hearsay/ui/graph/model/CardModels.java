package hearsay.ui.graph.model;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.Description;
import hearsay.journal.description.NumberText;
import hearsay.journal.description.Replicas;
import hearsay.journal.description.Unconfirmed;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.StoredText;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.text.SideNames;
import hearsay.journal.verdict.PendingTie;
import hearsay.journal.verdict.VersionTie;
import hearsay.ui.graph.style.AddressText;
import hearsay.ui.model.narration.Badge;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A factory that builds the [CardModel] of every node from a snapshot.
public final class CardModels {
  private static final Texts TEXTS = Texts.of(CardModels.class);
  private static final Texts STATE = Texts.of(CardModels.class, "state");

  /// The link latency below which anti-entropy rounds are too frequent for a countdown.
  private static final long SLOW_HOP_NANOS = 300_000_000;

  /// How long a card shows an event, in multiples of the link latency. An event is always shown for
  /// at least `MIN_EVENT_NANOS`.
  private static final int EVENT_HOPS = 3;

  private static final long MIN_EVENT_NANOS = 4_000_000_000L;

  private CardModels() {}

  /// The UI state that affects cards.
  ///
  /// @param selected the name of the selected node; empty for none
  /// @param badges the request to show below each card
  /// @param showsCountdown whether cards show the time until their next round as text
  /// @param isReadOnly whether no step can be taken, which hides queued updates
  public record UiState(
      Map<String, Operation> armed,
      Map<String, Detail> refusals,
      String selected,
      boolean showsCountdown,
      boolean isReadOnly,
      CardMarks marks,
      Map<String, Badge> badges) {

    @Nullable Operation armed(String node) {
      return isReadOnly ? null : armed.get(node);
    }
  }

  public static Map<String, CardModel> of(
      ClusterSnapshot snapshot,
      List<Group> groups,
      CollapsedNodes collapsed,
      UiState uiState,
      Highlights highlights,
      long clusterNanos) {
    var apart = collapsed.others(snapshot);
    var sides = sides(snapshot, groups);
    var marks = uiState.marks();
    var fills = marks.showsSpread() ? new Fills(snapshot) : Fills.NONE;
    var unconfirmed = marks.isStateHidden() ? Unconfirmed.NONE : Unconfirmed.of(snapshot);
    var rounds = rounds(snapshot);
    var models = HashMap.<String, CardModel>newHashMap(apart.size());
    // In a large cluster, most nodes share a value, so each number is formatted once.
    var numbers = new HashMap<BigInteger, String>();
    Function<BigInteger, String> format = it -> numbers.computeIfAbsent(it, NumberText::of);
    if (!collapsed.members().isEmpty()) {
      var isSelected = uiState.selected().equals(CollapsedNodes.NAME);
      models.put(CollapsedNodes.NAME, collapsed.model(isSelected, uiState.isReadOnly()));
    }
    var replicas = Replicas.of(snapshot);
    var contents = new CardContents(snapshot, replicas, uiState.marks(), unconfirmed);
    var hasRoles = uiState.marks().showsSpread() && GossipRole.areShown(snapshot);
    var tie = VersionTie.of(snapshot);
    var pending = PendingTie.of(snapshot);
    for (var actual : apart) {
      var node = marks.shown(actual);
      var isReplaying = marks.isReplaying(node.name());
      var line = isReplaying ? CardLine.NONE : line(snapshot, node, uiState, rounds, clusterNanos);
      line = isReplaying ? line : withStateNote(line, node, replicas, marks);
      models.put(
          node.name(),
          new CardModel(
              node.name(),
              title(snapshot, node.name()),
              snapshot.colour(snapshot.displayName(node.name())),
              replicas.shortNames(),
              Description.value(node, format),
              contents.hasVersion(node) ? "v" + format.apply(node.shownVersion()) : "",
              node.hasKnownValue() && !node.isTraced(),
              port(node),
              contents.of(node),
              fills.of(node),
              fills.hasBandOf(node),
              isReplaying ? "" : contents.behindText(node),
              hasRoles ? GossipRole.of(node, snapshot.rounds()) : GossipRole.NONE,
              marks.heardRound(node.name()),
              node.isRunning() ? unconfirmed.in(node.state()) : Tally.ZERO,
              text(line, snapshot),
              line.kind(),
              timeLeft(uiState.badges().get(node.name()), line, snapshot, clusterNanos),
              recoveryText(snapshot, node),
              sides.getOrDefault(node.name(), ""),
              node.lifecycle(),
              node.isDown() && node.isErased(),
              snapshot.isPaused(),
              !snapshot.consistency().isEventual(),
              uiState.armed(node.name()),
              loss(snapshot, node, pending),
              tie.filter(_ -> !isReplaying).map(it -> tieText(it, node)).orElse(""),
              node.name().equals(uiState.selected()),
              uiState.isReadOnly(),
              highlights.of(node.name())));
    }
    return models;
  }

  private static Tally loss(ClusterSnapshot snapshot, NodeSnapshot node, PendingTie pending) {
    return pending.exists()
        ? pending.lostApart(snapshot.operations().lineages(), node.name())
        : Unconfirmed.confirmedLoss(snapshot, node);
  }

  /// A custom rule refuses an update in its own words, which stay as they are.
  private static String text(CardLine line, ClusterSnapshot snapshot) {
    boolean isQuoted = snapshot.rule().isCustom() && line.kind() == CardModel.LineKind.REFUSAL;
    return isQuoted ? line.text() : snapshot.names().in(line.text());
  }

  private static int port(NodeSnapshot node) {
    var address = node.address();
    return address != null && node.isRunning() ? address.port() : 0;
  }

  private static double timeLeft(
      @Nullable Badge badge, CardLine line, ClusterSnapshot snapshot, long clusterNanos) {
    var isWaiting = line.kind() == CardModel.LineKind.WAITING;
    return badge != null && isWaiting ? badge.timeLeft(snapshot, clusterNanos) : 0;
  }

  private static String recoveryText(ClusterSnapshot snapshot, NodeSnapshot node) {
    return snapshot.isGone(node)
        ? TEXTS.get("gone.why")
        : snapshot.names().in(RecoveryText.of(node, snapshot.environment()));
  }

  private static String title(ClusterSnapshot snapshot, String node) {
    return snapshot.names().name(snapshot.displayName(node));
  }

  /// Returns the name of each node's side; empty if there is no partition.
  private static Map<String, String> sides(ClusterSnapshot snapshot, List<Group> groups) {
    var sides = new HashMap<String, String>();
    if (groups.size() > 1) {
      for (var group : groups) {
        var side = SideNames.brief(snapshot, group);
        group.members().forEach(node -> sides.put(node, side));
      }
    }
    return sides;
  }

  /// Names what a writer of a tie wrote, and no winner, unless it has lost other updates too.
  private static String tieText(VersionTie tie, NodeSnapshot node) {
    var written = tie.writers().get(node.name());
    return written != null
            && node.isRunning()
            && (node.lost().equals(Tally.ZERO) || node.lost().equals(written))
        ? NodeNames.signed(written) + " → v" + NumberText.of(tie.version())
        : "";
  }

  /// Explains a node's new, unused entry.
  private static CardLine withStateNote(
      CardLine line, NodeSnapshot node, Replicas replicas, CardMarks marks) {
    var isFree = line.text().isEmpty() || line.kind() == CardModel.LineKind.CHANGE;
    return isFree
            && !marks.isStateHidden()
            && node.isRunning()
            && replicas.isUnusedAfterRestart(node)
        ? new CardLine(
            STATE.get("restarted", replicas.label(node.actor()), node.name()),
            CardModel.LineKind.EVENT)
        : line;
  }

  private static CardLine line(
      ClusterSnapshot snapshot,
      NodeSnapshot node,
      UiState uiState,
      Set<String> rounds,
      long clusterNanos) {
    var refusal = uiState.refusals().get(node.name());
    var badge = uiState.badges().get(node.name());
    if (!uiState.badges().isEmpty() && node.isRunning() && (badge == null || badge.isFaded())) {
      var answer = CardLine.ofAnswer(node.name(), uiState.badges().values());
      if (answer.isPresent()) {
        return answer.get();
      }
    }
    // A refusal explains a failed write better than the write's status does.
    if (badge != null && (refusal == null || (badge.request().isRead() && !badge.isFaded()))) {
      return CardLine.of(badge);
    }
    if (refusal != null) {
      return new CardLine(StoredText.translate(refusal), CardModel.LineKind.REFUSAL);
    }
    if (snapshot.isGone(node)) {
      return new CardLine(TEXTS.get("gone.why"), CardModel.LineKind.EVENT);
    }
    if (!node.hasKnownValue() && !node.isTraced()) {
      return new CardLine(TEXTS.get("silent"), CardModel.LineKind.EVENT);
    }
    if (snapshot.external().isUnreachable(node)) {
      return new CardLine(TEXTS.get("unheard"), CardModel.LineKind.EVENT);
    }
    if (snapshot.awaitsPeers(node.name()) && node.isRunning()) {
      return new CardLine(STATE.get("peers.awaited"), CardModel.LineKind.ROUND);
    }
    var sinceNanos = realNanos(snapshot, clusterNanos - node.activityAtNanos());
    var isRecent = !node.activity().isEmpty() && sinceNanos < eventNanos(snapshot);
    var untilNanos = realNanos(snapshot, node.nextRoundAtNanos() - clusterNanos);
    var isIdle = !isRecent && rounds.contains(node.name()) && untilNanos > 0;
    var happening =
        isRecent ? StoredText.translate(withDisplayNames(snapshot, node.activity())) : "";
    return isIdle && uiState.showsCountdown()
        ? new CardLine(
            TEXTS.get("round", Long.toString((long) Math.ceil(untilNanos / 1e9))),
            CardModel.LineKind.ROUND)
        : new CardLine(happening, kindOf(node.activity()));
  }

  /// A click or a message that lands is seen, and needs no line.
  private static CardModel.LineKind kindOf(Detail activity) {
    return activity.hasKey("card.clicked")
            || activity.hasKey("card.counted")
            || activity.hasKey("card.heard")
            || activity.hasKey("card.buffered")
            || activity.hasKey("card.refused.version")
        ? CardModel.LineKind.CHANGE
        : CardModel.LineKind.EVENT;
  }

  private static Detail withDisplayNames(ClusterSnapshot snapshot, Detail detail) {
    return switch (detail) {
      case Detail.Keyed(var key, var arguments) ->
          new Detail.Keyed(
              key, arguments.stream().map(it -> withDisplayNames(snapshot, it)).toList());
      case Detail.Literal(var text) ->
          text.indexOf(':') < 0
              ? detail
              : Detail.literal(AddressText.withoutLoopback(snapshot.displayName(text)));
    };
  }

  private static long eventNanos(ClusterSnapshot snapshot) {
    return Math.max(MIN_EVENT_NANOS, EVENT_HOPS * snapshot.hopNanos());
  }

  private static Set<String> rounds(ClusterSnapshot snapshot) {
    // After convergence, a countdown is useless and would keep the cards repainting.
    return snapshot.isAgreed() || snapshot.hopNanos() < SLOW_HOP_NANOS || snapshot.rounds().isOn()
        ? Set.of()
        : snapshot.nodes().values().stream()
            .filter(node -> node.isRunning() && node.nextRoundAtNanos() > node.lastRoundAtNanos())
            .map(NodeSnapshot::name)
            .collect(Collectors.toSet());
  }

  private static long realNanos(ClusterSnapshot snapshot, long clusterNanos) {
    return (long) (clusterNanos / Math.max(1e-9, snapshot.clockRate()));
  }
}
