package hearsay.journal.spread;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.Update;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.TraceNote;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The propagation of one operation: when and how each node first received it. A receipt remains
/// recorded even if the node later loses its state.
///
/// @param position the journal position at which the operation was applied
/// @param receipts the first receipt at each node, including the origin
/// @param note the description from an imported trace, if any
/// @param update a cart's update, or null for a counter
public record Rumour(
    long position,
    String origin,
    Tally operation,
    Map<String, Receipt> receipts,
    @Nullable TraceNote note,
    @Nullable Update update) {
  private static final Texts TEXTS = Texts.of(Rumour.class);

  public Rumour {
    receipts = Map.copyOf(receipts);
  }

  /// Returns a label such as "+1 at n3".
  public String text() {
    var what =
        note != null
            ? note.text()
            : update != null
                ? CartNames.operation(update.operation())
                : NodeNames.signed(operation);
    return TEXTS.get("rumour", what, origin);
  }

  /// A node's first receipt of the operation. An external node counts as having received the
  /// operation when it first sends a message that includes the operation.
  ///
  /// @param hop the number of hops from the origin
  /// @param atNanos the cluster time of the receipt
  /// @param frame the frame that carried the operation; null at the origin or if unknown
  /// @param from the sender of `frame`
  /// @param afterSeconds real time since the operation, excluding pauses
  public record Receipt(
      int hop,
      long position,
      long atNanos,
      @Nullable FrameKey frame,
      @Nullable String from,
      double afterSeconds) {}

  /// Returns the real time in seconds from the operation to its last receipt, excluding pauses.
  public static double seconds(Collection<Receipt> receipts) {
    return receipts.stream().mapToDouble(Receipt::afterSeconds).max().orElse(0);
  }
}
