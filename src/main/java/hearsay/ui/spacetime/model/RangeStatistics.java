package hearsay.ui.spacetime.model;

import hearsay.base.text.Texts;
import hearsay.ui.model.format.TimeFormat;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/// Statistics for the displayed messages and operations in a journal range. Hop latencies
/// (`shortest`, `median`, `longest`) are in nanoseconds, and are 0 if no message arrived.
public record RangeStatistics(
    long nanos, int frames, int lost, long operations, long shortest, long median, long longest) {
  private static final Texts TEXTS = Texts.of(RangeStatistics.class);

  /// Computes statistics for the journal positions `from` (inclusive) to `to` (exclusive). Only
  /// nodes that match `isShown` are considered.
  public static RangeStatistics of(
      DiagramIndex index, FrameFilter filter, Predicate<String> isShown, long from, long to) {
    var hops = LongStream.builder();
    var counts = new int[2];
    var pauses =
        index.bands().bands().stream().filter(band -> band.kind() == Interval.Kind.PAUSE).toList();
    index.arrows(
        from,
        to - 1,
        arrow -> {
          var isIn = arrow.sentPosition() >= from && filter.isShown(arrow);
          if (isIn && (isShown.test(arrow.link().from()) || isShown.test(arrow.link().to()))) {
            counts[0]++;
            switch (arrow.outcome()) {
              case LOST -> counts[1]++;
              case CHANGED, BUFFERED, REDUNDANT, REFUSED ->
                  hops.add(flightNanos(index, arrow, pauses));
              case IN_FLIGHT, STALE, UNKNOWN -> {}
            }
          }
        });
    var operations = new long[1];
    index.marks(
        from,
        to - 1,
        mark -> {
          if (mark.kind() == NodeMark.Kind.OPERATION && isShown.test(mark.node())) {
            operations[0] += mark.tally().increments() + mark.tally().decrements();
          }
        });
    var sorted = hops.build().sorted().toArray();
    var last = sorted.length - 1;
    return new RangeStatistics(
        to > from ? index.elapsedNanos(from, to - 1) : 0,
        counts[0],
        counts[1],
        operations[0],
        last < 0 ? 0 : sorted[0],
        last < 0 ? 0 : sorted[last / 2],
        last < 0 ? 0 : sorted[last]);
  }

  /// Returns a message's flight time in nanoseconds, excluding pauses.
  private static long flightNanos(DiagramIndex index, Arrow arrow, List<Interval> pauses) {
    var nanos = index.elapsedNanos(arrow.sentPosition(), arrow.endPosition());
    for (var pause : pauses) {
      var from = Math.max(arrow.sentPosition(), pause.fromPosition());
      var to = Math.min(arrow.endPosition(), pause.toPosition());
      nanos -= from < to ? index.elapsedNanos(from, to) : 0;
    }
    return Math.max(0, nanos);
  }

  /// Formats the statistics as labels of decreasing length, so the caller can pick one that fits.
  public List<String> labels() {
    var time = TimeFormat.span(nanos);
    var all = TEXTS.get("stretch", time, frames, lost, operations);
    return longest == 0
        ? List.of(all)
        : List.of(
            all
                + TEXTS.get(
                    "stretch.hops",
                    TimeFormat.span(shortest),
                    TimeFormat.span(median),
                    TimeFormat.span(longest)),
            all);
  }
}
