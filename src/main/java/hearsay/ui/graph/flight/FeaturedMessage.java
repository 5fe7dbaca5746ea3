package hearsay.ui.graph.flight;

import hearsay.engine.protocol.Message;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.spread.ToldExchange;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses the message whose bytes *Inside* shows: the one that the user picked, else the latest
/// that a step sent or delivered in manual mode, else the latest to be sent that brings news.
/// Before any news, it is the last message of the [ToldExchange]. The result depends only on the
/// arguments. Not thread-safe.
public final class FeaturedMessage {
  /// How many entries back a message that has ended is still featured.
  static final int MAX_BACK = 20_000;

  private final ToldExchange told = new ToldExchange();
  private @Nullable Journal journal;
  private @Nullable FrameKey picked;
  private Optional<JournalEntry> pickedSend = Optional.empty();

  /// The position up to which the next two are known.
  private long position;

  private Optional<JournalEntry> endedNews = Optional.empty();
  private Optional<JournalEntry> stepped = Optional.empty();

  /// Returns the entry that sent the message, which precedes `now`.
  ///
  /// @param hasRoutine whether a routine message may be chosen
  public Optional<JournalEntry> at(
      Journal source, ClusterSnapshot now, @Nullable FrameKey wanted, boolean hasRoutine) {
    var isOther = !source.equals(journal);
    if (isOther || !Objects.equals(wanted, picked)) {
      picked = wanted;
      pickedSend = wanted == null ? Optional.empty() : send(source, wanted, source.end());
    }
    if (isOther || now.position() != position) {
      var isNear = !isOther && now.position() > position && now.position() - position < MAX_BACK;
      if (!isNear || hasEnd(source, position, now.position())) {
        endedNews = endedNews(source, now.position());
      }
      stepped = now.isManual() ? stepped(source, now.position()) : Optional.empty();
    }
    journal = source;
    position = now.position();
    return pickedSend
        .filter(it -> it.position() < position)
        .or(() -> stepped)
        .or(() -> news(source, now))
        .or(() -> hasRoutine && !now.isManual() ? routine(source, now) : Optional.empty());
  }

  private Optional<JournalEntry> routine(Journal source, ClusterSnapshot now) {
    return told.latest(source, now).flatMap(it -> source.find(it.last().position()));
  }

  private Optional<JournalEntry> news(Journal source, ClusterSnapshot now) {
    // Of equal messages to one node, only the first to arrive can bring news.
    var first = new HashMap<Map.Entry<String, Message>, InFlightMessage>();
    var byArrival =
        Comparator.comparingLong(InFlightMessage::dueNanos)
            .thenComparingLong(InFlightMessage::position);
    for (var flight : now.flights().values()) {
      if (MessageShape.isProminent(flight, now)) {
        first.merge(
            Map.entry(flight.link().to(), flight.message()),
            flight,
            (one, other) -> byArrival.compare(one, other) <= 0 ? one : other);
      }
    }
    var moving = first.values().stream().map(InFlightMessage::position).max(Long::compare);
    var ended = endedNews.filter(it -> it.position() >= now.position() - MAX_BACK);
    return Stream.concat(ended.stream(), moving.flatMap(source::find).stream())
        .max(Comparator.comparingLong(JournalEntry::position));
  }

  private static boolean hasEnd(Journal journal, long from, long end) {
    return JournalPages.forward(journal, from, end)
        .anyMatch(it -> isNews(it.event()) || it.event() instanceof JournalEvent.FrameLost);
  }

  private static boolean isNews(JournalEvent event) {
    return event instanceof JournalEvent.FrameDelivered it
        && (it.kind().isQuorum() || StateChange.isMadeBy(it));
  }

  /// Finds the latest send of a message that has brought news, or was lost with a state in it.
  private static Optional<JournalEntry> endedNews(Journal journal, long end) {
    var delivered = new HashSet<FrameKey>();
    var lost = new HashSet<FrameKey>();
    for (var entries = recent(journal, end).iterator(); entries.hasNext(); ) {
      var entry = entries.next();
      if (entry.event() instanceof JournalEvent.FrameDelivered it && isNews(it)) {
        delivered.add(it.frame().original());
      } else if (entry.event() instanceof JournalEvent.FrameLost it) {
        lost.add(it.frame());
      } else if (entry.event() instanceof JournalEvent.FrameSent it
          && (delivered.contains(it.frame())
              || (lost.contains(it.frame()) && MessageShape.of(it.message()).transfersState()))) {
        return Optional.of(entry);
      }
    }
    return Optional.empty();
  }

  private static Optional<JournalEntry> stepped(Journal journal, long end) {
    for (var entries = recent(journal, end).iterator(); entries.hasNext(); ) {
      var entry = entries.next();
      if (entry.event() instanceof JournalEvent.FrameHeld it && it.name() != null) {
        return send(journal, it.frame(), entry.position());
      } else if (entry.event() instanceof JournalEvent.FrameDelivered it) {
        return send(journal, it.frame(), entry.position());
      } else if (entry.event() instanceof JournalEvent.DeliveryChanged) {
        break;
      }
    }
    return Optional.empty();
  }

  private static Stream<JournalEntry> recent(Journal journal, long end) {
    return JournalPages.backward(journal, end).limit(MAX_BACK);
  }

  /// A copy has the bytes of its original.
  private static Optional<JournalEntry> send(Journal journal, FrameKey frame, long end) {
    var original = frame.original();
    return JournalPages.backward(journal, end)
        .filter(it -> it.event() instanceof JournalEvent.FrameSent s && s.frame().equals(original))
        .findFirst();
  }
}
