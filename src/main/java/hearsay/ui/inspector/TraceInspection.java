package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.journal.description.Description;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.StoredText;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.format.TimeFormat;
import java.util.List;

/// The inspector content for a trace imported from another program. It omits Hearsay's own fields.
final class TraceInspection {
  private static final Texts TEXTS = Texts.of(TraceInspection.class);

  private static final long MILLI = 1_000_000;

  private TraceInspection() {}

  static Inspection cluster(InspectionContext context) {
    var totals = LinkTotals.of(context.snapshot());
    long open = totals.sent() - totals.delivered() - totals.lost();
    return new Inspection(
        TEXTS.get("cluster"),
        TEXTS.get("cluster.nodes", context.snapshot().nodes().size()),
        TEXTS.get("node.traced"),
        Tone.QUIET,
        List.of(
            Section.of("", Row.text(TEXTS.get("cluster.hint"))),
            Section.of(
                TEXTS.get("traffic"),
                Row.labelled(TEXTS.get("traffic.sent"), InspectorFormat.grouped(totals.sent())),
                Row.labelled(
                    TEXTS.get("traffic.delivered"), InspectorFormat.grouped(totals.delivered())),
                Row.labelled(TEXTS.get("traffic.lost"), InspectorFormat.grouped(totals.lost())),
                Row.labelled(TEXTS.get("traffic.flying"), InspectorFormat.grouped(open)))),
        List.of());
  }

  static Inspection node(InspectionContext context, NodeSnapshot node) {
    var value = Description.value(node, InspectorFormat::number);
    return new Inspection(
        context.snapshot().displayName(node.name()),
        "",
        TEXTS.get(node.isDown() ? "node.crashed" : "node.traced"),
        node.isDown() ? Tone.CUT : Tone.QUIET,
        List.of(
            Section.of(
                "",
                Row.text(TEXTS.get("node.traced.why")),
                Row.labelled(TEXTS.get("node.traced.value"), value.isEmpty() ? "–" : value),
                Row.labelled(
                    TEXTS.get("node.traced.last"), StoredText.translate(node.activity())))),
        List.of());
  }

  /// Shows an event's time relative to the trace's start, because a trace's clock can start at any
  /// value.
  static Section when(InspectionContext context, JournalEntry entry) {
    var journal = context.journal();
    long millis = entry.wallMillis() - journal.originMillis();
    return Section.of(
        TEXTS.get("event.when"),
        Row.labelled(TEXTS.get("event.when.start"), TimeFormat.moment(millis * MILLI)));
  }
}
