package hearsay.journal.importer;

import hearsay.base.text.Texts;
import hearsay.journal.export.JsonLinesExport;
import hearsay.journal.file.SessionException;
import java.math.BigInteger;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The parser for traces with one JSON object per event:
///
/// `{"time":0.2,"node":"a","event":"send","to":"b","id":"m1","text":"prepare"}`
///
/// `event` is `send`, `receive`, `lose`, `crash`, `start` or the label of a local event. Only
/// `node`, `event` and a send's `to` are required, and unknown fields are ignored. Maelstrom
/// messages (`src`, `dest`, `body`) are read as sends with an unknown outcome. The output of
/// [JsonLinesExport] is also accepted.
final class JsonTrace {
  private static final Texts TEXTS = Texts.of(JsonTrace.class);

  private static final List<String> TIME_ALIASES = List.of("timestamp", "@timestamp", "ts");

  /// Matches a whole number. "1.000" and "1,000" do not match, because each may mean 1 or 1000.
  private static final Pattern WHOLE_NUMBER =
      Pattern.compile(
          "([-+]?\\d{1,20})(?:[.,]00?)?|([-+]?\\d{1,3}(?:(?:[\\h_']\\d{3}){1,6}|(?:,\\d{3}){2,6}|(?:\\.\\d{3}){2,6}))");

  private JsonTrace() {}

  static boolean isEvent(JsonObjects.Item item) {
    var object = item.object() == null ? null : withLowerCaseKeys(item.object());
    return object != null
        && ((object.has("node") && object.has("event"))
            || isMessage(object)
            || JsonLinesExport.isExportedEvent(object));
  }

  private static ObjectNode withLowerCaseKeys(ObjectNode object) {
    for (var key : List.copyOf(object.propertyNames())) {
      object.putIfAbsent(key.strip().toLowerCase(Locale.ROOT), object.get(key));
    }
    return object;
  }

  private static boolean isMessage(JsonNode object) {
    return object.has("src") && object.has("dest") && object.has("body");
  }

  static void read(List<String> lines, TraceCollector found) throws SessionException {
    var timeForms = new HashSet<TraceTime.Form>();
    var nearMisses = new LinkedHashSet<String>();
    var objects = new JsonObjects(lines);
    int count = 0;
    for (var item = objects.next(); item != null; item = objects.next()) {
      try {
        if (item.object() == null) {
          throw new BadLineException("trace.json");
        }
        var object = withLowerCaseKeys(item.object());
        var time = time(object);
        var events = anyEvents(object);
        count += events.isEmpty() ? 0 : 1;
        TraceCollector.checkSize(count, 0);
        for (var event : events) {
          found.add(item.line(), time == null ? null : time.nanos(), event);
          if (event.kind() == TraceEvent.Kind.OWN && looksLikeMessage(object)) {
            nearMisses.add(text(object.path("event")));
          }
        }
        if (time != null) {
          timeForms.add(time.form());
        }
      } catch (BadLineException e) {
        found.skipLine(item.line(), String.valueOf(e.getMessage()));
      }
    }
    found.warnAbout("trace.near_miss", List.copyOf(nearMisses));
    if (timeForms.size() > 1) {
      found.warn(TEXTS.get("trace.mixed_times"));
    }
  }

  private static @Nullable TraceTime time(ObjectNode object) throws BadLineException {
    if (object.has("time")) {
      return TraceTime.parse(text(object.path("time")));
    }
    try {
      var alias = TIME_ALIASES.stream().filter(object::has).findFirst().orElse("time");
      return TraceTime.parse(text(object.path(alias)));
    } catch (BadLineException e) {
      return null; // These fields may hold something else, such as a vector timestamp.
    }
  }

  private static boolean looksLikeMessage(ObjectNode object) {
    return has(object, "to")
        || has(object, "from")
        || kindOf(text(object.path("event"))) != TraceEvent.Kind.OWN;
  }

  private static boolean has(ObjectNode object, String field) {
    return !text(object.path(field)).isEmpty();
  }

