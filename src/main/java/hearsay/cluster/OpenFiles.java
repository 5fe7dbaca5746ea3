package hearsay.cluster;

import hearsay.journal.event.Link;
import hearsay.text.Texts;
import hearsay.transport.TcpTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Collectors;

/// Whether the system lets this process open as many sockets as a cluster takes. Where it does not,
/// Java can't even load its classes any more once all are in use, and fails with errors that tell
/// nobody why.
final class OpenFiles {
  private static final Texts TEXTS = Texts.of(OpenFiles.class);
  private static final Path LIMITS = Path.of("/proc/self/limits");
  private static final Path OPEN = Path.of("/proc/self/fd");
  private static final String LIMIT = "Max open files";

  /// What Java, a window and logs have open besides.
  private static final int OTHERS = 200;

  /// A node of the largest cluster has so many neighbours.
  private static final int CROWD_LINKS = 8;

  private OpenFiles() {}

  /// How many these nodes come to need: each listens, speaks to all its neighbours sooner or later,
  /// and each connection has two ends here.
  ///
  /// @param open how many the process has now, with those on which these nodes listen
  static long needed(int nodes, Collection<Link> links, long open) {
    var connections =
        links.stream().collect(Collectors.groupingBy(Link::from, Collectors.counting()));
    var isChanging =
        connections.values().stream().anyMatch(count -> count > TcpTransport.MAX_OUTGOING);
    return Math.max(OTHERS + nodes, open)
        + (isChanging ? TcpTransport.CHANGING_SOCKETS : 0)
        + connections.values().stream()
            .mapToLong(count -> 2 * Math.min(count, TcpTransport.MAX_OUTGOING))
            .sum();
  }

  /// How many this process may have open, by the system's list of its limits; [Long#MAX_VALUE] if
  /// that names none.
  static long allowed(String limits) {
    return limits
        .lines()
        .filter(line -> line.startsWith(LIMIT))
        .map(line -> line.substring(LIMIT.length()).strip().split("\\s+")[0])
        .filter(soft -> soft.matches("\\d{1,18}"))
        .mapToLong(Long::parseLong)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /// @throws IOException if they are more than allowed; the message says how many are needed
  static void check(long needed, long allowed) throws IOException {
    if (needed > allowed) {
      throw new IOException(TEXTS.say("refused.files", needed, allowed, Long.toString(needed)));
    }
  }

  /// For nodes that listen already. What is open besides counts, a twin's sockets above all. Where
  /// the system does not tell, nothing is checked.
  static void check(int nodes, Collection<Link> links) throws IOException {
    check(needed(nodes, links, open()), allowed());
  }

  /// Before nodes that run are linked otherwise. What takes no more than before is always allowed.
  ///
  /// @param nodes how many there will be
  /// @param comingFiles what those that are yet to come take without their links
  /// @throws IOException if the system allows too few; the message says how many are needed
  static void checkChange(int nodes, LinkControl now, Collection<Link> next, int comingFiles)
      throws IOException {
    long open = open() + comingFiles;
    if (needed(nodes, next, open) > allowed()
        && (comingFiles > 0 || needed(nodes, next, 0) > needed(nodes, now.topology(), 0))) {
      long reused = now.topology().stream().mapToLong(now::openSockets).sum();
      check(needed(nodes, next, open - reused), allowed());
    }
  }

  /// Whether this process holds many sockets, and the largest cluster would not fit beside them.
  static boolean isShort() {
    return isShort(open(), allowed());
  }

  static boolean isShort(long open, long allowed) {
    var largest = (long) ClusterSettings.MAX_NODES * (1 + 2 * CROWD_LINKS);
    return open > 2 * OTHERS && open + largest > allowed;
  }

  /// How many are open now; 0 where the system does not tell.
  private static long open() {
    var names = OPEN.toFile().list();
    return names == null ? 0 : names.length;
  }

  private static long allowed() {
    try {
      return allowed(Files.readString(LIMITS));
    } catch (IOException untold) {
      return Long.MAX_VALUE;
    }
  }
}
