package hearsay.ui.graph.discovery;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.DiscoveryRequest;
import hearsay.journal.event.StoredText;

/// A fading animation of a request to the discovery server. The animation starts after the request
/// has finished, because request durations are not recorded.
///
/// @param result the response or error
/// @param startNanos the wall-clock time of the journal entry, since the epoch
record DiscoveryExchange(
    String node, DiscoveryRequest errand, boolean isOk, Detail result, long startNanos) {
  private static final Texts TEXTS = Texts.of(DiscoveryExchange.class);

  private static final long ROUTINE_NANOS = 650_000_000;
  private static final long NOTABLE_NANOS = 1_600_000_000;

  static DiscoveryExchange of(JournalEvent.DiscoveryContacted contact, long startNanos) {
    // Omit the address, which the server's card already shows.
    var detail = contact.detail();
    var result =
        detail.hasKey("discovery.failed") || detail.hasKey("answerless")
            ? Detail.of("no_answer")
            : detail;
    return new DiscoveryExchange(
        contact.node(), contact.request(), contact.isOk(), result, startNanos);
  }

  /// Whether the request failed or was a registration or deregistration.
  boolean isNotable() {
    return !isOk
        || switch (errand) {
          case REGISTER, DEREGISTER -> true;
          case HEARTBEAT, PEERS -> false;
        };
  }

  /// Returns the progress of the animation, from 0 to 1.
  double age(long realNanos) {
    return Math.max(0, Math.min(1, (double) (realNanos - startNanos) / durationNanos()));
  }

  boolean isOver(long realNanos) {
    return realNanos - startNanos >= durationNanos();
  }

  private long durationNanos() {
    return isNotable() ? NOTABLE_NANOS : ROUTINE_NANOS;
  }

  /// A caption such as "n3 registers: 5 peers".
  String caption() {
    var action =
        switch (errand) {
          case REGISTER -> TEXTS.get("discovery.register", node);
          case DEREGISTER -> TEXTS.get("discovery.deregister", node);
          case HEARTBEAT -> isOk ? TEXTS.get("discovery.heartbeat", node) : node;
          case PEERS -> isOk ? TEXTS.get("discovery.peers", node) : node;
        };
    return result.isEmpty() ? action : action + ": " + StoredText.translate(result);
  }
}
