package hearsay.engine.node;

import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import java.util.List;
import java.util.function.Predicate;

/// Peer selection for an anti-entropy round: a few members of the `PeerView`, and occasionally a
/// non-member or a peer that the failure detector considers gone.
record AntiEntropyTargets(PeerTable peers, PeerView view, AntiEntropyRound round) {

  /// Returns a mutable random sample of the active `PeerView` members and the suspected peers. The
  /// sample includes an active member if possible. During a partition, a purely random sample might
  /// contain only suspected peers.
  List<Peer> regular(int maxSyncPeers) {
    int count = round.isAtMaxBackoff() ? 1 : maxSyncPeers;
    var members = view.members();
    Predicate<Peer> answers = peer -> peer.isActive() && members.contains(peer);
    var targets = sampleKnownFirst(count, answers.or(Peer::isSuspect));
    if (targets.stream().noneMatch(answers)) {
      targets.addAll(sampleKnownFirst(1, answers));
    }
    return targets;
  }

  /// Samples peers, preferring configured and discovered ones. Other peers contact this node
  /// anyway.
  private List<Peer> sampleKnownFirst(int count, Predicate<Peer> matches) {
    var targets = peers.sample(count, matches.and(Peer::isKnown));
    if (targets.size() < count) {
      targets.addAll(peers.sample(count - targets.size(), matches.and(peer -> !peer.isKnown())));
    }
    return targets;
  }

  /// In some rounds, adds failed peers and peers outside the `PeerView` to `targets`. Contacting
  /// these peers lets the cluster recover from a partition.
  void addOccasional(List<Peer> targets) {
    if (round.isContactingOutsideView()) {
      var members = view.members();
      targets.addAll(
          peers.sample(
              1,
              peer ->
                  peer.isActive()
                      && !targets.contains(peer)
                      && !(peer.isKnown() && members.contains(peer))));
    }
    if (round.isProbing() || targets.isEmpty()) {
      // Sampled separately, so that bogus discovery entries cannot crowd out partitioned peers.
      targets.addAll(
          peers.sample(1, peer -> peer.isGone() && peer.isKnown() && !peer.isOnlyListed()));
      targets.addAll(peers.sample(1, peer -> peer.isGone() && peer.isOnlyListed()));
    }
  }
}
