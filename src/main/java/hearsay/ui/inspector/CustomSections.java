package hearsay.ui.inspector;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.description.CustomState;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.inspector.content.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The sections about states of a user's own rule, whether counter or cart. Every state that is
/// passed in must belong to such a rule.
record CustomSections(ClusterSnapshot snapshot) {
  private static final Texts RULE = Texts.of(CustomSections.class, "rule");
  private static final Texts CART = Texts.of(CustomSections.class, "cart");

  /// Shows a node's state as its rule prints it.
  Section state(ReplicaState state) {
    return printed(RULE.get("state"), state);
  }

  /// Shows why the rule failed.
  static Section fault(Detail reason) {
    var text = reason.text();
    var row = Row.cells(new Cell(CustomState.lines(text), Tone.CUT));
    return new Section(RULE.get("fault"), text, SectionColumn.FULL_WIDTH, List.of(row));
  }

  /// Shows the states before and after an update.
  List<Section> update(JournalEvent.OperationsApplied applied) {
    return List.of(
        valued(RULE.get("before.update"), applied.before()),
        valued(RULE.get("after.update"), applied.after()));
  }

  /// Shows the state in a message and, once it is delivered, the receiver's before and after.
  List<Section> message(ReplicaState sent, Optional<JournalEvent.FrameDelivered> delivery) {
    if (delivery.isEmpty()) {
      return List.of(valued(RULE.get("carried"), sent));
    }
    var merge = delivery.get();
    var receiver = merge.link().to();
    var outcome =
        switch (merge.reception()) {
          case CHANGED, KNEW, BUFFERED ->
              List.of(
                  valued(RULE.get("after.merge", receiver), merge.after()),
                  Section.of(
                      "",
                      Row.labelled(CART.get("new"), updates(merge.before(), merge.after())),
                      Row.text(effect(merge.before(), sent, merge.after()))));
          // The transmission section gives the reason.
          case REFUSED, IGNORED -> List.of(Section.of("", Row.text(RULE.get("kept", receiver))));
        };
    var sections = new ArrayList<Section>();
    sections.add(valued(RULE.get("before.merge", receiver), merge.before()));
    sections.add(valued(RULE.get("received", merge.link().from()), sent));
    sections.addAll(outcome);
    return sections;
  }

  private String effect(ReplicaState before, ReplicaState received, ReplicaState after) {
    return RULE.get(
        isEqual(before, after)
            ? "merge.own"
            : isEqual(received, after) ? "merge.received" : "merge.new");
  }

  /// Compares two nodes. The window never calls a rule, so it cannot preview their merge.
  List<Section> comparison(String title, NodeSnapshot one, NodeSnapshot other) {
    var mine = one.state();
    var theirs = other.state();
    var isEqual = isEqual(mine, theirs);
    var isDiverged = !isEqual && mine.history().equals(theirs.history());
    return List.of(
        Section.of(
            title,
            Row.labelled(CART.get("only", one.name()), updates(theirs, mine)),
            Row.labelled(CART.get("only", other.name()), updates(mine, theirs)),
            isDiverged
                ? new Row.Text(RULE.get("compare.diverged"), Tone.CUT)
                : Row.text(RULE.get(isEqual ? "compare.equal" : "compare.different"))),
        valued(RULE.get("state.of", other.name()), theirs));
  }

  /// Names the updates that `state` has seen and `known` has not.
  private String updates(ReplicaState known, ReplicaState state) {
    return switch (state) {
      case CartState _ -> CartRows.of(snapshot).updates(known.history(), state.history());
      case CounterState _ -> {
        var each =
            PnOperations.byNode(PnOperations.missing(known.history(), state.history()))
                .entrySet()
                .stream()
                .map(it -> CART.get("update.at", NodeNames.signed(it.getValue()), it.getKey()))
                .toList();
        yield each.isEmpty() ? CART.get("none") : String.join(", ", each);
      }
    };
  }

  private boolean isEqual(ReplicaState one, ReplicaState other) {
    return read(one).payload().equals(read(other).payload());
  }

  private Section printed(String title, ReplicaState state, Row... more) {
    var text = read(state).text();
    var rows = new ArrayList<Row>();
    rows.add(Row.cells(Cell.of(CustomState.lines(text))));
    rows.addAll(List.of(more));
    return new Section(title, text, SectionColumn.CODE, rows);
  }

  /// Shows a state and its value, which is marked if it is wrong for the updates seen.
  private Section valued(String title, ReplicaState state) {
    var custom = read(state);
    var key = state.rule().type().isCounter() ? "wrong.counter" : "wrong.cart";
    return printed(
        title,
        state,
        custom.isWrong()
            ? new Row.Text(RULE.get(key, custom.value(), custom.expected()), Tone.CUT)
            : new Row.Text(RULE.get("right", custom.value()), Tone.PLAIN));
  }

  private CustomState read(ReplicaState state) {
    return CustomState.of(snapshot, state, InspectorFormat::number).orElseThrow();
  }
}
