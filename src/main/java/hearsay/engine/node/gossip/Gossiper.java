package hearsay.engine.node.gossip;

import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.protocol.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One node's decisions in gossip in rounds (Demers et al. 1987, "Epidemic Algorithms for
/// Replicated Database Maintenance", sections 1.3 and 1.4). Real nodes and the simulator run this
/// class.
///
/// In a round, all nodes first [begin][#beginRound] it. Then each sends its [#call],
/// [answers][#answer] the calls of others, and merges the states that they
/// [offer][GossipMessages#offered]. All that a node sends comes from its state when the round
/// began, so the order of arrival does not matter.
///
/// In the paper's terms, stopping is rumour mongering with feedback and a counter. A node without
/// the update is *susceptible*, one that spreads it is *infective*, and one that has stopped is
/// *removed*. Not thread-safe.
public final class Gossiper {
  private final GossipMode mode;
  private ReplicaState state;
  private int uselessRounds;
  private boolean wasUseful;

  /// A message for some of a node's neighbours.
  public record Call<P>(Message message, List<P> peers) {}

  /// Creates a node that has pushed `state` in vain for the last `uselessRounds` rounds.
  public Gossiper(GossipMode mode, ReplicaState state, int uselessRounds) {
    this.mode = mode;
    this.state = state;
    this.uselessRounds = uselessRounds;
  }

  public void beginRound(ReplicaState current) {
    fixState(current);
    wasUseful = false;
  }

  /// Takes over a round that another instance began with `state` and `uselessRounds`.
  public void resumeRound(ReplicaState state, int uselessRounds, boolean hasReply) {
    this.state = state;
    this.uselessRounds = uselessRounds;
    wasUseful = hasReply;
  }

  /// Returns this round's call, if the node makes one.
  ///
  /// @param neighbours ordered by number, including those that are down or cut off
  public <P> Optional<Call<P>> call(PeerDraw draw, List<P> neighbours) {
    Optional<Message> message =
        switch (mode.style()) {
          case PUSH -> isSpreading() ? Optional.of(GossipMessages.state(state)) : Optional.empty();
          case PULL -> Optional.of(GossipMessages.request(state));
          case PUSH_PULL -> Optional.of(GossipMessages.exchange(state));
          case TREE -> Optional.empty();
        };
    return message.map(it -> new Call<>(it, choosePeers(draw, neighbours)));
  }

  private <P> List<P> choosePeers(PeerDraw draw, List<P> neighbours) {
    var peers = new ArrayList<P>(mode.fanout());
    for (int index : draw.choose(mode.fanout(), neighbours.size())) {
      peers.add(neighbours.get(index));
    }
    return peers;
  }

  /// Takes note of a call or a reply, and returns the reply to it, if one is due.
  public Optional<Message> answer(Message message) {
    if (mode.isReply(message.kind())) {
      wasUseful = true;
      return Optional.empty();
    }
    var theirs = GossipMessages.stated(message);
    if (mode.style() == GossipStyle.PUSH) {
      return mode.stops() && state.lacks(theirs)
          ? Optional.of(new Message.Feedback())
          : Optional.empty();
    }
    return theirs.lacks(state) ? Optional.of(GossipMessages.state(state)) : Optional.empty();
  }

  /// Ends the round, once all its messages have arrived or are lost.
  public void endRound(ReplicaState current) {
    if (mode.stops() && isSpreading()) {
      uselessRounds = wasUseful ? 0 : uselessRounds + 1;
    }
    fixState(current);
  }

  private void fixState(ReplicaState current) {
    if (!current.equals(state)) {
      state = current;
      uselessRounds = 0; // a node that has stopped starts again
    }
  }

  /// Whether the node holds an update and has not stopped.
  public boolean isSpreading() {
    return state.hasUpdate() && !mode.hasStopped(uselessRounds);
  }

  /// Counts the rounds in a row in which no receiver reported the node's push as useful.
  public int uselessRounds() {
    return uselessRounds;
  }
}
