package hearsay.ui.model.narration.spread;

import static hearsay.ui.model.narration.claim.UpdateSummary.sentence;
import static hearsay.ui.model.narration.spread.SpreadNarrator.isLost;
import static hearsay.ui.model.narration.spread.SpreadNarrator.lostAlone;
import static hearsay.ui.model.narration.spread.SpreadNarrator.present;
import static hearsay.ui.model.narration.spread.SpreadNarrator.updateName;

import hearsay.base.text.Texts;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.snapshot.UpdateSet;
import hearsay.journal.spread.Rumour;
import hearsay.journal.spread.Spread;
import hearsay.ui.model.narration.claim.UpdateSummary;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/// Builder of the [UpdateSummary] for an update that is not concurrent with any other.
final class SpreadText {

  private final Spread spread;
  private final String origin;
  private final UpdateSummary originName;
  private final ClusterSnapshot now;
  private final List<Group> groups;
  private final Set<String> others;
  private final Set<String> received;

  /// Nodes that have not received the update and cannot be reached.
  private final Set<String> unreachable;

  private final Forwarding forwarding;

  /// Nodes that depend on anti-entropy, to which no message is bringing the update yet.
  private final Set<String> waiting;

  private final Set<String> beingRepaired;

  SpreadText(Spread spread, ClusterSnapshot now) {
    this.spread = spread;
    this.now = now;
    groups = now.external().addToGroups(now.groups());
    origin = spread.origin();
    originName = UpdateSummary.names(List.of(origin), now);
    // Receivers stay in the narration even if they have since crashed or left.
    others = present(now);
    others.addAll(spread.receipts().keySet());
    others.remove(origin);
    received = new HashSet<>(others);
    received.retainAll(spread.receipts().keySet());
    unreachable = new HashSet<>(others);
    unreachable.removeAll(received);
    unreachable.removeAll(reachable());
    // Nodes that are still joining will receive the update.
    unreachable.retainAll(
        groups.stream().flatMap(group -> group.members().stream()).collect(Collectors.toSet()));
    var lacking = missing();
    lacking.removeIf(node -> hasRefused(node) || masksUpdate(node));
    forwarding = new Forwarding(spread, now, lacking);
    waiting = forwarding.waiting();
    beingRepaired = forwarding.beingRepaired();
  }

  /// Returns the nodes that have not received the update, although they can be reached.
  private Set<String> missing() {
    var nodes = new HashSet<>(others);
    nodes.removeIf(node -> received.contains(node) || unreachable.contains(node));
    return nodes;
  }

  boolean dependsOnAntiEntropy() {
    return !waiting.isEmpty() || !beingRepaired.isEmpty();
  }

  private Set<String> reachable() {
    var knowing = new HashSet<>(spread.receipts().keySet());
    now.external().holders().stream()
        .filter(node -> spread.receipts().containsKey(node.name()) && !now.isGone(node))
        .flatMap(node -> now.external().linksFrom(node).stream())
        .filter(LinkSnapshot::isPassable)
        .forEach(way -> knowing.add(way.link().to()));
    if (now.external().mayBridge()) {
      // Only nodes that are certainly out of reach may be reported as unreachable.
      now.external().receivingSides().forEach(side -> knowing.addAll(side.members()));
    }
    var sources =
        groups.stream()
            .filter(group -> group.members().stream().anyMatch(knowing::contains))
            .map(group -> group.index())
            .collect(Collectors.toSet());
    return groups.stream()
        .filter(group ->
            sources.contains(group.index())
                || group.reachableFrom().stream().anyMatch(sources::contains))
        .flatMap(group -> group.members().stream())
        .collect(Collectors.toSet());
  }

