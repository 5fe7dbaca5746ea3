package hearsay.rivals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// The nodes of one contestant, and how much they have been made to count.
final class Cluster implements AutoCloseable {
  /// Until every process has read what it is to do at a moment.
  private static final long NOTICE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /// Longer than any contestant rests between two rounds of telling.
  private static final int SETTLED_LOOKS = 10;

  private static final int MOST_LOOKS = 200;

  private final Contestant contestant;
  private final Path directory;
  private final List<Integer> ports;
  private final List<NodeProcess> nodes = new ArrayList<>();
  private final boolean mayStartInOrder;
  private long total;

  private Cluster(
      Contestant contestant, Path directory, List<Integer> ports, boolean mayStartInOrder) {
    this.contestant = contestant;
    this.directory = directory;
    this.ports = ports;
    this.mayStartInOrder = mayStartInOrder;
  }

  /// Starts all at once, and returns when all are ready.
  ///
  /// @param mayStartInOrder see [Place#mayStartInOrder]
  static Cluster start(Contestant contestant, int size, Path directory, boolean mayStartInOrder)
      throws IOException {
    var cluster = new Cluster(contestant, directory, Place.freePorts(size), mayStartInOrder);
    try {
      for (var i = 0; i < size; i++) {
        cluster.nodes.add(cluster.startNode(i));
      }
      for (var node : cluster.nodes) {
        node.answer();
      }
      return cluster;
    } catch (IOException e) {
      cluster.close();
      throw e;
    }
  }

  private NodeProcess startNode(int index) throws IOException {
    return NodeProcess.start(
        contestant, new Place(index, ports, directory.resolve("n" + index), mayStartInOrder));
  }

  List<NodeProcess> nodes() {
    return List.copyOf(nodes);
  }

  /// Counts one at a node.
  ///
  /// @return how long it took until all others showed it
  long one(int writer) throws IOException {
    total++;
    var at = System.nanoTime() + NOTICE_NANOS;
    for (var node : nodes) {
      if (node != nodes.get(writer)) {
        node.tell("await", at, total);
      }
    }
    nodes.get(writer).tell("one", at);
    var started = nodes.get(writer).number();
    var seen = started;
    for (var node : nodes) {
      if (node != nodes.get(writer)) {
        seen = Math.max(seen, node.number());
      }
    }
    return seen - started;
  }

  /// Makes one majority write while no node reads, and returns its duration in nanoseconds.
  long majority(int writer) throws IOException {
    total++;
    nodes.get(writer).tell("majority", System.nanoTime() + NOTICE_NANOS);
    return nodes.get(writer).number();
  }

  /// Makes one linearizable read and returns its duration in nanoseconds. Fails if it is stale.
  long linearizable(int reader) throws IOException {
    nodes.get(reader).tell("linearizable", System.nanoTime() + NOTICE_NANOS, total);
    return nodes.get(reader).number();
  }

  /// Makes every node write continuously until [#stopWriting].
  void startWriting() throws IOException {
    sum("start-writing");
  }

  /// Returns the number of writes since [#startWriting].
  long stopWriting() throws IOException {
    var writes = sum("stop-writing");
    total += writes;
    return writes;
  }

  /// Runs a warm-up command of [NodeMain] on all nodes.
  void warmUp(String command, Duration duration) throws IOException {
    total += sum(command, System.nanoTime() + duration.toNanos(), total);
  }

  /// Returns the time that the JIT compilers of all nodes have spent so far.
  long compilationMillis() throws IOException {
    return sum("compiled");
  }

  /// Returns the number of updates so far.
  long total() {
    return total;
  }

  private long sum(String command, long... numbers) throws IOException {
    for (var node : nodes) {
      node.tell(command, numbers);
    }
    var sum = 0L;
    for (var node : nodes) {
      sum += node.number();
    }
    return sum;
  }

  /// Counts many, spread over all nodes.
  ///
  /// @param gapNanos between two of them; 0 for all at once
  /// @return how long it took until all showed the exact total
  long many(int count, long gapNanos) throws IOException {
    var at = System.nanoTime() + NOTICE_NANOS;
    for (var i = 0; i < nodes.size(); i++) {
      var share = (count + i) / nodes.size();
      nodes.get(i).tell("add", at + i * gapNanos, share, nodes.size() * gapNanos);
    }
    total += count;
    for (var node : nodes) {
      node.tell("await", at, total);
    }
    var seen = at;
    for (var node : nodes) {
      node.number();
      seen = Math.max(seen, node.number());
    }
    return seen - at;
  }

  /// What is gone of the acknowledged when a node is killed that counts.
  ///
  /// @param lost how many the others never heard of
  /// @param lostForGood how many are still missing when the node was started again
  record Loss(long acknowledged, long lost, long lostForGood) {}

  /// Kills a node that counts at a steady pace, after some of its operations were acknowledged;
  /// then starts it again.
  Loss kill(int index, int acknowledged, long gapNanos) throws IOException, InterruptedException {
    var victim = nodes.get(index);
    victim.tell("tell", System.nanoTime(), 10L * acknowledged, gapNanos);
    var counted = victim.killAfter(acknowledged);
    nodes.remove(index);
    var expected = total + counted;
    var lost = expected - settled();
    var back = startNode(index);
    nodes.add(index, back);
    back.answer();
    total = settled();
    return new Loss(counted, Math.max(0, lost), Math.max(0, expected - total));
  }

  /// The value on which all nodes agree, and stay.
  private long settled() throws IOException, InterruptedException {
    var value = -1L;
    var same = 0;
    for (var look = 0; look < MOST_LOOKS; look++) {
      TimeUnit.MILLISECONDS.sleep(500);
      var shown = new HashSet<Long>();
      for (var node : nodes) {
        node.tell("read");
        shown.add(node.number());
      }
      same = shown.equals(Set.of(value)) ? same + 1 : 0;
      if (same == SETTLED_LOOKS) {
        return value;
      }
      value = shown.iterator().next();
    }
    throw new IOException("the nodes do not come to agree");
  }

  @Override
  public void close() {
    nodes.forEach(NodeProcess::close);
  }
}
