package hearsay.journal.export;

import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.description.Description;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.text.FaultText;
import hearsay.journal.text.RequestText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The DOT and GraphML exports of a snapshot, with node values and link faults.
final class GraphExport {
  private GraphExport() {}

  private static List<LinkSnapshot> links(ClusterSnapshot snapshot) {
    return snapshot.links().values().stream()
        .sorted(Comparator.comparing(LinkSnapshot::link, NodeNames.LINK_ORDER))
        .toList();
  }

  private static String value(NodeSnapshot node) {
    return node.isDown() ? "" : node.hasKnownValue() ? ExportedValue.of(node) : "?";
  }

  private static String version(NodeSnapshot node) {
    if (node.isDown()) {
      return "";
    }
    return node.hasKnownValue() && !node.isTraced() ? node.shownVersion().toString() : "?";
  }

  /// Returns the lines of a node's description, except those that its version sums up.
  private static String rows(NodeSnapshot node, Replicas replicas) {
    return Description.alone(node, replicas).rows().stream()
        .filter(row -> row.kind() != Kind.ENTRIES && row.kind() != Kind.VERSION)
        .flatMap(row -> row.lines().stream())
        .map(line -> "\n" + line)
        .collect(Collectors.joining());
  }

  /// Returns a node's vector, as `(1, 0, 0)`. It is empty unless the nodes broadcast operations.
  private static String vector(ClusterSnapshot snapshot, NodeSnapshot node) {
    return snapshot
        .broadcasts()
        .filter(_ -> node.isRunning())
        .map(it -> it.text(it.buffer(node).vector()))
        .orElse("");
  }

  /// Lists a node's buffered operations, as `m2: -1 (1, 1, 0); +1 (2, 1, 0)`.
  private static String buffer(ClusterSnapshot snapshot, NodeSnapshot node) {
    return snapshot.broadcasts().filter(_ -> node.isRunning()).stream()
        .flatMap(it -> it.buffer(node).buffered().stream().map(waiting -> text(waiting, it)))
        .collect(Collectors.joining("; "));
  }

  private static String text(StampedOperation operation, Broadcasts broadcasts) {
    var name = broadcasts.name(operation).map(it -> it + ": ").orElse("");
    var vector = broadcasts.text(operation.vector());
    return String.format(Locale.ROOT, "%s%+d %s", name, operation.amount(), vector);
  }

  private static String state(ClusterSnapshot snapshot, NodeSnapshot node) {
    return snapshot.isGone(node) ? "gone" : node.lifecycle().name().toLowerCase(Locale.ROOT);
  }

  private static String state(ClusterSnapshot snapshot, LinkSnapshot link) {
    if (!link.isPassable() || !link.faults().equals(LinkFaults.NONE)) {
      return state(link.faults(), snapshot.clockRate());
    }
    return isDown(snapshot, link.link().from()) || isDown(snapshot, link.link().to())
        ? "down"
        : "open";
  }

  /// Lists a link's faults in untranslated English, because other programs parse the output.
  static String state(LinkFaults faults, double clockRate) {
    return Stream.of(
            faults.isSevered() ? "cut" : "",
            duration("%s late", FaultText.realMillis(faults.latencyNanos(), clockRate)),
            duration("up to %s jitter", FaultText.realMillis(faults.jitterNanos(), clockRate)),
            percent("loses ", faults.loss()),
            percent("doubles ", faults.duplication()),
            percent("reorders ", faults.reordering()))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private static String duration(String template, double millis) {
    var text =
        Math.round(millis) < 1_000
            ? FaultText.number(millis) + " ms"
            : FaultText.number(millis / 1_000) + " s";
    return millis > 0 ? template.replace("%s", text) : "";
  }

  private static String percent(String prefix, double probability) {
    return probability > 0 ? prefix + FaultText.number(probability * 100) + " %" : "";
  }

  private static boolean isDown(ClusterSnapshot snapshot, String node) {
    return snapshot.node(node).map(it -> it.isDown() || snapshot.isGone(it)).orElse(true);
  }

  /// Returns a caption stating that the cluster runs an injected bug or a rule other than the
  /// PN-counter. Otherwise the caption is empty.
  private static String rule(ClusterSnapshot snapshot) {
    var bug = snapshot.environment().bug();
    return bug != InjectedBug.NONE
        ? "injected bug: " + InjectedBugText.name(bug)
        : switch (snapshot.rule().type()) {
          case PN ->
              snapshot
                  .rule()
                  .deliveryOrder()
                  .map(it ->
                      "operation-based counter, delivery: " + it.name().toLowerCase(Locale.ROOT))
                  .orElse("");
          case VERSIONED -> "versioned counter";
          case CART -> "cart: " + ruleName(snapshot);
          case CUSTOM_COUNTER -> "counter: " + ruleName(snapshot);
        };
  }

  private static String ruleName(ClusterSnapshot snapshot) {
    return snapshot.rule().isCustom()
        ? ProcessNames.verbatim(Printable.shortened(snapshot.ruleName()))
        : snapshot.rule().keyword();
  }

  /// Adds the consistency levels and each node's latest request to the caption, if there are any.
  private static String caption(ClusterSnapshot snapshot, String separator) {
    var levels = snapshot.consistency();
    return Stream.concat(
            Stream.of(rule(snapshot), levels.isEventual() ? "" : RequestText.of(levels)),
            snapshot.inOrder(_ -> true).stream()
                .flatMap(node -> snapshot.requests().latest(node.name()).stream())
                .map(RequestText::of))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(separator));
  }

