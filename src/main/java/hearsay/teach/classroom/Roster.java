package hearsay.teach.classroom;

import java.math.BigInteger;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The thread-safe list of class members. When the class is full, a newcomer takes the seat of a
/// laptop whose heartbeats have stopped.
final class Roster {
  /// The maximum number of members per IP address. The limit stops one laptop from taking all
  /// seats.
  static final int MAX_PER_ADDRESS = 4;

  /// The time without a heartbeat after which a laptop counts as absent (three missed heartbeats).
  static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /// The number of removed laptops to remember, far more than a teacher removes by hand.
  private static final int MAX_REMOVED = 1_000;

  private static final int TOKEN_BYTES = 16;

  private final int size;
  private final InetAddress teacherAddress;
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Seat> seats = new LinkedHashMap<>();

  /// The addresses of the laptops that the teacher removed, keyed by each laptop's token.
  private final Map<String, InetAddress> removed = new LinkedHashMap<>();

  private long lastNumber;
  private boolean isOpen = true;
  private volatile Members members = new Members(0, Set.of());

  /// A class member, with a certificate serial number and a token that identifies its requests.
  @SuppressWarnings("ArrayRecordComponent") // seats are never compared
  record Seat(
      long number, String name, InetAddress address, byte[] key, String token, long lastSeenNanos) {
    private Seat seenAt(long nowNanos) {
      return new Seat(number, name, address, key, token, nowNanos);
    }

    private boolean isSilent(long nowNanos) {
      return nowNanos - lastSeenNanos > SILENCE_NANOS;
    }
  }

  /// The set of valid certificate serial numbers. A serial number is valid if it is in `present`,
  /// or if it was issued after the serial number `last`.
  record Members(long last, Set<Long> present) implements Predicate<BigInteger> {
    Members {
      present = Set.copyOf(present);
    }

    @Override
    public boolean test(BigInteger serial) {
      return serial.compareTo(BigInteger.valueOf(last)) > 0 || present.contains(serial.longValue());
    }
  }

  /// Creates a roster. The teacher's address is exempt from the per-address limit.
  Roster(int size, InetAddress teacherAddress) {
    this.size = size;
    this.teacherAddress = teacherAddress;
  }

  /// Admits a laptop and returns its seat. If `key` already has a seat, that seat is returned.
  ///
  /// @param name a name validated by [StudentName]; it gets a numeric suffix if it is already taken
  /// @throws HttpStatusException if the laptop may not join
  synchronized Seat admit(String name, byte[] key, InetAddress from, long nowNanos) {
    for (var seat : seats.values()) {
      if (Arrays.equals(seat.key(), key)) {
        return seat; // a retry after a lost response
      }
    }
    if (!isOpen) {
      throw JoinRefusal.CLOSED.toHttp();
    }
    if (!from.equals(teacherAddress) && removed.containsValue(from)) {
      throw JoinRefusal.REMOVED.toHttp();
    }
    // Free the old seat of a laptop that has restarted.
    seats
        .values()
        .removeIf(seat ->
            seat.isSilent(nowNanos) && seat.address().equals(from) && seat.name().equals(name));
    if (!from.equals(teacherAddress)
        && seats.values().stream().filter(seat -> seat.address().equals(from)).count()
            >= MAX_PER_ADDRESS) {
      throw JoinRefusal.ADDRESS_FULL.toHttp(MAX_PER_ADDRESS);
    }
    if (seats.size() >= size && !displaceSilent(nowNanos)) {
      throw JoinRefusal.FULL.toHttp(size);
    }
    var token = new byte[TOKEN_BYTES];
    random.nextBytes(token);
    var seat =
        new Seat(
            ++lastNumber, uniqueName(name), from, key, HexFormat.of().formatHex(token), nowNanos);
    seats.put(seat.token(), seat);
    publishMembers();
    return seat;
  }

  private boolean displaceSilent(long nowNanos) {
    var silent = seats.values().stream().filter(seat -> seat.isSilent(nowNanos)).findFirst();
    silent.ifPresent(seat -> seats.remove(seat.token()));
    return silent.isPresent();
  }

  private String uniqueName(String name) {
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> number == 1 ? name : name + " " + number)
        .filter(wanted ->
            seats.values().stream().noneMatch(seat -> seat.name().equalsIgnoreCase(wanted)))
        .findFirst()
        .orElseThrow();
  }

  private void publishMembers() {
    members =
        new Members(lastNumber, Set.copyOf(seats.values().stream().map(Seat::number).toList()));
  }

  Members members() {
    return members;
  }

  /// Marks the laptop with this token as present.
  ///
  /// @throws HttpStatusException if the laptop is no longer a member or its address has changed
  synchronized void recordHeartbeat(String token, InetAddress from, long nowNanos) {
    var seat = seats.get(token);
    if (removed.containsKey(token)) {
      throw JoinRefusal.REMOVED.toHttp();
    }
    if (seat == null) {
      throw JoinRefusal.AWAY.toHttp();
    }
    if (!seat.address().equals(from)) {
      throw JoinRefusal.MOVED.toHttp();
    }
    seats.put(token, seat.seenAt(nowNanos));
  }

  synchronized void leave(String token) {
    if (seats.remove(token) != null) {
      publishMembers();
    }
  }

  /// Removes the member with this address and name, or all members at the address if the name is
  /// unknown. The removed member's address is banned until the teacher reopens the class.
  synchronized void remove(InetAddress address, String name) {
    Predicate<Seat> isThere = seat -> seat.address().equals(address);
    Predicate<Seat> isCalled = isThere.and(seat -> seat.name().equals(name));
    var isKnown = seats.values().stream().anyMatch(isCalled);
    for (var seat : List.copyOf(seats.values())) {
      if ((isKnown ? isCalled : isThere).test(seat)) {
        seats.remove(seat.token());
        removed.put(seat.token(), address);
      }
    }
    while (removed.size() > MAX_REMOVED) {
      removed.remove(removed.keySet().iterator().next());
    }
    publishMembers();
  }

  /// Opens or closes the class to new laptops. Opening also lets removed laptops join again.
  synchronized void setOpen(boolean open) {
    isOpen = open;
    if (open) {
      removed.clear();
    }
  }

  synchronized Collection<String> present(long nowNanos) {
    return seats.values().stream()
        .filter(seat -> !seat.isSilent(nowNanos))
        .map(Seat::name)
        .toList();
  }
}
