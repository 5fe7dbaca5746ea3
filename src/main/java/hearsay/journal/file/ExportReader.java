package hearsay.journal.file;

import hearsay.engine.crdt.PnCounter;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.migration.LegacyDetails;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.ObjectNode;

/// Restores a journal from its JSON Lines export, with the checks that a recording gets. An export
/// writes each PN-counter in full instead of its number in a table. An old one has reasons as
/// sentences.
public final class ExportReader {
  private final StateTable states = new StateTable();
  private final Map<PnCounter, Integer> numbers = new HashMap<>();
  private final MemoryBudget budget;
  private final ObjectReader json;

  public ExportReader(MemoryBudget budget) {
    this.budget = budget;
    json =
        RecordingJson.MAPPER
            .reader()
            .withAttribute(StateTable.class, states)
            .withAttribute(MemoryBudget.class, budget)
            .withAttribute(LegacyDetails.Cache.class, new LegacyDetails.Cache());
  }

  /// Returns the journal, or empty unless the objects are a cluster's events from its start on,
  /// valid and without a gap. There must be at least one object, and each is modified.
  public Optional<Journal> read(Iterator<ObjectNode> objects) {
    var entries = new ArrayList<JournalEntry>();
    try {
      var check = new ReplayCheck(ClusterSnapshot.EMPTY, 0);
      while (objects.hasNext()) {
        var entry = entry(objects.next());
        if (entries.isEmpty() && !(entry.event() instanceof JournalEvent.ClusterStarted)) {
          return Optional.empty();
        }
        entries.add(entry);
        check.accept(entry, entries.size());
      }
      check.finish();
      check.explain(entries.size());
      return Optional.of(Journal.recorded(ClusterSnapshot.EMPTY, entries));
    } catch (RecordingException | RuntimeException _) {
      return Optional.empty();
    }
  }

  private JournalEntry entry(ObjectNode object) {
    long position = object.required("position").longValue() - 1;
    long atNanos = object.required("clusterNanos").longValue();
    long wallMillis = Instant.parse(object.required("time").stringValue()).toEpochMilli();
    object.set("type", object.required("event"));
    object.remove(List.of("position", "seconds", "time", "clusterNanos", "event"));
    var event = json.treeToValue(withNumberedStates(object), JournalEvent.class);
    return new JournalEntry(position, atNanos, wallMillis, event);
  }

  private JsonNode withNumberedStates(JsonNode value) {
    if (value.has("entries") && value.has("version")) {
      var totals = json.treeToValue(value, RecordingTypes.Totals.class);
      var state = PnCounter.of(new TreeMap<>(totals.entries()));
      return IntNode.valueOf(numbers.computeIfAbsent(state, this::add));
    }
    if (value instanceof ObjectNode object) {
      object.properties().forEach(field -> field.setValue(withNumberedStates(field.getValue())));
    } else {
      value.forEach(this::withNumberedStates); // no array holds states directly
    }
    return value;
  }

  private int add(PnCounter state) {
    states.add(StateLine.of(numbers.size(), null, state), budget);
    return numbers.size();
  }
}
