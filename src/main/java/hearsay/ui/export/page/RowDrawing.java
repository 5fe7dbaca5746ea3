package hearsay.ui.export.page;

import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Mark;
import hearsay.journal.description.Description.Row;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardContent;
import hearsay.ui.graph.model.StateExcerpt;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Draws the rows of a page's cards: entries, a printed state, or a cart's notes.
record RowDrawing(Markup svg, double em) {
  /// The least heights of a line of text, and of an entry with its label, in font sizes.
  static final double LINE = 1.2;

  static final double LABELLED_ENTRY = 2.25;

  /// The room for a printed state, in characters.
  private static final StateExcerpt.Room EXCERPT = new StateExcerpt.Room(25, 2, _ -> 1);

  static boolean hasState(CardContent content) {
    return content.has(Kind.PRINTED) || content.has(Kind.VERSION) || !entries(content).isEmpty();
  }

  private static List<Cell> entries(CardContent content) {
    return content.rows(Kind.ENTRIES, Kind.BAR).stream()
        .flatMap(row -> row.cells().stream())
        .toList();
  }

  void drawState(CardContent content, Box box, CardSlots slots) {
    slots.put(null, box);
    if (content.has(Kind.PRINTED)) {
      var text = content.rows(Kind.PRINTED).getFirst().content();
      drawPrinted(
          content.letter(), StateExcerpt.of(text, content.differsAt(), EXCERPT).lines(), box);
    } else if (content.has(Kind.VERSION)) {
      drawVersion(content.rows(Kind.VERSION).getFirst().brief(), box, slots);
    } else {
      drawEntries(entries(content), content.has(Kind.BAR), box, slots);
    }
  }

  /// A version is drawn as an entry, so that its changes are outlined.
  private void drawVersion(String version, Box box, CardSlots slots) {
    double size = svg.size(version, 0.72 * box.height(), 0.9 * box.width());
    var middle = box.center();
    var chip =
        Box.around(middle, Math.min(box.width(), size * (Markup.ems(version) + 1)), box.height());
    slots.put(null, chip);
    svg.group(
        "entry",
        Cell.NEUTRAL,
        entry -> {
          entry.rectangle("", chip, 4);
          entry.write(version, "amount", middle.x(), middle.y(), size, box.width());
        });
  }

  /// Fills a box with cells or a stacked bar. A cell without room has no label, or only its colour.
  private void drawEntries(List<Cell> whole, boolean isBar, Box box, CardSlots slots) {
    double share = box.width() / whole.size();
    var cells =
        isBar || whole.stream().allMatch(it -> svg.fits(it.label(), 0.9 * share))
            ? whole
            : whole.stream().map(it -> it.labelled(svg.names().in(it.label()))).toList();
    boolean isStacked = isBar && cells.size() > 1;
    double plus = Math.max(svg.smallest(), 0.3 * box.height());
    // The entries add up to the value. The signs are left out if they would crowd the cells.
    boolean hasPlus =
        !isBar
            && cells.stream()
                .allMatch(it ->
                    svg.fits(it.label(), share - 2 * plus)
                        && svg.fits(it.figure(), share - 2 * plus));
    double gap = isStacked ? 0.5 : hasPlus ? plus : Math.min(3, 0.08 * share);
    double total = Math.max(1, cells.stream().mapToDouble(Cell::updates).sum());
    double inset = isStacked ? 0.2 * box.height() : 0;
    double x = box.x();
    for (var cell : cells) {
      double step = (box.width() + gap) * (isStacked ? cell.updates() / total : 1.0 / cells.size());
      var place = new Box(x, box.y() + inset, Math.max(0.5, step - gap), box.height() - 2 * inset);
      var replica = cell.replica();
      if (replica != null) {
        slots.put(replica, place);
      }
      if (hasPlus && x > box.x()) {
        svg.writeMarkup("+", "label", x - gap / 2, box.y() + 0.7 * box.height(), plus);
      }
      svg.group(
          style(cell),
          cell.colour(),
          entry -> {
            entry.rectangle("", place, isStacked ? 0 : 4);
            if (isStacked) {
              entry.add("<title>%s</title>".formatted(SvgSurface.escaped(cell.text())));
            } else {
              writeEntry(entry, cell, place);
            }
          });
      x += step;
    }
  }

