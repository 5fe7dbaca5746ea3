package hearsay.ui.graph.discovery;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.ui.draw.FittedLine;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.inside.Panel;
import hearsay.ui.graph.style.AddressText;
import java.util.List;
import java.util.stream.Collectors;

/// Draws the discovery server with a column for each entry of its list.
record ServerPanel(ServerModel server, List<Entry> entries, ShortNames names) implements Panel {
  private static final Texts TEXTS = Texts.of(ServerPanel.class);

  /// The most entries that are drawn. The newest nodes are last, so the first ones give way.
  private static final int MAX_DRAWN = 7;

  private static final int MAX_DRAWN_IN_LINE = 5;

  // The least size of the panel, in em.
  private static final double WIDTH = 17;
  private static final double HEIGHT = 6.2;
  private static final double PADDING = 0.6;
  private static final double LOW_PADDING = 0.3;
  private static final double MAX_COLUMN = 13;

  /// From this width on, an entry has its port beside its name, and a larger age.
  private static final double WIDE_COLUMN = 6.5;

  /// The least width in which the heading also says what the ages are.
  private static final double MIN_HEADING = 15;

  private static final double BUTTON_WIDTH = 3.9;
  private static final double BUTTON_HEIGHT = 1.3;

  ServerPanel {
    entries = List.copyOf(entries);
  }

  /// A node on the list.
  ///
  /// @param ageSeconds the time since its last heartbeat, or [#UNKNOWN]
  record Entry(String name, int colour, String port, int ageSeconds, int lifetimeSeconds) {
    static final int UNKNOWN = -1;

    boolean isExpired() {
      return ageSeconds >= lifetimeSeconds;
    }

    /// Whether a heartbeat has been missed. A node sends three in each lifetime.
    boolean isLate() {
      return 2 * ageSeconds >= lifetimeSeconds;
    }

    String age() {
      return ageSeconds == UNKNOWN
          ? TEXTS.get("server.listed")
          : isExpired() ? TEXTS.get("server.expired") : TEXTS.get("server.age", ageSeconds);
    }
  }

  @Override
  public String text() {
    return entries.stream()
        .map(it -> " " + it.name() + ": " + it.age() + ".")
        .collect(Collectors.joining("", server.accessibleText(), ""));
  }

  /// Returns the place that a panel leaves free for the button that stops the server.
  static Box button(Box panel) {
    double em = em(panel);
    double x = panel.right() - (PADDING + BUTTON_WIDTH) * em;
    return new Box(x, panel.y() + 0.45 * em, BUTTON_WIDTH * em, BUTTON_HEIGHT * em).snapped();
  }

  private static double em(Box panel) {
    return Math.min(panel.width() / WIDTH, panel.height() / HEIGHT);
  }

  @Override
  public void paint(Surface surface, Box box, Palette palette, double smallest) {
    double em = em(box);
    var drawing =
        new Drawing(surface, palette, names, Math.max(em, smallest), smallest, em < smallest);
    surface.named(this::text, () -> drawing.paint(this, box));
  }

