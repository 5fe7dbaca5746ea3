package hearsay.ui.inspector;

import hearsay.base.text.Detail;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Update;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.description.Description;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.ExpectedValue;
import hearsay.journal.description.PrintedText;
import hearsay.journal.description.Replicas;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.narration.cart.CartMerge;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The sections that show the [Description] of states that nodes exchange whole: one at a time,
/// around an update or a merge, or in a comparison. The window never calls a rule, so it shows the
/// result of a merge only after a node has made it.
record StateSections(ClusterSnapshot snapshot, Replicas replicas) {
  private static final Texts RULE = Texts.of(StateSections.class, "rule");
  private static final Texts CART = Texts.of(StateSections.class, "cart");

  private static final int MAX_NAMED_UPDATES = 6;

  static StateSections of(ClusterSnapshot snapshot) {
    return new StateSections(snapshot, Replicas.of(snapshot));
  }

  /// Shows why a rule failed.
  static Section fault(Detail reason) {
    var text = reason.text();
    var row = Row.cells(new Cell(ProcessNames.verbatim(PrintedText.lines(text)), Tone.CUT));
    return new Section(RULE.get("fault"), text, SectionColumn.FULL_WIDTH, List.of(row));
  }

  /// Shows the rows of a description, and then the other rows. A printed state can be copied.
  static Section described(String title, Description description, Row... more) {
    var rows = new ArrayList<Row>();
    var copy = "";
    for (var row : description.rows()) {
      if (row.kind() == Kind.PRINTED) {
        copy = row.cells().getFirst().figure();
        rows.add(Row.cells(Cell.of(ProcessNames.verbatim(row.content()))));
      } else if (row.kind() == Kind.WARNING) {
        rows.add(new Row.Text(row.sentence(), Tone.CUT));
      } else if (row.cells().isEmpty()) {
        rows.add(new Row.Text(row.label(), Tone.PLAIN));
      } else if (!row.content().isEmpty()) {
        rows.add(Row.labelled(row.label(), row.content()));
      }
    }
    rows.addAll(List.of(more));
    var columns = description.has(Kind.PRINTED) ? SectionColumn.CODE : SectionColumn.HALVES;
    return new Section(title, copy, columns, rows);
  }

  /// Shows the states before and after an update.
  List<Section> update(JournalEvent.OperationsApplied applied) {
    return List.of(
        state(RULE.get("before.update"), applied.before()),
        state(RULE.get("after.update"), applied.after()));
  }

  /// Shows the state in a message and, once it has arrived, the receiver's before and after.
  List<Section> message(WholeState sent, Optional<JournalEvent.FrameDelivered> delivery) {
    var history = Row.labelled(CART.get("history.label"), history(sent));
    if (delivery.isEmpty()) {
      return List.of(state(RULE.get("carried"), sent), Section.of("", history));
    }
    var merge = delivery.get();
    var receiver = merge.link().to();
    var sections = new ArrayList<Section>();
    sections.add(state(RULE.get("before.merge", receiver), merge.before()));
    sections.add(state(RULE.get("received", merge.link().from()), sent));
    if (merge.reception() == Reception.REFUSED || merge.reception() == Reception.IGNORED) {
      // The transmission section gives the reason.
      sections.add(Section.of("", history, Row.text(RULE.get("kept", receiver))));
    } else {
      var news = Row.labelled(CART.get("new"), updates(merge.before(), merge.after()));
      sections.add(state(RULE.get("after.merge", receiver), merge.after()));
      sections.add(Section.of("", new Row.Text(effect(merge, sent), Tone.PLAIN), history, news));
    }
    return List.copyOf(sections);
  }

  private String effect(JournalEvent.FrameDelivered merge, WholeState sent) {
    var why =
        switch (sent) {
          case CartState cart -> CartMerge.explain(snapshot, merge, cart);
          case CustomCounterState _ -> "";
        };
    if (!why.isEmpty()) {
      return why;
    }
    if (isEqual(merge.before(), merge.after())) {
      return RULE.get("merge.own");
    }
    return RULE.get(isEqual(sent, merge.after()) ? "merge.received" : "merge.new");
  }

