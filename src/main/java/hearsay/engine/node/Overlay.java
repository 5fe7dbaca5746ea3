package hearsay.engine.node;

import static java.util.Comparator.comparing;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import hearsay.engine.node.peer.Provenance;
import hearsay.engine.protocol.Message;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// A node's *neighbours*: the peers over which its broadcast trees run. The relation is symmetric,
/// so every node has somebody who pushes to it (as in HyParView's active view; see [PeerSample]).
///
/// Among few peers, all are neighbours. In a *crowd* of more than [NodeSettings#FEW_PEERS], a node
/// picks a few and *greets* them with an empty graft. Whoever greets it or pushes to it becomes a
/// neighbour too. One pick has a lower address than the node, so nodes that can all reach each
/// other are always connected. A neighbour is kept while it is cut off, and returns with the heal.
///
/// A healed link may be the only one between two sides, so a node in a crowd *offers* it with an
/// empty delta. A peer that takes the offer answers with a greeting.
final class Overlay {
  /// The most discovered neighbours that a node accepts, and the most self-announced ones. Anyone
  /// can make up such peers. Further ones get updates from others, or through anti-entropy.
  static final int MAX_UNCONFIGURED = 24;

  private static final Message GREETING = new Message.Graft(List.of());
  private static final Message OFFER = new Message.Delta(PnCounter.empty());

  private static final class Neighbour {
    boolean isPicked;
    boolean isGreeted;
    boolean hasAnswered;
    boolean isRetried;
  }

  /// Allows two offers out of each burst, because the heal of a partition opens thousands of links.
  private static final class OfferLimit {
    private static final int PER_BURST = 2;
    private static final long BURST_GAP_NANOS = 20_000_000L;

    private long lastNanos;
    private long inBurst;

    boolean take(long nowNanos) {
      inBurst = nowNanos - lastNanos < BURST_GAP_NANOS ? inBurst + 1 : 1;
      lastNanos = nowNanos;
      return inBurst <= PER_BURST;
    }
  }

  private final NodeSettings settings;
  private final PeerTable peers;
  private final PeerView view;
  private final Outbox outbox;
  private final RandomGenerator random;

  /// The neighbours. It need not list those that are neighbours because there are few peers.
  private final Map<Peer, Neighbour> neighbours = new LinkedHashMap<>();

  private final OfferLimit offersMade = new OfferLimit();
  private final OfferLimit offersTaken = new OfferLimit();
  private List<Peer> reachable = List.of();
  private boolean isOutdated;

  /// How many neighbours this node picks in a crowd; 0 until it is in one.
  private int picks;

  Overlay(
      NodeSettings settings,
      PeerTable peers,
      PeerView view,
      Outbox outbox,
      RandomGenerator random) {
    this.settings = settings;
    this.peers = peers;
    this.view = view;
    this.outbox = outbox;
    this.random = random;
  }

  /// Returns the neighbours that were reachable at the last [#refresh].
  List<Peer> neighbours() {
    return reachable;
  }

  /// Returns the neighbours, or only `fanout` of them if a flood would have a higher fan-out.
  List<Peer> fewNeighbours() {
    return isCrowd() || reachable.size() <= settings.fanout() + 1
        ? reachable
        : view.randomMembers(settings.fanout());
  }

  /// Takes a peer that pushes or grafts as a neighbour if possible, and returns whether it is one.
  boolean accept(Peer peer) {
    if (peer.isKnown() && !isCrowd()) {
      return true;
    }
    if (!neighbours.containsKey(peer) && isInTable(peer) && hasRoomFor(peer)) {
      add(peer);
    }
    var neighbour = neighbours.get(peer);
    if (neighbour != null) {
      neighbour.hasAnswered = true;
    }
    return neighbour != null;
  }

  void onOffer(Peer peer, long nowNanos) {
    if (hasRoomForOffer(peer) && offersTaken.take(nowNanos)) {
      accept(peer);
    }
  }

  void linkOpened(Peer peer, long nowNanos) {
    if (neighbours.containsKey(peer)) {
      greetAgain(peer);
    } else if (hasRoomForOffer(peer) && offersMade.take(nowNanos)) {
      outbox.send(peer.address(), OFFER);
    }
  }

  private boolean hasRoomForOffer(Peer peer) {
    return isCrowd()
        && peer.isKnown()
        && !neighbours.containsKey(peer)
        && reachable.size() < NodeSettings.FEW_PEERS;
  }

  /// In a crowd, a greeting finds out at once whether the neighbour must be replaced.
  void incomingEnded(Peer peer) {
    if (isCrowd()) {
      greetAgain(peer);
    }
  }

