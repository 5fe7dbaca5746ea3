package hearsay.journal.text;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What every view calls a side of a partition.
public final class SideNames {
  private static final Texts TEXTS = Texts.of(SideNames.class);

  private SideNames() {}

  /// Returns the name for a heading, such as "America" or "Side A".
  public static String title(ClusterSnapshot snapshot, Group side) {
    return given(side, snapshot).orElseGet(() -> TEXTS.get("side", side.letter()));
  }

  /// Returns the name for a sentence or a table, such as "America" or "A".
  public static String brief(ClusterSnapshot snapshot, Group side) {
    return given(side, snapshot).orElseGet(side::letter);
  }

  /// Returns the brief names of the sides that reach this one over one-way links.
  public static List<String> heardBy(ClusterSnapshot snapshot, Group side) {
    return snapshot.groups().stream()
        .filter(other -> side.reachableFrom().contains(other.index()))
        .map(other -> brief(snapshot, other))
        .toList();
  }

  /// Returns the name that a story gave to a present or former side, ready for display.
  ///
  /// A name belongs to the nodes that were listed after it. A side has the name if it holds all of
  /// them that are running, and no other node that was there at the time.
  public static Optional<String> given(Group side, ClusterSnapshot snapshot) {
    var names = snapshot.environment().sideNames();
    if (names == null) {
      return Optional.empty();
    }
    var held =
        side.members().stream()
            .flatMap(node -> Stream.ofNullable(names.get(node)))
            .distinct()
            .toList();
    if (held.size() != 1 || held.getFirst().isEmpty()) {
      return Optional.empty();
    }
    var name = held.getFirst();
    boolean isWhole =
        snapshot.running().stream()
            .map(NodeSnapshot::name)
            .allMatch(node -> side.members().contains(node) || !name.equals(names.get(node)));
    return isWhole ? Optional.of(ProcessNames.displayed(name)) : Optional.empty();
  }
}
