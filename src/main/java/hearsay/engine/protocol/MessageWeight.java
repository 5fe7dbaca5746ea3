package hearsay.engine.protocol;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.WholeState;
import java.util.List;

/// Estimates of a message's memory use in bytes, excluding its fixed overhead.
public final class MessageWeight {
  /// Size of a counter entry and its replica ID, excluding the characters of the node name.
  public static final int BYTES_PER_ACTOR = 96;

  /// Size of a counter entry whose replica ID object is shared with the node's state.
  private static final int BYTES_PER_ENTRY = 32;

  private MessageWeight() {}

  /// Estimates an incoming message's memory use, assuming it shares no objects with the node's
  /// state.
  public static int received(Message message) {
    return switch (message) {
      case Message.Pull _, Message.Push _, Message.Digest _, Message.DigestAck _ -> 0;
      case Message.Request request -> of(request.entries());
      case Message.Delta(var entries) -> of(entries);
      case Message.State(var entries) -> of(entries);
      case Message.Query(var known) -> of(known);
      case Message.Feedback _ -> 0;
      case Message.Quorum quorum -> of(quorum.entries());
      case Message.Prune(var actors) -> of(actors);
      case Message.Graft(var actors) -> of(actors);
      case Message.Whole whole -> of(whole.state());
      case Message.OfOperations its ->
          its.vectors().stream().mapToInt(vector -> BYTES_PER_ACTOR + of(vector)).sum();
    };
  }

  /// Estimates an outgoing message's memory use, excluding replica IDs shared with the node's
  /// state. A prune message's IDs are counted, because they come from a received message, not from
  /// the state.
  public static int sent(Message message) {
    return switch (message) {
      case Message.Pull _, Message.Push _, Message.Digest _, Message.DigestAck _ -> 0;
      case Message.Request _,
          Message.Delta _,
          Message.State _,
          Message.Graft _,
          Message.OfRounds _,
          Message.Quorum _,
          Message.OfOperations _ ->
          BYTES_PER_ENTRY * message.size();
      case Message.Prune _ -> received(message);
      case Message.Whole whole -> of(whole.state());
    };
  }

  private static int of(WholeState state) {
    int rest =
        switch (state) {
          case CartState cart -> of(cart.view().basis());
          case CustomCounterState counter -> of(counter.updates()) + counter.text().length();
        };
    return of(state.history()) + state.payload().length() + rest;
  }

  private static int of(Basis basis) {
    return switch (basis) {
      case Basis.None _, Basis.Timestamp _ -> 0;
      case Basis.Printed(var text) -> text.length();
      case Basis.Siblings(var siblings) ->
          siblings.stream().mapToInt(sibling -> BYTES_PER_ACTOR + of(sibling.vector())).sum();
      case Basis.Dots(var dots, var seen) ->
          dots.stream().mapToInt(dot -> of(dot.replica())).sum() + of(seen);
    };
  }

  private static int of(PnCounter entries) {
    int weight = 0;
    for (int i = 0; i < entries.size(); i++) {
      weight += of(entries.actorAt(i));
    }
    return weight;
  }

  private static int of(List<ActorId> actors) {
    int weight = 0;
    for (var actor : actors) {
      weight += of(actor);
    }
    return weight;
  }

  private static int of(ActorId actor) {
    return BYTES_PER_ACTOR + actor.name().length();
  }
}
