package hearsay.journal.importer;

import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.journal.export.JsonLinesExport;
import hearsay.journal.file.ExportReader;
import hearsay.journal.file.MalformedValueException;
import hearsay.journal.file.MemoryBudget;
import hearsay.journal.file.RecordingException;
import hearsay.journal.file.RecordingJson;
import java.math.BigInteger;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The parser for traces with one JSON object per event:
///
/// `{"time":0.2,"node":"a","event":"send","to":"b","id":"m1","text":"prepare"}`
///
/// `event` is `send`, `receive`, `lose`, `crash`, `start` or the label of a local event. Only
/// `node`, `event` and a send's `to` are required. An unreadable optional field costs only itself.
/// Maelstrom messages (`src`, `dest`, `body`) are read as sends with an unknown outcome. The output
/// of [JsonLinesExport] is read as a trace only if it is no whole [#journal].
final class JsonTrace {
  private static final Texts TEXTS = Texts.of(JsonTrace.class);

  private static final List<String> TIME_FIELDS = List.of("time", "timestamp", "@timestamp", "ts");
  private static final List<String> ID_FIELDS =
      List.of("id", "msg_id", "msgid", "message_id", "messageid");
  private static final Set<String> KNOWN_FIELDS =
      Stream.of(
              List.of("node", "event", "to", "from", "text", "value", "carries"),
              TIME_FIELDS,
              ID_FIELDS)
          .flatMap(List::stream)
          .collect(Collectors.toUnmodifiableSet());

  /// Matches a whole number. "1.000" and "1,000" do not match, because each may mean 1 or 1000.
  private static final Pattern WHOLE_NUMBER =
      Pattern.compile(
          "([-+]?\\d{1,20})(?:[.,]00?)?|([-+]?\\d{1,3}(?:(?:[\\h_']\\d{3}){1,6}|(?:,\\d{3}){2,6}|(?:\\.\\d{3}){2,6}))");

  private final TraceCollector found;
  private final Set<TraceTime.Form> timeForms = new HashSet<>();
  private final Set<String> nearMisses = new LinkedHashSet<>();
  private final UnknownFields possibleIds = new UnknownFields();
  private final UnknownFields possibleTimes = new UnknownFields();
  private final Set<String> crashed = new HashSet<>();
  private int count;
  private boolean isPartialExport;

  /// The line on which the current object starts.
  private long line;

  private JsonTrace(TraceCollector found) {
    this.found = found;
  }

  static boolean isEvent(JsonObjects.Item item) {
    var object = item.object() == null ? null : withLowerCaseKeys(item.object());
    return object != null
        && ((object.has("node") && object.has("event"))
            || isMessage(object)
            || JsonLinesExport.isExportedEvent(object));
  }

  private static ObjectNode withLowerCaseKeys(ObjectNode object) {
    for (var key : List.copyOf(object.propertyNames())) {
      object.putIfAbsent(normalKey(key), object.get(key));
    }
    return object;
  }

  private static String normalKey(String key) {
    return key.strip().toLowerCase(Locale.ROOT);
  }

  private static boolean isMessage(JsonNode object) {
    return object.has("src") && object.has("dest") && object.has("body");
  }

  /// Returns the journal of which the lines are a complete export, or null.
  static @Nullable Journal journal(List<String> lines, MemoryBudget budget) {
    var objects =
        Stream.generate(new JsonObjects(lines)::next)
            .takeWhile(Objects::nonNull)
            .map(it -> it.object() == null ? RecordingJson.MAPPER.createObjectNode() : it.object());
    return new ExportReader(budget).read(objects.iterator()).orElse(null);
  }

  static void read(List<String> lines, TraceCollector found) throws RecordingException {
    new JsonTrace(found).read(new JsonObjects(lines));
  }

  private void read(JsonObjects objects) throws RecordingException {
    for (var item = objects.next(); item != null; item = objects.next()) {
      line = item.line();
      try {
        if (item.object() == null) {
          throw new BadLineException("trace.json");
        }
        add(withLowerCaseKeys(item.object()));
      } catch (BadLineException e) {
        found.skipLine(line, String.valueOf(e.getMessage()));
      }
    }
    if (isPartialExport) {
      found.warn(TEXTS.get("trace.partial_export"));
    }
    found.warnAbout("trace.near_miss", List.copyOf(nearMisses));
    found.warnAbout("trace.repeated_field", objects.linesWithRepeatedFields());
    found.warnAbout("trace.maybe_id", possibleIds.varying());
    if (timeForms.isEmpty()) {
      found.warnAbout("trace.maybe_time", possibleTimes.varying());
    } else if (timeForms.size() > 1) {
      found.warn(TEXTS.get("trace.mixed_times"));
    }
    found.reportFallingTimes(0);
  }

