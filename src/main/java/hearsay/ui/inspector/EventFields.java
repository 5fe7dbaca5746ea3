package hearsay.ui.inspector;

import hearsay.base.text.Detail;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.Update;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.description.CartText;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.event.Requests;
import hearsay.journal.event.Step;
import hearsay.journal.event.StoredText;
import hearsay.journal.event.TraceNote;
import hearsay.journal.file.StoredNames;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.text.EventText;
import hearsay.journal.text.FaultText;
import hearsay.journal.text.GossipText;
import hearsay.journal.text.RequestText;
import hearsay.journal.text.StepText;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.model.format.TimeFormat;
import hearsay.ui.model.setup.ClusterChoice;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The inspector rows for an event's fields. The fields are read by reflection, so new fields
/// appear automatically.
final class EventFields {
  private static final Texts TEXTS = Texts.of(EventFields.class);
  private static final Texts CART = Texts.of(EventFields.class, "cart");

  private static final String NANOS = "Nanos";

  private static final int MAX_LISTED = 8;

  private static final List<String> COUNTER_FIELDS = List.of("increments", "decrements");
  private static final List<String> CART_FIELDS = List.of("update", "operation");

  /// The fields that only some runs use. They are left out if they are empty.
  private static final List<String> OPTIONAL_FIELDS =
      List.of("name", "names", "broadcast", "handled");

  private EventFields() {}

  static List<Row> of(InspectionContext context, JournalEvent event) {
    var rows = new ArrayList<Row>();
    var isNoted = TraceNote.in(event) != null;
    var rule = context.snapshot().rule();
    for (var component : event.getClass().getRecordComponents()) {
      if (!isShown(component, isNoted, rule.type().isCounter())) {
        continue;
      }
      var field = storedName(component);
      var value = value(component, event);
      var isUnused = OPTIONAL_FIELDS.contains(field) && (value == null || value.equals(List.of()));
      if (!isUnused && (rule.isCustom() || !field.equals("ruleName"))) {
        rows.add(Row.labelled(name(component), text(context, field, value)));
      }
    }
    return rows;
  }

  private static boolean isShown(RecordComponent component, boolean isNoted, boolean isCounter) {
    var type = component.getType();
    // For events imported from a trace, only names, links and the note are meaningful.
    if (isNoted) {
      return type == String.class || type == Link.class || type == TraceNote.class;
    }
    if (type == TraceNote.class) {
      return false;
    }
    // An event describes a counter's updates by their totals, and a cart's update by itself.
    return isCounter
        ? !CART_FIELDS.contains(storedName(component))
        : !COUNTER_FIELDS.contains(storedName(component));
  }

  static String name(RecordComponent component) {
    return TEXTS.get("field." + storedName(component));
  }

  private static String storedName(RecordComponent component) {
    return StoredNames.field(component.getDeclaringRecord(), component.getName());
  }

  private static @Nullable Object value(RecordComponent component, JournalEvent event) {
    try {
      return component.getAccessor().invoke(event);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read event field " + component, e);
    }
  }

  private static String text(InspectionContext context, String name, @Nullable Object value) {
    return switch (value) {
      case null -> "–";
      case Tally tally ->
          context.snapshot().rule().type().isCounter()
              ? NodeNames.signed(tally)
              : CART.get("updates", tally.increments());
      case Long millis when name.equals("offsetMillis") -> CartText.clockName(millis);
      case OperationLedger ledger -> text(context, name, PnOperations.sum(ledger.acknowledged()));
      case Step move -> StepText.of(move);
      case StampedOperation operation ->
          OperationSections.of(context.snapshot())
              .map(it -> it.label(operation).text())
              .orElse("–");
      case Handling(var outcome, var operation) ->
          text(context, "", operation) + ": " + constantName(outcome);
      case Operation operation -> CartNames.operation(operation);
      case Update update ->
          CART.get(
              "update",
              CartNames.operation(update.operation()),
              text(context, "", update.replica()),
              update.number(),
              CartNames.time(update.timeMillis()));
      case Long nanos when name.endsWith("At" + NANOS) -> context.timeText(nanos);
      case Long nanos when name.equals("due" + NANOS) || name.equals("from" + NANOS) ->
          context.timeText(nanos);
      case Long nanos when name.endsWith(NANOS) -> TimeFormat.span(nanos);
      case Number number -> number.toString();
      case Boolean isSo -> TEXTS.get(isSo ? "value.yes" : "value.no");
      case ReplicaState state -> state(state);
      case ActorId actor -> InspectorFormat.actor(actor, Replicas.of(context.snapshot()));
      case TraceNote note ->
          note.value() == null
              ? text(context, "", note.text())
              : text(context, "", note.text()) + " · " + InspectorFormat.number(note.value());
      case FrameKey key -> InspectorFormat.frame(key);
      case Message message -> message.kind().toString();
      case LinkFaults faults -> FaultText.of(faults, context.snapshot().clockRate());
      case Collection<?> many -> list(context, many);
      case Map<?, ?> named ->
          list(
              context,
              named.entrySet().stream().map(it -> it.getKey() + " " + it.getValue()).toList());
      case MessageKind kind -> kind.toString();
      case Rule rule -> ClusterChoice.name(rule);
      case ClientRequest request -> RequestText.label(request);
      case Consistency(var write, var read) ->
          "W = %s, R = %s".formatted(level(write), level(read));
      case Requests requests -> text(context, name, requests.consistency());
      case InjectedBug bug -> InjectedBugText.name(bug);
      case GossipSettings gossip -> EventText.gossip(gossip, context.snapshot().clockRate());
      case GossipMode mode -> GossipText.of(mode);
      case Enum<?> one -> constantName(one);
      case Detail.Literal(var text) when !text.isEmpty() -> ProcessNames.verbatim(text);
      case Detail detail -> detail.isEmpty() ? "–" : detail.text();
      case String text when name.equals("ruleName") || name.equals("name") ->
          ProcessNames.verbatim(NodeNames.printable(text));
      case String text -> text.isEmpty() ? "–" : StoredText.translate(text);
      default -> value.toString().isEmpty() ? "–" : value.toString();
    };
  }

  private static String state(ReplicaState state) {
    var version = InspectorFormat.number(state.version());
    return switch (state) {
      case CounterState counter ->
          TEXTS.get("value.state", InspectorFormat.number(counter.value()), version);
      case CartState cart -> CART.get("state", CartNames.items(cart.items()), version);
    };
  }

  private static String level(ConsistencyLevel level) {
    return level.kind() == ConsistencyLevel.Kind.COUNT
        ? level.toString()
        : constantName(level.kind());
  }

  static String constantName(Enum<?> one) {
    return TEXTS.get("value." + one.name().toLowerCase(Locale.ROOT));
  }

  private static String list(InspectionContext context, Collection<?> many) {
    var texts = many.stream().map(one -> text(context, "", one));
    var isInOrder = many.stream().allMatch(Handling.class::isInstance);
    var all = (isInOrder ? texts : texts.sorted(NodeNames.ORDER)).toList();
    return many.isEmpty() ? TEXTS.get("value.none") : NodeNames.joinTruncated(all, MAX_LISTED);
  }
}
