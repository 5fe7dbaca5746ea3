package hearsay.viz.graph;

import hearsay.journal.Journal;
import hearsay.journal.event.Click;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.lab.ShownMoment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The tree by which many nodes stand: that of the latest news, from when all have heard it and
/// nothing has happened for a while. As where cards were dragged, it is of who looks and not of the
/// moment: in the past nobody moves for it. Only sides that stood apart then are shown so.
final class SeatedTree {
  /// Real time for which all agree before anybody moves: who clicks on at once keeps the picture.
  static final long REST_NANOS = 1_500_000_000;

  /// For a tree of which this part is the same nobody moves.
  private static final double ALIKE = 0.9;

  /// Of so many nodes that counted last in a recording the trees are looked at.
  private static final int LAST_ORIGINS = 8;

  /// So many partitions are remembered.
  private static final int MAX_PARTITIONS = 16;

  /// By which tree sides stood when they were last seen live, the oldest first.
  private final SequencedMap<List<Set<String>>, Set<Link>> apart = new LinkedHashMap<>();

  /// The sides that stood apart when the present was last seen.
  private List<Set<String>> live = List.of();

  private @Nullable Journal recording;
  private Set<Link> links = Set.of();
  private String topology = "";
  private long unrestAtNanos;

  /// Whether links were cut or healed since the last news: who does so wants to see where.
  private boolean isCutSince;

  /// Those that were last judged.
  private NewsWays judged = NewsWays.NONE;

  /// From each parent to each child; empty if there is none for the topology of this moment.
  Set<Link> links(ClusterSnapshot snapshot) {
    return snapshot.topology().equals(topology) ? links : Set.of();
  }

  /// Who stands where at a moment. A past without sides leaves all where they are now; by a later
  /// tree the sides of a past might change places.
  Seating seating(ShownMoment now) {
    var snapshot = now.snapshot();
    var seating = Seating.of(snapshot, links(snapshot));
    if (recording != null || !Seating.isFree(snapshot)) {
      return seating;
    }
    if (!now.isLive()) {
      return seating.sides().isEmpty()
          ? new Seating(seating.links(), seating.tree(), sidesNow(snapshot))
          : Seating.of(snapshot, apart.getOrDefault(seating.sides(), seating.tree()));
    }
    live = seating.sides();
    if (!live.isEmpty()) {
      apart.putLast(live, seating.tree());
    }
    if (apart.size() > MAX_PARTITIONS) {
      apart.pollFirstEntry();
    }
    return seating;
  }

  private List<Set<String>> sidesNow(ClusterSnapshot then) {
    return live.stream().allMatch(then.nodes().keySet()::containsAll) ? live : List.of();
  }

  /// @return whether nodes stood by one
  boolean forget() {
    var was = !links.isEmpty();
    links = Set.of();
    recording = null;
    isCutSince = false;
    judged = NewsWays.NONE;
    unrestAtNanos = Long.MAX_VALUE;
    return was;
  }

  /// Takes a recording: from its beginning nodes stand by the last tree that reaches most of them.
  ///
  /// @return whether it is another than before
  boolean follow(Journal shown) {
    if (shown == recording) {
      return false;
    }
    forget();
    recording = shown;
    var end = shown.latest();
    if (Seating.isFree(end)) {
      topology = end.topology();
      links =
          List.copyOf(end.operations().recentClicks()).reversed().stream()
              .map(Click::node)
              .distinct()
              .limit(LAST_ORIGINS)
              .map(origin -> NewsWays.of(end, origin))
              .filter(ways -> reachesMost(ways, end))
              .findFirst()
              .map(NewsWays::tree)
              .orElse(Set.of());
    }
    return true;
  }

  private static boolean reachesMost(NewsWays ways, ClusterSnapshot snapshot) {
    return 2 * ways.heardFrom().size() >= snapshot.nodes().size();
  }

  /// Takes a moment.
  ///
  /// @param ways that are drawn in it, @param isFree whether cards may move now
  /// @return whether nodes stand by another tree now
  boolean follow(ShownMoment now, NewsWays ways, boolean isFree) {
    if (recording != null) {
      return forget();
    }
    var snapshot = now.snapshot();
    if (!Seating.isFree(snapshot)) {
      return false;
    }
    for (var entry : now.fresh()) {
      isCutSince |= entry.event() instanceof JournalEvent.LinkFaultsChanged;
      isCutSince &= !(entry.event() instanceof JournalEvent.OperationClicked);
    }
    isCutSince = isCutSince && snapshot.isAgreed();
    if (ways == judged || isCutSince) {
      return false;
    }
    // One side may hear the other, and agree: by a new tree they might change places.
    if (!isFree || !now.isLive() || now.isJump() || !snapshot.isAgreed() || !live.isEmpty()) {
      unrestAtNanos = now.wallNanos();
      return false;
    }
    unrestAtNanos = Math.min(unrestAtNanos, now.wallNanos());
    if (now.wallNanos() - unrestAtNanos < REST_NANOS) {
      return false;
    }
    judged = ways;
    var tree = ways.tree();
    var kept = tree.stream().filter(links(snapshot)::contains).count();
    if (!reachesMost(ways, snapshot) || kept >= ALIKE * tree.size()) {
      return false;
    }
    links = tree;
    topology = snapshot.topology();
    return true;
  }
}
