package hearsay.journal.fold;

import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.InFlightMessage;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/// The part of [ClusterFold] that tracks messages in flight.
final class InFlightFold {
  /// The time after which a message to an external node is no longer considered in flight. A
  /// timeout is needed because no event reports the delivery of such a message.
  private static final long EXTERNAL_EXPIRY_NANOS = 1_000_000_000L;

  /// The time after which an overdue message to a local node expires. A message can become overdue
  /// if, for example, both its sender and its receiver have crashed.
  private static final long EXPIRY_NANOS = 60_000_000_000L;

  /// The minimum cluster time between scans for expired messages. A scan visits every message in
  /// flight, so the interval grows by `SWEEP_NANOS` for every [#SWEEP_SCALE] messages.
  private static final long SWEEP_NANOS = 100_000_000L;

  private static final int SWEEP_SCALE = 1_000;

  private final DraftMap<FrameKey, InFlightMessage> flights;

  InFlightFold(PMap<FrameKey, InFlightMessage> flights) {
    this.flights = new DraftMap<>(flights);
  }

  PMap<FrameKey, InFlightMessage> flights() {
    return flights.flush();
  }

  void sent(InFlightMessage flight) {
    flights.put(flight.frame(), flight);
  }

  /// Sets a frame's delivery time. Returns true if the frame is a duplicate not previously tracked.
  boolean held(JournalEvent.FrameHeld event) {
    var frame = event.frame();
    var flight = flights.get(frame);
    if (flight != null) {
      flights.put(frame, flight.held(event));
      return false;
    }
    var original = flights.get(frame.original());
    if (original != null) {
      flights.put(frame, original.held(event));
    }
    return original != null;
  }

  /// Removes and returns a frame that was delivered or lost. Returns null if the frame is unknown.
  @Nullable InFlightMessage ended(FrameKey frame) {
    var flight = flights.get(frame);
    if (flight != null) {
      flights.remove(frame);
    }
    return flight;
  }

  void removed(String node) {
    for (var flight : flights().values()) {
      if (flight.link().from().equals(node) || flight.link().to().equals(node)) {
        flights.remove(flight.frame());
      }
    }
  }

  /// Removes expired messages if a scan is due, and returns whether any were removed.
  boolean sweep(long beforeNanos, long nowNanos) {
    if (beforeNanos / SWEEP_NANOS == nowNanos / SWEEP_NANOS) {
      return false;
    }
    var all = flights();
    long intervalNanos = SWEEP_NANOS * (1 + all.size() / SWEEP_SCALE);
    if (beforeNanos / intervalNanos == nowNanos / intervalNanos) {
      return false;
    }
    var stale = new ArrayList<FrameKey>();
    for (var flight : all.values()) {
      long linger = flight.isExternal() ? EXTERNAL_EXPIRY_NANOS : EXPIRY_NANOS;
      if (!flight.waits() && nowNanos - flight.dueNanos() > linger) {
        stale.add(flight.frame());
      }
    }
    stale.forEach(flights::remove);
    return !stale.isEmpty();
  }
}
