package hearsay.ui.export.page;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.Description;
import hearsay.journal.description.NumberText;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/// What each node's card shows over time. Every change appends the playback time, name, value,
/// version, index in [PageEntries], lifecycle, number for the chart and lost updates.
final class PageStates {
  private final PageEntries entries;
  private final Consumer<String> register;
  private final Map<String, ArrayNode> states = new HashMap<>();
  private final Map<String, NodeSnapshot> seen = new HashMap<>();
  private final Map<String, Integer> rows = new HashMap<>();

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

      if (before == null || hasComeOrGone || isNewRow || !isSame(before, node)) {
        var isCounter = snapshot.rule().type().isCounter();
        var isPlotted = isCounter && node.hasKnownValue() && !node.isDown() && !isGone;
        of(node.name())
            .add(millis)
            .add(snapshot.names().name(snapshot.displayName(node.name())))
            .add(Description.value(node, NumberText::of))
            .add(node.isTraced() ? "" : NodeNames.number(node.shownVersion()))
            .add(row)
            .add(isGone ? "left" : node.lifecycle().name().toLowerCase(Locale.ROOT))
            .add(isPlotted ? node.shownValue() : null)
            .add(node.lost().equals(Tally.ZERO) ? "" : lost(node, isCounter));
      }
    }
    for (var gone : new TreeSet<>(seen.keySet())) {
      if (!snapshot.nodes().containsKey(gone)) {
        seen.remove(gone);
        of(gone)
            .add(millis)
            .add(snapshot.names().name(snapshot.displayName(gone)))
            .add("")
            .add("")
            .add(PageEntries.NO_ROW)
            .add("gone")
            .addNull()
            .add("");
      }
    }
  }

  private static String lost(NodeSnapshot node, boolean isCounter) {
    return isCounter
        ? NodeNames.signed(node.lost())
        : Texts.of(PageStates.class, "cart").get("updates", node.lost().increments());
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