  private static TraceEvent.Kind kindOf(String word) {
    return switch (word.strip().toLowerCase(Locale.ROOT)) {
      case "send", "sends", "sent", "snd" -> TraceEvent.Kind.SEND;
      case "receive", "receives", "received", "recv", "rcv", "recieve" -> TraceEvent.Kind.RECEIVE;
      case "lose", "lost", "drop", "dropped" -> TraceEvent.Kind.LOSE;
      case "crash", "crashed" -> TraceEvent.Kind.CRASH;
      case "start", "started", "restart", "restarted" -> TraceEvent.Kind.START;
      default -> TraceEvent.Kind.OWN;
    };
  }

  /// Classifies a trace event. A word such as "lost" denotes a message event only if `object` also
  /// contains a peer name or a message ID.
  private static TraceEvent.Kind kind(String word, ObjectNode object) {
    var kind = kindOf(word);
    var fits =
        switch (kind) {
          case SEND, LOSE -> has(object, "to") || word.equals("send") || word.equals("lose");
          case RECEIVE ->
              has(object, "from") || has(object, "id") || word.equalsIgnoreCase("receive");
          case OWN, CRASH, START, CUT, HEAL -> true;
        };
    return fits ? kind : TraceEvent.Kind.OWN;
  }

  private static List<TraceEvent> anyEvents(ObjectNode object) throws BadLineException {
    if (JsonLinesExport.isExportedEvent(object)) {
      var traced = JsonLinesExport.toTraceEvent(object);
      return traced.isPresent() ? events(traced.get()) : List.of();
    }
    return isMessage(object) ? List.of(message(object)) : events(object);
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
    var eventName = identifier(object.path("event"));
    if (eventName.isBlank()) {
      throw new BadLineException("trace.field", "event", "\"event\":\"send\"");
    }
    var kind = kind(eventName, object);
    var text = text(object.path("text"));
    var isLabel =
        kind == TraceEvent.Kind.OWN
            || (kind == TraceEvent.Kind.START && !eventName.equalsIgnoreCase("start"));
    var label = isLabel && text.isEmpty() ? eventName : text;
    var id = identifier(object.path("id"));
    var value = value(object);
    var carried = names(object.path("carries"));
    var events = new ArrayList<TraceEvent>();
    for (var peer : peers(object, kind)) {
      // Attach the node's value only to the first send of a multicast.
      events.add(
          new TraceEvent(0, node, kind, label, id, peer, events.isEmpty() ? value : null, carried));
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
      case SEND, LOSE, CUT, HEAL -> {
        var to = names(object.path("to"));
        for (var name : to.isEmpty() ? List.of("") : to) {
          TraceEvent.checkName(name, "to", "\"to\":\"b\"");
        }
        yield to;
      }
    };
  }

  private static String name(ObjectNode object, String field, String example)
      throws BadLineException {
    return TraceEvent.checkName(identifier(object.path(field)), field, example);
  }

  /// Normalizes a name to Unicode NFC, and maps 1, 1.0 and " 1" to the same string.
  private static String identifier(JsonNode value) {
    return value.canConvertToExactIntegral()
        ? value.bigIntegerValue().toString()
        : Normalizer.normalize(text(value).strip(), Normalizer.Form.NFC);
  }

  private static List<String> names(JsonNode value) {
    return value.isArray()
        ? value.valueStream().map(JsonTrace::identifier).toList()
        : text(value).isEmpty() ? List.of() : List.of(identifier(value));
  }

  /// Converts any JSON value to text, because traces often use numbers as node names.
  private static String text(JsonNode value) {
    return value.isMissingNode() || value.isNull()
        ? ""
        : value.isString() ? value.stringValue() : value.toString();
  }

  private static @Nullable BigInteger value(ObjectNode object) throws BadLineException {
    var text = identifier(object.path("value")).replace('−', '-');
    if (text.isEmpty()) {
      return null;
    }
    var number = WHOLE_NUMBER.matcher(text);
    if (number.matches()) {
      var digits = Objects.requireNonNullElse(number.group(1), text);
      var value = new BigInteger(digits.replaceAll("[^-\\d]", ""));
      if (value.bitLength() <= Long.SIZE) {
        return value;
      }
    }
    throw new BadLineException("trace.field", "value", "\"value\":5");
  }
}
