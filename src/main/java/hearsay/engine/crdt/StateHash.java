package hearsay.engine.crdt;

import java.nio.charset.StandardCharsets;

/// A portable 128-bit fingerprint of a state. States with equal fingerprints are treated as equal.
/// The hash is not cryptographic, so it does not resist deliberate collisions.
///
/// The fingerprint of a PN state is the sum of its entries' fingerprints, lane by lane, modulo
/// 2^64; an entry of two zeros counts as no entry. A reference implementation in Python:
///
/// ```python
/// M = 2**64 - 1
/// def mix(h):                                    # the finalizer of SplitMix64
///     h = (h ^ h >> 30) * 0xbf58476d1ce4e5b9 & M
///     h = (h ^ h >> 27) * 0x94d049bb133111eb & M
///     return h ^ h >> 31
/// def lane(h, name, incarnation, increments, decrements):
///     for b in name.encode("utf-8"):             # FNV-1a, 64 bits
///         h = (h ^ b) * 0x100000001b3 & M
///     for word in (incarnation, increments, decrements):
///         h = mix(h ^ word)
///     return h
/// def fingerprint(entries):                      # of (name, incarnation, increments, decrements)
///     high = sum(lane(0xcbf29ce484222325, *e) for e in entries) & M
///     low = sum(lane(0x9e3779b97f4a7c15, *e) for e in entries) & M
///     return f"{high:016x}{low:016x}"
/// ```
///
/// Test vector: `fingerprint([("n1", 1, 3, 0), ("n2", 0xfedcba9876543210, 5, 2)])` is
/// `e86c814ed50e6623203f6f4c5f7e8335`.
///
/// The fingerprint of a versioned counter is collision-free: `low = mix(counter ^
/// 0x9e3779b97f4a7c15)`, `high = mix(version ^ low)`.
///
/// The fingerprint of a cart is, per lane, `mix(FNV-1a of the payload ^ the history's
/// fingerprint)`.
public record StateHash(long high, long low) {
  /// The fingerprint of the empty PN state.
  public static final StateHash ZERO = new StateHash(0, 0);

  private static final long HIGH_BASIS = 0xcbf29ce484222325L;
  private static final long LOW_BASIS = 0x9e3779b97f4a7c15L;
  private static final long FNV_PRIME = 0x100000001b3L;

  static StateHash of(PnCounter state) {
    var hash = ZERO;
    for (int i = 0; i < state.size(); i++) {
      hash = hash.with(state.actorAt(i), Tally.ZERO, state.tallyAt(i));
    }
    return hash;
  }

  /// Returns the fingerprint after one entry changes, without rehashing the other entries.
  StateHash with(ActorId actor, Tally before, Tally after) {
    var name = actor.name().getBytes(StandardCharsets.UTF_8);
    long highOfActor = hashName(HIGH_BASIS, name) ^ actor.incarnation();
    long lowOfActor = hashName(LOW_BASIS, name) ^ actor.incarnation();
    return new StateHash(
        high - hashEntry(highOfActor, before) + hashEntry(highOfActor, after),
        low - hashEntry(lowOfActor, before) + hashEntry(lowOfActor, after));
  }

  static StateHash of(VersionedCounter state) {
    long low = mix(state.counter() ^ LOW_BASIS);
    return new StateHash(mix(Integer.toUnsignedLong(state.versionBits()) ^ low), low);
  }

  static StateHash of(PnCounter history, String payload) {
    var bytes = payload.getBytes(StandardCharsets.UTF_8);
    var base = history.hash();
    return new StateHash(
        mix(hashName(HIGH_BASIS, bytes) ^ base.high), mix(hashName(LOW_BASIS, bytes) ^ base.low));
  }

  @Override
  public String toString() {
    return "%016x%016x".formatted(high, low);
  }

  private static long hashName(long basis, byte[] name) {
    long hash = basis;
    for (byte b : name) {
      hash = (hash ^ (b & 0xff)) * FNV_PRIME;
    }
    return hash;
  }

  private static long hashEntry(long hashOfActor, Tally tally) {
    return tally.equals(Tally.ZERO)
        ? 0
        : mix(mix(mix(hashOfActor) ^ tally.increments()) ^ tally.decrements());
  }

  private static long mix(long bits) {
    long mixed = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }
}
