package hearsay.journal.verdict;

import static hearsay.journal.event.NodeNames.number;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Localized descriptions of verdicts.
final class VerdictDescription {
  private static final Texts TEXTS = Texts.of(VerdictDescription.class);

  private VerdictDescription() {}

  static String of(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Converged(_, var value) -> TEXTS.get("converged", number(value));
      case Verdict.Spreading(int upToDate, int nodes) when upToDate == nodes ->
          TEXTS.get("spreading.same");
      case Verdict.Spreading(int upToDate, int nodes) ->
          upToDate == 0 ? TEXTS.get("spreading.none") : TEXTS.get("spreading", upToDate, nodes);
      case Verdict.Stalled(int behind, int nodes, boolean hasDiedOut) ->
          TEXTS.get(hasDiedOut ? "died_out" : "stalled", behind, nodes);
      case Verdict.AwaitingPeers(var nodes) ->
          TEXTS.get("awaiting_peers", nodes.size(), NodeNames.list(nodes));
      case Verdict.Partitioned(var heal, _) ->
          heal.isEmpty() ? TEXTS.get("cut.nothing_open") : TEXTS.get("cut", NodeNames.links(heal));
      case Verdict.AgreeButWrong(var value, var acknowledged, var lost)
          when value.equals(acknowledged) ->
          TEXTS.get("wrong.by_chance", number(value), named(lost));
      // Without a known loss, the cause may be an update that was counted twice.
      case Verdict.AgreeButWrong(var value, var acknowledged, var lost) ->
          TEXTS.get(lost.isEmpty() ? "wrong.value" : "wrong", number(value), number(acknowledged));
      case Verdict.AgreeWithExternal(var value, _, var failed) ->
          TEXTS.get(
              failed.isEmpty() ? "foreign" : "foreign.stopped",
              number(value),
              NodeNames.list(failed));
      case Verdict.Stuck _ -> TEXTS.get("stuck");
      case Verdict.StoppedByError(var failed, var held, var lost) ->
          alsoLost(
              TEXTS.get(
                  held.isEmpty() ? "stopped" : "stopped.held", NodeNames.list(failed), named(held)),
              lost);
      case Verdict.HeldOnlyByCrashed(var held, var lost) ->
          alsoLost(TEXTS.get("held", named(held)), lost);
      case Verdict.LostWithCrash(var lost) -> TEXTS.get("lost", named(lost));
      case Verdict.LostToAmnesia(var forgotten, var lost) ->
          alsoLost(TEXTS.get("amnesia", named(forgotten)), lost);
      case Verdict.Diverged(var lowest, var highest, var acknowledged) ->
          TEXTS.get("differ", number(lowest), number(highest), number(acknowledged));
      case Verdict.Overcounted(var lowest, var highest, var acknowledged) ->
          TEXTS.get("overcounted", number(lowest), number(highest), number(acknowledged));
      case Verdict.Miscounted(var repeated, var missed) ->
          TEXTS.get(
              missed.isEmpty() ? "repeated" : repeated.isEmpty() ? "missed" : "repeated.missed",
              miscounted("repeated.at", repeated),
              miscounted("missed.at", missed));
      case Verdict.Full(var nodes) -> TEXTS.get("full", nodes.size(), NodeNames.list(nodes));
      case Verdict.NoneRunning(var failed) ->
          failed.isEmpty()
              ? TEXTS.get("nobody")
              : TEXTS.get("nobody.stopped", NodeNames.list(failed));
      case Verdict.NotChecked _ -> TEXTS.get("traced");
      case Verdict.CounterDiverged _ -> Texts.of(VerdictDescription.class, "cart").get("diverged");
      case Verdict.MergeFailed(var nodes, _) ->
          Texts.of(VerdictDescription.class, "rule").get("merge_failed", NodeNames.list(nodes));
      case Verdict.OfCart cart -> ofCart(cart);
    };
  }

  private static String ofCart(Verdict.OfCart verdict) {
    var texts = Texts.of(VerdictDescription.class, "cart");
    return switch (verdict) {
      case Verdict.CartConverged(_, var items) ->
          items.isEmpty()
              ? texts.get("converged.empty")
              : texts.get("converged", CartNames.items(items));
      case Verdict.CartAnomaly(var items, var lost, var back, var neverAdded)
          when !neverAdded.isEmpty() ->
          Texts.of(VerdictDescription.class, "rule")
              .get(
                  lost.isEmpty() && back.isEmpty() ? "never_added" : "wrong_cart",
                  CartNames.items(neverAdded),
                  grammaticalNumber(neverAdded),
                  CartNames.items(items));
      case Verdict.CartAnomaly(_, var lost, var back, _) ->
          texts.get(
              back.isEmpty() ? "lost" : lost.isEmpty() ? "back" : "both",
              CartNames.items(lost),
              grammaticalNumber(lost),
              CartNames.items(back),
              grammaticalNumber(back));
      case Verdict.CartLostWithCrash(_, var updates) ->
          TEXTS.get(
              "lost",
              NodeNames.joinTruncated(
                  updates.stream()
                      .map(update ->
                          NodeNames.printable(update.replica().name())
                              + ": "
                              + CartNames.operation(update.operation()))
                      .toList()));
      case Verdict.CartDiverged _ -> texts.get("diverged");
    };
  }

  /// Returns 1 if the items take a verb in the singular, and 2 otherwise.
  private static int grammaticalNumber(Set<Item> items) {
    return items.size() > 1 || items.contains(Item.EGGS) ? 2 : 1;
  }

  /// Names the nodes, and the amount of a single node. Equal amounts at several nodes may come from
  /// different operations.
  private static String miscounted(String key, Map<String, Tally> byNode) {
    var amounts = List.copyOf(byNode.values());
    var what = amounts.size() == 1 ? NodeNames.signed(amounts.getFirst()) : TEXTS.get("some");
    return TEXTS.get(key, NodeNames.list(byNode.keySet()), what);
  }

  private static String alsoLost(String text, Map<String, Tally> lost) {
    return lost.isEmpty() ? text : TEXTS.get("also_lost", text, named(lost));
  }

  private static String named(Map<String, Tally> operations) {
    return NodeNames.joinTruncated(
        operations.entrySet().stream()
            .map(entry ->
                NodeNames.printable(entry.getKey()) + ": " + NodeNames.signed(entry.getValue()))
            .toList());
  }
}
