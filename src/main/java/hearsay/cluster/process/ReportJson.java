package hearsay.cluster.process;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.net.http.Json;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// JSON codec for [NodeReport]. Invalid input throws [IllegalArgumentException].
///
/// | event | fields |
/// |---|---|
/// | `sent`, `received` | `message`, `peer`, `kind`, `bytes`, `entries` |
/// | `counted` | `increments`, `decrements`, `entries` |
/// | `shown` | `entries` |
/// | `peer` | `peer`, `state` |
///
/// Entries map each replica ID to its increments and decrements: `{"127.0.0.1:7001#1f": [3, 0]}`.
public final class ReportJson {
  private ReportJson() {}

  public static ObjectNode write(NodeReport report) {
    return switch (report) {
      case NodeReport.Sent(var message, var to, var kind, var bytes, var entries) ->
          message("sent", message, to, kind, bytes, entries);
      case NodeReport.Received(var message, var from, var kind, var bytes, var entries) ->
          message("received", message, from, kind, bytes, entries);
      case NodeReport.Applied(var increments, var decrements, var state) ->
          event("counted")
              .put("increments", increments)
              .put("decrements", decrements)
              .set("entries", write(state));
      case NodeReport.Visible(var state) -> event("shown").set("entries", write(state));
      case NodeReport.PeerChanged(var peer, var state) ->
          event("peer").put("peer", peer.toString()).put("state", state.name());
    };
  }

  private static ObjectNode event(String name) {
    return Json.object().put("event", name);
  }

  private static ObjectNode message(
      String event, long message, PeerAddress peer, MessageKind kind, int bytes, PnCounter state) {
    return event(event)
        .put("message", message)
        .put("peer", peer.toString())
        .put("kind", kind.name())
        .put("bytes", bytes)
        .set("entries", write(state));
  }

  public static ObjectNode write(PnCounter state) {
    var entries = Json.object();
    state.forEach((actor, tally) ->
        entries.putArray(actor.toString()).add(tally.increments()).add(tally.decrements()));
    return entries;
  }

  static NodeReport read(JsonNode line) {
    return switch (line.path("event").asString("")) {
      case "sent" ->
          new NodeReport.Sent(
              line.path("message").asLong(), peer(line), kind(line), bytes(line), entries(line));
      case "received" ->
          new NodeReport.Received(
              line.path("message").asLong(), peer(line), kind(line), bytes(line), entries(line));
      case "counted" ->
          new NodeReport.Applied(
              line.path("increments").asLong(), line.path("decrements").asLong(), entries(line));
      case "shown" -> new NodeReport.Visible(entries(line));
      case "peer" ->
          new NodeReport.PeerChanged(
              peer(line), PeerState.valueOf(line.path("state").asString("none")));
      default -> throw new IllegalArgumentException("invalid node report: " + line);
    };
  }

  private static PeerAddress peer(JsonNode line) {
    return PeerAddress.parse(line.path("peer").asString(""));
  }

  private static MessageKind kind(JsonNode line) {
    return MessageKind.valueOf(line.path("kind").asString("none"));
  }

  private static int bytes(JsonNode line) {
    return line.path("bytes").asInt();
  }

  private static PnCounter entries(JsonNode line) {
    return readState(line.path("entries"));
  }

  static PnCounter readState(JsonNode entries) {
    var state = new TreeMap<ActorId, Tally>();
    entries.forEachEntry((name, totals) ->
        state.put(actor(name), new Tally(totals.path(0).asLong(), totals.path(1).asLong())));
    return PnCounter.of(state);
  }

  static ActorId actor(String text) {
    int mark = text.lastIndexOf('#');
    if (mark < 1) {
      throw new IllegalArgumentException("invalid replica ID: '" + text + "'");
    }
    return new ActorId(
        text.substring(0, mark), Long.parseUnsignedLong(text.substring(mark + 1), 16));
  }
}
