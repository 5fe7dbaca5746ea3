package hearsay.journal.importer;

import hearsay.base.text.Texts;
import hearsay.journal.event.Link;
import hearsay.journal.file.MalformedValueException;
import hearsay.journal.file.RecordingException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The parser for Maelstrom's `jepsen.log`. Maelstrom must have been run with `--log-net-send` and
/// `--log-net-recv`. It does not log dropped messages, so drops are inferred from missing receive
/// events.
final class MaelstromLog {
  private static final Texts TEXTS = Texts.of(MaelstromLog.class);

  private static final Pattern MESSAGE =
      Pattern.compile(":(send|recv) (?:#maelstrom\\S*|\\{(?=:))");
  private static final Pattern CLIENT = Pattern.compile("c\\d+");
  private static final Pattern TIME =
      Pattern.compile("[^{\\d]*+(\\d{4}-\\d\\d-\\d\\d)[ T](\\d\\d:\\d\\d:\\d\\d)[,.](\\d+)");
  private static final Pattern PARTITION = Pattern.compile(":start\\S*+\\s++\\[:isolated ");
  private static final Pattern HEALED = Pattern.compile(":stop\\S*+\\s++:network-healed");
  private static final Pattern EDN_TOKEN =
      Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|#?[{\\[(]|[}\\])]|[^\\s,\"{}\\[\\]()]++");

  /// The minimum time that must pass before a message without a receive event counts as lost.
  private static final long MIN_GRACE_NANOS = 1_000_000_000L;

  private record Logged(long line, @Nullable Long nanos, TraceEvent event) {}

  private final TraceCollector found;
  private final List<Logged> events = new ArrayList<>();
  private final Set<Link> cuts = new LinkedHashSet<>();
  private final Map<String, Long> sentNanos = new HashMap<>();
  private final Set<String> received = new HashSet<>();
  private final Set<String> sentIntoCut = new HashSet<>();
  private final List<Long> repeatedIds = new ArrayList<>();
  private long graceNanos = MIN_GRACE_NANOS;
  private long endNanos;

  /// Whether clients use keys. If so, the result of a read is not a counter value. Servers may keep
  /// a counter in a key-value service, so their requests do not count.
  private boolean hasKeys;

  private MaelstromLog(TraceCollector found) {
    this.found = found;
  }

  static boolean isEvent(String line) {
    return MESSAGE.matcher(line).find();
  }

  static boolean isClient(String node) {
    return CLIENT.matcher(node).matches();
  }

  static boolean isJepsenLine(String line) {
    return line.contains(" jepsen.") || line.contains(" maelstrom.");
  }

  static void read(List<String> lines, TraceCollector found) throws RecordingException {
    var log = new MaelstromLog(found);
    for (int i = 0; i < lines.size(); i++) {
      try {
        log.readLine(i + 1L, lines.get(i));
      } catch (BadLineException e) {
        found.skipLine(i + 1L, String.valueOf(e.getMessage()));
      }
      TraceCollector.checkSize(log.events.size(), 0);
    }
    log.finish();
  }

  private void readLine(long number, String line) throws BadLineException {
    var message = MESSAGE.matcher(line);
    var partition = PARTITION.matcher(line);
    if (message.find()) {
      var fields = map(line.substring(Math.max(0, line.indexOf('{', message.start()))));
      addMessage(
          new Logged(
              number, nanos(number, line), message(message.group(1).equals("send"), fields)));
    } else if (partition.find()) {
      // Each key is a receiver, and its set holds the senders that it drops.
      for (var receiver : map(line.substring(partition.end())).entrySet()) {
        for (var sender : elements(receiver.getValue())) {
          var link = new Link(name(sender, ":src"), name(receiver.getKey(), ":dest"));
          if (!link.from().equals(link.to()) && cuts.add(link)) {
            events.add(new Logged(number, nanos(number, line), change(link, TraceEvent.Kind.CUT)));
          }
        }
      }
    } else if (HEALED.matcher(line).find()) {
      for (var link : cuts) {
        events.add(new Logged(number, nanos(number, line), change(link, TraceEvent.Kind.HEAL)));
      }
      cuts.clear();
    }
  }

  private static TraceEvent change(Link link, TraceEvent.Kind kind) {
    return TraceEvent.of(link.from(), kind, "", "", link.to());
  }

