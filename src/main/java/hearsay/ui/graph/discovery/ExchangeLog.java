package hearsay.ui.graph.discovery;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The requests to the discovery server whose animations are still visible.
final class ExchangeLog {
  /// The maximum number of requests animated at once; the oldest are dropped first.
  static final int MAX_EXCHANGES = 2 * ServerView.MAX_ROUTES;

  /// How long a caption is shown. This must not exceed the time span that is reread from the
  /// journal when playback jumps to another time.
  private static final long CAPTION_NANOS = 2_400_000_000L;

  private final ArrayDeque<DiscoveryExchange> exchanges = new ArrayDeque<>();
  private @Nullable DiscoveryExchange caption;

  void add(List<JournalEntry> fresh) {
    for (var entry : fresh) {
      if (entry.event() instanceof JournalEvent.DiscoveryContacted contact) {
        add(DiscoveryExchange.of(contact, entry.wallMillis() * 1_000_000));
      }
    }
  }

  private void add(DiscoveryExchange exchange) {
    if (exchanges.size() == MAX_EXCHANGES) {
      exchanges.removeFirst();
    }
    exchanges.addLast(exchange);
    if (exchange.isNotable()) {
      caption = exchange;
    }
  }

  /// The requests to animate, oldest first. Requests whose animation has ended may be included.
  Iterable<DiscoveryExchange> visible(long wallNanos) {
    while (!exchanges.isEmpty() && exchanges.getFirst().isOver(wallNanos)) {
      exchanges.removeFirst();
    }
    return exchanges;
  }

  /// The caption of the last registration, deregistration or failure; empty after it expires.
  String caption(long wallNanos) {
    return caption != null && wallNanos - caption.startNanos() < CAPTION_NANOS
        ? caption.caption()
        : "";
  }

  boolean isCaptionError() {
    return caption != null && !caption.isOk();
  }

  void clear() {
    exchanges.clear();
    caption = null;
  }
}
