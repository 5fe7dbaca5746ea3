package hearsay.journal.spacetime;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.PnOperations;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A message in the space–time diagram. The arrow's end point is set when the journal records the
/// message's outcome.
public final class Arrow {
  private static final Texts TEXTS = Texts.of(Arrow.class);

  /// The value used as the arrow's end position while the message is still in flight.
  static final long OPEN = Long.MAX_VALUE;

  public enum Outcome {
    IN_FLIGHT,
    /// The message is in flight, but the receiver already has its content.
    STALE,
    CHANGED,
    /// The message arrived, and its operation had to wait in the receiver's buffer.
    BUFFERED,
    /// The message was delivered but changed nothing.
    REDUNDANT,
    /// The message was delivered but rejected or ignored.
    REFUSED,
    LOST,
    /// The journal will never record whether the message arrived.
    UNKNOWN;

    public boolean isDelivered() {
      return switch (this) {
        case CHANGED, BUFFERED, REDUNDANT, REFUSED -> true;
        case IN_FLIGHT, STALE, LOST, UNKNOWN -> false;
      };
    }
  }

  private final FrameKey key;
  private final Link link;
  private final MessageKind kind;
  private final long sentPosition;
  private final long sentNanos;
  private final boolean isExternal;
  private long dueNanos;
  private boolean carriesUpdate;
  private Outcome outcome = Outcome.STALE;
  private long endPosition = OPEN;
  private long endNanos;
  private EventGrouping.Start start;
  private String name = "";
  private String arrivalText = "";
  private boolean isManual;
  private boolean isInRound;
  private @Nullable String origin;
  private @Nullable String payload;
  private List<StampedOperation> operations = List.of();

  /// Creates a message in flight.
  ///
  /// @param dueNanos the expected arrival, in cluster time
  /// @param isExternal whether the receiver is outside this process
  public Arrow(
      FrameKey key,
      Link link,
      MessageKind kind,
      long sentPosition,
      long sentNanos,
      long dueNanos,
      boolean isExternal) {
    this.key = key;
    this.link = link;
    this.kind = kind;
    this.sentPosition = sentPosition;
    this.sentNanos = sentNanos;
    this.dueNanos = dueNanos;
    this.isExternal = isExternal;
    start = new EventGrouping.Start(sentPosition, sentPosition);
    setCarriesUpdate(FrameFilter.carriesUpdate(kind));
  }

  void setCarriesUpdate(boolean value) {
    carriesUpdate = value;
    setUseful(value);
  }

  public boolean carriesUpdate() {
    return carriesUpdate;
  }

  public boolean isQuorum() {
    return kind.isQuorum();
  }

  public boolean isQuorumReply() {
    return kind == MessageKind.WRITE_ACK || kind == MessageKind.READ_REPLY;
  }

  Arrow copy(FrameKey copyKey) {
    var copy = new Arrow(copyKey, link, kind, sentPosition, sentNanos, dueNanos, isExternal);
    copy.setCarriesUpdate(carriesUpdate);
    copy.start = start;
    copy.name = name;
    copy.isManual = isManual;
    copy.isInRound = isInRound;
    copy.origin = origin;
    copy.payload = payload;
    copy.operations = operations;
    return copy;
  }

  void setSource(Message message) {
    var entries = PnOperations.carried(message);
    operations = message.operations();
    var authors = operations.stream().map(it -> it.author().name()).distinct().toList();
    origin =
        entries.size() == 1
            ? entries.actorAt(0).name()
            : authors.size() == 1 ? authors.getFirst() : null;
    payload = StateChange.payload(message);
    if (kind == MessageKind.RESEND && operations.isEmpty()) {
      setCarriesUpdate(false);
    }
  }

  /// Whether the receiver already had all the operations in the message.
  public boolean isDiscarded() {
    return outcome == Outcome.REDUNDANT && !operations.isEmpty();
  }

