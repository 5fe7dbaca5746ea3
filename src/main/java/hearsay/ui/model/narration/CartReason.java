package hearsay.ui.model.narration;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis.Dot;
import hearsay.engine.crdt.Basis.Sibling;
import hearsay.engine.crdt.Basis.Timestamp;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import java.util.List;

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
}
