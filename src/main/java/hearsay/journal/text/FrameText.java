package hearsay.journal.text;

import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Handling;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import java.util.ArrayList;

/// Localized descriptions of frame events.
public final class FrameText {
  private static final Texts TEXTS = Texts.of(FrameText.class);

  private FrameText() {}

  static String sent(JournalEvent.FrameSent sent) {
    if (sent.note() != null) {
      var text = TEXTS.get("trace.sent", sent.link().from(), sent.link().to());
      return EventText.withReason(text, sent.note().text());
    }
    return TEXTS.get(
        "frame.sent", sent.link().from(), sent.link().to(), content(sent.message()), sent.bytes());
  }

  static String unsent(JournalEvent.FrameUnsent unsent) {
    return EventText.withReason(
        TEXTS.get("frame.unsent", unsent.link().from(), unsent.link().to(), kind(unsent.kind())),
        unsent.reason());
  }

  static String held(JournalEvent.FrameHeld held) {
    var name = held.name();
    if (name != null) {
      return TEXTS.get("frame.waits", Printable.line(name), held.link().from(), held.link().to());
    }
    return TEXTS.get(
        "frame.held", label(held.frame(), held.kind()), held.link().from(), held.link().to());
  }

  static String delivered(JournalEvent.FrameDelivered delivered) {
    var from = delivered.link().from();
    var to = delivered.link().to();
    if (delivered.note() != null) {
      return EventText.withReason(TEXTS.get("trace.delivered", to, from), delivered.note().text());
    }
    var kind = label(delivered.frame(), delivered.kind());
    if (delivered.reason().isEmpty() && !delivered.handlings().isEmpty()) {
      return handled(delivered, kind);
    }
    return switch (delivered.reception()) {
      case CHANGED ->
          switch (delivered.after()) {
            case CounterState counter ->
                TEXTS.get("frame.taught", to, from, kind, NodeNames.number(counter.value()));
            case CartState cart ->
                TEXTS.get("frame.cart", to, from, kind, CartNames.items(cart.items()));
          };
      case KNEW, BUFFERED -> TEXTS.get("frame.knew", to, from, kind);
      case REFUSED ->
          EventText.withReason(TEXTS.get("frame.refused", to, from, kind), delivered.reason());
      case IGNORED ->
          EventText.withReason(TEXTS.get("frame.ignored", to, from, kind), delivered.reason());
    };
  }

  /// Lists what became of the operations, such as "delivered n1's +1; then from its buffer ...".
  private static String handled(JournalEvent.FrameDelivered delivered, String kind) {
    var parts = new ArrayList<String>();
    for (var outcome : Handling.Outcome.values()) {
      var operations =
          delivered.operations(outcome).stream()
              .map(it ->
                  TEXTS.get("handled.whose", it.author().name(), NodeNames.signed(it.tally())))
              .toList();
      if (!operations.isEmpty()) {
        var isCounted =
            operations.size() > NodeNames.MAX_NAMED && outcome != Handling.Outcome.RELEASED;
        var what =
            isCounted
                ? TEXTS.get("handled.count", operations.size())
                : NodeNames.joinTruncated(operations);
        parts.add(TEXTS.get(EventText.key("handled.", outcome), what));
      }
    }
    if (delivered.reception() == Reception.CHANGED) {
      parts.add(
          TEXTS.get("handled.value", NodeNames.number(delivered.after().asCounter().value())));
    }
    var link = delivered.link();
    return TEXTS.get("frame.handled", link.to(), link.from(), kind, String.join("; ", parts));
  }

  static String lost(JournalEvent.FrameLost lost) {
    var key = lost.frame().copy() == 0 ? "frame.lost" : "frame.lost.duplicate";
    return EventText.withReason(
        TEXTS.get(key, lost.link().from(), lost.link().to()), lost.reason());
  }

  private static String label(FrameKey frame, MessageKind kind) {
    return frame.copy() == 0 ? kind(kind) : TEXTS.get("frame.duplicate", kind(kind));
  }

  public static String kind(MessageKind kind) {
    return TEXTS.get(EventText.key("kind.", kind));
  }

  private static String content(Message message) {
    return switch (message) {
      case Message.Pull(var state) -> TEXTS.get("content.pull", state.toString());
      case Message.Push(var state) -> TEXTS.get("content.push", state.toString());
      case Message.Digest(var summary) -> TEXTS.get("content.digest", summary.version().toString());
      case Message.DigestAck(var summary) ->
          TEXTS.get("content.digest_ack", summary.version().toString());
      case Message.Request request -> TEXTS.get("content.request", request.entries().size());
      case Message.Delta(var entries) -> TEXTS.get("content.delta", entries.size());
      case Message.State(var entries) -> TEXTS.get("content.state", entries.size());
      case Message.CartPull(var state) ->
          TEXTS.get("content.cart_pull", CartNames.items(state.items()));
      case Message.CartPush(var state) ->
          TEXTS.get("content.cart_push", CartNames.items(state.items()));
      case Message.CounterPull(var state) ->
          TEXTS.get("content.counter_pull", NodeNames.number(state.value()));
      case Message.CounterPush(var state) ->
          TEXTS.get("content.counter_push", NodeNames.number(state.value()));
      case Message.Broadcast(var operation) ->
          TEXTS.get("content.operation", NodeNames.signed(operation.tally()));
      case Message.Resend(var operations) -> TEXTS.get("content.resend", operations.size());
      case Message.Prune _,
          Message.Graft _,
          Message.OfRounds _,
          Message.Quorum _,
          Message.VectorDigest _ ->
          kind(message.kind());
    };
  }
}