  /// A peer that crashes before it answers has no connection to end, so it is greeted once more.
  void connectionLost(Peer peer) {
    var neighbour = neighbours.get(peer);
    if (neighbour != null && !neighbour.hasAnswered && !neighbour.isRetried) {
      neighbour.isRetried = true;
      incomingEnded(peer);
    }
  }

  /// Called when a peer is added, or its liveness has changed.
  void peersChanged() {
    isOutdated = true;
  }

  void peerUnreachable(Peer peer) {
    greetAgain(peer);
    isOutdated = true;
    neighbours.computeIfPresent(peer, (_, it) -> it.hasAnswered && peer.isKnown() ? it : null);
  }

  void peerForgotten(Peer peer) {
    neighbours.remove(peer);
    isOutdated = true;
  }

  void greetAllAgain() {
    neighbours.keySet().forEach(this::greetAgain);
    isOutdated = true;
  }

  private void greetAgain(Peer peer) {
    var neighbour = neighbours.get(peer);
    if (neighbour != null) {
      neighbour.isGreeted = false;
      isOutdated = true;
    }
  }

  /// Fills the vacant places, and greets the new neighbours. Returns false if nothing has changed.
  boolean refresh(PnCounter state) {
    if (!isOutdated) {
      return false;
    }
    if (isCrowd()) {
      reachable.stream().filter(peer -> peer.isReachable && isInTable(peer)).forEach(this::add);
      pick();
    }
    view.members().stream().filter(peer -> !peer.isKnown() && hasRoomFor(peer)).forEach(this::add);
    var candidates = new TreeSet<>(comparing(Peer::address));
    candidates.addAll(neighbours.keySet());
    candidates.addAll(isCrowd() ? List.of() : peers.reachable(true));
    var earlier = new HashSet<>(reachable);
    reachable = candidates.stream().filter(peer -> peer.isReachable).toList();
    // A node's only peer may be the hub of a star, which cannot tell the star from a mesh.
    if (!outbox.isQuiet() && (isCrowd() || peers.size(true) == 1)) {
      for (var peer : reachable) {
        if (peer.isKnown()) {
          greet(peer, isCrowd() && !earlier.contains(peer) ? state : PnCounter.empty());
        }
      }
    }
    isOutdated = false;
    return true;
  }

  /// @param missed the entries that may have passed this node before the peer was its neighbour
  private void greet(Peer peer, PnCounter missed) {
    var neighbour = add(peer);
    if (!neighbour.isGreeted) {
      neighbour.isGreeted = true;
      outbox.send(peer.address(), GREETING);
      if (!missed.isEmpty()) {
        outbox.send(peer.address(), new Message.State(missed));
      }
    }
  }

  /// A node is picked as often as it picks, and forwards to all its neighbours but one. So it picks
  /// (fanout + 1) / 2 on average.
  private void pick() {
    if (picks == 0) {
      int fanout = Math.min(settings.fanout(), NodeSettings.MAX_EFFECTIVE_FANOUT);
      picks = (fanout + 1 + random.nextInt(2)) / 2;
    }
    Predicate<Peer> isLower = peer -> peer.address().compareTo(settings.address()) < 0;
    if (picked().stream().noneMatch(isLower)) {
      pickOne(isLower);
    }
    for (int have = picked().size(); have < picks; have++) {
      pickOne(peer -> !neighbours.containsKey(peer));
    }
  }

  private List<Peer> picked() {
    return neighbours.entrySet().stream()
        .filter(it -> it.getValue().isPicked && isUsable(it.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /// Prefers the members of the view, because anti-entropy keeps their connections open.
  private void pickOne(Predicate<Peer> matches) {
    var usable = matches.and(Overlay::isUsable);
    view.randomMembers(PeerSample.SIZE).stream()
        .filter(usable)
        .findFirst()
        .or(() -> peers.sample(1, usable.and(peer -> !peer.isOnlyListed())).stream().findFirst())
        .ifPresent(peer -> add(peer).isPicked = true);
  }

  private static boolean isUsable(Peer peer) {
    return peer.isKnown() && peer.isReachable && !peer.isGone();
  }

  private boolean isInTable(Peer peer) {
    return peers.find(peer.address()) == peer;
  }

  private boolean isCrowd() {
    return peers.size(true) > NodeSettings.FEW_PEERS;
  }

  /// A self-announced address may be spoofed, so it must have been reached or be in the view.
  private boolean hasRoomFor(Peer peer) {
    return peer.provenance == Provenance.CONFIGURED
        || ((peer.isKnown() || peer.wasReached || view.contains(peer))
            && neighbours.keySet().stream()
                    .filter(it -> it.isReachable && it.provenance == peer.provenance)
                    .count()
                < MAX_UNCONFIGURED);
  }

  private Neighbour add(Peer peer) {
    isOutdated = true;
    return neighbours.computeIfAbsent(peer, _ -> new Neighbour());
  }
}
