package hearsay.engine.crdt;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Process-wide cache of the replica IDs decoded from messages and logs. Without the cache, 1,000
/// nodes that each know 1,000 replica IDs would hold a million copies of the names.
///
/// The cache is bounded, so equal replica IDs are not always the same object. The cache needs no
/// lock: entries are immutable, and a race only causes a miss.
public final class ActorInterner {
  /// The cache capacity: a power of two, several times the size of the largest cluster.
  private static final int SLOTS = 1 << 13;

  /// Number of cache slots to search before evicting an entry.
  private static final int PROBES = 8;

  private static final @Nullable Entry[] ENTRIES = new Entry[SLOTS];

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Entry(byte[] name, ActorId actor) {}

  private ActorInterner() {}

  /// Returns the replica ID with the given UTF-8 name, or null if the name is not valid UTF-8. The
  /// name occupies the indexes [from, to) of `bytes` and must be 1 to 255 bytes long.
  public static @Nullable ActorId decode(byte[] bytes, int from, int to, long incarnation) {
    int hash = Long.hashCode(incarnation);
    for (int i = from; i < to; i++) {
      hash = 31 * (hash + bytes[i]);
    }
    int slot = hash ^ (hash >>> 16);
    for (int probe = 0; probe < PROBES; probe++) {
      slot = (slot + 1) & (SLOTS - 1);
      var entry = ENTRIES[slot];
      if (entry == null) {
        break;
      }
      if (entry.actor.incarnation() == incarnation
          && Arrays.equals(entry.name, 0, entry.name.length, bytes, from, to)) {
        return entry.actor;
      }
    }
    var utf8 = Arrays.copyOfRange(bytes, from, to);
    var name = new String(utf8, UTF_8);
    // Decoding replaces malformed input with U+FFFD, so only valid bytes survive a round trip.
    if (!Arrays.equals(name.getBytes(UTF_8), utf8)) {
      return null;
    }
    var actor = new ActorId(name, incarnation);
    ENTRIES[slot] = new Entry(utf8, actor);
    return actor;
  }
}
