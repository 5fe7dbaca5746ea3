package hearsay.ui.export.page;

import hearsay.engine.protocol.Message;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.EntryStyle;
import hearsay.journal.description.Replicas;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.graph.geometry.Box;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/// The contents of a page's moving messages. Each is drawn once, around the origin and at its
/// smallest legible size, and the page enlarges it.
final class MessageBodies {
  static final int NONE = -1;

  private static final double FONT = PageCards.SMALLEST_ON_PHONE;
  private static final double HEIGHT = RowDrawing.LABELLED_ENTRY * FONT;

  private final Pool<MessageContent> contents = new Pool<>();

  /// Returns the index of a message's content.
  ///
  /// @param isNamed whether it shows its type, as on the *Inside* stage
  int indexOf(Message message, ClusterSnapshot now, boolean isNamed) {
    var replicas = Replicas.of(now);
    if (replicas.style() == EntryStyle.DOT || (message instanceof Message.Pull && !isNamed)) {
      return NONE;
    }
    int maxCells = replicas.style() == EntryStyle.BAR ? 1 : Replicas.MAX_ROW_ENTRIES;
    var content =
        isNamed
            ? new MessageContent(
                List.of(Cell.of(MessageContent.line(message, replicas), Cell.NEUTRAL)),
                MessageContent.Form.LINES)
            : MessageContent.of(message, replicas, maxCells);
    return content.cells().isEmpty() ? NONE : contents.indexOf(content);
  }

  List<ObjectNode> json(PagePictures pictures) {
    return contents.values().stream().map(it -> json(it, pictures)).toList();
  }

  private static ObjectNode json(MessageContent content, PagePictures pictures) {
    var svg = new Markup(FONT);
    var box =
        switch (content.form()) {
          case GRID, BAR -> drawEntries(svg, content);
          case LINES -> drawLines(svg, content.cells());
        };
    return PageJson.object()
        .put("index", pictures.add(svg.elements()))
        .put("width", Math.round(box.width()))
        .put("height", Math.round(box.height()))
        .put("isLines", content.form() == MessageContent.Form.LINES);
  }

  private static Box drawEntries(Markup svg, MessageContent content) {
    var cells = content.cells();
    double widest =
        cells.stream()
            .mapToDouble(it -> Math.max(Markup.ems(it.label()), 1.15 * Markup.ems(it.figure())))
            .max()
            .orElseThrow();
    boolean isStacked = content.isBar() && cells.size() > 1;
    var box = centred(isStacked ? 1.6 * HEIGHT : cells.size() * (widest + 0.6) * FONT, HEIGHT);
    new RowDrawing(svg, FONT).drawEntries(cells, content.isBar(), box);
    return box;
  }

  /// Each line has a bold part and a plain one.
  private static Box drawLines(Markup svg, List<Cell> lines) {
    double step = 1.25 * FONT;
    double widest = 0;
    double y = (1 - lines.size()) * step / 2;
    for (var line : lines) {
      var plain = (line.figure().isEmpty() || line.label().isEmpty() ? "" : " ") + line.label();
      var markup =
          "<tspan font-weight=\"700\">%s</tspan>%s"
              .formatted(SvgSurface.escaped(line.figure()), SvgSurface.escaped(plain));
      svg.writeMarkup(markup, "line", 0, y, FONT);
      widest = Math.max(widest, Markup.ems(line.figure() + plain));
      y += step;
    }
    return centred((widest + 0.6) * FONT, lines.size() * step);
  }

  private static Box centred(double width, double height) {
    return new Box(-width / 2, -height / 2, width, height);
  }
}
