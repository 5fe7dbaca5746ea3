package hearsay.ui.spacetime.layout;

import hearsay.journal.causality.Causality;
import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.NodeMark;
import hearsay.journal.spread.Rumour;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.spacetime.layout.DiagramFrame.Emphasis;

/// The rules that map the current highlight to an [Emphasis] for each diagram element.
record DiagramHighlight(SelectionState.Highlight highlight) {
  boolean isOn() {
    return !(highlight instanceof SelectionState.Highlight.None);
  }

  Emphasis of(Arrow arrow) {
    return switch (highlight) {
      case SelectionState.Highlight.None _ -> Emphasis.PLAIN;
      case SelectionState.Highlight.Cone(var causality) -> of(arrow, causality);
      case SelectionState.Highlight.Trace(var rumour) ->
          hop(arrow, rumour) > 0 ? Emphasis.TRACED : Emphasis.FADED;
    };
  }

  private static Emphasis of(Arrow arrow, Causality causality) {
    if (arrow.outcome().isDelivered()
        && isBefore(causality.relation(arrow.link().to(), arrow.endPosition()))) {
      return Emphasis.PAST;
    }
    return isAfter(causality.relation(arrow.link().from(), arrow.sentPosition()))
        ? Emphasis.FUTURE
        : Emphasis.FADED;
  }

  private static boolean isBefore(Causality.Relation relation) {
    return relation == Causality.Relation.PAST || relation == Causality.Relation.PICKED;
  }

  private static boolean isAfter(Causality.Relation relation) {
    return relation == Causality.Relation.FUTURE || relation == Causality.Relation.PICKED;
  }

  Emphasis of(NodeMark mark) {
    return of(mark.node(), mark.position());
  }

  Emphasis of(String node, long position) {
    return switch (highlight) {
      case SelectionState.Highlight.None _ -> Emphasis.PLAIN;
      case SelectionState.Highlight.Cone(var causality) ->
          switch (causality.relation(node, position)) {
            case PICKED -> Emphasis.TRACED;
            case PAST -> Emphasis.PAST;
            case FUTURE -> Emphasis.FUTURE;
            case CONCURRENT, NONE -> Emphasis.FADED;
          };
      case SelectionState.Highlight.Trace(var rumour) ->
          rumour.position() == position ? Emphasis.TRACED : Emphasis.FADED;
    };
  }

  /// Returns the journal position of the node's last event in the causal past of the chosen event,
  /// or -1 if there is none.
  long pastUpTo(String node) {
    return highlight instanceof SelectionState.Highlight.Cone(var causality)
        ? causality.pastUpTo().getOrDefault(node, -1L)
        : -1;
  }

  /// Returns the journal position at which the node enters the chosen event's causal future or
  /// receives the traced operation, or `Long.MAX_VALUE` if neither happens.
  long futureFrom(String node) {
    return switch (highlight) {
      case SelectionState.Highlight.None _ -> Long.MAX_VALUE;
      case SelectionState.Highlight.Cone(var causality) ->
          causality.futureFrom().getOrDefault(node, Long.MAX_VALUE);
      case SelectionState.Highlight.Trace(var rumour) -> {
        var receipt = rumour.receipts().get(node);
        yield receipt == null ? Long.MAX_VALUE : receipt.position();
      }
    };
  }

  /// Returns the emphasis of a node's line to the right of the position given by [#futureFrom].
  Emphasis after() {
    return highlight instanceof SelectionState.Highlight.Trace ? Emphasis.TRACED : Emphasis.FUTURE;
  }

  /// Returns the hop count if this message was the first to deliver the traced operation to the
  /// receiving node. Otherwise, returns 0.
  int hop(Arrow arrow) {
    return highlight instanceof SelectionState.Highlight.Trace(var rumour) ? hop(arrow, rumour) : 0;
  }

  private static int hop(Arrow arrow, Rumour rumour) {
    var receipt = rumour.receipts().get(arrow.link().to());
    return receipt != null
            && arrow.key().equals(receipt.frame())
            && arrow.endPosition() == receipt.position()
        ? receipt.hop()
        : 0;
  }
}
