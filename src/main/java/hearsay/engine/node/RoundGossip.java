package hearsay.engine.node;

import hearsay.base.text.Detail;
import hearsay.engine.node.gossip.GossipMessages;
import hearsay.engine.node.gossip.Gossiper;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.ReceiveResult;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Connects a [Gossiper] to a node's replica and outbox.
final class RoundGossip {
  private final Gossiper gossiper;
  private final Replication replication;
  private final Outbox outbox;
  private List<PeerAddress> neighbours = List.of();

  RoundGossip(Event.GossipChanged change, Replication replication, Outbox outbox) {
    this.gossiper = new Gossiper(change.mode(), replication.state(), change.uselessRounds());
    this.replication = replication;
    this.outbox = outbox;
  }

  void enter(Event.RoundPhase phase) {
    switch (phase) {
      case Event.BeginRound begin -> {
        neighbours = begin.neighbours();
        gossiper.beginRound(replication.state());
      }
      case Event.MakeCalls(var draw) ->
          gossiper
              .call(draw, neighbours)
              .ifPresent(call ->
                  call.peers().forEach(peer -> outbox.sendEvenIfQuiet(peer, call.message())));
      case Event.ResumeRound resume -> {
        neighbours = resume.neighbours();
        gossiper.resumeRound(resume.state(), resume.uselessRounds(), resume.hasReply());
      }
      case Event.EndRound _ -> {
        int before = gossiper.uselessRounds();
        gossiper.endRound(replication.state());
        if (gossiper.uselessRounds() != before) {
          outbox.publish(new NodeObservation.UselessRounds(gossiper.uselessRounds()));
        }
      }
    }
  }

  ReceiveResult receive(@Nullable Peer from, Message message, long nowNanos) {
    if (from == null || !neighbours.contains(from.address())) {
      return ReceiveResult.ignored(Detail.of("sender.rounds"));
    }
    gossiper.answer(message).ifPresent(reply -> outbox.sendEvenIfQuiet(from.address(), reply));
    return GossipMessages.offered(message)
        .map(state -> replication.mergeState(state, from, nowNanos))
        .orElse(ReceiveResult.UNCHANGED);
  }
}
