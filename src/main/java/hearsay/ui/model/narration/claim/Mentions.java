package hearsay.ui.model.narration.claim;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Explanation;
import hearsay.journal.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// Works out which of many nodes a sentence names, since it shortens long lists.
public final class Mentions {
  private Mentions() {}

  /// Names the nodes, or counts them if they are many.
  public static String text(Collection<String> nodes) {
    return NodeNames.namesOrCount(nodes, Texts.of(Mentions.class).get("nodes"));
  }

  /// Returns the nodes that [#text] names.
  public static List<String> named(Collection<String> nodes) {
    return nodes.size() > NodeNames.MAX_NAMED ? List.of() : NodeNames.sorted(nodes);
  }

  /// Returns the nodes that [NodeNames#list] names.
  public static List<String> listed(Collection<String> nodes) {
    return NodeNames.sorted(nodes).subList(0, NodeNames.countListed(nodes.size()));
  }

  /// Returns the nodes that a verdict names. The sides of a partition go by their letters.
  public static List<String> of(Verdict verdict, ClusterSnapshot now) {
    Stream<Collection<String>> lists =
        switch (verdict) {
          case Verdict.Partitioned it ->
              Stream.of(now.groups().size() > 1 ? List.of() : ends(it.heal()));
          case Verdict.AgreeButWrong it -> Stream.of(it.lost().keySet());
          case Verdict.AgreeWithExternal it -> Stream.of(it.failed());
          case Verdict.StoppedByError it ->
              Stream.of(it.failed(), it.heldOnly().keySet(), it.lost().keySet());
          case Verdict.HeldOnlyByCrashed it ->
              Stream.of(it.operations().keySet(), it.lost().keySet());
          case Verdict.LostWithCrash it -> Stream.of(it.operations().keySet());
          case Verdict.LostToAmnesia it -> Stream.of(it.operations().keySet(), it.lost().keySet());
          case Verdict.Miscounted it -> Stream.of(it.repeated().keySet(), it.missed().keySet());
          case Verdict.AwaitingPeers it -> Stream.of(it.nodes());
          case Verdict.Full it -> Stream.of(it.nodes());
          case Verdict.NoneRunning it -> Stream.of(it.failed());
          case Verdict.MergeFailed it -> Stream.of(it.nodes());
          case Verdict.CartLostWithCrash it -> Stream.of(origins(it.updates()));
          case Verdict.Converged _,
              Verdict.Spreading _,
              Verdict.Stalled _,
              Verdict.Stuck _,
              Verdict.Diverged _,
              Verdict.Overcounted _,
              Verdict.NotChecked _,
              Verdict.OfCart _,
              Verdict.CounterDiverged _ ->
              Stream.empty();
        };
    return all(lists.map(Mentions::listed));
  }

  /// Returns the nodes that [NodeNames#links] names.
  public static List<String> ends(List<Link> links) {
    return all(
        links.stream().limit(NodeNames.MAX_LISTED_LINKS).map(it -> List.of(it.from(), it.to())));
  }

  public static List<String> of(Explanation.Missing lack) {
    return all(Stream.of(listed(lack.nodes()), List.of(lack.origin())));
  }

  /// Returns the nodes that have an entry in a history or a version vector.
  public static List<String> of(PnCounter vector) {
    var nodes = new ArrayList<String>();
    vector.forEach((replica, _) -> nodes.add(replica.name()));
    return nodes;
  }

  public static List<String> origins(List<Update> updates) {
    return updates.stream().map(it -> it.replica().name()).distinct().toList();
  }

  public static List<String> all(Stream<? extends Collection<String>> parts) {
    return parts.flatMap(Collection::stream).distinct().toList();
  }
}
