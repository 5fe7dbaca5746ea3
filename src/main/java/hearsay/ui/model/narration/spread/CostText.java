package hearsay.ui.model.narration.spread;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spread.Rumour;
import hearsay.journal.spread.Spread;
import java.util.List;

/// The cost of spreading the latest update (hops, time, messages, bytes).
public record CostText(String text) {
  private static final Texts TEXTS = Texts.of(CostText.class);
  private static final int BYTES_PER_KB = 1_000;

  public static final CostText NONE = new CostText("");

  /// Describes the cost of an update, excluding time in which the cluster was paused. Returns
  /// [#NONE] unless `updates` holds exactly one update and that update has reached all running
  /// nodes.
  public static CostText of(List<Spread> updates, ClusterSnapshot now) {
    if (updates.size() != 1 || !isOver(updates.getFirst().cost())) {
      return NONE;
    }
    var spread = updates.getFirst();
    if (spread.receipts().size() == 1
        || spread.isPartlyUnseen()
        || now.nodes().values().stream()
            .anyMatch(node ->
                !node.isDown()
                    && !node.isExternal()
                    && !spread.receipts().containsKey(node.name()))) {
      return NONE;
    }
    var receipts = spread.receipts().values();
    var hops = receipts.stream().mapToInt(Rumour.Receipt::hop).max().orElse(0);
    var seconds = Rumour.seconds(receipts);
    var time = seconds < 0.1 ? Math.round(seconds * 1_000) + " ms" : decimal(seconds) + " s";
    var cost = spread.cost();
    var text =
        TEXTS.get(
            "cost",
            receipts.size(),
            hops,
            time,
            cost.frames(),
            cost.bytes() < BYTES_PER_KB
                ? cost.bytes() + " B"
                : decimal((double) cost.bytes() / BYTES_PER_KB) + " KB",
            Math.round(100.0 * cost.redundant() / cost.frames()));
    return new CostText(cost.lost() == 0 ? text : TEXTS.get("cost.lost", text, cost.lost()));
  }

  private static boolean isOver(Spread.Cost cost) {
    return cost.frames() > 0 && cost.inFlight() == 0;
  }

  private static String decimal(double value) {
    return String.format(Language.current(), "%,.1f", value);
  }
}
