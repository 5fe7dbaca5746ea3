package hearsay.ui.model.command;

import hearsay.base.text.Texts;
import hearsay.cluster.link.Partitions;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.file.Recording;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// The choices of the partition menu, based on the displayed layout. Application thread only.
public final class PartitionOffers {
  private static final Texts TEXTS = Texts.of(PartitionOffers.class);

  /// Maximum number of "isolate" menu items. A [SideChoice] offers every node.
  private static final int MAX_ISOLATIONS = 9;

  /// Nodes look aligned if their x positions differ by less than this fraction of the graph's
  /// width.
  private static final double ALIGNMENT_TOLERANCE = 0.01;

  private final Supplier<ClusterSnapshot> snapshot;
  private long seed;
  private Supplier<Map<String, Recording.Position>> places = Map::of;
  private List<Set<String>> lessonHalves = List.of();

  public PartitionOffers(Supplier<ClusterSnapshot> snapshot, long seed) {
    this.snapshot = snapshot;
    this.seed = seed;
  }

  /// Sets the source of the nodes' screen positions, so that partitions match the layout.
  public void setPositionSource(Supplier<Map<String, Recording.Position>> seen) {
    places = seen;
  }

  public void setLessonHalves(List<Set<String>> halves) {
    lessonHalves = halves;
  }

  /// Returns a partition into two halves. If the current lesson step specifies the halves, those
  /// are used. Otherwise, the graph is split into left and right.
  public PartitionOffer halves() {
    var wanted = lessonHalves;
    if (!wanted.isEmpty()) {
      var name =
          TEXTS.get(
              "partition.halves.lesson",
              NodeNames.list(wanted.getFirst()),
              NodeNames.list(wanted.getLast()));
      return new PartitionOffer(name, () -> Partitions.between(wanted, links(), name));
    }
    return new PartitionOffer(
        TEXTS.get("partition.halves"), () -> Partitions.halves(leftToRight(), links()));
  }

  public PartitionOffer oneWay() {
    return new PartitionOffer(
        TEXTS.get("partition.one_way"), () -> Partitions.oneWay(leftToRight(), links()));
  }

  /// Returns a new random partition on every call.
  public PartitionOffer random() {
    long drawn = ++seed;
    return new PartitionOffer(
        TEXTS.get("partition.random"),
        () -> Partitions.random(byAngle(), links(), drawn).inOrderOf(leftToRight()));
  }

  public List<PartitionOffer> isolations() {
    return names().stream()
        .limit(MAX_ISOLATIONS)
        .map(node ->
            new PartitionOffer(
                snapshot.get().names().name(snapshot.get().displayName(node)),
                () -> Partitions.isolate(node, links())))
        .toList();
  }

  /// Begins a choice among all nodes, with none picked.
  public SideChoice choice() {
    return new SideChoice(snapshot.get());
  }

  /// Sorts the nodes by x position, then by name. Nodes that are not drawn come first. The node
  /// whose name sorts first counts as slightly further left, so that the top node of a ring falls
  /// in the left half.
  public List<String> leftToRight() {
    var seen = places.get();
    var corner = new Recording.Position(0, 0);
    var names = names();
    return names.stream()
        .sorted(
            Comparator.comparingDouble(name ->
                seen.getOrDefault(name, corner).x()
                    - (name.equals(names.getFirst()) ? ALIGNMENT_TOLERANCE : 0)))
        .toList();
  }

  private List<String> byAngle() {
    var seen = places.get();
    var x = seen.values().stream().mapToDouble(Recording.Position::x).average().orElse(0);
    var y = seen.values().stream().mapToDouble(Recording.Position::y).average().orElse(0);
    var middle = new Recording.Position(x, y);
    return names().stream()
        .sorted(
            Comparator.comparing(
                name -> seen.getOrDefault(name, middle),
                Comparator.comparingDouble(place -> Math.atan2(place.y() - y, place.x() - x))))
        .toList();
  }

  private List<String> names() {
    return NodeNames.sorted(snapshot.get().nodes().keySet());
  }

  private Set<Link> links() {
    return snapshot.get().links().keySet();
  }
}
