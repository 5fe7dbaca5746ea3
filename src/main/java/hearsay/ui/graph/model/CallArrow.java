package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.GossipCall;
import hearsay.journal.snapshot.GossipCall.Progress;
import hearsay.journal.verdict.Settling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The trace that a call of the latest gossip round, or its reply, leaves on the graph.
///
/// @param link from the message's sender to its receiver
/// @param lane how far the arrow lies to the right of the line between the two nodes, in lanes
public record CallArrow(Link link, Kind kind, boolean isReply, double lane) {
  private static final Texts ROUNDS = Texts.of(CallArrow.class, "rounds");

  private static final Comparator<CallArrow> BACK_TO_FRONT =
      Comparator.comparing(CallArrow::kind)
          .thenComparing(arrow -> arrow.link().from())
          .thenComparing(arrow -> arrow.link().to())
          .thenComparing(CallArrow::isReply);

  /// What has become of the message. Later kinds are drawn on top.
  public enum Kind {
    /// A call that brings nothing new, and has no useful reply.
    PLAIN,
    LOST,
    /// A call that brought nothing new, but whose reply did.
    ASKED,
    /// A call or reply that brings an update.
    USEFUL
  }

  /// Returns an arrow for every call, and for every reply that was useful or lost, back to front. A
  /// moving message counts as useful for as long as it would change its receiver. Once an update
  /// has finished spreading, there are none, because the cards tell the result.
  public static List<CallArrow> of(ClusterSnapshot snapshot) {
    var rounds = snapshot.rounds();
    if (!rounds.isOpen()) {
      return Settling.finishedCurve(snapshot).isPresent() ? List.of() : of(rounds.calls());
    }
    var calls = new HashMap<>(rounds.calls());
    for (var flight : snapshot.flights().values()) {
      if (snapshot.wouldChangeReceiver(flight)) {
        var isReply = rounds.mode().isReply(flight.message().kind());
        calls.computeIfPresent(
            isReply ? flight.link().reversed() : flight.link(),
            (_, call) -> call.advanced(isReply, Progress.USEFUL));
      }
    }
    return of(calls);
  }

  static List<CallArrow> of(Map<Link, GossipCall> calls) {
    var arrows = new ArrayList<CallArrow>();
    calls.forEach((link, call) -> {
      var hasReply = call.reply() == Progress.USEFUL || call.reply() == Progress.LOST;
      // Two nodes that call each other keep to their right, each with its reply further out.
      // Otherwise the latest message has the middle, along which it moves.
      var lane = calls.containsKey(link.reversed()) ? 0.5 : hasReply ? -1 : 0;
      var isAnswered = call.call() == Progress.ARRIVED && call.isUseful();
      arrows.add(new CallArrow(link, isAnswered ? Kind.ASKED : kindOf(call.call()), false, lane));
      if (hasReply) {
        arrows.add(new CallArrow(link.reversed(), kindOf(call.reply()), true, -(lane + 1)));
      }
    });
    arrows.sort(BACK_TO_FRONT);
    return arrows;
  }

  private static Kind kindOf(Progress progress) {
    return switch (progress) {
      case NONE, MOVING, ARRIVED -> Kind.PLAIN;
      case LOST -> Kind.LOST;
      case USEFUL -> Kind.USEFUL;
    };
  }

  /// Describes the arrow for screen readers and tooltips.
  public String text() {
    var key =
        switch (kind) {
          case PLAIN, ASKED -> "call";
          case LOST -> isReply ? "reply.lost" : "call.lost";
          case USEFUL -> isReply ? "reply.useful" : "call.useful";
        };
    return ROUNDS.get(key, link.from(), link.to());
  }
}
