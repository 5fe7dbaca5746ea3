package hearsay.journal.spread;

import hearsay.engine.crdt.Tally;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.OperationRequest;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// How one operation propagated, and how many messages that took.
///
/// @param request the user's request, or null if there was none or it is no longer retained
/// @param receipts the first receipt at each node, including the origin
/// @param directTargets the nodes to which the origin broadcast the operation
/// @param repaired the nodes that first received it through anti-entropy
/// @param inFlight the messages that carry it
/// @param repairsInFlight those of them that belong to anti-entropy
public record Spread(
    JournalEvent.OperationsApplied operation,
    @Nullable OperationRequest request,
    Map<String, Rumour.Receipt> receipts,
    Set<String> directTargets,
    Set<String> repaired,
    Set<FrameKey> inFlight,
    Set<FrameKey> repairsInFlight,
    Cost cost) {
  /// The longest cluster time between receiving the operation and sending it on that still counts
  /// as forwarding. Nodes may delay forwarding in order to batch updates.
  public static final long FORWARDING_NANOS = 25_000_000L;

  public Spread {
    receipts = Map.copyOf(receipts);
    directTargets = Set.copyOf(directTargets);
    repaired = Set.copyOf(repaired);
    inFlight = Set.copyOf(inFlight);
    repairsInFlight = Set.copyOf(repairsInFlight);
  }

  /// The messages used to spread an operation, excluding later retransmissions by anti-entropy.
  ///
  /// @param frames the number of frames sent, including injected duplicates
  /// @param redundant the number of deliveries to nodes that already had the update
  public record Cost(long frames, long bytes, long inFlight, long lost, long redundant) {}

  public String origin() {
    return operation.node();
  }

  public Tally amount() {
    return new Tally(operation.increments(), operation.decrements());
  }

  /// Whether the operation crossed unobserved links. If so, hop and message counts are incomplete.
  public boolean isPartlyUnseen() {
    return receipts.values().stream()
        .filter(receipt -> receipt.from() != null)
        .map(receipt -> receipts.get(receipt.from()))
        .anyMatch(sender -> sender != null && sender.hop() > 0 && sender.from() == null);
  }
}