  /// @param isLow whether the entries have a single line
  private record Drawing(
      Surface surface,
      Palette palette,
      ShortNames names,
      double em,
      double smallest,
      boolean isLow) {
    void paint(ServerPanel panel, Box box) {
      var server = panel.server();
      boolean isUp = server.isAnswering();
      box.draw(surface, 0.45 * em, 0, isUp ? palette.surface() : palette.background());
      box.draw(surface, 0.45 * em, 1, isUp ? palette.line() : palette.cut());
      var inner = box.grown(-(isLow ? LOW_PADDING : PADDING) * em);
      var body = new Box(inner.x(), inner.y() + 1.5 * em, inner.width(), inner.height() - 1.5 * em);
      heading(
          server, panel.entries().stream().anyMatch(it -> it.ageSeconds() != Entry.UNKNOWN), inner);
      if (!isUp) {
        var why = server.isStopped() ? server.state().text() : server.registeredText();
        middle(why, body, isLow ? 1.2 : 1.6, palette.cutText());
      } else if (panel.entries().isEmpty()) {
        middle(server.registeredText(), body, 1.2, palette.muted());
      } else {
        entries(panel.entries(), body);
      }
    }

    private void heading(ServerModel server, boolean hasAges, Box inner) {
      double y = inner.y() + 0.85 * em;
      var title = TEXTS.get("server") + " " + AddressText.withoutLoopback(server.address());
      // Only a phone's panel has a least font size, and it has no button.
      double width = inner.width() - (smallest == 0 ? (BUTTON_WIDTH + 0.4) * em : 0);
      boolean hasUnit = hasAges && (isLow || width >= MIN_HEADING * em);
      var unit = hasUnit ? TEXTS.get("server.heartbeat") : "";
      var name = FittedLine.of(title, em, (hasUnit ? 0.66 : 1) * width, smallest);
      name.draw(surface, inner.x(), y, Anchor.START, true, palette.ink());
      FittedLine.of(unit, 0.8 * em, width - name.width() - 0.6 * em, smallest)
          .draw(surface, inner.x() + width, y, Anchor.END, false, palette.muted());
    }

    private void entries(List<Entry> entries, Box body) {
      int columns = Math.min(entries.size(), isLow ? MAX_DRAWN_IN_LINE : MAX_DRAWN);
      int hidden = entries.size() > columns ? entries.size() - columns + 1 : 0;
      double width = Math.min(body.width() / columns, MAX_COLUMN * em);
      for (int i = 0; i < columns; i++) {
        var column = new Box(body.x() + i * width, body.y(), width - 0.35 * em, body.height());
        if (i == 0 && hidden > 0) {
          middle("+" + hidden, column, 1, palette.muted());
        } else {
          entry(entries.get(entries.size() - columns + i), column);
        }
      }
    }

    /// Draws the name, the port, the age, and a bar of the time left. A line has the name and the
    /// age.
    private void entry(Entry entry, Box column) {
      double named = FittedLine.of(entry.name(), names, em, column.width() - em, smallest).width();
      var chip =
          new Box(column.x(), column.y(), isLow ? named + 0.5 * em : column.width(), 1.2 * em);
      chip.draw(
          surface, 0.25 * em, 0, entry.isExpired() ? palette.link() : palette.node(entry.colour()));
      boolean isWide = !isLow && column.width() >= WIDE_COLUMN * em;
      var name = isWide ? (entry.name() + " " + entry.port()).strip() : entry.name();
      middle(name, chip, 0.95, palette.onNode());
      int ink = entry.isLate() ? palette.cutText() : palette.ink();
      if (isLow) {
        double x = chip.right() + 0.25 * em;
        FittedLine.of(entry.age(), em, column.right() - x, smallest)
            .draw(surface, x, chip.center().y() + 0.36 * em, Anchor.START, entry.isLate(), ink);
        return;
      }
      var port = below(chip, isWide ? 0 : 0.95);
      if (!isWide) {
        middle(entry.port(), port, 0.75, palette.muted());
      }
      var age = below(port, isWide ? 2 : 1.05);
      middle(entry.age(), age, isWide ? 1.5 : 0.85, ink);
      if (entry.ageSeconds() != Entry.UNKNOWN) {
        var bar = below(age, 0.25);
        double left = 1 - (double) entry.ageSeconds() / entry.lifetimeSeconds();
        bar.draw(surface, 0.1 * em, 0, palette.line());
        if (left > 0) {
          var rest = new Box(bar.x(), bar.y(), left * bar.width(), bar.height());
          rest.draw(surface, 0.1 * em, 0, entry.isLate() ? palette.cut() : palette.good());
        }
      }
    }

    private Box below(Box above, double ems) {
      return new Box(above.x(), above.bottom(), above.width(), ems * em);
    }

    private void middle(String text, Box box, double ems, int argb) {
      var line = FittedLine.of(text, names, ems * em, box.width(), smallest);
      var at = box.center();
      line.draw(surface, at.x(), at.y() + 0.36 * line.size(), Anchor.MIDDLE, true, argb);
    }
  }
}
