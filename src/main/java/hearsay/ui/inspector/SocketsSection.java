package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.SocketSnapshot;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.selection.Selection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The section that lists a node's links and their sockets in both directions.
record SocketsSection(InspectionContext context, NodeSnapshot node) {
  private static final Texts TEXTS = Texts.of(SocketsSection.class);

  private static final int MAX_ROWS = 40;

  private static final String OPEN = "●";
  private static final String NONE = "○";
  private static final String SEVERED = "//";

  static Section of(InspectionContext context, NodeSnapshot node) {
    var sockets = new SocketsSection(context, node);
    var peers =
        context.snapshot().links().keySet().stream()
            .flatMap(link -> otherEnd(link, node.name()))
            .distinct()
            .sorted(Comparator.comparingInt(sockets::rank).thenComparing(NodeNames.ORDER))
            .toList();
    var rows = new ArrayList<Row>();
    peers.forEach(peer -> sockets.add(rows, peer));
    if (rows.isEmpty()) {
      rows.add(Row.text(TEXTS.get("sockets.none")));
    }
    return Section.of(TEXTS.get("sockets"), SectionColumn.WITH_SYMBOL, bounded(rows));
  }

  private static List<Row> bounded(List<Row> rows) {
    if (rows.size() <= MAX_ROWS) {
      return rows;
    }
    var some = new ArrayList<>(rows.subList(0, MAX_ROWS));
    some.add(Row.text(TEXTS.get("sockets.more", rows.size() - MAX_ROWS)));
    return some;
  }

  private static Stream<String> otherEnd(Link link, String node) {
    if (link.from().equals(node)) {
      return Stream.of(link.to());
    }
    return link.to().equals(node) ? Stream.of(link.from()) : Stream.of();
  }

  private int rank(String peer) {
    return cuts(peer) == 2 ? 1 : hasSockets(peer) ? 0 : 2;
  }

  private boolean hasSockets(String peer) {
    return directions(peer).anyMatch(link -> !link.sockets().isEmpty());
  }

  private long cuts(String peer) {
    return directions(peer).filter(link -> link.faults().isSevered()).count();
  }

  private Stream<LinkSnapshot> directions(String peer) {
    var out = new Link(node.name(), peer);
    return Stream.of(out, out.reversed()).flatMap(link -> context.snapshot().link(link).stream());
  }

  private void add(List<Row> rows, String peer) {
    var out = new Link(node.name(), peer);
    if (cuts(peer) == 2) {
      rows.add(row(SEVERED, Tone.CUT, "↔ " + peer, context.cutText(out), out));
      return;
    }
    if (cuts(peer) == 0 && !hasSockets(peer)) {
      rows.add(row(NONE, Tone.QUIET, "↔ " + peer, TEXTS.get("socket.none"), out));
      return;
    }
    addDirection(rows, out, "→ " + peer, peer, "socket.dialled");
    addDirection(rows, out.reversed(), "← " + peer, node.name(), "socket.accepted");
  }

  private void addDirection(
      List<Row> rows, Link direction, String name, String listener, String key) {
    var link = context.snapshot().links().get(direction);
    if (link == null) {
      return;
    }
    if (link.faults().isSevered()) {
      rows.add(row(SEVERED, Tone.CUT, name, context.cutText(direction), direction));
      return;
    }
    if (link.sockets().isEmpty()) {
      rows.add(row(NONE, Tone.QUIET, name, TEXTS.get("socket.none"), direction));
    }
    link.sockets().values().stream()
        .sorted(Comparator.comparingLong(SocketSnapshot::connection))
        .forEach(socket ->
            rows.add(row(OPEN, Tone.PLAIN, name, socketText(key, socket, listener), direction)));
  }

  private String socketText(String key, SocketSnapshot socket, String listener) {
    var node = context.snapshot().nodes().get(listener);
    var at = node == null ? null : node.address();
    return TEXTS.get(
        key,
        socket.port(),
        at == null ? listener : ":" + at.port(),
        InspectorFormat.bytes(socket.bytes()));
  }

  private static Row row(String sign, Tone tone, String name, String text, Link link) {
    return new Row.Cells(
        List.of(new Cell(sign, tone), Cell.of(name), Cell.quiet(text)),
        Row.Highlight.NONE,
        new Selection.Direction(link));
  }
}
