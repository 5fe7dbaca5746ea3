package hearsay.journal.text;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;

/// What every view calls a side of a partition.
public final class SideNames {
  private static final Texts TEXTS = Texts.of(SideNames.class);

  private SideNames() {}

  /// Returns the name for a heading, such as "Side A".
  public static String title(ClusterSnapshot snapshot, Group side) {
    return TEXTS.get("side", side.letter());
  }
}
