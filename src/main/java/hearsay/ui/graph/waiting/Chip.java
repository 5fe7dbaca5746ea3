package hearsay.ui.graph.waiting;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A waiting message as it stands in the graph.
///
/// @param label what follows the name in place of the content; empty except on *Inside*
/// @param colour the index of its author's colour; negative if it has none
/// @param shown the part of `content` for which there is room
/// @param link the visible part of the link, from sender to receiver
/// @param em the font size, in pixels
/// @param behind the later messages that share this one's place, because the link is full
record Chip(
    InFlightMessage message,
    ProcessNames names,
    String label,
    int colour,
    MessageContent content,
    MessageContent shown,
    Route link,
    double em,
    Point center,
    List<Chip> behind) {
  private static final Texts TEXTS = Texts.of(Chip.class);

  /// What stands between a message's name and its type.
  static final String SEPARATOR = "·";

  /// Identifies a message even after its run has been played again on another cluster.
  record Id(String name, Link link, int copy) {
    static Id of(InFlightMessage message) {
      return new Id(String.valueOf(message.name()), message.link(), message.frame().copy());
    }

    boolean involves(String node) {
      return link.from().equals(node) || link.to().equals(node);
    }
  }

  Id id() {
    return Id.of(message);
  }

  /// Returns the amount of the message's operation, such as "+12"; empty unless it has exactly one.
  static String amountOf(Message message) {
    var operations = message.operations();
    return operations.size() == 1 ? NodeNames.signed(operations.getFirst().tally()) : "";
  }

  static String title(String name, String amount) {
    return amount.isEmpty() ? name : name + " " + amount;
  }

  /// The name and its label, or an operation's amount if there is no room for the content.
  String title() {
    var isCompact = shown.cells().isEmpty() && !content.cells().isEmpty();
    return title(id().name(), isCompact && label.isEmpty() ? amountOf(message.message()) : label);
  }

  /// The number of messages behind this one. It has a word, because "+1" would be an amount.
  String count() {
    return TEXTS.get("more", behind.size());
  }

  Chip showing(MessageContent part, double fontSize) {
    return new Chip(message, names, label, colour, content, part, link, fontSize, center, behind);
  }

  /// Returns this chip with another one behind it.
  Chip before(Chip later) {
    var all = Stream.concat(behind.stream(), Stream.of(later)).toList();
    return new Chip(message, names, label, colour, content, shown, link, em, center, all);
  }

  Box box() {
    var size = ChipPainter.size(title(), shown, em);
    return Box.around(center, size.width(), size.height());
  }

  /// The bounds with the arrowhead and a margin.
  Box footprint() {
    return ChipPainter.footprint(box(), center, link, em);
  }

  /// The footprint, and the count of the messages behind if there are any.
  List<Box> covered() {
    return behind.isEmpty()
        ? List.of(footprint())
        : List.of(footprint(), ChipPainter.countBounds(this));
  }

  private String contentText() {
    return content.cells().stream()
        .map(cell ->
            content.form() == MessageContent.Form.LINES
                ? cell.figure() + " " + cell.label()
                : cell.label() + " " + cell.figure())
        .map(String::strip)
        .collect(Collectors.joining(", "));
  }

  /// Returns the name and the content, if there is no room to show that; otherwise an empty string.
  String omitted() {
    return shown.cells().isEmpty() && content.cells().size() > (label.isEmpty() ? 0 : 1)
        ? id().name() + ": " + contentText()
        : "";
  }

  String description() {
    var text =
        names.in(
            TEXTS.get(
                "described",
                title(id().name(), label),
                message.link().from(),
                message.link().to()));
    return content.cells().isEmpty() ? text : text + ": " + contentText();
  }
}
