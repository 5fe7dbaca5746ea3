package hearsay.ui.graph.link;

import hearsay.base.text.Texts;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;

/// Tooltips that describe what a click on a link or a message will do.
public final class LinkTooltips {
  private static final Texts TEXTS = Texts.of(LinkTooltips.class);

  private LinkTooltips() {}

  /// The tooltip for cutting or healing a link. A Shift-click affects only `direction`.
  public static String onCut(LinkLine line, Link direction) {
    var pair = NodeNames.undirected(line.pair());
    if (line.isSevered()) {
      return TEXTS.get("click.cut", pair, direction);
    }
    if (!line.isOneWay()) {
      return TEXTS.get("click.open", pair, direction);
    }
    return line.state(direction) == LinkState.SEVERED
        ? TEXTS.get("click.one_way.cut", pair, direction)
        : TEXTS.get("click.one_way.open", pair, direction);
  }

  public static String onHeal(LinkLine line) {
    return TEXTS.get("click.heal", NodeNames.undirected(line.pair()));
  }

  /// The tooltip of a message that stands still.
  public static String onMessage() {
    return TEXTS.get("click.message");
  }

  /// The tooltip of the mark that heals the `links` between islands.
  public static String onGap(int links) {
    return TEXTS.get("click.gap", links);
  }
}
