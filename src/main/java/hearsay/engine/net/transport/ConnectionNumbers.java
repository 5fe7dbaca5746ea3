package hearsay.engine.net.transport;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Process-wide registry that gives both ends of a connection the same number. The connecting node
/// registers the connection's two ports before writing. The accepting node looks up those ports
/// when the first frame arrives. Connections from other processes get negative numbers.
///
/// [#register] fails for a connection that is already closed, because frames written to that
/// connection would be lost silently.
final class ConnectionNumbers {
  static final ConnectionNumbers SHARED = new ConnectionNumbers();

  /// The maximum number of registered connections. It far exceeds the number of connections that
  /// can be waiting to be accepted in one process. Connections to other processes are never looked
  /// up, so they stay registered until the limit is reached and are then evicted, oldest first.
  static final int MAX_ENTRIES = 65_536;

  /// The maximum number of entries in `earlyEnds`, which records connections that closed before
  /// they were registered. A connection attempt finishes long before its entry could be evicted.
  static final int MAX_EARLY_ENDS = 1_024;

  private final LinkedHashMap<Ports, Entry> entries = new LinkedHashMap<>();
  private final LinkedHashSet<Ports> earlyEnds = new LinkedHashSet<>();

  /// The connection attempts in progress, by destination port.
  private final Map<Integer, Set<Entry>> dials = new HashMap<>();

  private long lastDialled;
  private long lastExternal;

  private record Ports(int diallerPort, int listenerPort) {
    static Ports of(InetSocketAddress dialler, InetSocketAddress listener) {
      return new Ports(dialler.getPort(), listener.getPort());
    }
  }

  /// A dialled connection whose first frame has not been read yet. Compared by identity.
  static final class Entry {
    private final long number;
    private final int listenerPort;
    private @Nullable Ports ports;
    private boolean isGivenUp;

    private Entry(long number, int listenerPort) {
      this.number = number;
      this.listenerPort = listenerPort;
    }

    long number() {
      return number;
    }
  }

  /// Makes later numbers lie outside the given range.
  synchronized void skip(long lowest, long highest) {
    lastExternal = Math.min(lastExternal, lowest);
    lastDialled = Math.max(lastDialled, highest);
  }

  synchronized Entry beginDial(int listenerPort) {
    var entry = new Entry(++lastDialled, listenerPort);
    dials.computeIfAbsent(listenerPort, port -> new LinkedHashSet<>()).add(entry);
    return entry;
  }

  /// Registers a connection. Returns false if the connection or its listening socket is closed.
  synchronized boolean register(Entry entry, int diallerPort) {
    endDial(entry);
    var ports = new Ports(diallerPort, entry.listenerPort);
    if (earlyEnds.remove(ports) || entry.isGivenUp) {
      return false;
    }
    entry.ports = ports;
    entries.putLast(ports, entry);
    if (entries.size() > MAX_ENTRIES) {
      entries.pollFirstEntry();
    }
    return true;
  }

  synchronized void withdraw(Entry entry) {
    endDial(entry);
    if (entry.ports != null) {
      entries.remove(entry.ports, entry);
    }
  }

  private void endDial(Entry entry) {
    var others = dials.get(entry.listenerPort);
    if (others != null && others.remove(entry) && others.isEmpty()) {
      dials.remove(entry.listenerPort);
    }
  }

  /// Returns an accepted connection's registered number, or a new negative number if the connection
  /// comes from another process.
  synchronized long claim(InetSocketAddress dialler, InetSocketAddress listener) {
    return take(dialler, listener).map(Entry::number).orElseGet(() -> --lastExternal);
  }

  /// Returns the number of a connection that closed before its first frame was read.
  synchronized long claimClosed(InetSocketAddress dialler, InetSocketAddress listener) {
    var entry = take(dialler, listener);
    if (entry.isEmpty()
        && isFromThisMachine(dialler, listener)
        && dials.containsKey(listener.getPort())) {
      earlyEnds.addLast(Ports.of(dialler, listener));
      if (earlyEnds.size() > MAX_EARLY_ENDS) {
        earlyEnds.removeFirst();
      }
    }
    return entry.map(Entry::number).orElseGet(() -> --lastExternal);
  }

  private Optional<Entry> take(InetSocketAddress dialler, InetSocketAddress listener) {
    return isFromThisMachine(dialler, listener)
        ? Optional.ofNullable(entries.remove(Ports.of(dialler, listener)))
        : Optional.empty();
  }

  private static boolean isFromThisMachine(InetSocketAddress dialler, InetSocketAddress listener) {
    return dialler.getAddress().isLoopbackAddress()
        || Objects.equals(dialler.getAddress(), listener.getAddress());
  }

  /// Fails the pending connection attempts to a listening port that has closed. Also unregisters
  /// the port's connections from which no frame was read, and returns their connection numbers.
  synchronized List<Long> abandonPort(int listenerPort) {
    dials.getOrDefault(listenerPort, Set.of()).forEach(dial -> dial.isGivenUp = true);
    var orphans =
        entries.values().stream().filter(entry -> entry.listenerPort == listenerPort).toList();
    entries.values().removeAll(Set.copyOf(orphans));
    return orphans.stream().map(Entry::number).toList();
  }
}
