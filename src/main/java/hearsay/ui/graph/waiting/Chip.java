package hearsay.ui.graph.waiting;

import hearsay.base.text.Texts;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Segment;
import java.util.stream.Collectors;

/// A waiting message as it stands in the graph.
///
/// @param shown the part of `content` for which there is room
/// @param link the visible part of the link, from sender to receiver
/// @param em the font size, in pixels
record Chip(
    InFlightMessage message,
    MessageContent content,
    MessageContent shown,
    Segment link,
    double em,
    Box box) {
  private static final Texts TEXTS = Texts.of(Chip.class);

  /// Identifies a message even after its run has been played again on another cluster.
  record Id(String name, Link link, int copy) {
    static Id of(InFlightMessage message) {
      return new Id(String.valueOf(message.name()), message.link(), message.frame().copy());
    }

    String title() {
      return name + " → " + link.to();
    }
  }

  Id id() {
    return Id.of(message);
  }

  String contentText() {
    return content.cells().stream()
        .map(
            cell ->
                content.form() == MessageContent.Form.LINES
                    ? cell.figure() + " " + cell.label()
                    : cell.label() + " " + cell.figure())
        .map(String::strip)
        .collect(Collectors.joining(", "));
  }

  /// Whether the chip leaves out some of what the message carries.
  boolean isAbridged() {
    return !shown.equals(content) || shown.isBar();
  }

  String description() {
    var text = TEXTS.get("described", id().name(), message.link().from(), message.link().to());
    return content.cells().isEmpty() ? text : text + ": " + contentText();
  }
}