  private void add(ObjectNode object) throws BadLineException, RecordingException {
    var events = anyEvents(object);
    if (events.isEmpty()) {
      return;
    }
    TraceCollector.checkSize(++count, 0);
    var time = time(object);
    for (var event : events) {
      found.add(line, time == null ? null : time.nanos(), event);
    }
    if (time != null) {
      timeForms.add(time.form());
    } else {
      collectUnknown(object, possibleTimes);
    }
    var first = events.getFirst();
    if (first.endsMessage() && first.messageId().isEmpty()) {
      collectUnknown(object, possibleIds);
    }
    if (first.kind() == TraceEvent.Kind.OWN && looksLikeMessage(object)) {
      nearMisses.add(text(object.path("event")));
    }
  }

  private static void collectUnknown(ObjectNode object, UnknownFields unknown) {
    if (isMessage(object)) {
      return;
    }
    for (var field : object.properties()) {
      if (!KNOWN_FIELDS.contains(normalKey(field.getKey()))) {
        unknown.add(normalKey(field.getKey()), field.getValue());
      }
    }
  }

  /// Returns the first readable time. Another time field may hold a vector timestamp, for example.
  private @Nullable TraceTime time(ObjectNode object) {
    var problems = new LinkedHashMap<String, BadLineException>();
    for (var field : TIME_FIELDS) {
      try {
        var time = TraceTime.parse(text(object.path(field)));
        if (time != null) {
          return time;
        }
      } catch (BadLineException e) {
        problems.put(field, e);
      }
    }
    problems.forEach((field, problem) -> found.skipField(line, field, problem));
    return null;
  }

  private static String messageId(ObjectNode object) {
    return ID_FIELDS.stream()
        .map(field -> identifier(object.path(field)))
        .filter(id -> !id.isEmpty())
        .findFirst()
        .orElse("");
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
              has(object, "from")
                  || !messageId(object).isEmpty()
                  || word.equalsIgnoreCase("receive");
          case OWN, CRASH, START, CUT, HEAL -> true;
        };
    return fits ? kind : TraceEvent.Kind.OWN;
  }

  private List<TraceEvent> anyEvents(ObjectNode object) throws BadLineException {
    if (JsonLinesExport.isExportedEvent(object)) {
      isPartialExport |= object.has("before"); // the export of a trace has no states
      var traced = JsonLinesExport.toTraceEvent(object).filter(it -> !isFirstStart(it));
      return traced.isPresent() ? events(traced.get()) : List.of();
    }
    return isMessage(object) ? List.of(message(object)) : events(object);
  }

  /// An export lists the start of every node, which a trace would count as a local event.
  private boolean isFirstStart(ObjectNode event) {
    var kind = text(event.path("event"));
    var node = text(event.path("node"));
    if (kind.equals("crash")) {
      crashed.add(node);
    }
    return kind.equals("start") && !crashed.remove(node);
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

  private List<TraceEvent> events(ObjectNode object) throws BadLineException {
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
    var id = messageId(object);
    var peers = peers(object, kind);
    var value = value(object);
    var carried = names(object.path("carries"));
    var events = new ArrayList<TraceEvent>();
    for (var peer : peers) {
      // Attach the node's value only to the first send of a multicast.
      events.add(
          new TraceEvent(
              0, node, kind, label, id, peer, events.isEmpty() ? value : null, carried, null));
    }
    return events;
  }

  private List<String> peers(ObjectNode object, TraceEvent.Kind kind) throws BadLineException {
    return switch (kind) {
      case OWN, CRASH, START -> List.of("");
      case RECEIVE -> List.of(sender(object));
      case SEND, LOSE, CUT, HEAL -> receivers(object);
    };
  }

  /// Returns the sender of a received message, or an empty string if it is unknown.
  private String sender(ObjectNode object) {
    try {
      return has(object, "from") ? name(object, "from", "\"from\":\"a\"") : "";
    } catch (BadLineException e) {
      found.skipField(line, "from", e);
      return "";
    }
  }

  /// Returns the valid receivers, of which there must be at least one.
  private List<String> receivers(ObjectNode object) throws BadLineException {
    var written = names(object.path("to"));
    var valid = new ArrayList<String>();
    var problems = new ArrayList<BadLineException>();
    for (var name : written.isEmpty() ? List.of("") : written) {
      try {
        valid.add(TraceEvent.checkName(name, "to", "\"to\":\"b\""));
      } catch (BadLineException e) {
        problems.add(e);
      }
    }
    if (valid.isEmpty()) {
      throw problems.getFirst();
    }
    problems.forEach(problem -> found.skipField(line, "to", problem));
    return valid;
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

  private @Nullable BigInteger value(ObjectNode object) {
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
    found.skipField(
        line, "value", new BadLineException("trace.value", MalformedValueException.excerpt(text)));
    return null;
  }
}
