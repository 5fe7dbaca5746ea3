package hearsay.ui.spacetime.layout;

import hearsay.base.text.Texts;
import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.ui.model.format.TimeFormat;
import java.util.ArrayList;
import java.util.List;

/// The ticks of the diagram's time axis. Tick labels show elapsed wall-clock time. If milliseconds
/// are too coarse for the visible span, the labels show cluster time instead.
///
/// @param ticks non-overlapping ticks in ascending order
/// @param origin the label of the time from which the ticks are measured, or an empty string if
///   they are measured from the start of the run
record TimeScale(List<Tick> ticks, String origin) {
  private static final Texts TEXTS = Texts.of(TimeScale.class);

  private static final double MILLI_NANOS = 1e6;

  /// The shortest visible time span for which ticks are labelled in whole seconds.
  private static final double SHORT_MILLIS = 2_000;

  private static final double LABEL_EM = 7;

  private static final double MIN_SPACING_EM = 4;

  TimeScale {
    ticks = List.copyOf(ticks);
  }

  static TimeScale of(DiagramIndex index, LayoutRequest request, Plot plot) {
    return index.isEmpty()
        ? new TimeScale(List.of(), "")
        : new Builder(index, request, plot).build();
  }

  private static final class Builder {
    private final DiagramIndex index;
    private final LayoutRequest request;
    private final Plot plot;
    private final Viewport viewport;
    private final WallTimeMapping real;
    private final int maxTicks;
    private final List<Tick> ticks = new ArrayList<>();

    Builder(DiagramIndex index, LayoutRequest request, Plot plot) {
      this.index = index;
      this.request = request;
      this.plot = plot;
      viewport = request.viewport();
      real = WallTimeMapping.of(index, request);
      maxTicks = (int) Math.max(2, plot.span() / (LABEL_EM * plot.em()));
    }

    TimeScale build() {
      var isEventOrder = viewport.axis() == Axis.ORDER;
      var from = isEventOrder ? shownMillis(viewport.from()) : real.millis(viewport.from());
      var to = isEventOrder ? shownMillis(viewport.to()) : real.millis(viewport.to());
      if (to - from < DiagramIndex.MIN_WALL_MILLIS) {
        return clusterTimeScale();
      }
      if (isEventOrder) {
        return eventOrderScale(to - from);
      }
      if (viewport.axis() == Axis.BUSY_TIME && hasVisibleGap()) {
        return compressedScale();
      }
      addRoundTicks(from, to, maxTicks);
      return new TimeScale(ticks, "");
    }

    /// Returns the wall-clock time of the event at a coordinate of the event-order axis.
    private long shownMillis(double place) {
      var last = index.lastShown(request.filter());
      return index.wallMillis(Math.min(last, index.firstAt(Axis.ORDER, request.filter(), place)));
    }

    /// Creates evenly spaced ticks for the event-order axis. The ticks scroll along with the
    /// events.
    private TimeScale eventOrderScale(double millis) {
      var step = Math.max(1, Math.ceil(viewport.span() / maxTicks));
      var last = index.coordinate(Axis.ORDER, request.filter(), index.end());
      var precision = millis < SHORT_MILLIS ? millis / maxTicks : 1_000;
      var before = "";
      for (var at = Math.max(1, Math.ceil(viewport.from() / step)) * step;
          at <= Math.min(last, viewport.to());
          at += step) {
        var since = Math.max(0, shownMillis(at) - request.originMillis());
        var text = TimeFormat.since(since, precision);
        if (!text.equals(before)) {
          add(new Tick(at, text));
        }
        before = text;
      }
      return new TimeScale(ticks, "");
    }

    private void addRoundTicks(double from, double to, double maxCount) {
      var origin = request.originMillis();
      var step = Math.max(1, TimeFormat.step((to - from) * MILLI_NANOS / maxCount) / MILLI_NANOS);
      for (var i = Math.ceil((from - origin) / step); origin + i * step <= to; i++) {
        var at = real.coordinate(origin + i * step);
        add(new Tick(at, TimeFormat.since(Math.round(i * step), step)));
      }
    }

    private boolean hasVisibleGap() {
      return index.idlePeriods(request.filter()).all().stream()
          .anyMatch(idle -> idle.to() >= viewport.from() && idle.from() <= viewport.to());
    }

    /// Builds a scale with no ticks inside compressed idle periods. An active period too short to
    /// contain a regular tick gets an extra tick at its start.
    private TimeScale compressedScale() {
      var start = viewport.from();
      for (var idle : index.idlePeriods(request.filter()).all()) {
        if (idle.to() > viewport.from()) {
          addSegmentTicks(start, Math.min(idle.from(), viewport.to()));
          start = idle.to();
        }
      }
      addSegmentTicks(start, viewport.to());
      return new TimeScale(ticks, "");
    }

    private void addSegmentTicks(double start, double end) {
      if (start >= end) {
        return;
      }
      var from = real.millis(start);
      var to = real.millis(end);
      var before = ticks.size();
      var share = (end - start) / viewport.span();
      addRoundTicks(from, to, maxTicks * share);
      if (ticks.size() == before) {
        var since = Math.max(0, Math.round(from) - request.originMillis());
        add(new Tick(start, TimeFormat.since(since, SHORT_MILLIS / maxTicks)));
      }
    }

    private TimeScale clusterTimeScale() {
      var seen = index.firstAt(viewport.axis(), request.filter(), viewport.from());
      // Use the first entry of that millisecond, so that the origin is stable during small pans.
      var beginning = index.firstSince((double) index.wallMillis(seen));
      var start = index.coordinate(viewport.axis(), request.filter(), beginning);
      switch (viewport.axis()) {
        case TIME, BUSY_TIME -> {
          var step = TimeFormat.step(viewport.span() / maxTicks);
          for (var i = Math.ceil(Math.max(0, viewport.from() - start) / step);
              start + i * step <= viewport.to();
              i++) {
            var text = "+" + TimeFormat.text(Math.round(i * step), step);
            add(new Tick(start + i * step, text));
          }
        }
        case ORDER -> {
          var step = Math.max(1, Math.ceil(viewport.span() / maxTicks));
          for (var at = Math.ceil(viewport.from() / step) * step; at <= viewport.to(); at += step) {
            var position = index.firstAt(Axis.ORDER, request.filter(), at);
            if (at >= 1 && position < index.end()) {
              var after = Math.max(0, index.nanos(position) - index.nanos(beginning));
              add(new Tick(at, "+" + TimeFormat.span(after)));
            }
          }
        }
      }
      var since = Math.max(0, index.wallMillis(beginning) - request.originMillis());
      return new TimeScale(
          ticks, ticks.isEmpty() ? "" : TEXTS.get("from", TimeFormat.since(since, 1)));
    }

    private void add(Tick tick) {
      var x = plot.x(viewport, tick.at());
      var isFree =
          ticks.isEmpty()
              || x - plot.x(viewport, ticks.getLast().at()) >= MIN_SPACING_EM * plot.em();
      if (isFree && x >= plot.left() && x <= plot.right()) {
        ticks.add(tick);
      }
    }
  }
}
