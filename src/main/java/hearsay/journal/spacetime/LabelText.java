package hearsay.journal.spacetime;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.journal.causality.Timestamp;
import hearsay.journal.description.Description;
import hearsay.journal.event.CartNames;
import hearsay.journal.snapshot.UpdateCounts;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/// The text of the labels of one kind, for the events that a filter shows.
public record LabelText(DiagramIndex index, FrameFilter filter, EventLabels kind) {
  private static final Texts TEXTS = Texts.of(LabelText.class);
  private static final String UNKNOWN = "?";

  /// Returns the lines of an event's label; none if it has no label.
  public List<String> of(DiagramEvent event) {
    if (!event.hasLabel(kind)) {
      return List.of();
    }
    return switch (kind) {
      case NONE -> List.of();
      case STATE ->
          List.of(NodeMark.shortened(description(event).map(Description::value).orElse(UNKNOWN)));
      case LAMPORT -> time(event).map(it -> Long.toString(it.lamport())).stream().toList();
      case VECTOR, BOXES ->
          time(event).map(it -> it.vectorText(index.lifetimes().nodes())).stream().toList();
      case VERSION ->
          List.of(state(event).flatMap(EventState::version).map(this::text).orElse(UNKNOWN));
      case DETAIL -> state(event).map(it -> it.detail(index.lifetimes().nodes())).orElse(List.of());
    };
  }

  /// Returns the text beside an arrow: [#name] and then [#carried]. It may be empty.
  public String of(Arrow arrow) {
    return (name(arrow) + " " + carried(arrow)).strip();
  }

  /// Returns what a question says of a message. Its amount is left out where the labels only count.
  public String name(Arrow arrow) {
    return arrow.label(!kind.isClock() && kind != EventLabels.VERSION);
  }

  /// Returns a marker's text. An update also has its timestamp if that may decide the labels.
  public String of(NodeMark mark) {
    var decides = index.usesClocks() && (kind == EventLabels.STATE || kind == EventLabels.DETAIL);
    return decides && mark.kind() == NodeMark.Kind.OPERATION && mark.operation() != null
        ? TEXTS.get("mark.stamped", mark.text(), CartNames.time(mark.clockMillis()))
        : mark.text();
  }

  /// Returns the vector that a message carries if the labels are versions, or the entries of a
  /// manual message if they are details. Otherwise it returns an empty string.
  public String carried(Arrow arrow) {
    if (kind == EventLabels.DETAIL && arrow.isManual()) {
      return index.states().entries(arrow, index.lifetimes().nodes()).orElse("");
    }
    return kind == EventLabels.VERSION
        ? index.states().version(arrow).map(this::text).orElse("")
        : "";
  }

  /// Whether the labels have one place for each node.
  public boolean hasVectors() {
    return kind == EventLabels.VECTOR
        || kind == EventLabels.VERSION
        || (kind == EventLabels.DETAIL && index.isPnCounter());
  }

  /// Warns that the labels look like the vectors on the cards but differ; empty if they do not.
  public String caveat() {
    return kind == EventLabels.VECTOR && index.hasOperations() ? TEXTS.get("caveat") : "";
  }

  /// Explains the [#caveat], if there is one.
  public String caveatReason() {
    return caveat().isEmpty() ? "" : TEXTS.get("caveat.reason");
  }

  /// Returns the length of a row of details that may or may not occur, such as a sibling or a
  /// buffered operation. A box that always has room for it does not tell which.
  public int spareCharacters() {
    return index.hasOperations() ? 17 + 3 * index.lifetimes().size() : 14;
  }

  /// Returns the label of a cart with every item that these events add; none if labels are not
  /// carts. A box that has room for it does not tell whether an item gets lost.
  public List<String> fullCart(List<DiagramEvent> events) {
    var items = EnumSet.noneOf(Item.class);
    for (var event : events) {
      var mark = event.mark();
      if (mark != null && mark.operation() instanceof Operation.Add(var item)) {
        items.add(item);
      }
    }
    return kind != EventLabels.STATE || items.isEmpty()
        ? List.of()
        : List.of(CartNames.items(items));
  }

  private String text(UpdateCounts version) {
    return Timestamp.text(version.vector(index.lifetimes().nodes()));
  }

  private Optional<EventState> state(DiagramEvent event) {
    return index.states().after(event);
  }

  private Optional<Description> description(DiagramEvent event) {
    return state(event).map(EventState::description);
  }

  private Optional<Timestamp> time(DiagramEvent event) {
    return index.clocks(filter).flatMap(it -> it.of(event.key())).map(DiagramClocks.Stamped::time);
  }
}