  UpdateSummary build() {
    if (others.isEmpty()) {
      return UpdateSummary.NONE;
    }
    if (received.isEmpty()
        && spread.cost().inFlight() > 0
        && now.node(origin).filter(NodeSnapshot::isDown).isPresent()) {
      return sentence("story.last_words", originName);
    }
    if (isBeingReplaced()) {
      return sentence("story.replaced", updateName(spread, now));
    }
    if (unreachable.equals(others)) {
      return isLost(spread, now) && !present(now).contains(origin)
          ? lostAlone(spread, now)
          : sentence("story.alone", originName)
              .followedBy(
                  present(now).contains(origin)
                      ? sentence("story.alone.more")
                      : UpdateSummary.NONE);
    }
    var isDone = received.size() + unreachable.size() == others.size();

    if (!isDone && spread.cost().inFlight() == 0) {
      if (isLost(spread, now)) {
        return lostAlone(spread, now);
      }
      var missing = missing();
      if (missing.stream().allMatch(this::hasRefused)) {
        return sentence("story.refused", updateName(spread, now), names(missing), missing.size());
      }
    }
    return isDone
        ? done()
        : (isOnlyFromOrigin() ? beginning() : inProgress())
            .followedBy(about(pulls() ? "story.repairing.pull" : "story.repairing", beingRepaired))
            .followedBy(about(pulls() ? "story.waiting.pull" : "story.waiting", waiting))
            .followedBy(cutOff());
  }

  /// Whether anti-entropy is a PULL, which is what the ring on a card calls it.
  private boolean pulls() {
    return !now.rule().type().hasHistory();
  }

  /// Whether a versioned counter has overwritten the update on some nodes but not yet on all.
  private boolean isBeingReplaced() {
    var after = spread.operation().after();
    var applied = spread.request() == null ? null : spread.request().applied();
    if (after.rule().type().hasHistory() || applied == null || isLost(spread, now)) {
      return false;
    }
    var update = UpdateSet.of(applied.numbers());
    return spread.receipts().keySet().stream()
        .flatMap(name -> now.node(name).stream())
        .filter(node -> node.isRunning() && node.shownVersion().compareTo(after.version()) > 0)
        .anyMatch(node -> !now.knowledge().applied(node).containsAll(update));
  }

  /// Whether the originating node has sent the update directly to every node that still lacks it.
  private boolean isOnlyFromOrigin() {
    return spread.directTargets().containsAll(missing());
  }

  private UpdateSummary beginning() {
    var recipients = new HashSet<>(spread.directTargets());
    recipients.retainAll(others);
    recipients.removeAll(waiting);
    recipients.removeAll(beingRepaired);
    if (spread.cost().lost() > 0) {
      recipients.removeAll(forwarding.unserved());
    }
    if (recipients.isEmpty()) {
      return switch (now.rule().type()) {
        case PN, VERSIONED, CUSTOM_COUNTER -> sentence("story.counted", originName);
        case CART ->
            new UpdateSummary(
                Texts.of(SpreadText.class, "cart").get("updated", originName.text()),
                originName.nodes());
      };
    }
    if (received.isEmpty()
        && spread.cost().inFlight() == 0
        && recipients.stream().allMatch(this::masksUpdate)) {
      return sentence("story.mistaken", originName, names(recipients), recipients.size());
    }
    return sentence(
            recipients.stream().allMatch(this::hasUpdate) ? "story.told" : "story.tells",
            originName,
            namesUnlessAll(recipients),
            all(recipients))
        .followedBy(
            which("story.will_pass", "story.will_pass.all", forwarding.willForward(), recipients));
  }

  private UpdateSummary done() {
    var direct = receivedFrom(origin);
    if (direct.size() == received.size()) {
      return sentence("story.told", originName, namesUnlessAll(received), all(received))
          .followedBy(cutOff());
    }
    if (spread.isPartlyUnseen()) {
      return sentence("story.unseen", originName, namesUnlessAll(received), all(received));
    }
    if (isIndirect() || direct.isEmpty()) {
      return sentence("story.reached", originName, namesUnlessAll(received), all(received), hops())
          .followedBy(
              spread.repaired().isEmpty()
                  ? first(direct)
                  : sentence(
                      pulls() ? "story.repaired.pull" : "story.repaired", names(spread.repaired())))
          .followedBy(cutOff());
    }
    var later = new HashSet<>(received);
    later.removeAll(direct);
    var forwarders = new HashSet<>(direct);
    forwarders.removeIf(node -> receivedFrom(node).isEmpty());
    return sentence(
            "story.passed",
            originName,
            names(direct),
            forwarders.equals(direct) && direct.size() > 1 ? 2 : 1,
            names(later),
            names(forwarders.isEmpty() ? direct : forwarders))
        .followedBy(cutOff());
  }

