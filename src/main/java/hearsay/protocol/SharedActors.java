package hearsay.protocol;

import hearsay.crdt.ActorId;
import org.jspecify.annotations.Nullable;

/// One object for an actor however often frames name it. A thousand nodes in one process that know
/// a thousand actors would else keep a million equal names, most of what their states take.
///
/// Bounded, and never more than a hint: an actor that finds no free place takes another one's.
/// Threads may see each other's entries late, which harms nobody, as actors never change.
final class SharedActors {
  /// A power of two, several times as many as a cluster has nodes.
  private static final int PLACES = 1 << 13;

  /// With a single place for each, hundreds of a thousand actors would take turns in theirs.
  private static final int PROBES = 8;

  private static final @Nullable ActorId[] RECENT = new ActorId[PLACES];

  private SharedActors() {}

  /// An equal actor that was read before, or this one.
  static ActorId of(ActorId read) {
    int hash = read.hashCode();
    for (int probe = 1; ; probe++) {
      int place = ((hash ^ hash >>> 16) + probe) & (PLACES - 1);
      var known = RECENT[place];
      if (known != null && known.equals(read)) {
        return known;
      }
      if (known == null || probe == PROBES) {
        RECENT[place] = read;
        return read;
      }
    }
  }
}
