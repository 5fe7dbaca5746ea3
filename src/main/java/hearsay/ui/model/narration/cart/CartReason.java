package hearsay.ui.model.narration.cart;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis.Dot;
import hearsay.engine.crdt.Basis.Sibling;
import hearsay.engine.crdt.Basis.Timestamp;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import hearsay.ui.model.narration.claim.Mentions;
import java.util.List;
import java.util.stream.Stream;

/// One step of a cart's merge, in the terms that the cards show. [CartSentences] words it.
public sealed interface CartReason {
  /// No other cart competes with this one.
  record Latest(Timestamp stamp) implements CartReason {}

  record Replaced(Timestamp winner, Timestamp loser) implements CartReason {}

  /// The receiver discarded the cart in a message.
  record Outdated(Timestamp winner, Timestamp loser) implements CartReason {}

  /// A write lost to the cart that its own node held.
  record Ignored(Update write, Timestamp held) implements CartReason {}

  /// The version with this vector is the only one.
  record Sole(PnCounter vector) implements CartReason {}

  record Dominates(PnCounter newer, PnCounter older) implements CartReason {}

  record Concurrent(List<Sibling> siblings) implements CartReason {}

  /// A later write has merged the siblings that brought a removed item back.
  record Inherited(Item item, ActorId remover) implements CartReason {}

  /// A replica has seen these dots of one item, and does not hold them.
  ///
  /// @param isItemGone whether the item has no other dot
  record Dropped(List<Dot> dots, ActorId by, boolean isItemGone) implements CartReason {}

  /// The side without this dot had not seen it.
  record Unseen(Dot dot) implements CartReason {}

  /// A remove was concurrent with the add of this dot.
  record AddWins(Dot dot, ActorId remover) implements CartReason {}

  /// Returns the nodes whose writes, vector entries or dots this step compares.
  default List<String> nodes() {
    return switch (this) {
      case Latest(var stamp) -> names(Stream.of(stamp.writer()));
      case Replaced(var winner, var loser) -> names(Stream.of(winner.writer(), loser.writer()));
      case Outdated(var winner, var loser) -> names(Stream.of(winner.writer(), loser.writer()));
      case Ignored(var write, var held) -> names(Stream.of(write.replica(), held.writer()));
      case Sole(var vector) -> Mentions.of(vector);
      case Dominates(var newer, _) -> Mentions.of(newer);
      case Concurrent(var siblings) ->
          Mentions.all(siblings.stream().map(it -> Mentions.of(it.vector())));
      case Inherited(_, var remover) -> List.of(remover.name());
      case Dropped(var dots, var by, _) ->
          names(Stream.concat(Stream.of(by), dots.stream().map(Dot::replica)));
      case Unseen(var dot) -> List.of(dot.replica().name());
      case AddWins(var dot, var remover) -> names(Stream.of(remover, dot.replica()));
    };
  }

  private static List<String> names(Stream<ActorId> replicas) {
    return replicas.map(ActorId::name).distinct().toList();
  }
}
