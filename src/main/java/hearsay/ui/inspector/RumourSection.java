package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.spread.Rumour;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.model.format.TimeFormat;
import hearsay.ui.model.selection.Selection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// The section that shows when and how a traced update reached each node, up to the displayed time.
final class RumourSection {
  private static final Texts TEXTS = Texts.of(RumourSection.class);

  private static final Comparator<Map.Entry<String, Rumour.Receipt>> ORDER =
      Comparator.comparingLong(
              (Map.Entry<String, Rumour.Receipt> heard) -> heard.getValue().position())
          .thenComparing(Map.Entry::getKey, NodeNames.ORDER);

  private RumourSection() {}

  static Section of(Rumour rumour, InspectionContext context) {

    var rows =
        rumour.receipts().entrySet().stream()
            .filter(heard -> heard.getValue().position() < context.end())
            .sorted(ORDER)
            .limit(Section.MAX_ROWS)
            .map(heard -> row(heard.getKey(), heard.getValue(), context))
            .toList();
    return Section.of(TEXTS.get("trace", rumour.text()), SectionColumn.TRACE, rows);
  }

  private static Row row(String node, Rumour.Receipt heard, InspectionContext context) {
    return new Row.Cells(
        List.of(
            Cell.quiet(TEXTS.get("trace.hop", heard.hop())),
            Cell.of(context.snapshot().displayName(node)),
            Cell.of(when(heard, context)),
            Cell.quiet(by(heard, context))),
        Row.Highlight.NONE,
        new Selection.Event(heard.position()));
  }

  /// Formats when a node received the traced update. The originating node gets a timestamp, and
  /// every other node gets the propagation delay, excluding pauses.
  private static String when(Rumour.Receipt heard, InspectionContext context) {
    return heard.hop() == 0
        ? context.times().text(millis(heard, context))
        : "+" + TimeFormat.span(Math.round(heard.afterSeconds() * 1e9));
  }

  private static long millis(Rumour.Receipt heard, InspectionContext context) {
    var entry = context.journal().read(heard.position(), 1);
    return entry.isEmpty() ? 0 : entry.getFirst().wallMillis();
  }

  private static String by(Rumour.Receipt heard, InspectionContext context) {
    if (heard.hop() == 0) {
      return TEXTS.get("cause.click");
    }
    if (heard.from() == null) {
      return TEXTS.get("trace.unknown");
    }
    var entry = context.journal().find(heard.position());
    var from = context.snapshot().displayName(heard.from());
    return entry.isPresent() && entry.get().event() instanceof JournalEvent.FrameDelivered by
        ? TEXTS.get("trace.frame", by.kind(), from)
        : TEXTS.get("cause.frame", from);
  }
}
