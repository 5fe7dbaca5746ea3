package hearsay.ui.export.page;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.OperationLabel;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.graph.style.NumberText;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/// What each node's card shows over time. Every change appends the playback time, name, value,
/// version or vector, index in [PageEntries], lifecycle, number for the chart and lost updates.
final class PageStates {
  /// @param number the value to plot; null if there is none
  private record Shown(String value, @Nullable BigInteger number, String lost) {}

  private final PageEntries entries;
  private final Consumer<String> register;
  private final Map<String, ArrayNode> states = new HashMap<>();
  private final Map<String, NodeSnapshot> seen = new HashMap<>();
  private final Map<String, Integer> rows = new HashMap<>();
  private final Map<String, String> versions = new HashMap<>();
  private final Set<String> left = new HashSet<>();

  /// @param register receives the name of each node that has a state
  PageStates(PageEntries entries, Consumer<String> register) {
    this.entries = entries;
    this.register = register;
  }

  Set<String> nodes() {
    return states.keySet();
  }

  ArrayNode of(String node) {
    register.accept(node);
    return states.computeIfAbsent(node, _ -> JsonNodeFactory.instance.arrayNode());
  }

  void sample(ClusterSnapshot snapshot, long millis) {
    for (var node : snapshot.nodes().values()) {
      var before = seen.put(node.name(), node);
      var isGone = snapshot.isGone(node);
      var hasComeOrGone = isGone ? left.add(node.name()) : left.remove(node.name());
      Integer row = entries.row(node);
      var isNewRow = !row.equals(rows.put(node.name(), row));
      var version = version(node, snapshot);
      var isNewVersion = !version.equals(versions.put(node.name(), version));
      if (before == null || hasComeOrGone || isNewRow || isNewVersion || !isSame(before, node)) {
        var shown = shown(node);
        of(node.name())
            .add(millis)
            .add(snapshot.displayName(node.name()))
            .add(shown.value())
            .add(version)
            .add(row)
            .add(isGone ? "left" : node.lifecycle().name().toLowerCase(Locale.ROOT))
            .add(node.isDown() || isGone ? null : shown.number())
            .add(node.lost().equals(Tally.ZERO) ? "" : shown.lost());
      }
    }
    for (var gone : new TreeSet<>(seen.keySet())) {
      if (!snapshot.nodes().containsKey(gone)) {
        seen.remove(gone);
        of(gone)
            .add(millis)
            .add(snapshot.displayName(gone))
            .add("")
            .add("")
            .add(PageEntries.NO_ROW)
            .add("gone")
            .addNull()
            .add("");
      }
    }
  }

  private static String version(NodeSnapshot node, ClusterSnapshot snapshot) {
    return snapshot
        .broadcasts()
        .map(it -> OperationLabel.vector(it.buffer(node).vector(), it))
        .orElseGet(() -> node.isTraced() ? "" : NodeNames.number(node.shownVersion()));
  }

  private static Shown shown(NodeSnapshot node) {
    return switch (node.state()) {
      case CustomCounterState counter ->
          new Shown(NumberText.of(counter.value()), counter.value(), NodeNames.signed(node.lost()));
      case CounterState _ -> {
        var number = node.hasKnownValue() ? node.shownValue() : null;
        yield new Shown(
            number == null ? "?" : NodeNames.number(number), number, NodeNames.signed(node.lost()));
      }
      case CartState cart ->
          new Shown(
              CartNames.items(cart.items()),
              null,
              Texts.of(PageStates.class, "cart").get("updates", node.lost().increments()));
    };
  }

  @SuppressWarnings("ReferenceEquality") // fast path for an unchanged snapshot
  private static boolean isSame(NodeSnapshot one, NodeSnapshot other) {
    return one == other
        || (one.lifecycle() == other.lifecycle()
            && one.hasKnownValue() == other.hasKnownValue()
            && (!one.isTraced() || one.shownValue().equals(other.shownValue()))
            && one.lost().equals(other.lost())
            && (one.reported() == null) == (other.reported() == null)
            && one.actor().equals(other.actor())
            && one.shownHash().equals(other.shownHash()));
  }
}
