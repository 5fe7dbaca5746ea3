package hearsay.journal.export;

import hearsay.base.text.Printable;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.file.RecordingJson;
import hearsay.journal.file.StoredNames;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The JSON Lines export, with one self-contained object per event.
///
/// The `position` field numbers events from 1. The `seconds` field is real time since the run
/// began. The `clusterNanos` field is cluster time, which runs slower than real time when the
/// message delay is long, and stops while the cluster is paused.
public final class JsonLinesExport {
  /// The fields omitted when exporting an imported trace. In a trace they hold only placeholders.
  private static final List<String> PLACEHOLDER_FIELDS =
      List.of(
          "actor",
          "state",
          "before",
          "after",
          "increments",
          "decrements",
          "message",
          "bytes",
          "kind",
          "reception");

  private JsonLinesExport() {}

  static void write(ExportRange range, Appendable out) throws IOException {
    var omitted = range.journal().latest().isTraced() ? PLACEHOLDER_FIELDS : List.<String>of();
    range.forEach(entry -> out.append(text(entry, range.seconds(entry), omitted)).append('\n'));
  }

  /// Whether the JSON object is an event in the JSON Lines export format.
  public static boolean isExportedEvent(JsonNode object) {
    return object.has("position") && object.has("clusterNanos") && object.has("event");
  }

  /// Converts an exported event to the JSON trace format. Returns empty if that format has no
  /// equivalent event.
  public static Optional<ObjectNode> toTraceEvent(JsonNode object) {
    var line = RecordingJson.MAPPER.createObjectNode();
    var link = object.path("link");
    line.set("node", object.path("node"));
    line.set("id", object.path("frame"));
    var state = object.path(object.has("state") ? "state" : "after");
    if (!state.equals(object.path("before"))) {
      line.set("value", state.path(state.has("counter") ? "counter" : "value"));
    }
    switch (object.path("event").asString("")) {
      case "NodeStarted" -> line.put("event", "start");
      case "NodeCrashed", "NodeFailed", "NodeRemoved" -> line.put("event", "crash");
      case "OperationsApplied" -> {
        var sum = object.path("increments").asLong(0) - object.path("decrements").asLong(0);
        var counted = object.has("increments") ? (sum < 0 ? "" : "+") + sum : "value";
        line.put("event", object.path("update").path("operation").asStringOpt().orElse(counted));
      }
      case "FrameSent" ->
          line.put("event", "send")
              .set("node", link.path("from"))
              .set("to", link.path("to"))
              .set("text", object.path("message").path("type"));
      case "FrameLost" ->
          line.put("event", "lose").set("node", link.path("from")).set("to", link.path("to"));
      case "FrameDelivered" ->
          line.put("event", "receive").set("node", link.path("to")).set("from", link.path("from"));
      default -> {
        return Optional.empty();
      }
    }
    if (object.path("note") instanceof ObjectNode note) {
      line.set("text", note.path("words")).set("value", note.path("value"));
    }
    return Optional.of(line);
  }

  private static String text(JournalEntry entry, BigDecimal seconds, List<String> omitted) {
    var object =
        RecordingJson.MAPPER
            .createObjectNode()
            .put("position", entry.position() + 1)
            .put("seconds", seconds)
            .put("time", Instant.ofEpochMilli(entry.wallMillis()).toString())
            .put("clusterNanos", entry.atNanos())
            .put("event", StoredNames.typeOf(entry.event().getClass()));
    ObjectNode parts = RecordingJson.MAPPER.valueToTree(entry.event());
    parts.remove("type");
    parts.remove(omitted);
    return Printable.json(RecordingJson.MAPPER.writeValueAsString(object.setAll(parts)));
  }
}
