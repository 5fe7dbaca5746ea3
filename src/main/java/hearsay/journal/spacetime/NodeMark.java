package hearsay.journal.spacetime;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.CartText;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step.Local;
import hearsay.journal.event.Step.Send;
import hearsay.journal.event.TraceNote;
import hearsay.journal.text.RequestText;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A marker for a local event on a node's line, such as an update or a crash.
///
/// @param tally the increments and decrements involved, if any
/// @param operation the add or remove of a cart, or null
/// @param clockMillis the offset to which the clock was set, or the timestamp of an applied
///   `operation`
/// @param note the annotation from an imported trace or the name of a sent message, or null
/// @param request the read or quorum write that the marker belongs to, or null
/// @param step the operation that the node buffers or delivers here, or null
public record NodeMark(
    long position,
    long atNanos,
    String node,
    Kind kind,
    Tally tally,
    @Nullable Operation operation,
    long clockMillis,
    @Nullable TraceNote note,
    @Nullable ClientRequest request,
    @Nullable Step step) {
  private static final Texts TEXTS = Texts.of(NodeMark.class);

  private static final int MAX_CHARACTERS = 24;

  public enum Kind {
    OPERATION,
    /// A node sent its state during manual delivery, possibly to nobody.
    SEND,
    /// A local event of a story. The note is its name.
    LOCAL,
    REFUSED,
    IN_DOUBT,
    READ_STARTED,
    /// A write was confirmed, or a read returned an up-to-date value.
    CONFIRMED,
    /// A request ended without a quorum, or a read returned a stale value.
    UNCONFIRMED,
    CLOCK_CHANGED,
    CRASHED,
    FAILED,
    /// The log of a stopped node was deleted.
    ERASED,
    STARTED,
    REMOVED,
    /// An external node's last socket has closed.
    GONE,
    /// An operation arrived too early.
    BUFFERED,
    /// An operation was delivered without waiting, by an arrival that also involves the buffer.
    DELIVERED,
    /// An operation was delivered from the buffer.
    RELEASED
  }

  /// One of the events that an arrival causes. They share a journal position.
  ///
  /// @param name the name of the operation's message, or empty
  /// @param index the event's place among them, which is 0 for the arrival itself
  /// @param part the arrival as far as this event, or null if the journal begins after it
  public record Step(
      StampedOperation operation, String name, int index, @Nullable JournalEntry part) {
    /// Returns the operation's name or, if it has none, its amount.
    public String label() {
      return name.isEmpty() ? NodeNames.signed(operation.tally()) : name;
    }
  }

  static NodeMark of(long position, long atNanos, String node, Kind kind, Step step) {
    return new NodeMark(position, atNanos, node, kind, Tally.ZERO, null, 0, null, null, step);
  }

  NodeMark with(Tally other) {
    return new NodeMark(
        position, atNanos, node, kind, other, operation, clockMillis, note, request, step);
  }

  public Step requireStep() {
    return Objects.requireNonNull(step);
  }

  /// Whether the marker follows another one of the same arrival.
  public boolean isFollowUp() {
    return step != null && step.index() > 0;
  }

  static Optional<NodeMark> of(JournalEntry entry) {
    return switch (entry.event()) {
      case JournalEvent.OperationsApplied event -> ofApplied(entry, event);
      case JournalEvent.OperationsRefused(var node, long up, long down, _, var operation) ->
          mark(entry, node, Kind.REFUSED, new Tally(up, down), operation, 0, null);
      case JournalEvent.OperationsInDoubt(var node, long up, long down, _) ->
          mark(entry, node, Kind.IN_DOUBT, new Tally(up, down), null, 0, null);
      case JournalEvent.ClockChanged(var node, long offsetMillis) ->
          mark(entry, node, Kind.CLOCK_CHANGED, Tally.ZERO, null, offsetMillis, null);
      case JournalEvent.Moved(Send send) ->
          mark(entry, send.node(), Kind.SEND, Tally.ZERO, null, 0, TraceNote.of(send.message()));
      case JournalEvent.Stepped(Local(var node, var name), _) ->
          mark(entry, node, Kind.LOCAL, Tally.ZERO, null, 0, TraceNote.of(name));
      case JournalEvent.RequestEvent event when isMark(event) ->
          Optional.of(ofRequest(entry, event.request()));
      case JournalEvent.NodeCrashed event -> mark(entry, event.node(), Kind.CRASHED);
      case JournalEvent.NodeFailed event -> mark(entry, event.node(), Kind.FAILED);
      case JournalEvent.DiskErased event -> mark(entry, event.node(), Kind.ERASED);
      case JournalEvent.NodeStarted event -> mark(entry, event.node(), Kind.STARTED);
      case JournalEvent.NodeRemoved event -> mark(entry, event.node(), Kind.REMOVED);
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ ->
          Optional.empty();
    };
  }

  private static Optional<NodeMark> ofApplied(
      JournalEntry entry, JournalEvent.OperationsApplied event) {
    var update = event.update();
    var operation = update == null ? null : update.operation();
    long millis = update == null ? 0 : update.timeMillis();
    var tally = new Tally(event.increments(), event.decrements());
    return mark(entry, event.node(), Kind.OPERATION, tally, operation, millis, event.note());
  }

  private static NodeMark ofRequest(JournalEntry entry, ClientRequest request) {
    var kind =
        switch (request.status()) {
          case WAITING -> Kind.READ_STARTED;
          case CONFIRMED -> Kind.CONFIRMED;
          case STALE, UNKNOWN, FAILED -> Kind.UNCONFIRMED;
        };
    return new NodeMark(
        entry.position(),
        entry.atNanos(),
        request.node(),
        kind,
        Tally.ZERO,
        null,
        0,
        null,
        request,
        null);
  }

  static boolean isMark(JournalEvent event) {
    return event instanceof JournalEvent.OperationsApplied
        || event instanceof JournalEvent.OperationsRefused
        || event instanceof JournalEvent.OperationsInDoubt
        || (event instanceof JournalEvent.RequestStarted(var request)
            && request.isRead()
            && request.required() > 1)
        || event instanceof JournalEvent.Moved(Send _)
        || event instanceof JournalEvent.Stepped(Local _, _)
        || event instanceof JournalEvent.RequestEnded
        || event instanceof JournalEvent.ClockChanged
        || event instanceof JournalEvent.NodeCrashed
        || event instanceof JournalEvent.NodeFailed
        || event instanceof JournalEvent.DiskErased
        || event instanceof JournalEvent.NodeStarted
        || event instanceof JournalEvent.NodeRemoved;
  }

  static Optional<NodeMark> mark(JournalEntry entry, String node, Kind kind) {
    return mark(entry, node, kind, Tally.ZERO, null, 0, null);
  }

  private static Optional<NodeMark> mark(
      JournalEntry entry,
      String node,
      Kind kind,
      Tally tally,
      @Nullable Operation operation,
      long millis,
      @Nullable TraceNote note) {
    return Optional.of(
        new NodeMark(
            entry.position(),
            entry.atNanos(),
            node,
            kind,
            tally,
            operation,
            millis,
            note,
            null,
            null));
  }

  private String updates() {
    return operation == null ? NodeNames.signed(tally) : CartNames.operation(operation);
  }

  private static String noteText(TraceNote note) {
    var value = note.value() == null ? "" : note.value().toString();
    return shortened(note.text().isEmpty() ? value : note.text());
  }

  static String shortened(String text) {
    return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS - 1) + "…";
  }

  /// Whether logical clocks count the marker even if no arrow starts or ends at it.
  public boolean isEvent() {
    return kind == Kind.OPERATION || kind == Kind.SEND || kind == Kind.LOCAL || step != null;
  }

  public boolean isDown() {
    return kind == Kind.CRASHED || kind == Kind.FAILED || kind == Kind.GONE;
  }

  public String text() {
    return switch (kind) {
      case OPERATION, SEND -> note == null ? updates() : noteText(note);
      case LOCAL -> "";
      case REFUSED -> TEXTS.get("mark.refused", updates());
      case IN_DOUBT -> TEXTS.get("mark.in_doubt", updates());
      case READ_STARTED -> TEXTS.get("mark.read");
      case CONFIRMED, UNCONFIRMED -> RequestText.label(Objects.requireNonNull(request));
      case CLOCK_CHANGED -> TEXTS.get("mark.clock", CartText.clockName(clockMillis));
      case CRASHED -> TEXTS.get("mark.crashed");
      case FAILED -> TEXTS.get("mark.failed");
      case ERASED -> TEXTS.get("mark.erased");
      case STARTED -> TEXTS.get("mark.started");
      case REMOVED -> TEXTS.get("mark.removed");
      case GONE -> TEXTS.get("mark.gone");
      case BUFFERED -> TEXTS.get("mark.buffered", requireStep().label());
      case DELIVERED, RELEASED -> TEXTS.get("mark.delivered", requireStep().label());
    };
  }
}
