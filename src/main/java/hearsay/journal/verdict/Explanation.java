package hearsay.journal.verdict;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.Update;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The details behind a verdict: which running nodes are missing which operations.
///
/// @param missing the missing operations, grouped by nodes that miss the same ones
/// @param disagreements external nodes that disagree; empty until the local nodes agree
public record Explanation(List<Missing> missing, List<Disagreement> disagreements) {
  private static final Texts TEXTS = Texts.of(Explanation.class);

  private static final int MAX_NAMED_UPDATES = 3;

  public Explanation {
    missing = List.copyOf(missing);
    disagreements = List.copyOf(disagreements);
  }

  /// An external node whose last reported state differs from the state of the local nodes.
  public record Disagreement(String node, BigInteger value) {
    public String text() {
      return TEXTS.get("says", NodeNames.printable(node), NodeNames.number(value));
    }
  }

  /// Returns a one-line description of the external nodes that disagree or are unreachable, or an
  /// empty string if there are none. This method is much faster than building a full `Explanation`.
  public static String disagreementText(ClusterSnapshot snapshot) {
    var disagreements = disagreements(snapshot);
    return switch (disagreements.size()) {
      case 0 -> unreachableText(snapshot);
      case 1 -> disagreements.getFirst().text();
      default -> TEXTS.get("says.more", disagreements.getFirst().text(), disagreements.size() - 1);
    };
  }

  /// Operations from one origin that some nodes are missing.
  ///
  /// @param origin the node that acknowledged the operations
  /// @param updates a cart's missing updates, as far as the journal still names them; empty for a
  ///   counter
  /// @param sinceNanos cluster time of the first acknowledgement, or null if unknown
  /// @param lastReceivedNanos cluster time of the last message from a node that has any of the
  ///   operations, or null if there was none
  public record Missing(
      List<String> nodes,
      String origin,
      Tally operations,
      List<Update> updates,
      @Nullable Long sinceNanos,
      @Nullable Long lastReceivedNanos) {
    public Missing {
      nodes = List.copyOf(nodes);
      updates = List.copyOf(updates);
    }

    public String text() {
      if (!updates.isEmpty()) {
        return Texts.of(Explanation.class, "cart")
            .get(
                updates.size() == operations.increments() && updates.size() <= MAX_NAMED_UPDATES
                    ? "unseen"
                    : "unseen.many",
                NodeNames.list(nodes),
                nodes.size(),
                NodeNames.printable(origin),
                CartNames.operations(updates),
                operations.increments());
      }
      return TEXTS.get(
          "lacks",
          NodeNames.list(nodes),
          nodes.size(),
          NodeNames.signed(operations),
          NodeNames.printable(origin));
    }
  }

  /// Describes the PN-counter replicas that include more operations than were acknowledged.
  public static List<String> overcounts(ClusterSnapshot snapshot) {
    var acknowledged = PnOperations.of(snapshot.operations().acknowledged());
    var together = new LinkedHashMap<Map.Entry<String, Tally>, List<String>>();
    for (var node : snapshot.running()) {
      PnOperations.byNode(PnOperations.missing(acknowledged, node.state().history()))
          .forEach((of, excess) ->
              together
                  .computeIfAbsent(Map.entry(of, excess), any -> new ArrayList<>())
                  .add(node.name()));
    }
    var lines = new ArrayList<String>();
    together.forEach((excess, nodes) ->
        lines.add(
            TEXTS.get(
                "exceeds",
                NodeNames.list(nodes),
                nodes.size(),
                NodeNames.signed(excess.getValue()),
                NodeNames.printable(excess.getKey()))));
    return lines;
  }

  /// Explains why a snapshot has not converged. Takes a few milliseconds for 100 divergent nodes.
  public static Explanation of(ClusterSnapshot snapshot) {
    return brief(snapshot, Integer.MAX_VALUE);
  }

  /// Builds a partial explanation, stopping once the number of [Missing] items exceeds `limit`. A
  /// full explanation of a 1,000-node cluster can have a million items.
  public static Explanation brief(ClusterSnapshot snapshot, int limit) {
    return new Explanation(new MissingOperations(snapshot).find(limit), disagreements(snapshot));
  }

  public static int countBehind(ClusterSnapshot snapshot) {
    return new MissingOperations(snapshot).countBehind();
  }

  private static List<Disagreement> disagreements(ClusterSnapshot snapshot) {
    var hashes = snapshot.running().stream().map(node -> node.state().hash()).distinct().toList();
    if (hashes.size() != 1) {
      return List.of();
    }
    return reachableExternal(snapshot)
        .filter(node -> !node.shownHash().equals(hashes.getFirst()))
        .sorted(Comparator.comparing(NodeSnapshot::name, NodeNames.ORDER))
        .map(node -> new Disagreement(snapshot.displayName(node.name()), node.shownValue()))
        .toList();
  }

  /// Returns the external nodes that disagree with the running nodes or cannot be reached.
  public static List<String> dissenters(ClusterSnapshot snapshot) {
    var hashes = snapshot.running().stream().map(node -> node.state().hash()).distinct().toList();
    return present(snapshot)
        .filter(node ->
            snapshot.external().isUnreachable(node)
                || (hashes.size() == 1 && !hashes.contains(node.shownHash())))
        .map(NodeSnapshot::name)
        .toList();
  }

  /// Counts the external nodes whose last reported state equals that of all running nodes.
  public static int countAgreeingExternal(ClusterSnapshot snapshot) {
    var hashes = snapshot.running().stream().map(node -> node.state().hash()).distinct().toList();
    return (int)
        reachableExternal(snapshot)
            .filter(node -> hashes.equals(List.of(node.shownHash())))
            .count();
  }

  private static Stream<NodeSnapshot> reachableExternal(ClusterSnapshot snapshot) {
    return present(snapshot).filter(node -> !snapshot.external().isUnreachable(node));
  }

  private static Stream<NodeSnapshot> present(ClusterSnapshot snapshot) {
    return snapshot.nodes().values().stream()
        .filter(node -> node.isExternal() && hasReportedState(node) && !snapshot.isGone(node));
  }

  private static String unreachableText(ClusterSnapshot snapshot) {
    var unheard = present(snapshot).filter(snapshot.external()::isUnreachable).toList();
    var names = unheard.stream().map(node -> snapshot.displayName(node.name())).toList();
    var key = unheard.stream().anyMatch(NodeSnapshot::isSilent) ? "unheard.silent" : "unheard";
    return names.isEmpty() ? "" : TEXTS.get(key, NodeNames.list(names), names.size());
  }

  /// Whether the external node has reported its whole state, rather than only PN-counter deltas.
  private static boolean hasReportedState(NodeSnapshot node) {
    return node.reported() != null
        || (!node.state().rule().type().hasHistory() && node.hasKnownValue());
  }
}
