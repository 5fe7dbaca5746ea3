package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.journal.description.Description;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.control.LocalizedBindings;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/// The description of the graph for screen readers: the crashes, each node's value and links, and
/// the calls of the latest gossip round.
public final class GraphDescription {
  private static final Texts TEXTS = Texts.of(GraphDescription.class);
  private static final Texts CART = Texts.of(GraphDescription.class, "cart");

  /// The maximum number of nodes described individually; larger clusters are only summarised.
  private static final int MAX_DESCRIBED = 12;

  private GraphDescription() {}

  /// Binds the graph's accessible text, which is computed only on demand.
  public static void describe(Node graph, ObservableValue<ClusterSnapshot> shown) {
    LocalizedBindings.bind(graph.accessibleTextProperty(), () -> TEXTS.get("graph"));
    graph.accessibleHelpProperty().bind(shown.map(GraphDescription::of));
  }

  static String of(ClusterSnapshot now) {
    var nodes = now.nodes();
    return nodes.size() > MAX_DESCRIBED
        ? crashes(now) + TEXTS.get("heard.many", nodes.size())
        : nodes.values().stream()
            .sorted((one, other) -> NodeNames.ORDER.compare(one.name(), other.name()))
            .map(node ->
                Stream.of(value(now, node), links(now, node.name()))
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(", ", "", ".")))
            .collect(Collectors.joining(" ", crashes(now), calls(now)));
  }

  /// A node that is down has only its name.
  private static String value(ClusterSnapshot now, NodeSnapshot node) {
    var name = now.names().name(now.displayName(node.name()));
    var texts = now.rule().type().isCounter() ? TEXTS : CART;
    var value = Description.value(node, Object::toString);
    return value.isEmpty() ? name : texts.get("heard.says", name, value);
  }

  /// Names the nodes that are down, as a sentence and a space; empty if there are none.
  private static String crashes(ClusterSnapshot now) {
    var down = NodeNames.sorted(now.down().stream().map(NodeSnapshot::name).toList());
    return down.isEmpty()
        ? ""
        : now.names()
                .in(() -> TEXTS.get("heard.down", NodeNames.joinTruncated(down, MAX_DESCRIBED)))
            + " ";
  }

  private static String calls(ClusterSnapshot now) {
    return CallArrow.of(now).stream()
        .map(arrow -> " " + now.names().in(arrow.text()) + ".")
        .collect(Collectors.joining());
  }

  /// Describes a node's links, such as "linked to n2 and n3, cut from n4"; empty if it has none.
  public static String links(ClusterSnapshot now, String node) {
    return Stream.of(
            to(
                now,
                node,
                "heard.linked",
                link -> !isCut(now, link) && !isCut(now, link.reversed())),
            to(now, node, "heard.cut", link -> isCut(now, link) && isCut(now, link.reversed())),
            to(now, node, "heard.mute", link -> isCut(now, link) && !isCut(now, link.reversed())),
            to(now, node, "heard.deaf", link -> !isCut(now, link) && isCut(now, link.reversed())))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private static boolean isCut(ClusterSnapshot now, Link link) {
    var at = now.links().get(link);
    return at != null && at.faults().isSevered();
  }

  private static String to(ClusterSnapshot now, String node, String key, Predicate<Link> kind) {
    var others =
        now.links().keySet().stream()
            .filter(link -> link.from().equals(node))
            .filter(kind)
            .map(link -> now.displayName(link.to()))
            .toList();
    return others.isEmpty()
        ? ""
        : TEXTS.get(key, now.names().in(NodeNames.namesOrCount(others, TEXTS.get("heard.nodes"))));
  }
}
