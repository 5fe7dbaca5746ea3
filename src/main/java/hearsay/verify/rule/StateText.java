package hearsay.verify.rule;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import java.util.StringJoiner;

/// The states of the built-in rules as one line: the value, then what the rule decides by.
final class StateText {
  private static final Texts TEXTS = Texts.of(StateText.class);

  private StateText() {}

  static String of(PnCounter state) {
    var entries = new StringJoiner(", ", " (", ")").setEmptyValue("");
    state.forEach((replica, tally) ->
        entries.add(
            ModelStep.replicaName(replica)
                + " +"
                + tally.increments()
                + " -"
                + tally.decrements()));
    return state.value().toString() + entries;
  }

  static String of(VersionedCounter state) {
    return TEXTS.get("state.version", state.value().toString(), state.version().toString());
  }

  static String of(CartView view) {
    var items = new Value.Items(view.items()).text();
    return switch (view.basis()) {
      case Basis.None _ -> items;
      case Basis.Printed(var text) -> text;
      case Basis.Timestamp(long time, var writer) ->
          TEXTS.get("state.timestamp", items, Long.toString(time), ModelStep.replicaName(writer));
      case Basis.Siblings(var siblings) -> {
        var list = new StringJoiner("; ");
        siblings.forEach(it -> list.add(new Value.Items(it.items()).text() + vector(it.vector())));
        yield siblings.isEmpty() ? items : TEXTS.get("state.siblings", items, list.toString());
      }
      case Basis.Dots(var dots, var seen) -> {
        var list = new StringJoiner(", ").setEmptyValue(items);
        dots.forEach(dot ->
            list.add(
                dot.item().keyword()
                    + " "
                    + ModelStep.replicaName(dot.replica())
                    + ":"
                    + dot.number()));
        yield TEXTS.get("state.dots", list.toString(), vector(seen).strip());
      }
    };
  }

  /// Returns " [n1:2 n2:1]".
  private static String vector(PnCounter vector) {
    var entries = new StringJoiner(" ", " [", "]");
    vector.forEach(
        (replica, tally) -> entries.add(ModelStep.replicaName(replica) + ":" + tally.increments()));
    return entries.toString();
  }
}
