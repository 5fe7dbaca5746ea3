package hearsay.journal.series;

import hearsay.engine.node.peer.Reception;
import hearsay.journal.JournalCursor;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;

/// Time series of node values, divergence and traffic, plotted against real time. Not thread-safe.
///
/// Values are stored in time buckets. When all [#MAX_BUCKETS] buckets are in use, adjacent buckets
/// are merged, so memory use does not grow with the length of a run. Results do not depend on how
/// journal entries are batched. A range of buckets includes both its first and its last bucket.
public final class TimeSeries implements JournalCursor.Reader {
  /// The maximum number of time buckets (16 KiB per node), chosen to exceed a chart's pixel width.
  public static final int MAX_BUCKETS = 2_048;

  /// The bucket width for a run's first 20 seconds, narrow enough to show gossip at full speed.
  static final long FIRST_BUCKET_MILLIS = 10;

  /// The highest timestamp seen so far. Timestamps in an imported trace can go backwards.
  private long lastMillis;

  private final NodeSeries nodes = new NodeSeries();
  private final BucketedMetric messages = new BucketedMetric(BucketedMetric.Merge.SUM, 0);
  private final BucketedMetric bytes = new BucketedMetric(BucketedMetric.Merge.SUM, 0);
  private final BucketedMetric delivered = new BucketedMetric(BucketedMetric.Merge.SUM, 0);
  private final BucketedMetric useful = new BucketedMetric(BucketedMetric.Merge.SUM, 0);
  private final BucketedMetric cuts = new BucketedMetric(BucketedMetric.Merge.LAST, 0);
  private final BucketedMetric positions = new BucketedMetric(BucketedMetric.Merge.LAST, 0);
  private final Set<Link> cutLinks = new HashSet<>();
  private long startMillis = -1;
  private long bucketMillis = FIRST_BUCKET_MILLIS;
  private int bucket;

  /// Continues the series from the node values in the snapshot `base`. Earlier traffic is not
  /// counted.
  @Override
  public void begin(ClusterSnapshot base, long wallMillis) {
    moveTo(wallMillis);
    nodes.reset(base, bucket);
    cutLinks.clear();
    cutLinks.addAll(base.cutLinks());
    cuts.put(bucket, cutLinks.size());
  }

  @Override
  public void accept(JournalEntry entry) {
    moveTo(entry.wallMillis());
    positions.put(bucket, (double) (entry.position() + 1));
    switch (entry.event()) {
      case JournalEvent.ClusterStarted _ -> {
        nodes.clear(bucket);
        cutLinks.clear();
        cuts.put(bucket, 0);
      }
      case JournalEvent.NodeStarted started -> nodes.started(bucket, started);
      case JournalEvent.NodeCrashed crashed -> nodes.stopped(bucket, crashed.node());
      case JournalEvent.NodeFailed failed -> nodes.stopped(bucket, failed.node());
      case JournalEvent.NodeRemoved removed -> nodes.stopped(bucket, removed.node());
      case JournalEvent.OperationsApplied applied -> {
        nodes.changed(bucket, applied.node(), applied.after());
        nodes.traced(bucket, applied);
      }
      case JournalEvent.FrameSent sent -> sent(sent);
      case JournalEvent.FrameDelivered frame -> delivered(frame);
      case JournalEvent.LinkFaultsChanged changed -> {
        var _ =
            changed.faults().isSevered()
                ? cutLinks.add(changed.link())
                : cutLinks.remove(changed.link());
        cuts.put(bucket, cutLinks.size());
      }
      case JournalEvent.TopologyChanged changed -> {
        cutLinks.retainAll(changed.links());
        cuts.put(bucket, cutLinks.size());
      }
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {}
    }
  }

  private void sent(JournalEvent.FrameSent sent) {
    messages.put(bucket, 1);
    bytes.put(bucket, sent.bytes());
    nodes.reported(bucket, sent.link().from(), sent.message());
  }

  private void delivered(JournalEvent.FrameDelivered frame) {
    delivered.put(bucket, 1);
    if (StepSize.STATE.stopsAt(frame)) {
      useful.put(bucket, 1);
    }
    if (frame.reception() == Reception.CHANGED) {
      nodes.changed(bucket, frame.link().to(), frame.after());
    }
  }

  private void moveTo(long wallMillis) {
    if (startMillis < 0) {
      startMillis = wallMillis;
    }
    lastMillis = Math.max(lastMillis, wallMillis);
    while ((lastMillis - startMillis) / bucketMillis >= MAX_BUCKETS) {
      bucketMillis *= 2;
      Stream.of(messages, bytes, delivered, useful, cuts, positions).forEach(BucketedMetric::halve);
      nodes.halve();
    }
    bucket = (int) ((lastMillis - startMillis) / bucketMillis);
  }

  /// Returns the epoch time of the first entry, or -1 if there is none.
  public long startMillis() {
    return startMillis;
  }

  public long endMillis() {
    return lastMillis;
  }

  public long bucketMillis() {
    return bucketMillis;
  }

  public int size() {
    return startMillis < 0 ? 0 : bucket + 1;
  }

  /// Returns the bucket nearest to an epoch time, or 0 if the series is empty.
  public int bucketAt(double wallMillis) {
    return Math.clamp((long) Math.floor((wallMillis - startMillis) / bucketMillis), 0, bucket);
  }

  /// Returns the sorted node names, including external and removed nodes.
  public List<String> nodes() {
    return nodes.names();
  }

  /// Returns the node's value at the end of the time bucket, or NaN if the node was not running.
  public double value(String node, int bucket) {
    return values(node).applyAsDouble(bucket);
  }

  /// Returns a function from bucket to the node's value. It is faster than repeated [#value] calls.
  public IntToDoubleFunction values(String node) {
    return nodes.values(node);
  }

  /// Returns the peak number of distinct replica states in a bucket, or -1 for an imported trace.
  public int states(int bucket) {
    return nodes.states(bucket);
  }

  public double messages(int first, int last) {
    return sum(messages, first, last);
  }

  public double bytes(int first, int last) {
    return sum(bytes, first, last);
  }

  public double delivered(int first, int last) {
    return sum(delivered, first, last);
  }

  /// Counts the messages in the bucket range that changed their receiver's state.
  public double useful(int first, int last) {
    return sum(useful, first, last);
  }

  /// Counts the directed links that were cut at the end of the bucket.
  public int cuts(int bucket) {
    return (int) cuts.at(bucket);
  }

  /// Returns the journal position just after the last entry in the time bucket.
  public long positionAfter(int bucket) {
    return (long) positions.at(bucket);
  }

  private static double sum(BucketedMetric column, int first, int last) {
    double sum = 0;
    for (int i = first; i <= last; i++) {
      sum += column.at(i);
    }
    return sum;
  }
}
