package hearsay.cluster;

import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.text.Texts;
import hearsay.transport.TcpTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Whether the system lets this process open as many sockets as a cluster takes. Where it does not,
/// Java can't even load its classes any more once all are in use, and fails with errors that tell
/// nobody why.
///
/// Nodes dial when they have something to say, so what is open now tells little. Each cluster
/// claims what it may come to need, and all claims of the process count together. Thread-safe.
public final class OpenFiles {
  private static final Texts TEXTS = Texts.of(OpenFiles.class);
  private static final Path LIMITS = Path.of("/proc/self/limits");
  private static final Path OPEN = Path.of("/proc/self/fd");
  private static final String LIMIT = "Max open files";

  /// What Java, a window and logs have open besides.
  private static final int OTHERS = 200;

  /// A node of the largest cluster has so many neighbours.
  private static final int CROWD_LINKS = 8;

  /// The socket on which it listens, its log, and the lock of that.
  private static final int LOGGED_NODE_FILES = 3;

  /// The process has one limit, so it has one list. Guarded by itself.
  private static final Map<OpenFiles, Long> CLAIMS = new HashMap<>();

  private final ClusterSettings settings;

  /// Of one cluster, which claims nothing yet.
  OpenFiles(ClusterSettings settings) {
    this.settings = settings;
  }

  /// How many these nodes come to need: each listens, speaks to all its neighbours sooner or later,
  /// and each connection has two ends here.
  long needed(int nodes, Collection<Link> links) {
    var connections =
        links.stream().collect(Collectors.groupingBy(Link::from, Collectors.counting()));
    var isChanging =
        connections.values().stream().anyMatch(count -> count > TcpTransport.MAX_OUTGOING);
    return (long) nodes * (settings.isLogged() ? LOGGED_NODE_FILES : 1)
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

  /// The same before the links are drawn.
  long needed(int nodes, Topology topology) {
    var names = IntStream.rangeClosed(1, nodes).mapToObj(at -> "n" + at).toList();
    return needed(nodes, topology.links(names, settings.seed()));
  }

  /// Claims so many in place of what was claimed. No more than before is always allowed, and so is
  /// all where the system does not tell its limit.
  ///
  /// @throws IOException if the system allows too few; the message says how many are needed
  void claim(long files) throws IOException {
    synchronized (CLAIMS) {
      checkClaims(Map.of(this, files));
      hold(files);
    }
  }

  /// The same for what is there already, and so can't be refused.
  void hold(long files) {
    synchronized (CLAIMS) {
      CLAIMS.put(this, files);
    }
  }

  /// Others may have them.
  void release() {
    synchronized (CLAIMS) {
      CLAIMS.remove(this);
    }
  }

  /// Before clusters change alike, as twins do, so that all of them are refused or none. The answer
  /// is the same if some have changed already.
  ///
  /// @param nodes how many each will have
  /// @param linked what becomes of the topology of each
  /// @throws IOException if the system allows too few; the message says how many are needed
  public static void checkTogether(
      List<Cluster> clusters, int nodes, UnaryOperator<Topology> linked) throws IOException {
    var wanted = new HashMap<OpenFiles, Long>();
    for (var cluster : clusters) {
      wanted.put(cluster.files(), cluster.files().needed(nodes, linked.apply(cluster.topology())));
    }
    synchronized (CLAIMS) {
      wanted.keySet().retainAll(CLAIMS.keySet()); // the others have made way since it was asked for
      checkClaims(wanted);
    }
  }

  private static void checkClaims(Map<OpenFiles, Long> wanted) throws IOException {
    synchronized (CLAIMS) {
      var all = new HashMap<>(CLAIMS);
      all.putAll(wanted);
      if (sum(all) > sum(CLAIMS)) {
        check(OTHERS + sum(all), allowed());
      }
    }
  }

  private static long sum(Map<OpenFiles, Long> claims) {
    return claims.values().stream().mapToLong(Long::longValue).sum();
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