  /// Returns the text beside the arrow: its name, and its part in a request or its operations.
  ///
  /// @param hasAmount whether to give the amount of an operation that has a name
  String label(boolean hasAmount) {
    var content = "";
    if (isQuorum()) {
      content =
          TEXTS.get("arrow." + (isQuorumReply() ? "reply" : kind.name().toLowerCase(Locale.ROOT)));
    } else if (!operations.isEmpty()) {
      var amount = NodeNames.signed(operations.getFirst().tally());
      if (kind == MessageKind.RESEND) {
        content = TEXTS.get("arrow.resend", operations.size(), amount);
      } else if (hasAmount || name.isEmpty()) {
        content = amount;
      }
    }
    return name.isEmpty() || content.isEmpty() ? name + content : name + ": " + content;
  }

  /// Returns the node whose entry or operations the message carries, or null unless there is one.
  public @Nullable String origin() {
    return origin;
  }

  void startAt(EventGrouping.Start event) {
    start = event;
  }

  EventGrouping.Start start() {
    return start;
  }

  /// Returns the journal position of the first entry of the event at which the arrow starts.
  public long startPosition() {
    return start.position();
  }

  /// Returns the message's name or its text in a trace, or an empty string.
  public String name() {
    return name;
  }

  void setName(String text) {
    name = NodeMark.shortened(text);
  }

  /// Returns the text for the receive, or an empty string if it has none or only repeats the name.
  public String arrivalText() {
    if (isDiscarded()) {
      return TEXTS.get("mark.discarded");
    }
    return arrivalText.equals(name) ? "" : arrivalText;
  }

  void setArrivalText(String text) {
    arrivalText = NodeMark.shortened(text);
  }

  /// Whether the user decides what becomes of the message. While it is in flight, it waits.
  public boolean isManual() {
    return isManual;
  }

  void setManual() {
    isManual = true;
  }

  /// Whether the message is a call or a reply in a round of gossip.
  boolean isInRound() {
    return isInRound;
  }

  void setInRound(boolean value) {
    isInRound = value;
  }

  void dueAt(long nanos) {
    dueNanos = nanos;
  }

  void setUseful(boolean isUseful) {
    outcome = isUseful ? Outcome.IN_FLIGHT : Outcome.STALE;
  }

  void ended(Outcome result, long position, long nanos) {
    outcome = result;
    endPosition = position;
    endNanos = nanos;
  }

  Outcome outcomeOf(JournalEvent.FrameDelivered delivery) {
    return switch (delivery.reception()) {
      case CHANGED ->
          StateChange.isMadeBy(delivery)
              ? Outcome.CHANGED
              : StateChange.holds(delivery.before(), payload) ? Outcome.REDUNDANT : Outcome.REFUSED;
      case BUFFERED -> Outcome.BUFFERED;
      case KNEW -> Outcome.REDUNDANT;
      case REFUSED, IGNORED -> Outcome.REFUSED;
    };
  }

  /// Returns the fraction (0 to 1) of the message's transit time that has elapsed at `atNanos`.
  public double progress(long atNanos) {
    return dueNanos <= sentNanos
        ? 1
        : Math.clamp((double) (atNanos - sentNanos) / (dueNanos - sentNanos), 0.0, 1.0);
  }

  public MessageKind kind() {
    return kind;
  }

  public FrameKey key() {
    return key;
  }

  public Link link() {
    return link;
  }

  /// Returns the journal position of the send event. A duplicate shares the original's send event.
  public long sentPosition() {
    return sentPosition;
  }

  public long sentNanos() {
    return sentNanos;
  }

  public long dueNanos() {
    return dueNanos;
  }

  boolean isExternal() {
    return isExternal;
  }

  public Outcome outcome() {
    return outcome;
  }

  public boolean isInFlight() {
    return endPosition == OPEN;
  }

  /// Returns the journal position of the message's outcome, or [#OPEN] while it is in flight.
  public long endPosition() {
    return endPosition;
  }

  /// Returns the cluster time of the message's outcome. The result is undefined while the message
  /// is in flight.
  public long endNanos() {
    return endNanos;
  }
}