  private static void writeEntry(Markup entry, Cell cell, Box box) {
    double x = box.center().x();
    double height = box.height();
    boolean hasLabel = !cell.label().isEmpty() && height >= LABELLED_ENTRY * entry.smallest();
    if (hasLabel) {
      entry.writeWhole(cell.label(), "", x, box.y() + 0.26 * height, 0.45 * height, box.width());
    }
    // A shortened number would be a wrong number.
    if (entry.fits(cell.figure(), box.width() + 2)) {
      double y = box.y() + (hasLabel ? 0.72 : 0.5) * height;
      entry.write(cell.figure(), "amount", x, y, 0.52 * height, box.width() + 2);
    }
  }

  private static String style(Cell cell) {
    var mark = Stream.of(Mark.UNCONFIRMED, Mark.MISSING, Mark.UNUSED).filter(cell::is).findFirst();
    return (cell.updates() > 0 ? "entry " : "entry empty ")
        + mark.map(it -> it.name().toLowerCase(Locale.ROOT)).orElse("");
  }

  /// Draws as many lines as fit, after the letter that nodes with equal states share.
  private void drawPrinted(String letter, List<String> lines, Box box) {
    double step = LINE * Math.max(svg.smallest(), 0.9 * em);
    var shown = box.height() < 1.8 * step ? List.of(String.join(" ", lines)) : lines;
    double indent = letter.isEmpty() ? 0 : 1.2 * em;
    double room = box.width() - indent;
    svg.write(letter, "letter", box.x(), box.center().y(), 1.1 * em, 1.2 * em);
    for (int line = 0; line < shown.size(); line++) {
      double y = box.center().y() + (line - (shown.size() - 1) / 2.0) * step;
      svg.write(shown.get(line), "printed", box.right() - room / 2, y, 0.9 * em, room);
    }
  }

  /// Draws lines of text, each of which may end in a version vector.
  void drawNotes(List<Row> notes, Box box) {
    double step = Math.min(1.7 * em, box.height() / Math.max(1, notes.size()));
    double y = box.y();
    for (var whole : notes) {
      boolean fits =
          svg.smallest() * (ems(whole.cells()) + Markup.ems(whole.label())) <= box.width();
      var note = fits ? whole : whole.map(svg.names()::in);
      var cells = note.cells();
      double wanted = ems(cells);
      double share = wanted / Math.max(1, wanted + Markup.ems(note.label()));
      double room = Math.min((wanted + 0.4 * cells.size()) * em, share * box.width());
      var style = note.kind() == Kind.WARNING ? "note warning" : "note";
      svg.write(note.label(), style, box.x(), y + step / 2, 0.95 * em, box.width() - room);
      drawVector(cells, new Box(box.right() - room, y + 0.05 * step, room, 0.9 * step));
      y += step;
    }
  }

  private static double ems(List<Cell> vector) {
    return vector.size() * vector.stream().mapToDouble(it -> Markup.ems(it.text())).max().orElse(0);
  }

  /// A version vector has a cell for each replica, with its name and number on one line.
  private void drawVector(List<Cell> cells, Box box) {
    double step = box.width() / Math.max(1, cells.size());
    double x = box.x();
    for (var cell : cells) {
      var place = new Box(x + 1, box.y(), step - 2, box.height());
      var middle = place.center();
      svg.group(
          style(cell),
          cell.colour(),
          entry -> {
            entry.rectangle("", place, 4);
            entry.writeWhole(cell.text(), "", middle.x(), middle.y(), 0.85 * em, step);
          });
      x += step;
    }
  }
}