  /// Writes Graphviz DOT. Both directions of a link share one edge if they have the same faults.
  static void dot(ClusterSnapshot snapshot, Appendable out) throws IOException {
    out.append("digraph hearsay {\n  layout=circo;\n  node [shape=box, style=rounded];\n");
    var footnotes = new ArrayList<String>();
    var replicas = Replicas.of(snapshot);
    for (var node : snapshot.inOrder(_ -> true)) {
      var version = version(node);
      var vector = vector(snapshot, node);
      var detail =
          version.equals("?") || version.isEmpty() || !vector.isEmpty()
              ? ""
              : " (v" + version + ")";
      var label =
          snapshot.names().name(snapshot.displayName(node.name()))
              + "\n"
              + (node.isDown() ? state(snapshot, node) : value(node))
              + detail
              + rows(node, replicas);
      var attributes =
          vector.isEmpty()
              ? ""
              : ", vector=%s, buffer=%s".formatted(quoted(vector), quoted(buffer(snapshot, node)));
      out.append(
          "  %s [label=%s, value=%s, version=%s, state=%s%s%s];\n"
              .formatted(
                  quoted(node.name()),
                  quoted(label.replace("&", "&amp;")), // Graphviz decodes HTML entities in labels
                  quoted(value(node)),
                  quoted(version),
                  quoted(state(snapshot, node)),
                  attributes,
                  isDown(snapshot, node.name()) ? ", style=\"rounded,dashed\", color=gray" : ""));
    }
    for (var link : links(snapshot)) {
      var state = state(snapshot, link);
      var back = snapshot.link(link.link().reversed());
      var isBoth = back.isPresent() && state(snapshot, back.get()).equals(state);
      if (!isBoth || link.link().equals(link.link().undirected())) {
        out.append(
            "  %s -> %s [state=%s%s%s];\n"
                .formatted(
                    quoted(link.link().from()),
                    quoted(link.link().to()),
                    quoted(state),
                    isBoth ? ", dir=none" : "",
                    edgeStyle(link, state, snapshot.clockRate(), footnotes)));
      }
    }
    var below =
        new StringBuilder(snapshot.names().in(() -> caption(snapshot, "\n")).replace("&", "&amp;"));
    for (int i = 0; i < footnotes.size(); i++) {
      below.append("\n(%d) %s".formatted(i + 1, footnotes.get(i)));
    }
    out.append(below.isEmpty() ? "" : "  label=" + quoted(below.toString()) + ";\n").append("}\n");
  }

  /// Returns an edge's style attributes. Long labels become footnotes so they do not hide edges.
  private static String edgeStyle(
      LinkSnapshot link, String state, double clockRate, List<String> footnotes) {
    if (state.equals("open")) {
      return "";
    }
    if (state.equals("down")) {
      return ", style=dotted, color=gray";
    }
    var label = FaultText.of(link.faults(), clockRate);
    var isLong = label.contains(", ");
    if (isLong && !footnotes.contains(label)) {
      footnotes.add(label);
    }
    return ", label=%s%s"
        .formatted(
            quoted(isLong ? "(" + (footnotes.indexOf(label) + 1) + ")" : label),
            link.faults().isSevered() ? ", style=dashed, color=red" : "");
  }

  private static String quoted(String text) {
    return text.lines()
        .map(Printable::line)
        .map(line -> line.replace("\\", "\\\\").replace("\"", "\\\""))
        .collect(Collectors.joining("\\n", "\"", "\""));
  }

  /// Writes GraphML (Brandes et al., "GraphML progress report", 2002).
  static void graphml(ClusterSnapshot snapshot, Appendable out) throws IOException {
    out.append("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    out.append("<graphml xmlns=\"http://graphml.graphdrawing.org/xmlns\">\n");
    var keys = new ArrayList<>(List.of("label", "value", "version", "state"));
    if (snapshot.rule().isOperationBased()) {
      keys.addAll(List.of("vector", "buffer"));
    }
    for (var key : keys) {
      out.append(
          "  <key id=\"%s\" for=\"%s\" attr.name=\"%s\" attr.type=\"string\"/>\n"
              .formatted(key, key.equals("state") ? "all" : "node", key));
    }
    out.append("  <graph id=\"hearsay\" edgedefault=\"directed\">\n");
    var caption = caption(snapshot, "; ");
    if (!caption.isEmpty()) {
      out.append("    <desc>%s</desc>\n".formatted(escaped(caption)));
    }
    for (var node : snapshot.inOrder(_ -> true)) {
      out.append("    <node id=\"%s\">".formatted(escaped(node.name())));
      data(out, "label", snapshot.displayName(node.name()));
      data(out, "value", value(node));
      data(out, "version", version(node));
      data(out, "state", state(snapshot, node));
      if (snapshot.rule().isOperationBased()) {
        data(out, "vector", vector(snapshot, node));
        data(out, "buffer", buffer(snapshot, node));
      }
      out.append("</node>\n");
    }
    for (var link : links(snapshot)) {
      Link edge = link.link();
      out.append(
          "    <edge source=\"%s\" target=\"%s\">"
              .formatted(escaped(edge.from()), escaped(edge.to())));
      data(out, "state", state(snapshot, link));
      out.append("</edge>\n");
    }
    out.append("  </graph>\n</graphml>\n");
  }

  private static void data(Appendable out, String key, String value) throws IOException {
    out.append("<data key=\"%s\">%s</data>".formatted(key, escaped(value)));
  }

  private static String escaped(String text) {
    return Printable.line(text)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
