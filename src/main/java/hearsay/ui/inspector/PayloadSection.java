package hearsay.ui.inspector;

import hearsay.base.contract.Unfinished;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.BuggyState;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.model.entry.Replicas;
import hearsay.ui.model.selection.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The section that shows a message's payload and how it changed the receiver's state.
record PayloadSection(
    JournalEvent.@Nullable FrameDelivered delivery, String receiver, Replicas replicas) {
  private static final Texts TEXTS = Texts.of(PayloadSection.class);

  /// Builds the payload section. `delivery` is empty if the message is in flight or was lost.
  static Section of(
      Message message,
      Optional<JournalEvent.FrameDelivered> delivery,
      String receiver,
      Replicas replicas) {
    var carried = new PayloadSection(delivery.orElse(null), receiver, replicas);
    return switch (message) {
      case Message.Pull(var state) -> carried.versioned(state);
      case Message.Push(var state) -> carried.versioned(state);
      case Message.Digest(var summary) -> carried.summary(summary);
      case Message.DigestAck(var summary) -> carried.summary(summary);
      case Message.Request request -> carried.entries(request.entries());
      case Message.Delta(var entries) -> carried.entries(entries);
      case Message.State(var entries) -> carried.entries(entries);
      case Message.Quorum quorum -> carried.entries(quorum.entries());
      case Message.Prune(var actors) -> carried.actors(actors);
      case Message.Graft(var actors) -> carried.actors(actors);
      case Message.CartPull _, Message.CartPush _ -> throw Unfinished.cart();
    };
  }

  private Section entries(PnCounter sent) {
    var stamped = BuggyState.of(sent);
    var entries = stamped.counter();
    var rows = new ArrayList<Row>();
    entries.forEach((actor, tally) -> rows.add(entry(actor, tally)));
    if (delivery != null) {
      // A buggy merge can drop entries that the message does not contain.
      var after = PnOperations.of(delivery.after());
      PnOperations.missing(after, PnOperations.of(delivery.before())).keySet().stream()
          .filter(actor -> entries.tally(actor).equals(Tally.ZERO))
          .forEach(actor -> rows.add(entry(actor, after.tally(actor))));
    }
    if (stamped.writtenNanos() > 0) {
      rows.add(timestampRow(stamped.writtenNanos()));
    }
    if (rows.isEmpty()) {
      rows.add(Row.text(TEXTS.get("carried.none")));
    }
    return Section.of(title("carried.learnt"), SectionColumn.VECTOR, rows);
  }

  static Row timestampRow(long nanos) {
    return Row.text(TEXTS.get("carried.written", InspectorFormat.grouped(nanos)));
  }

  private String title(String key) {
    return delivery == null ? TEXTS.get("carried") : TEXTS.get(key, receiver);
  }

  private Row entry(ActorId actor, Tally tally) {
    var isChanged = isChanged(actor);
    var cells =
        List.of(
            Cell.ofNode(replicas.label(actor), actor.name()),
            Cell.of(InspectorFormat.plus(tally.increments())),
            Cell.quiet(InspectorFormat.minus(tally.decrements())),
            Cell.quiet(effectText(actor, tally, isChanged)));
    var highlight = isChanged ? Row.Highlight.CHANGED : Row.Highlight.NONE;
    return new Row.Cells(cells, highlight, Selection.NONE);
  }

  private boolean isChanged(ActorId actor) {
    return delivery != null
        && delivery.before() instanceof PnCounter before
        && delivery.after() instanceof PnCounter after
        && !before.tally(actor).equals(after.tally(actor));
  }

  private String effectText(ActorId actor, Tally sent, boolean isChanged) {
    if (delivery == null || !(delivery.before() instanceof PnCounter before)) {
      return "";
    }
    var had = before.tally(actor);
    if (!isChanged) {
      return TEXTS.get(had.covers(sent) ? "carried.entry.known" : "carried.entry.refused");
    }
    var dropped = PnOperations.minus(had, PnOperations.of(delivery.after()).tally(actor));
    if (!dropped.equals(Tally.ZERO)) {
      return TEXTS.get("carried.entry.dropped", NodeNames.signed(dropped));
    }
    return had.equals(Tally.ZERO)
        ? TEXTS.get("carried.entry.new")
        : TEXTS.get("carried.entry.had", InspectorFormat.tally(had));
  }

  private Section versioned(VersionedCounter state) {
    var rows = new ArrayList<Row>();
    rows.add(Row.labelled(TEXTS.get("carried.version"), InspectorFormat.number(state.version())));
    rows.add(Row.labelled(TEXTS.get("carried.counter"), InspectorFormat.number(state.value())));
    if (delivery != null) {
      rows.add(Row.labelled(TEXTS.get("carried.had", receiver), delivery.before().toString()));
      var isAdopted = !delivery.after().equals(delivery.before());
      rows.add(
          Row.labelled(
              TEXTS.get("carried.so"),
              TEXTS.get(isAdopted ? "carried.so.adopted" : "carried.so.kept")));
    }
    return Section.of(title("carried.did"), SectionColumn.FACTS, rows);
  }

  private Section summary(StateDigest summary) {
    var rows = new ArrayList<Row>();
    rows.add(
        Row.labelled(TEXTS.get("carried.actor"), InspectorFormat.actor(summary.actor(), replicas)));
    rows.add(Row.labelled(TEXTS.get("carried.value"), InspectorFormat.number(summary.value())));
    rows.add(Row.labelled(TEXTS.get("carried.version"), InspectorFormat.number(summary.version())));
    if (delivery != null) {
      var isEqual = delivery.before().hash().equals(summary.hash());
      rows.add(Row.labelled(receiver, TEXTS.get(isEqual ? "carried.same" : "carried.other")));
    }
    return Section.of(TEXTS.get("carried"), SectionColumn.FACTS, rows);
  }

  private Section actors(List<ActorId> actors) {
    var rows =
        actors.stream()
            .map(actor -> InspectorFormat.actor(actor, replicas))
            .map(Cell::of)
            .map(Row::cells)
            .toList();
    return Section.of(TEXTS.get("carried"), SectionColumn.FULL_WIDTH, rows);
  }
}
