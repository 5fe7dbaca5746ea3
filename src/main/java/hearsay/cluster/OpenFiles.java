package hearsay.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.net.transport.TcpTransport;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks that a cluster will stay within the process's file descriptor limit.
///
/// When descriptors run out, the JVM cannot even load classes and fails with obscure errors. The
/// checks estimate peak demand. A count of open sockets would be too low, as nodes connect lazily.
public final class OpenFiles {
  private static final Texts TEXTS = Texts.of(OpenFiles.class);
  private static final Path LIMITS = Path.of("/proc/self/limits");
  private static final String LIMIT = "Max open files";

  /// Descriptors reserved for the JVM, the window and logging.
  private static final int RESERVED_FILES = 200;

  /// Number of neighbours per node assumed for a cluster of maximum size.
  private static final int LARGE_CLUSTER_DEGREE = 8;

  /// The descriptors of 4,000 connections, which take a quarter of the ephemeral ports of macOS and
  /// Windows.
  private static final int LARGE_CLUSTER_FILES = 8_000;

  /// File descriptors per durable node: a listening socket, a log file and a lock file.
  private static final int LOGGED_NODE_FILES = 3;

  private OpenFiles() {}

  /// Estimates a cluster's peak number of file descriptors, counting both ends of each connection.
  static long needed(ClusterSettings settings, int nodes, Collection<Link> links) {
    var connections =
        links.stream().collect(Collectors.groupingBy(Link::from, Collectors.counting()));
    var isChanging =
        connections.values().stream().anyMatch(count -> count > TcpTransport.MAX_OUTGOING);
    return (long) nodes * (settings.isLogged() ? LOGGED_NODE_FILES : 1)
        + (isChanging ? TcpTransport.CHURN_SOCKETS : 0)
        + connections.values().stream()
            .mapToLong(count -> 2 * Math.min(count, TcpTransport.MAX_OUTGOING))
            .sum();
  }

  /// Parses the soft open-file limit in `/proc/self/limits`. Returns [Long#MAX_VALUE] for no limit.
  static long allowed(String limits) {
    return lowest(
        limits
            .lines()
            .filter(line -> line.startsWith(LIMIT))
            .map(line -> line.substring(LIMIT.length()).strip().split("\\s+", 2)[0]));
  }

  /// Returns the lowest limit that is a number, or [Long#MAX_VALUE] if none is.
  static long lowest(Stream<String> limits) {
    return limits
        .filter(limit -> limit.matches("\\d{1,18}"))
        .mapToLong(Long::parseLong)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  static void check(long needed, long allowed) throws IOException {
    if (needed > allowed) {
      // ulimit cannot raise the limit of the macOS kernel.
      throw new IOException(
          OperatingSystem.MAC.isCurrent()
              ? TEXTS.get("refused.files.mac", needed, allowed)
              : TEXTS.get("refused.files", needed, allowed, Long.toString(needed)));
    }
  }

  static long needed(ClusterSettings settings, int nodes, Topology topology) {
    var names = IntStream.rangeClosed(1, nodes).mapToObj(at -> "n" + at).toList();
    return needed(settings, nodes, topology.links(names, settings.seed()));
  }

  /// Checks that the process may open `files` file descriptors, if the system reports a limit.
  ///
  /// @throws IOException if the system allows too few; the message says how many are needed
  static void checkAvailable(long files) throws IOException {
    check(RESERVED_FILES + files, allowed());
  }

  public static void checkTogether(ClusterSettings one, ClusterSettings other) throws IOException {
    checkAvailable(
        needed(one, one.nodes(), one.topology()) + needed(other, other.nodes(), other.topology()));
  }

  /// Checks that the clusters together will have enough file descriptors after a planned change.
  ///
  /// @param nodes the number of nodes that each cluster will have
  /// @param topology the topology that each cluster will have
  public static void checkTogether(
      List<Cluster> clusters, int nodes, Function<Cluster, Topology> topology) throws IOException {
    checkAvailable(
        clusters.stream()
            .mapToLong(cluster -> needed(cluster.settings(), nodes, topology.apply(cluster)))
            .sum());
  }

  /// Returns whether a cluster must close its connections before another one starts in its place,
  /// because the two together might run out of ports or file descriptors.
  ///
  /// @param files the descriptors that the old cluster needs
  /// @param allowed the process's limit
  static boolean mustCloseFirst(long files, long allowed) {
    var largest = (long) ClusterSettings.MAX_NODES * (1 + 2 * LARGE_CLUSTER_DEGREE);
    return files > LARGE_CLUSTER_FILES
        || (files > RESERVED_FILES && RESERVED_FILES + files + largest > allowed);
  }

  /// Returns the process's limit, or [Long#MAX_VALUE] if the system reports none.
  static long allowed() {
    if (OperatingSystem.MAC.isCurrent()) {
      return MacLimit.VALUE;
    }
    try {
      return allowed(Files.readString(LIMITS));
    } catch (IOException unavailable) {
      return Long.MAX_VALUE;
    }
  }

  /// The limit on macOS, which is read once. The kernel has one of its own, whatever `ulimit` says.
  private static final class MacLimit {
    static final long VALUE = read();

    private static long read() {
      var shell =
          new ProcessBuilder(
              "/bin/sh", "-c", "ulimit -n; /usr/sbin/sysctl -n kern.maxfilesperproc");
      try (var output = shell.redirectErrorStream(true).start().getInputStream()) {
        return lowest(new String(output.readAllBytes(), US_ASCII).lines());
      } catch (IOException unavailable) {
        return Long.MAX_VALUE;
      }
    }
  }
}
