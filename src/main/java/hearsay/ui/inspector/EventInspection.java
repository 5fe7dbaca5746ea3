package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.WholeState;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.text.EventText;
import hearsay.ui.inspector.content.Action;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.format.TimeFormat;
import hearsay.ui.model.narration.cart.CartMerge;
import hearsay.ui.model.selection.Selection;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The inspector content for one journal entry.
final class EventInspection {
  private static final Texts TEXTS = Texts.of(EventInspection.class);

  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

  private EventInspection() {}

  static Inspection of(InspectionContext context, long position, ZoneId zone) {
    var entry = context.journal().find(position).orElse(null);
    if (entry == null) {
      return Inspection.notice(TEXTS.get("event", position + 1), "", TEXTS.get("forgotten"));
    }
    var sections = new ArrayList<Section>();
    sections.add(description(context, entry));
    if (entry.event() instanceof JournalEvent.OperationsApplied applied
        && applied.after() instanceof WholeState) {
      sections.addAll(StateSections.of(context.snapshot()).update(applied));
    }
    if (entry.event() instanceof JournalEvent.RuleFailed failed) {
      sections.add(StateSections.fault(failed.reason()));
    }
    sections.add(when(context, entry, zone));
    sections.add(
        Section.of(
            TEXTS.get("event.fields"),
            SectionColumn.FACTS,
            EventFields.of(context, entry.event())));
    return new Inspection(
        context.timeText(entry),
        TEXTS.get("event.number", position + 1),
        position < context.end() ? "" : TEXTS.get("event.future"),
        Tone.QUIET,
        sections,
        actions(context, entry));
  }

  private static Section description(InspectionContext context, JournalEntry entry) {
    var rows = new ArrayList<Row>();
    rows.add(new Row.Text(EventText.line(entry, context::snapshot), Tone.PLAIN));
    if (entry.event() instanceof JournalEvent.OperationsApplied applied
        && applied.update() != null) {
      var why = CartMerge.explain(context.snapshot(), applied);
      if (!why.isEmpty()) {
        rows.add(Row.text(why));
      }
    }
    return Section.of("", SectionColumn.FACTS, rows);
  }

  private static Section when(InspectionContext context, JournalEntry entry, ZoneId zone) {
    if (context.snapshot().isTraced()) {
      return TraceInspection.when(context, entry);
    }
    return Section.of(
        TEXTS.get("event.when"),
        Row.labelled(TEXTS.get("event.when.start"), context.timeText(entry)),
        Row.labelled(TEXTS.get("event.when.cluster"), TimeFormat.moment(entry.atNanos())),
        Row.labelled(
            TEXTS.get("event.when.clock"),
            CLOCK.format(Instant.ofEpochMilli(entry.wallMillis()).atZone(zone))));
  }

  private static List<Action> actions(InspectionContext context, JournalEntry entry) {
    var position = entry.position();
    var actions = new ArrayList<Action>();
    if (!EventText.nodes(entry.event()).isEmpty()) {
      actions.add(Action.of(TEXTS.get("do.causality"), new Action.Command.ShowCausality(position)));
    }
    if (entry.event() instanceof JournalEvent.OperationsApplied applied
        && applied.createsUpdate()) {
      actions.add(Action.of(TEXTS.get("do.trace"), new Action.Command.Trace(position)));
    }
    frame(context, entry)
        .ifPresent(frame ->
            actions.add(Action.of(TEXTS.get("do.frame"), new Action.Command.Select(frame))));
    actions.add(Action.of(TEXTS.get("do.go_to"), new Action.Command.GoTo(position)));
    return actions;
  }

  private static Optional<Selection> frame(InspectionContext context, JournalEntry entry) {
    return switch (entry.event()) {
      case JournalEvent.FrameSent sent ->
          Optional.of(new Selection.Frame(sent.frame(), sent.link(), entry.position()));
      case JournalEvent.FrameHeld held -> sent(context, entry, held.frame(), held.link());
      case JournalEvent.FrameDelivered delivered ->
          sent(context, entry, delivered.frame(), delivered.link());
      case JournalEvent.FrameLost lost -> sent(context, entry, lost.frame(), lost.link());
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

  private static Optional<Selection> sent(
      InspectionContext context, JournalEntry entry, FrameKey key, Link link) {
    return SentFrames.of(context.showing().before(), context.journal(), key, entry.position())
        .map(flight -> new Selection.Frame(key, link, flight.position()));
  }
}
