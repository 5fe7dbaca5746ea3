package hearsay.engine.node.quorum;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The fields of a quorum message's 64-bit ID. A node that does not know them copies the ID into
/// its reply, and its own IDs are random numbers, which almost never start with the marker.
///
/// @param replicas the sender's N, up to [#MAX_REPLICAS]
/// @param number the coordinator's offset plus a sequence number, modulo 2^38
record RequestId(Role role, int replicas, long number) {
  static final int MAX_REPLICAS = 127;

  private static final long MARKER = 0x9d5c;
  private static final int NUMBER_BITS = 38;
  private static final long NUMBER_MASK = (1L << NUMBER_BITS) - 1;

  /// A role's index in this list is its code on the wire.
  private static final List<Role> ROLES =
      List.of(Role.PLAIN, Role.OPEN, Role.PROPOSE, Role.PREVIEW, Role.OTHER_SIZE, Role.NOT_LISTED);

  enum Role {
    /// A write, or a read that is not linearizable.
    PLAIN,
    /// The first round of a linearizable read.
    OPEN,
    /// A later round of a linearizable read.
    PROPOSE,
    /// A reply whose state is not on disk yet.
    PREVIEW,
    /// A notice that the replica's list has another size, which is in `number`.
    OTHER_SIZE,
    /// A notice that the replica's list, whose size is in `number`, lacks the coordinator.
    NOT_LISTED
  }

  RequestId {
    replicas = Math.min(replicas, MAX_REPLICAS);
    number &= NUMBER_MASK;
  }

  /// Returns null for an ID without these fields.
  static @Nullable RequestId decode(long id) {
    int role = (int) (id >>> 45) & 7;
    return id >>> 48 == MARKER && role < ROLES.size()
        ? new RequestId(ROLES.get(role), (int) (id >>> NUMBER_BITS) & MAX_REPLICAS, id)
        : null;
  }

  long encode() {
    return MARKER << 48
        | (long) ROLES.indexOf(role) << 45
        | (long) replicas << NUMBER_BITS
        | number;
  }

  RequestId with(Role other) {
    return new RequestId(other, replicas, number);
  }

  long sequence(long offset) {
    return (number - offset) & NUMBER_MASK;
  }
}
