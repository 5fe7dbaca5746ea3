package hearsay.verify.maelstrom;

import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.MalformedJsonException;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A Maelstrom message. Its body always has a string field named `type`.
record Envelope(String source, String destination, ObjectNode body) {
  /// Parses a line, or throws [MalformedJsonException] if it is not a valid message.
  static Envelope parse(String line) {
    var message = Json.parse(line.getBytes(StandardCharsets.UTF_8));
    if (message.path("src").isString()
        && message.path("dest").isString()
        && message.path("body") instanceof ObjectNode body
        && body.path("type").isString()) {
      return new Envelope(message.path("src").asString(), message.path("dest").asString(), body);
    }
    throw new MalformedJsonException("a message needs src, dest and a body with a type");
  }

  String type() {
    return body.path("type").asString();
  }

  /// Returns the request ID, or Jackson's `MissingNode` if the sender expects no reply.
  JsonNode id() {
    return body.path("msg_id");
  }

  /// Returns a reply to this message's sender. The body is `answer`, with `in_reply_to` filled in.
  Envelope reply(ObjectNode answer) {
    answer.set("in_reply_to", id());
    return new Envelope(/* source= */ destination, /* destination= */ source, answer);
  }

  String line() {
    var message = Json.object().put("src", source).put("dest", destination);
    message.set("body", body);
    return new String(Json.bytes(message), StandardCharsets.UTF_8);
  }
}