  private @Nullable Long nanos(long number, String line) {
    var stamp = TIME.matcher(line);
    try {
      var time =
          TraceTime.parse(
              stamp.lookingAt()
                  ? stamp.group(1) + "T" + stamp.group(2) + "." + stamp.group(3)
                  : "");
      if (time != null) {
        endNanos = Math.max(endNanos, time.nanos());
        return time.nanos();
      }
    } catch (BadLineException e) {
      found.skipField(number, "time", e);
    }
    return null;
  }

  private static String name(String name, String field) throws BadLineException {
    return TraceEvent.checkName(name, field, field + " \"n1\"");
  }

  private TraceEvent message(boolean isSend, Map<String, String> fields) throws BadLineException {
    var from = name(fields.getOrDefault(":src", ""), ":src");
    var to = name(fields.getOrDefault(":dest", ""), ":dest");
    var id = fields.getOrDefault(":id", "");
    var body = map(fields.getOrDefault(":body", ""));
    hasKeys |= isClient(from) && body.containsKey(":key");
    var type = body.getOrDefault(":type", "").replaceFirst("^:", "");
    var result =
        type.equals("read_ok")
            ? body.getOrDefault(":value", body.getOrDefault(":messages", ""))
            : "";
    var detail = type.equals("add") ? body.getOrDefault(":delta", "") : result;
    var text = (type + " " + MalformedValueException.excerpt(detail)).strip();
    var value =
        !hasKeys && isClient(to) && result.matches("-?\\d{1,18}") ? new BigInteger(result) : null;
    return isSend
        ? new TraceEvent(0, from, TraceEvent.Kind.SEND, text, id, to, value, List.of(), null)
        : TraceEvent.of(to, TraceEvent.Kind.RECEIVE, text, id, from);
  }

  private void addMessage(Logged logged) {
    var event = logged.event();
    events.add(logged);
    if (event.kind() == TraceEvent.Kind.SEND) {
      if (sentNanos.put(event.messageId(), endNanos) != null && !event.messageId().isEmpty()) {
        repeatedIds.add(logged.line());
      }
      if (cuts.contains(new Link(event.node(), event.peer()))) {
        sentIntoCut.add(event.messageId());
      }
    } else {
      received.add(event.messageId());
      graceNanos =
          Math.max(graceNanos, endNanos - sentNanos.getOrDefault(event.messageId(), endNanos));
    }
  }

  private void finish() throws RecordingException {
    if (sentNanos.isEmpty() && received.isEmpty() && !found.hasProblems()) {
      throw new RecordingException(TEXTS.get("trace.maelstrom.no_messages"));
    }
    if (sentNanos.isEmpty() || received.isEmpty()) {
      found.warn(TEXTS.get("trace.maelstrom.one_side"));
    }
    for (var logged : events) {
      var event = logged.event();
      found.add(logged.line(), logged.nanos(), event);
      if (event.kind() == TraceEvent.Kind.SEND && isLost(event.messageId())) {
        var reason = sentIntoCut.contains(event.messageId()) ? "link cut" : "";
        found.add(
            logged.line(),
            logged.nanos(),
            TraceEvent.of(
                event.node(), TraceEvent.Kind.LOSE, reason, event.messageId(), event.peer()));
      }
    }
    found.warnAbout("trace.maelstrom.repeated", repeatedIds);
    found.reportFallingTimes(MIN_GRACE_NANOS); // its threads log slightly out of order
  }

  private boolean isLost(String id) {
    var isOverdue =
        !received.isEmpty() && endNanos - sentNanos.getOrDefault(id, endNanos) > graceNanos;
    return !received.contains(id) && (isOverdue || sentIntoCut.contains(id));
  }

  private static Map<String, String> map(String edn) {
    var elements = elements(edn);
    var map = new LinkedHashMap<String, String>();
    for (int i = 1; i < elements.size(); i += 2) {
      map.put(elements.get(i - 1), elements.get(i));
    }
    return map;
  }

  /// Returns the top-level elements of the first EDN collection in the text, with strings unquoted.
  private static List<String> elements(String edn) {
    var elements = new ArrayList<String>();
    var token = EDN_TOKEN.matcher(edn);
    int depth = token.find() ? 1 : 0;
    int start = 0;
    while (depth > 0 && token.find()) {
      char last = edn.charAt(token.end() - 1);
      start = depth == 1 ? token.start() : start;
      depth += "{[(".indexOf(last) >= 0 ? 1 : "}])".indexOf(last) >= 0 ? -1 : 0;
      if (depth == 1) {
        int quote = last == '"' ? 1 : 0;
        elements.add(edn.substring(start + quote, token.end() - quote));
      }
    }
    return elements;
  }
}