  private int hops() {
    return received.stream().mapToInt(node -> receipt(node).hop()).max().orElse(0);
  }

  /// Whether more has happened than that the origin told some nodes, and those told others.
  private boolean isIndirect() {
    return hops() > 2 || !spread.repaired().isEmpty();
  }

  /// Names those of the origin's own receivers that had the update before any other node.
  private UpdateSummary first(Set<String> direct) {
    var first =
        received.stream()
            .sorted(Comparator.comparingLong(node -> receipt(node).position()))
            .takeWhile(direct::contains)
            .toList();
    return first.isEmpty() ? UpdateSummary.NONE : sentence("story.reached.more", names(first));
  }

  private UpdateSummary inProgress() {
    if (isIndirect() && !isSilent()) {
      return sentence("story.reaching", originName, received.size(), others.size());
    }
    var direct = receivedFrom(origin);
    if (direct.isEmpty()) {
      return beginning();
    }
    if (isSilent()) {
      return sentence("story.keeping", originName, names(direct), direct.size());
    }
    var forwarders = forwarding.forwarding();
    forwarders.remove(origin);
    return sentence("story.told", originName, names(direct), 0)
        .followedBy(which("story.passing", "story.passing.all", forwarders, direct));
  }

  /// Goes on about some nodes. It does not name them again if they are the nodes just `named`.
  private UpdateSummary which(String key, String allKey, Set<String> nodes, Set<String> named) {
    return nodes.equals(named) ? sentence(allKey, nodes.size()) : about(key, nodes);
  }

  private UpdateSummary about(String key, Set<String> nodes) {
    return nodes.isEmpty() ? UpdateSummary.NONE : sentence(key, names(nodes), nodes.size());
  }

  /// Whether a node has the update. An external node's anti-entropy digests are also checked.
  private boolean hasUpdate(String node) {
    var totals = PnOperations.totals(spread.operation());
    return received.contains(node)
        || now.external().holders().stream()
            .anyMatch(it ->
                it.name().equals(node) && !totals.isEmpty() && it.state().history().covers(totals));
  }

  /// Whether a node mistakes the update for a duplicate, because the originating node lost its
  /// state and counted from zero again.
  private boolean masksUpdate(String node) {
    return now.rule().type().hasHistory()
        && now.node(node)
            .filter(NodeSnapshot::isRunning)
            .filter(it -> it.state().history().covers(PnOperations.totals(spread.operation())))
            .isPresent();
  }

  /// Whether the node ignores the update because the node's own version is at least as high.
  private boolean hasRefused(String node) {
    var after = spread.operation().after();
    return !after.rule().type().hasHistory()
        && !spread.directTargets().isEmpty()
        && now.node(node)
            .filter(it -> it.isRunning() && it.shownVersion().compareTo(after.version()) >= 0)
            .isPresent();
  }

  private boolean isSilent() {
    return now.environment().bug() == InjectedBug.SILENCE;
  }

  /// Returns the nodes that the sender told, which excludes those that it repaired.
  private Set<String> receivedFrom(String sender) {
    return received.stream()
        .filter(node -> sender.equals(receipt(node).from()) && !spread.repaired().contains(node))
        .collect(Collectors.toSet());
  }

  private Rumour.Receipt receipt(String node) {
    return Objects.requireNonNull(spread.receipts().get(node));
  }

  /// Returns the number to use in a phrase such as "all 4 others", or 0 if the nodes should be
  /// listed by name instead.
  private int all(Set<String> nodes) {
    return nodes.size() == others.size() && nodes.size() > 2 ? nodes.size() : 0;
  }

  private UpdateSummary namesUnlessAll(Set<String> nodes) {
    return all(nodes) > 0 ? UpdateSummary.NONE : names(nodes);
  }

  private UpdateSummary names(Collection<String> nodes) {
    return UpdateSummary.names(nodes, now);
  }

  private UpdateSummary cutOff() {
    return about("story.deaf", unreachable);
  }
}
