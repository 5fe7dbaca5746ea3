package hearsay.cluster.process;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// Reads a [NodeReport] from JSON. Invalid input throws [IllegalArgumentException].
///
/// | event | fields |
/// |---|---|
/// | `sent`, `received` | `message`, `peer`, `kind`, `bytes`, `entries` |
/// | `counted` | `increments`, `decrements`, `entries` |
/// | `shown` | `entries` |
/// | `peer` | `peer`, `state` |
///
/// Entries map each replica ID to its increments and decrements: `{"127.0.0.1:7001#1f": [3, 0]}`.
final class ReportJson {
  private ReportJson() {}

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
