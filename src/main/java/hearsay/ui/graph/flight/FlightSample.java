package hearsay.ui.graph.flight;

import hearsay.journal.event.FrameKey;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The subset of moving messages to draw. If there are so many messages that they would hide the
/// nodes, only those on a sample of the links (1/2, 1/4 and so on) are drawn. Links are chosen by
/// hash, so dots do not flicker and replays look identical.
///
/// @param informative those that land
/// @param redundant the other messages, unless they are hidden
/// @param omitted the number of messages left out of the sample
record FlightSample(
    List<InFlightMessage> informative, List<InFlightMessage> redundant, int omitted) {
  /// The number of message dots above which only a sample is drawn.
  static final int MAX_UNSAMPLED = 1_000;

  /// The approximate number of messages that a sample keeps of each kind: informative and
  /// redundant.
  static final int MAX_INFORMATIVE = 600;

  static final int MAX_REDUNDANT = 200;

  /// The Fibonacci hashing multiplier, which gives similar names very different hashes (Knuth,
  /// TAOCP 3, 6.4).
  private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

  /// @param isSlowMotion whether to include messages that normally arrive too quickly to be seen
  static FlightSample of(
      ClusterSnapshot snapshot, Set<FrameKey> landing, ShownMessages shown, boolean isSlowMotion) {
    var shortest =
        isSlowMotion ? 0 : (long) (FlightTable.SHORTEST_SHOWN_NANOS * snapshot.clockRate());
    var informative = new ArrayList<InFlightMessage>();
    var redundant = new ArrayList<InFlightMessage>();
    for (var flight : snapshot.flights().values()) {
      // During manual delivery, a message without a name is about to get one.
      var moves = !flight.waits() && !snapshot.isManual();
      if (moves && flight.dueNanos() - flight.sentAtNanos() >= shortest) {
        if (landing.contains(flight.frame())) {
          informative.add(flight);
        } else if (shown.has(flight)) {
          redundant.add(flight);
        }
      }
    }
    int all = informative.size() + redundant.size();
    // At this volume, messages are merged into one dot per link.
    if (Math.min(all, snapshot.links().size()) > MAX_UNSAMPLED) {
      thin(informative, MAX_INFORMATIVE);
      thin(redundant, MAX_REDUNDANT);
    }
    return new FlightSample(informative, redundant, all - informative.size() - redundant.size());
  }

  private static void thin(List<InFlightMessage> flights, int most) {
    int halvings = 0;
    while (flights.size() >> halvings > most) {
      halvings++;
    }
    int zeros = halvings;
    flights.removeIf(
        flight -> Long.numberOfLeadingZeros(flight.link().hashCode() * HASH_MULTIPLIER) < zeros);
  }
}
