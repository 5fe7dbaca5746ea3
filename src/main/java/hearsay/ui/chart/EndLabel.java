package hearsay.ui.chart;

import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/// A label at the right end of a chart line, centred on `y`. Nodes with equal values share a label.
record EndLabel(String text, double y, boolean isHighlighted) {
  private static final Texts TEXTS = Texts.of(EndLabel.class);

  /// The maximum number of node names in a label; larger groups are shown as a node count.
  private static final int MAX_NAMES = 3;

  /// The maximum length of a label's list of node names, chosen to leave room for the value.
  private static final int MAX_LIST_CHARACTERS = 22;

  private record Group(double value, List<String> nodes) {}

  /// Returns as many non-overlapping labels as fit. The highlighted node has priority, followed by
  /// the highest and lowest values and then the largest groups of nodes with equal values. The
  /// remaining nodes share one label.
  ///
  /// @param values the value of each node, in the order of `nodes`
  /// @param highlighted the highlighted node, or empty
  static List<EndLabel> of(
      List<String> nodes, List<Double> values, String highlighted, ValueAxis axis, double em) {
    var byValue = new TreeMap<Double, List<String>>(Comparator.reverseOrder());
    for (int i = 0; i < nodes.size(); i++) {
      byValue.computeIfAbsent(values.get(i), _ -> new ArrayList<>()).add(nodes.get(i));
    }
    double height = 1.25 * em;
    int capacity = Math.max(1, (int) (axis.area().height() / height) + 1);
    var groups =
        byValue.entrySet().stream()
            .map(entry -> new Group(entry.getKey(), entry.getValue()))
            .sorted(
                Comparator.comparing((Group group) -> !group.nodes().contains(highlighted))
                    .thenComparing(group ->
                        group.value() < byValue.firstKey() && group.value() > byValue.lastKey())
                    .thenComparingInt(group -> -group.nodes().size()))
            .toList();
    int named = groups.size() > capacity ? Math.max(1, capacity - 1) : groups.size();
    var labels = new ArrayList<EndLabel>();
    for (var group : groups.subList(0, named)) {
      var text = text(group, nodes.size(), highlighted);
      labels.add(new EndLabel(text, axis.y(group.value()), group.nodes().contains(highlighted)));
    }
    if (named < Math.min(capacity, groups.size())) {
      var rest = groups.subList(named, groups.size());
      int count = rest.stream().mapToInt(group -> group.nodes().size()).sum();
      double middle = rest.stream().mapToDouble(Group::value).average().orElseThrow();
      labels.add(new EndLabel(TEXTS.get("end.more", count), axis.y(middle), false));
    }
    labels.sort(Comparator.comparingDouble(EndLabel::y));
    return spread(labels, height, axis.area());
  }

  private static String text(Group group, int all, String highlighted) {
    int count = group.nodes().size();
    var value = ValueAxis.format(group.value());
    if (count == all && count > 1) {
      return TEXTS.get("end.all", count, value);
    }
    var names = NodeNames.list(group.nodes());
    if (count == 1 || (count <= MAX_NAMES && names.length() <= MAX_LIST_CHARACTERS)) {
      return names + ": " + value;
    }
    return group.nodes().contains(highlighted)
        ? TEXTS.get("end.and_others", highlighted, count - 1, value)
        : TEXTS.get("end.nodes", count, value);
  }

  private static List<EndLabel> spread(List<EndLabel> labels, double height, Area area) {
    var ys = new double[labels.size()];
    for (int i = 0; i < ys.length; i++) {
      double wanted = labels.get(i).y();
      ys[i] = i == 0 ? wanted : Math.max(wanted, ys[i - 1] + height);
    }
    double floor = area.bottom();
    for (int i = ys.length - 1; i >= 0; i--) {
      ys[i] = Math.min(ys[i], floor);
      floor = ys[i] - height;
    }
    var spread = new ArrayList<EndLabel>();
    for (int i = 0; i < ys.length; i++) {
      spread.add(new EndLabel(labels.get(i).text(), ys[i], labels.get(i).isHighlighted()));
    }
    return spread;
  }
}
