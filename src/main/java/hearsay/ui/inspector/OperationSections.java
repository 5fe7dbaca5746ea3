package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.protocol.Message;
import hearsay.journal.description.OperationLabel;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The sections about the operation-based counter, whose nodes deliver operations and never merge.
record OperationSections(Broadcasts all, Replicas replicas) {
  private static final Texts TEXTS = Texts.of(OperationSections.class);

  /// The most operations that a section lists. Finding what one needs reads all operations.
  private static final int MAX_LISTED = 20;

  /// Returns nothing for a state-based rule.
  static Optional<OperationSections> of(ClusterSnapshot snapshot) {
    return snapshot.broadcasts().map(all -> new OperationSections(all, Replicas.of(snapshot)));
  }

  /// Lists a node's vector and its buffer, with the operations that each buffered one needs.
  Section node(NodeSnapshot node) {
    var buffer = all.buffer(node);
    var rows = new ArrayList<>(vectorRows(buffer.vector()));
    var buffered = buffer.buffered();
    buffered.stream()
        .limit(MAX_LISTED)
        .forEach(it -> rows.add(row(it, TEXTS.get("buffer.needs", names(all.awaited(node, it))))));
    addOmitted(rows, buffered.size());
    if (buffered.isEmpty()) {
      rows.add(
          Row.text(
              TEXTS.get(all.order() == DeliveryOrder.ARRIVAL ? "buffer.none" : "buffer.empty")));
    }
    if (!all.repeated(node).isEmpty()) {
      rows.add(Row.labelled(TEXTS.get("buffer.repeated"), names(all.repeated(node))));
    }
    return Section.of(TEXTS.get("buffer"), SectionColumn.FACTS, rows);
  }

  /// Lists a message's operations, or else what its arrival did with them and with the buffer.
  Section message(Message.OfOperations message, List<Handling> handlings, String title) {
    var rows = new ArrayList<Row>();
    if (message instanceof Message.VectorDigest(var vector)) {
      rows.addAll(vectorRows(vector));
    } else if (handlings.isEmpty()) {
      message.operations().stream()
          .limit(MAX_LISTED)
          .forEach(it -> rows.add(row(it, TEXTS.get("buffer.by", replicas.label(it.author())))));
    }
    handlings.stream()
        .limit(MAX_LISTED)
        .forEach(it -> rows.add(row(it.operation(), EventFields.constantName(it.outcome()))));
    addOmitted(rows, Math.max(handlings.size(), message.operations().size()));
    if (rows.isEmpty()) {
      rows.add(Row.text(TEXTS.get("buffer.nothing")));
    }
    return Section.of(title, SectionColumn.FACTS, rows);
  }

  /// Compares two nodes by the operations that only one of them has delivered.
  Section comparison(String title, NodeSnapshot one, NodeSnapshot other) {
    return Section.of(title, ahead(one, other), ahead(other, one));
  }

  private Row ahead(NodeSnapshot node, NodeSnapshot other) {
    var only = all.delivered(node).stream().filter(it -> !all.hasDelivered(other, it)).toList();
    var vector = all.text(all.buffer(node).vector());
    return Row.labelled(
        node.name(),
        only.isEmpty() ? vector : TEXTS.get("buffer.only", vector, names(only), other.name()));
  }

  OperationLabel label(StampedOperation operation) {
    return OperationLabel.of(operation, all, replicas);
  }

  private List<Row> vectorRows(PnCounter vector) {
    var columns = String.join(", ", all.columns().stream().map(replicas::label).toList());
    return List.of(
        Row.labelled(TEXTS.get("buffer.vector"), all.text(vector)),
        Row.labelled(TEXTS.get("buffer.columns"), "(" + columns + ")"));
  }

  private Row row(StampedOperation operation, String note) {
    var label = label(operation);
    return Row.cells(
        Cell.ofNode(label.title(), label.colour()), Cell.of(label.vector() + " · " + note));
  }

  private String names(List<StampedOperation> operations) {
    return NodeNames.joinTruncated(operations.stream().map(it -> label(it).name()).toList());
  }

  private static void addOmitted(List<Row> rows, int count) {
    if (count > MAX_LISTED) {
      rows.add(Row.text(TEXTS.get("buffer.more", count - MAX_LISTED)));
    }
  }
}
