package hearsay.journal.description;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Row;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The one place that knows what each kind of state means for a view.
record Describer(Replicas replicas) {
  Description state(ReplicaState state, @Nullable DeliveryBuffer buffer) {
    return switch (state) {
      case PnCounter counter ->
          new Description(
              NodeNames.number(counter.value()),
              buffer == null ? List.of(entries("", counter)) : rows(buffer));
      case VersionedCounter counter ->
          new Description(NodeNames.number(counter.value()), List.of(row("v" + counter.version())));
      case CustomCounterState counter ->
          new Description(NodeNames.number(counter.value()), printed(counter.text()));
      case CartState cart ->
          new Description(CartNames.items(cart.items()), rows(cart.view().basis()));
    };
  }

  private List<Row> rows(DeliveryBuffer buffer) {
    var all = replicas.broadcasts().orElseThrow();
    return Stream.concat(
            Stream.of(OperationLabel.vector(buffer.vector(), all)),
            buffer.buffered().stream().map(it -> OperationLabel.of(it, all, replicas).text()))
        .map(Describer::row)
        .toList();
  }

  private List<Row> rows(Basis basis) {
    return switch (basis) {
      case Basis.None _ -> List.of();
      case Basis.Timestamp stamp -> List.of(row(CartText.timestamp(stamp, replicas)));
      case Basis.Siblings(var siblings) ->
          siblings.stream().map(it -> entries(CartNames.items(it.items()), it.vector())).toList();
      case Basis.Dots(var dots, _) ->
          dots.stream()
              .map(
                  dot ->
                      new Row(
                          CartNames.item(dot.item()),
                          List.of(new Cell(CartText.dot(dot, replicas), dot.replica()))))
              .toList();
      case Basis.Printed(var text) -> printed(text);
    };
  }

  private Row entries(String label, PnCounter counter) {
    return new Row(
        label,
        replicas.entries(counter).stream()
            .map(
                it ->
                    new Cell(
                        it.label() + ":" + NodeNames.number(BigInteger.valueOf(it.value())),
                        it.actor()))
            .toList());
  }

  private static List<Row> printed(String text) {
    return List.of(row(CustomState.line(text)));
  }

  private static Row row(String text) {
    return new Row("", List.of(new Cell(text, null)));
  }
}
