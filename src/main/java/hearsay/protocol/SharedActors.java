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

  /// The actor that was read before, if its name is plain ASCII, without decoding these bytes: a
  /// thousand nodes that all count read fifteen million names. Else null.
  static @Nullable ActorId find(byte[] bytes, int at, int length, long incarnation) {
    int nameHash = 0;
    for (int i = at; i < at + length; i++) {
      nameHash = 31 * nameHash + bytes[i]; // as String.hashCode
    }
    for (int probe = 1; probe <= PROBES; probe++) {
      var known = RECENT[place(nameHash, incarnation, probe)];
      if (known == null
          || known.incarnation() == incarnation && spells(bytes, at, length, known.name())) {
        return known;
      }
    }
    return null;
  }

  /// A byte beyond ASCII is negative, and no character.
  private static boolean spells(byte[] bytes, int at, int length, String name) {
    boolean isAlike = name.length() == length;
    for (int i = 0; isAlike && i < length; i++) {
      isAlike = name.charAt(i) == bytes[at + i];
    }
    return isAlike;
  }

  private static int place(int nameHash, long incarnation, int probe) {
    int hash = 31 * nameHash + Long.hashCode(incarnation);
    return ((hash ^ hash >>> 16) + probe) & (PLACES - 1);
  }

  /// The actor that was read before, or a new one.
  static ActorId of(String name, long incarnation) {
    for (int probe = 1; ; probe++) {
      int place = place(name.hashCode(), incarnation, probe);
      var known = RECENT[place];
      if (known != null && known.incarnation() == incarnation && known.name().equals(name)) {
        return known;
      }
      if (known == null || probe == PROBES) {
        var read = new ActorId(name, incarnation);
        RECENT[place] = read;
        return read;
      }
    }
  }
}
