package hearsay.journal.file;

import hearsay.text.Texts;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Events as JSON objects, one on each line, which any program can print:
///
/// `{"time":0.2,"node":"a","event":"send","to":"b","id":"m1","text":"prepare"}`
///
/// `event` is `send`, `receive`, `lose`, `crash` or `start`; any other word is something that the
/// node did by itself. All but `node`, `event` and, of a sending, `to` may be left out. What else
/// an object has is passed over. The messages of Maelstrom's nodes, with `src`, `dest` and `body`,
/// are taken as sent; nobody says whether they arrived. Of our own [EventObjects] those are read
/// that a trace has words for.
final class JsonTrace {
  private static final Texts TEXTS = Texts.of(JsonTrace.class);

  private static final int NANO_DIGITS = 9;

  /// In seconds, before and after 1970: what lies between two moments fits in nanoseconds.
  private static final BigDecimal LATEST = BigDecimal.valueOf(4_600_000_000L);

  private JsonTrace() {}

  /// Says what is wrong with one line.
  static final class BadLineException extends Exception {
    private static final long serialVersionUID = 1;

    BadLineException(String key, Object... parts) {
      super(TEXTS.say(key, parts));
    }
  }

  static boolean isEvent(String line) {
    try {
      var object = object(line);
      return (object.has("node") && object.has("event"))
          || isMessage(object)
          || EventObjects.isOne(object);
    } catch (BadLineException e) {
      return false;
    }
  }

  private static boolean isMessage(JsonNode object) {
    return object.has("src") && object.has("dest") && object.has("body");
  }

  static void read(List<String> lines, TraceFindings found) throws SessionException {
    var hasDates = false;
    var hasSeconds = false;
    for (int i = 0; i < lines.size(); i++) {
      if (!lines.get(i).isBlank()) {
        try {
          var object = object(lines.get(i));
          var said = text(object.path("time"));
          var time = nanos(said);
          hasDates |= said.contains(":");
          hasSeconds |= time != null && !said.contains(":");
          for (var event : anyEvents(object)) {
            found.add(time, event);
          }
        } catch (BadLineException e) {
          found.leaveOut(i + 1L, String.valueOf(e.getMessage()));
        }
      }
    }
    if (hasDates && hasSeconds) {
      found.remark(TEXTS.say("trace.mixed_times"));
    }
  }

  private static List<TraceEvent> anyEvents(ObjectNode object) throws BadLineException {
    if (EventObjects.isOne(object)) {
      var traced = EventObjects.asTraced(object);
      return traced.isPresent() ? events(traced.get()) : List.of();
    }
    return isMessage(object) ? List.of(message(object)) : events(object);
  }

  private static ObjectNode object(String line) throws BadLineException {
    try {
      if (line.stripLeading().startsWith("{")
          && SessionJson.MAPPER.readTree(line) instanceof ObjectNode object) {
        return object;
      }
    } catch (JacksonException e) {
      // Said below.
    }
    throw new BadLineException("trace.json");
  }

  private static TraceEvent message(ObjectNode object) throws BadLineException {
    var body = object.path("body");
    return TraceEvent.of(
        name(object, "src", "\"src\":\"n1\""),
        TraceEvent.Kind.SEND,
        text(body.path("type")),
        text(body.path("msg_id")),
        name(object, "dest", "\"dest\":\"n2\""));
  }

  private static List<TraceEvent> events(ObjectNode object) throws BadLineException {
    var node = name(object, "node", "\"node\":\"a\"");
    var said = text(object.path("event"));
    if (said.isBlank()) {
      throw new BadLineException("trace.field", "event", "\"event\":\"send\"");
    }
    var kind =
        switch (said) {
          case "send" -> TraceEvent.Kind.SEND;
          case "receive" -> TraceEvent.Kind.RECEIVE;
          case "lose" -> TraceEvent.Kind.LOSE;
          case "crash" -> TraceEvent.Kind.CRASH;
          case "start" -> TraceEvent.Kind.START;
          default -> TraceEvent.Kind.OWN;
        };
    var text = text(object.path("text"));
    var words = kind == TraceEvent.Kind.OWN && text.isEmpty() ? said : text;
    var id = text(object.path("id"));
    var value = value(object);
    var carried = names(object.path("carries"));
    var events = new ArrayList<TraceEvent>();
    for (var peer : peers(object, kind)) {
      // What a node holds is said once, to however many it sends.
      events.add(
          new TraceEvent(0, node, kind, words, id, peer, events.isEmpty() ? value : null, carried));
    }
    return events;
  }

  private static List<String> peers(ObjectNode object, TraceEvent.Kind kind)
      throws BadLineException {
    return switch (kind) {
      case OWN, CRASH, START -> List.of("");
      case RECEIVE -> {
        var from = text(object.path("from"));
        yield List.of(from.isEmpty() ? from : name(object, "from", "\"from\":\"a\""));
      }
      case SEND, LOSE -> {
        var to = names(object.path("to"));
        if (to.isEmpty() || !to.stream().allMatch(TraceEvent::isName)) {
          throw new BadLineException("trace.field", "to", "\"to\":\"b\"");
        }
        yield to;
      }
    };
  }

  private static String name(ObjectNode object, String field, String example)
      throws BadLineException {
    var name = text(object.path(field));
    if (!TraceEvent.isName(name)) {
      throw new BadLineException("trace.field", field, example);
    }
    return name;
  }

  /// One name, or a list of them.
  private static List<String> names(JsonNode value) {
    return value.isArray()
        ? value.valueStream().map(JsonTrace::text).toList()
        : value.isMissingNode() ? List.of() : List.of(text(value));
  }

  /// Names are often numbers.
  private static String text(JsonNode value) {
    return value.isMissingNode() || value.isNull()
        ? ""
        : value.isString() ? value.stringValue() : value.toString();
  }

  private static @Nullable BigInteger value(ObjectNode object) throws BadLineException {
    var value = object.path("value");
    if (value.isMissingNode() || value.isNull()) {
      return null;
    }
    if (!value.isIntegralNumber() || value.bigIntegerValue().bitLength() > Long.SIZE) {
      throw new BadLineException("trace.field", "value", "\"value\":5");
    }
    return value.bigIntegerValue();
  }

  /// A time as people and programs write it; null if nothing is said.
  static @Nullable Long nanos(String said) throws BadLineException {
    if (said.isEmpty()) {
      return null;
    }
    try {
      var seconds =
          said.contains(":") ? seconds(instant(said.replace(' ', 'T'))) : new BigDecimal(said);
      if (seconds.abs().compareTo(LATEST) < 0) {
        return seconds.movePointRight(NANO_DIGITS).longValue();
      }
    } catch (DateTimeException | NumberFormatException e) {
      // Said below.
    }
    throw new BadLineException("trace.time", said);
  }

  private static BigDecimal seconds(Instant instant) {
    return BigDecimal.valueOf(instant.getEpochSecond())
        .add(BigDecimal.valueOf(instant.getNano(), NANO_DIGITS));
  }

  /// Without a zone it is taken as universal: only what lies between two moments is shown.
  private static Instant instant(String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeException e) {
      return LocalDateTime.parse(text).toInstant(ZoneOffset.UTC);
    }
  }
}
