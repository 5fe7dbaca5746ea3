package hearsay.ui.model.narration.spread;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.spread.Spread;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How an update will get to the nodes that lack it, unless the user intervenes. Each method leaves
/// out the nodes about which the journal is not certain.
final class Forwarding {
  private final Spread spread;
  private final ClusterSnapshot now;
  private final Optional<ActorId> actor;

  /// The messages that are bringing the update to a node that lacks it.
  private final List<InFlightMessage> carriers;

  /// The nodes that lack the update, and to which no message is bringing it.
  private final Set<String> unserved;

  /// @param lacking the nodes that have not received the update, but can be reached and would
  ///   accept it
  Forwarding(Spread spread, ClusterSnapshot now, Set<String> lacking) {
    this.spread = spread;
    this.now = now;
    var totals = PnOperations.totals(spread.operation());
    actor = totals.isEmpty() ? Optional.empty() : Optional.of(totals.actorAt(0));
    carriers =
        spread.inFlight().stream()
            .map(now.flights()::get)
            .filter(Objects::nonNull)
            .filter(it -> lacking.contains(it.link().to()) && now.canArrive(it))
            .toList();
    unserved = new HashSet<>(lacking);
    carriers.forEach(it -> unserved.remove(it.link().to()));
  }

  /// Returns the nodes that will pass the update on to an unserved node when the origin's message
  /// arrives.
  Set<String> willForward() {
    return ends(
        broadcast()
            .filter(it -> it.link().from().equals(spread.origin()))
            .filter(it -> now.link(it.link()).filter(Forwarding::isFlawless).isPresent())
            .filter(it -> now.wouldChangeReceiver(it) && !isSilent())
            .filter(it ->
                linksToUnserved(it.link().to()).anyMatch(out -> willPush(out, it.dueNanos()))),
        Link::to);
  }

  Set<String> unserved() {
    return unserved;
  }

  /// Returns the nodes whose broadcast is on its way to a node that lacks the update.
  Set<String> forwarding() {
    return ends(broadcast(), Link::from);
  }

  /// Returns the nodes to which only anti-entropy is bringing the update.
  Set<String> beingRepaired() {
    var nodes = ends(carriers.stream().filter(it -> isRepair(it.frame())), Link::to);
    nodes.removeAll(ends(broadcast(), Link::to));
    return nodes;
  }

  /// Returns the nodes that the broadcast will miss, and that anti-entropy has yet to serve.
  Set<String> waiting() {
    if (unserved.isEmpty() || !canRepair() || mayGraft()) {
      return Set.of();
    }
    var isAboutToSend =
        spread.receipts().entrySet().stream()
            .filter(it -> now.atNanos() - it.getValue().atNanos() <= Spread.FORWARDING_NANOS)
            .anyMatch(it -> mayServe(it.getKey(), now.atNanos()));
    return isAboutToSend
            || carriers.stream().anyMatch(it -> mayServe(it.link().to(), it.dueNanos()))
        ? Set.of()
        : unserved;
  }

  /// Whether the tree may mend itself: a graft is on its way, or an unserved node has yet to show
  /// that it has noticed a cut link or a crash.
  private boolean mayGraft() {
    var hasTree = now.rule().isStateBasedCounter() && now.rule().type().hasHistory();
    return now.flights().values().stream()
            .anyMatch(it -> it.message() instanceof Message.Graft(var ids) && has(ids))
        || (hasTree && unserved.stream().anyMatch(this::trustsLostPeer));
  }

  private boolean trustsLostPeer(String node) {
    return now.node(node).stream()
        .flatMap(it -> it.peers().entrySet().stream())
        .filter(peer -> peer.getValue() == PeerState.ACTIVE)
        .flatMap(peer -> now.link(new Link(peer.getKey(), node)).stream())
        .anyMatch(in ->
            in.faults().isSevered()
                || now.node(in.link().from()).filter(NodeSnapshot::isDown).isPresent());
  }

  /// Traffic between external nodes cannot be observed, so they may serve any node.
  private boolean canRepair() {
    return now.runsAntiEntropy()
        && !isSilent()
        && !now.environment().bug().affectsMerge()
        && now.nodes().values().stream().noneMatch(it -> it.isExternal() || it.isTraced());
  }

  private boolean isSilent() {
    return now.environment().bug() == InjectedBug.SILENCE;
  }

  private Stream<InFlightMessage> broadcast() {
    return carriers.stream().filter(it -> !isRepair(it.frame()));
  }

  private boolean isRepair(FrameKey frame) {
    return spread.repairsInFlight().contains(frame.original());
  }

  private Stream<LinkSnapshot> linksToUnserved(String sender) {
    return unserved.stream()
        .flatMap(node -> now.link(new Link(sender, node)).stream())
        .filter(LinkSnapshot::isPassable);
  }

  /// Whether the link is sure to be in the update's broadcast tree at a cluster time. A node with
  /// few peers starts with all of them, and a rule without trees always uses them all.
  private boolean willPush(LinkSnapshot out, long atNanos) {
    var peers = now.node(out.link().from()).map(NodeSnapshot::peers).orElseThrow();
    return peers.get(out.link().to()) == PeerState.ACTIVE
        && isEager(out).orElse(peers.size() <= NodeSettings.FEW_PEERS)
        && replies(out, atNanos).noneMatch(it -> it instanceof Message.Prune(var ids) && has(ids));
  }

  /// Whether a node that gets the update at a cluster time may push it to an unserved node.
  private boolean mayServe(String sender, long atNanos) {
    return linksToUnserved(sender)
        .anyMatch(out ->
            isEager(out).orElse(true)
                || replies(out, atNanos)
                    .anyMatch(it -> it instanceof Message.Graft(var ids) && has(ids)));
  }

  /// Returns whether the link is in the update's broadcast tree; empty if the journal cannot tell.
  private Optional<Boolean> isEager(LinkSnapshot link) {
    return actor.map(link.pushes()::get);
  }

  private boolean has(List<ActorId> actors) {
    return actor.filter(actors::contains).isPresent();
  }

  /// Returns the messages from the link's far end that are due by a cluster time.
  private Stream<Message> replies(LinkSnapshot out, long byNanos) {
    var back = out.link().reversed();
    return now.flights().values().stream()
        .filter(it -> it.link().equals(back) && it.dueNanos() <= byNanos)
        .map(InFlightMessage::message);
  }

  /// A message on any other link may be lost, or be overtaken on another path.
  private static boolean isFlawless(LinkSnapshot link) {
    return link.faults().equals(LinkFaults.NONE);
  }

  private static Set<String> ends(Stream<InFlightMessage> messages, Function<Link, String> end) {
    return messages.map(it -> end.apply(it.link())).collect(Collectors.toCollection(HashSet::new));
  }
}