  /// Compares two nodes by the updates that each has seen, and shows the other's state.
  List<Section> comparison(String title, NodeSnapshot one, NodeSnapshot other) {
    var mine = one.state();
    var theirs = other.state();
    var rows = new ArrayList<Row>();
    rows.add(Row.labelled(CART.get("only", one.name()), updates(theirs, mine)));
    rows.add(Row.labelled(CART.get("only", other.name()), updates(mine, theirs)));
    if (isEqual(mine, theirs)) {
      rows.add(Row.text(RULE.get("compare.equal")));
    }
    rows.add(order(one, other));
    if (!mine.rule().type().isCounter()) {
      var expected = ExpectedCart.ofSeen(snapshot, mine.history().merge(theirs.history()));
      rows.add(Row.text(CART.get("compare.expected", CartNames.items(expected))));
    }
    return List.of(
        Section.of(title, SectionColumn.FACTS, rows),
        state(RULE.get("state.of", other.name()), theirs));
  }

  private static Row order(NodeSnapshot one, NodeSnapshot other) {
    var isAhead = one.state().history().covers(other.state().history());
    var isBehind = other.state().history().covers(one.state().history());
    if (isAhead && isBehind) {
      return isEqual(one.state(), other.state())
          ? Row.text(CART.get("compare.same"))
          : new Row.Text(RULE.get("compare.diverged"), Tone.CUT);
    }
    if (isAhead || isBehind) {
      var names = isAhead ? List.of(one.name(), other.name()) : List.of(other.name(), one.name());
      return Row.text(CART.get("compare.covers", names.toArray()));
    }
    return Row.text(CART.get("compare.concurrent"));
  }

  private static boolean isEqual(ReplicaState one, ReplicaState other) {
    return other instanceof WholeState whole && StateChange.holds(one, whole.payload());
  }

  /// Shows a state and its value, which is marked if it is wrong for the updates seen.
  private Section state(String title, ReplicaState state) {
    var description = Description.of(state, null, replicas);
    var expected = ExpectedValue.of(snapshot, state, InspectorFormat::number);
    var type = state.rule().type().isCounter() ? "counter" : "cart";
    var value =
        expected.isMet()
            ? new Row.Text(RULE.get("right." + type, description.value()), Tone.STRONG)
            : new Row.Text(
                RULE.get("wrong." + type, description.value(), expected.text()), Tone.CUT);
    return described(title, description, value);
  }

  /// Counts the updates that a state has seen, as in "n1:2 n2:1".
  String history(ReplicaState state) {
    return state.history().isEmpty()
        ? CART.get("none")
        : Description.of(state.history(), null, replicas).lines().getFirst();
  }

  /// Names the updates that `state` has seen and `known` has not. Those of a cart are only counted
  /// if they are many or no longer recorded.
  private String updates(ReplicaState known, ReplicaState state) {
    var missing = PnOperations.missing(known.history(), state.history());
    if (missing.isEmpty()) {
      return CART.get("none");
    }
    if (state.rule().type().isCounter()) {
      return PnOperations.byNode(missing).entrySet().stream()
          .map(it -> CART.get("update.at", NodeNames.signed(it.getValue()), it.getKey()))
          .collect(Collectors.joining(", "));
    }
    var count = PnOperations.sum(missing).increments();
    var updates = snapshot.cartLedger().between(known.history(), state.history());
    return count == updates.size() && count <= MAX_NAMED_UPDATES
        ? updates.stream().map(this::name).collect(Collectors.joining(", "))
        : CART.get("updates", count);
  }

  private String name(Update update) {
    return CART.get(
        "update.at", CartNames.operation(update.operation()), replicas.label(update.replica()));
  }
}
