package hearsay.journal.text;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import java.util.List;

/// What every view calls a side of a partition.
public final class SideNames {
  private static final Texts TEXTS = Texts.of(SideNames.class);

  private SideNames() {}

  /// Returns the name for a heading, such as "America" or "Side A".
  public static String title(ClusterSnapshot snapshot, Group side) {
    return side.givenName(snapshot).orElseGet(() -> TEXTS.get("side", side.letter()));
  }

  /// Returns the name for a sentence or a table, such as "America" or "A".
  public static String brief(ClusterSnapshot snapshot, Group side) {
    return side.givenName(snapshot).orElseGet(side::letter);
  }

  /// Returns the brief names of the sides that reach this one over one-way links.
  public static List<String> heardBy(ClusterSnapshot snapshot, Group side) {
    return snapshot.groups().stream()
        .filter(other -> side.reachableFrom().contains(other.index()))
        .map(other -> brief(snapshot, other))
        .toList();
  }
}
