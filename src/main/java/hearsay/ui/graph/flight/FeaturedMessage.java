package hearsay.ui.graph.flight;

import hearsay.engine.protocol.Message;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.spread.Exchange;
import hearsay.journal.spread.ToldExchange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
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
  /// Of one send to several peers, the message bar tells the first peer's message too.
  private static final Comparator<JournalEntry> BY_RECEIVER =
      Comparator.comparing((JournalEntry it) -> sent(it).link().to(), NodeNames.ORDER)
          .thenComparingLong(it -> -it.position());

  /// How many entries back a message that has ended is still featured.
  static final int MAX_BACK = 20_000;

  /// How many entries apart the sends of one message to several peers may be.
  private static final int MAX_BROADCAST = 64;

  private final ToldExchange told = new ToldExchange();
  private @Nullable Journal journal;
  private @Nullable FrameKey picked;
  private Optional<JournalEntry> pickedSend = Optional.empty();

  /// The position up to which the next two are known.
  private long position;

  private List<JournalEntry> endedNews = List.of();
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
      stepped = now.isManual() ? stepped(source, now) : Optional.empty();
    }
    journal = source;
    position = now.position();
    return pickedSend
        .filter(it -> it.position() < position)
        .or(() -> stepped)
        .or(() -> news(source, now))
        .or(() -> hasRoutine && !now.isManual() ? routine(source, now) : Optional.empty());
  }

  /// Returns the messages of the exchange that the message bar tells.
  public List<Exchange.Leg> told(Journal source, ClusterSnapshot now) {
    return told.latest(source, now).map(Exchange::legs).orElse(List.of());
  }

  private Optional<JournalEntry> routine(Journal source, ClusterSnapshot now) {
    return told.latest(source, now).flatMap(it -> source.find(it.last().position()));
  }

  private Optional<JournalEntry> news(Journal source, ClusterSnapshot now) {
    // Of messages with the same state for one node, only the first to arrive can bring news.
    var first = new HashMap<Map.Entry<String, Object>, InFlightMessage>();
    var byArrival =
        Comparator.comparingLong(InFlightMessage::dueNanos)
            .thenComparingLong(InFlightMessage::position);
    for (var flight : now.flights().values()) {
      if (MessageShape.isProminent(flight, now)) {
        first.merge(
            Map.entry(flight.link().to(), state(flight.message())),
            flight,
            (one, other) -> byArrival.compare(one, other) <= 0 ? one : other);
      }
    }
    var moving = first.values().stream().flatMap(it -> source.find(it.position()).stream());
    var ended = endedNews.stream().filter(it -> it.position() >= now.position() - MAX_BACK);
    var all = Stream.concat(ended, moving).toList();
    return all.stream()
        .max(Comparator.comparingLong(JournalEntry::position))
        .flatMap(latest -> all.stream().filter(it -> isSameSend(it, latest)).min(BY_RECEIVER));
  }

  /// The state that a message carries, whatever its type; the message itself if it is another kind.
  private static Object state(Message message) {
    return switch (message) {
      case Message.Pull(var state) -> state;
      case Message.Push(var state) -> state;
      case Message.Whole whole -> whole.state();
      case Message.Delta(var entries) -> entries;
      case Message.State(var entries) -> entries;
      case Message other -> other;
    };
  }

  private static boolean isSameSend(JournalEntry one, JournalEntry latest) {
    return latest.position() - one.position() <= MAX_BROADCAST
        && sent(one).link().from().equals(sent(latest).link().from())
        && sent(one).message().equals(sent(latest).message());
  }

  /// Returns the event of an entry that [#at] has returned.
  public static JournalEvent.FrameSent sent(JournalEntry entry) {
    return (JournalEvent.FrameSent) entry.event();
  }

  private static boolean hasEnd(Journal journal, long from, long end) {
    return JournalPages.forward(journal, from, end)
        .anyMatch(it -> isNews(it.event()) || it.event() instanceof JournalEvent.FrameLost);
  }

  private static boolean isNews(JournalEvent event) {
    return event instanceof JournalEvent.FrameDelivered it
        && (it.kind().isQuorum() || StateChange.isMadeBy(it));
  }

  /// Finds the latest sends of messages that have brought news, or were lost with a state in them.
  private static List<JournalEntry> endedNews(Journal journal, long end) {
    var found = new ArrayList<JournalEntry>();
    var delivered = new HashSet<FrameKey>();
    var lost = new HashSet<FrameKey>();
    for (var entries = recent(journal, end).iterator(); entries.hasNext(); ) {
      var entry = entries.next();
      if (!found.isEmpty() && found.getFirst().position() - entry.position() > MAX_BROADCAST) {
        break;
      } else if (entry.event() instanceof JournalEvent.FrameDelivered it && isNews(it)) {
        delivered.add(it.frame().original());
      } else if (entry.event() instanceof JournalEvent.FrameLost it) {
        lost.add(it.frame());
      } else if (entry.event() instanceof JournalEvent.FrameSent it
          && (delivered.contains(it.frame())
              || (lost.contains(it.frame()) && MessageShape.of(it.message()).transfersState()))) {
        found.add(entry);
      }
    }
    return found;
  }

  private static Optional<JournalEntry> stepped(Journal journal, ClusterSnapshot now) {
    for (var entries = recent(journal, now.position()).iterator(); entries.hasNext(); ) {
      var entry = entries.next();
      if (entry.event() instanceof JournalEvent.FrameHeld it && it.name() != null) {
        return now.waiting().stream()
            .filter(other -> it.name().equals(other.name()))
            .flatMap(other -> send(journal, other.frame(), now.position()).stream())
            .min(BY_RECEIVER)
            .or(() -> send(journal, it.frame(), entry.position()));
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
