package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.BuggyState;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The section that shows a message's payload and how it changed the receiver's state.
record PayloadSection(
    JournalEvent.@Nullable FrameDelivered delivery, String receiver, Replicas replicas) {
  private static final Texts TEXTS = Texts.of(PayloadSection.class);

  /// Builds the sections about a payload. `delivery` is empty if the message is in flight or was
  /// lost.
  static List<Section> of(
      ClusterSnapshot snapshot,
      Message message,
      Optional<JournalEvent.FrameDelivered> delivery,
      String receiver) {
    var carried = new PayloadSection(delivery.orElse(null), receiver, Replicas.of(snapshot));
    return switch (message) {
      case Message.Pull(var state) -> List.of(carried.versioned(state));
      case Message.Push(var state) -> List.of(carried.versioned(state));
      case Message.Digest(var summary) -> List.of(carried.summary(summary));
      case Message.DigestAck(var summary) -> List.of(carried.summary(summary));
      case Message.Request request -> List.of(carried.entries(request.entries()));
      case Message.Delta(var entries) -> List.of(carried.entries(entries));
      case Message.State(var entries) -> List.of(carried.entries(entries));
      case Message.Quorum quorum -> List.of(carried.entries(quorum.entries()));
      case Message.Query(var known) -> List.of(carried.stated(known));
      case Message.Feedback _ -> List.of();
      case Message.Prune(var actors) -> List.of(carried.actors(actors));
      case Message.Graft(var actors) -> List.of(carried.actors(actors));
      case Message.OfOperations its -> {
        var handlings = delivery.map(JournalEvent.FrameDelivered::handlings).orElse(List.of());
        yield OperationSections.of(snapshot)
            .map(it -> it.message(its, handlings, carried.title("carried.did")))
            .stream()
            .toList();
      }
      case Message.Whole whole -> StateSections.of(snapshot).message(whole.state(), delivery);
    };
  }

  private Section entries(PnCounter sent) {
    var stamped = BuggyState.of(sent);
    var entries = stamped.counter();
    var rows = new ArrayList<Row>();
    entries.forEach((actor, tally) -> rows.add(entry(actor, tally)));
    if (delivery != null) {
      // A buggy merge can drop entries that the message does not contain.
      var after = delivery.after().history();
      PnOperations.missing(after, delivery.before().history()).keySet().stream()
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

  /// Lists entries that the receiver only compares with its own.
  private Section stated(PnCounter known) {
    var rows = new PayloadSection(null, receiver, replicas).entries(known).rows();
    return Section.of(TEXTS.get("carried.stated"), SectionColumn.VECTOR, rows);
  }

  static Row timestampRow(long nanos) {
    return Row.text(TEXTS.get("carried.written", InspectorFormat.grouped(nanos)));
  }

  private String title(String key) {
    return delivery == null ? TEXTS.get("carried") : TEXTS.get(key, receiver);
  }

  private Row entry(ActorId actor, Tally tally) {
    var isChanged = isChanged(actor);
    var highlight = isChanged ? Row.Highlight.CHANGED : Row.Highlight.NONE;
    var effect = effectText(actor, tally, isChanged);
    return VectorSection.row(
        replicas.label(actor), replicas.colour(actor), tally, effect, highlight);
  }

  private boolean isChanged(ActorId actor) {
    return delivery != null
        && !delivery
            .before()
            .history()
            .tally(actor)
            .equals(delivery.after().history().tally(actor));
  }

  private String effectText(ActorId actor, Tally sent, boolean isChanged) {
    if (delivery == null || !delivery.before().rule().type().hasHistory()) {
      return "";
    }
    var had = delivery.before().history().tally(actor);
    if (!isChanged) {
      return TEXTS.get(had.covers(sent) ? "carried.entry.known" : "carried.entry.refused");
    }
    var dropped = PnOperations.minus(had, delivery.after().history().tally(actor));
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
