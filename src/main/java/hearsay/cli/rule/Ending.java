package hearsay.cli.rule;

import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.net.http.Json;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.story.Story;
import hearsay.verify.rule.DeliveryReport;
import hearsay.verify.rule.ModelState;
import hearsay.verify.rule.ModelStep;
import hearsay.verify.rule.Value;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// What `rule play` prints about the end of a story.
///
/// @param hasBuffers whether the rule is operation-based
/// @param informed the curve of the latest update, or null if that was not spread in rounds
record Ending(
    List<Node> nodes,
    List<ClientRequest> reads,
    boolean hasBuffers,
    @Nullable List<Integer> informed) {
  /// A node's result.
  ///
  /// @param shown null if the node has crashed
  /// @param expected null unless the model expects another value
  record Node(
      String name,
      @Nullable Value shown,
      @Nullable Value expected,
      List<String> buffered,
      List<String> details) {
    static Node of(
        String name,
        @Nullable Value shown,
        @Nullable Value expected,
        @Nullable DeliveryReport report) {
      return report == null
          ? new Node(name, shown, expected, List.of(), List.of())
          : new Node(name, shown, expected, report.buffered(name), report.details(name));
    }
  }

  /// Reads the end of a story in the checker's model.
  static Ending of(ModelState<?> end, @Nullable DeliveryReport report) {
    var nodes = new ArrayList<Node>();
    for (int node = 1; node <= end.size(); node++) {
      var expected = end.shown(node).equals(end.expected(node)) ? null : end.expected(node);
      nodes.add(Node.of(ModelStep.nodeName(node), end.shown(node), expected, report));
    }
    return new Ending(nodes, List.of(), report != null, null);
  }

  /// Reads the end of a story on real nodes.
  static Ending of(Journal journal) {
    var end = journal.latest();
    var reads = new TreeMap<Long, ClientRequest>();
    for (var entry : journal.read(journal.begin(), Integer.MAX_VALUE)) {
      if (entry.event() instanceof JournalEvent.RequestEvent it && it.request().isRead()) {
        reads.put(it.request().id(), it.request());
      }
    }
    var report = end.broadcasts().map(DeliveryReport::new).orElse(null);
    var nodes = end.inOrder(_ -> true).stream().map(node -> node(node, report)).toList();
    return new Ending(nodes, List.copyOf(reads.values()), report != null, informed(journal));
  }

  private static @Nullable List<Integer> informed(Journal journal) {
    var rounds = journal.latest().rounds();
    if (rounds.curves().isEmpty()) {
      return rounds.isOn() ? List.of() : null;
    }
    var curve = rounds.curves().getLast();
    boolean isLatest =
        rounds.isOn()
            || JournalPages.forward(journal, curve.position() + 1, journal.end())
                .noneMatch(it -> it.event() instanceof JournalEvent.OperationsApplied);
    return isLatest ? curve.informed() : null;
  }

  private static Node node(NodeSnapshot node, @Nullable DeliveryReport report) {
    if (!node.isRunning()) {
      return Node.of(node.name(), null, null, null);
    }
    return Node.of(node.name(), shown(node), null, report);
  }

  static Value shown(NodeSnapshot node) {
    return switch (node.state()) {
      case CartState cart -> new Value.Items(cart.items());
      case CounterState counter -> new Value.Total(counter.value());
    };
  }

  static void put(ObjectNode json, String field, @Nullable Value value) {
    switch (value) {
      case null -> json.putNull(field);
      case Value.Items items -> items.keywords().forEach(json.putArray(field)::add);
      case Value.Total(var total) -> json.put(field, total);
    }
  }

  void print(PrintWriter out, @Nullable ClockTable clocks, ProcessNames names) {
    if (clocks != null) {
      clocks.lines().forEach(out::println);
      out.println();
    }
    for (var node : nodes.size() > Story.MAX_NODES ? grouped() : nodes) {
      var shown = node.shown() == null ? RuleTexts.get("play.crashed") : node.shown().text();
      var line = names.in(node.name()) + ": " + shown;
      var expected = node.expected();
      out.println(
          expected == null ? line : RuleTexts.get("play.unexpected", line, expected.text()));
      node.details().forEach(detail -> out.println("  " + names.in(detail)));
    }
    for (var read : reads) {
      var value = read.value().map(BigInteger::toString).orElse(RuleTexts.get("play.unanswered"));
      out.println(RuleTexts.get("play.read", names.name(read.node()), value));
    }
    if (informed != null && !informed.isEmpty()) {
      var counts = informed.stream().map(String::valueOf).collect(Collectors.joining(", "));
      out.println(RuleTexts.get("play.informed", informed.size() - 1, counts));
    }
  }

  /// Returns one entry for each value, named after its nodes as in `n1-n7, n9`.
  private List<Node> grouped() {
    var numbers = new LinkedHashMap<Optional<Value>, BitSet>();
    for (var node : nodes) {
      numbers
          .computeIfAbsent(Optional.ofNullable(node.shown()), _ -> new BitSet())
          .set(Integer.parseInt(node.name().substring(1)));
    }
    return numbers.entrySet().stream()
        .map(it -> Node.of(ranges(it.getValue()), it.getKey().orElse(null), null, null))
        .toList();
  }

  private static String ranges(BitSet numbers) {
    var ranges = new StringJoiner(", ");
    for (int first = numbers.nextSetBit(0); first >= 0; ) {
      int last = numbers.nextClearBit(first) - 1;
      ranges.add("n" + first + (last == first ? "" : "-n" + last));
      first = numbers.nextSetBit(last + 1);
    }
    return ranges.toString();
  }

  ObjectNode json(@Nullable ClockTable clocks) {
    var root = Json.object();
    var values = root.putObject("nodes");
    nodes.forEach(node -> put(values, node.name(), node.shown()));
    if (hasBuffers) {
      var buffers = root.putObject("buffered");
      nodes.stream()
          .filter(node -> !node.buffered().isEmpty())
          .forEach(node -> node.buffered().forEach(buffers.putArray(node.name())::add));
    }
    if (!reads.isEmpty()) {
      var results = root.putArray("reads");
      reads.forEach(
          it -> results.addObject().put("node", it.node()).put("value", it.value().orElse(null)));
    }
    if (informed != null) {
      informed.forEach(root.putArray("informed")::add);
    }
    if (clocks != null) {
      clocks.addTo(root);
    }
    return root;
  }
}
