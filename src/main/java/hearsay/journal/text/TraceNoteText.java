package hearsay.journal.text;

import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.TraceNote;

/// Descriptions of imported events, using the trace's own text.
final class TraceNoteText {
  private static final Texts TEXTS = Texts.of(TraceNoteText.class);

  private TraceNoteText() {}

  static String localEvent(JournalEvent.OperationsApplied applied, TraceNote note) {
    var value = note.value();
    if (value == null) {
      return EventText.withReason(applied.node(), note.text());
    }
    var now = TEXTS.get("trace.value", value.toString());
    return EventText.withReason(
        applied.node(), note.text().isEmpty() ? now : note.text() + ", " + now);
  }

  static String sent(Link link, TraceNote note) {
    return EventText.withReason(TEXTS.get("trace.sent", link.from(), link.to()), note.text());
  }

  static String delivered(Link link, TraceNote note) {
    return EventText.withReason(TEXTS.get("trace.delivered", link.to(), link.from()), note.text());
  }
}
