package hearsay.cli.rule;

import hearsay.base.text.Texts;
import hearsay.cli.support.ConsoleWriter;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.net.http.Json;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.verify.rule.DeliveryReport;
import hearsay.verify.rule.ModelState;
import hearsay.verify.rule.ModelStep;
import hearsay.verify.rule.Value;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// What `rule play` prints about the end of a story.
///
/// @param hasBuffers whether the rule is operation-based
record Ending(List<Node> nodes, List<ClientRequest> reads, boolean hasBuffers) {
  /// A node's result.
  ///
  /// @param shown null if the node has crashed
  /// @param expected null unless the model expects another value
  record Node(
      String name,
      @Nullable Value shown,
      @Nullable Value expected,
      List<String> buffered,
      List<String> details) {}

  /// Reads the end of a story in the checker's model.
  static Ending of(ModelState<?> end, @Nullable DeliveryReport report) {
    var nodes = new ArrayList<Node>();
    for (int node = 1; node <= end.size(); node++) {
      nodes.add(
          new Node(
              ModelStep.nodeName(node),
              end.shown(node),
              end.shown(node).equals(end.expected(node)) ? null : end.expected(node),
              report == null ? List.of() : report.buffered(node),
              report == null ? List.of() : report.details(node)));
    }
    return new Ending(nodes, List.of(), report != null);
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
    var nodes =
        end.nodes().values().stream()
            .sorted(Comparator.comparing(NodeSnapshot::name, NodeNames.ORDER))
            .map(node -> node(node, end.broadcasts().orElse(null)))
            .toList();
    return new Ending(nodes, List.copyOf(reads.values()), end.rule().isOperationBased());
  }

  private static Node node(NodeSnapshot node, @Nullable Broadcasts broadcasts) {
    if (!node.isRunning()) {
      return new Node(node.name(), null, null, List.of(), List.of());
    }
    var buffered = new ArrayList<String>();
    var details = new ArrayList<String>();
    if (broadcasts != null) {
      var texts = Texts.of(DeliveryReport.class);
      var buffer = broadcasts.buffer(node);
      details.add(texts.get("delivery.vector", broadcasts.text(buffer.vector())));
      for (var held : buffer.buffered()) {
        var awaited =
            broadcasts.awaited(node, held).stream()
                .map(it -> name(it, broadcasts))
                .collect(Collectors.joining(", "));
        buffered.add(name(held, broadcasts));
        details.add(
            texts.get(
                "delivery.buffered", buffered.getLast(), broadcasts.text(held.vector()), awaited));
      }
    }
    return new Node(node.name(), shown(node), null, buffered, details);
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

  /// Returns the name of an operation's message or, without one, its author and number.
  private static String name(StampedOperation operation, Broadcasts broadcasts) {
    return broadcasts.name(operation).orElse(operation.author().name() + ":" + operation.number());
  }

  void print(PrintWriter out, @Nullable ClockTable clocks) {
    if (clocks != null) {
      clocks.lines().forEach(out::println);
      out.println();
    }
    for (var node : nodes) {
      var shown = node.shown() == null ? RuleTexts.get("play.crashed") : node.shown().text();
      var line = node.name() + ": " + shown;
      var expected = node.expected();
      out.println(
          expected == null ? line : RuleTexts.get("play.unexpected", line, expected.text()));
      node.details().forEach(detail -> out.println("  " + detail));
    }
    for (var read : reads) {
      var value = read.value().map(BigInteger::toString).orElse(RuleTexts.get("play.unanswered"));
      out.println(RuleTexts.get("play.read", read.node(), value));
    }
  }

  void printJson(PrintWriter out, @Nullable ClockTable clocks) {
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
    if (clocks != null) {
      clocks.addTo(root);
    }
    ConsoleWriter.printJson(out, root);
  }
}
