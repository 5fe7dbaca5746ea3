package hearsay.teach.practice;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Operation;
import hearsay.journal.Journal;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.spacetime.DiagramClocks.Stamped;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.EventState;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.journal.spacetime.NodeMark;
import hearsay.journal.spacetime.RunEvents;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.practice.Exercise.Box;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the events of a diagram that get a box, and their labels.
///
/// @param restarts the markers at which a node starts again after a crash
/// @param forgets whether a node then starts without what the boxes ask for
record BoxReader(
    Journal journal,
    Vectors nodes,
    List<NodeMark> restarts,
    boolean forgets,
    List<Event> events,
    List<Box> boxes) {
  private static final Texts TEXTS = Texts.of(BoxReader.class);

  /// Returns empty if there is no event, or one has no such label.
  static Optional<BoxReader> read(Journal journal, long end, EventLabels labels) {
    var run = RunEvents.of(journal, end);
    var titles = run.nodes().stream().map(run.index()::title).toList();
    var marks = new ArrayList<NodeMark>();
    run.index().marks(run.index().begin(), run.index().end(), marks::add);
    var restarts = marks.stream().filter(it -> isRestart(it, marks)).toList();
    var emptied =
        restarts.stream()
            .filter(it -> !journal.snapshotAt(it.position()).keptItsLog(it.node()))
            .toList();
    boolean forgets = !labels.isClock() && !emptied.isEmpty();
    var read =
        new BoxReader(
            journal,
            new Vectors(titles),
            forgets ? emptied : restarts,
            forgets,
            new ArrayList<>(),
            new ArrayList<>());
    for (var stamped : run.events()) {
      var answer = answer(run, stamped, labels);
      if (answer.isEmpty()) {
        return Optional.empty();
      } else if (stamped.event().hasLabel(labels)) {
        read.add(run, stamped.event(), answer.get());
      }
    }
    return Optional.of(read).filter(it -> !it.boxes.isEmpty());
  }

  private static boolean isRestart(NodeMark mark, List<NodeMark> marks) {
    return mark.kind() == NodeMark.Kind.STARTED
        && marks.stream().anyMatch(it -> it.isDown() && isBefore(it, mark.node(), mark.position()));
  }

  private static boolean isBefore(NodeMark mark, String node, long position) {
    return mark.node().equals(node) && mark.position() < position;
  }

  private static Optional<Value> answer(RunEvents run, Stamped stamped, EventLabels labels) {
    var time = stamped.time();
    Supplier<Optional<EventState>> state = () -> run.index().states().after(stamped.event());
    return switch (labels) {
      case LAMPORT -> Optional.of(new Value.Count(BigInteger.valueOf(time.lamport())));
      case VECTOR -> Optional.of(new Value.Vector(time.vector(run.nodes())));
      case VERSION ->
          state
              .get()
              .flatMap(EventState::version)
              .map(it -> new Value.Vector(it.vector(run.nodes())));
      case STATE ->
          state
              .get()
              .map(it ->
                  switch (it.node().state()) {
                    case CartState cart -> new Value.Cart(cart.items());
                    case CounterState counter -> new Value.Count(counter.value());
                  });
      case NONE, DETAIL, BOXES -> Optional.empty();
    };
  }

  private void add(RunEvents run, DiagramEvent drawn, Value answer) {
    int node = run.nodes().indexOf(drawn.node());
    int source =
        drawn.received().stream()
            .map(arrow -> DiagramEvent.Key.ofSend(run.index(), FrameFilter.UPDATES, arrow))
            .mapToInt(boxes.stream().map(Box::key).toList()::indexOf)
            .findFirst()
            .orElse(Event.NONE);
    long place = 1 + events.stream().filter(it -> it.node() == node).count();
    var name =
        drawn.name().isEmpty() ? TEXTS.get("event.place", place, nodes.title(node)) : drawn.name();
    int life =
        (int)
            restarts.stream()
                .filter(it -> forgets && isBefore(it, drawn.node(), drawn.first()))
                .count();
    var event =
        new Event(
            name,
            node,
            life,
            update(drawn.mark()),
            timeMillis(drawn),
            !drawn.sent().isEmpty(),
            source,
            message(drawn));
    events.add(event);
    boxes.add(new Box(drawn.key(), drawn.first(), name, description(event), answer));
  }

  private long timeMillis(DiagramEvent drawn) {
    return journal.entry(drawn.position()).event() instanceof JournalEvent.OperationsApplied it
            && it.update() != null
        ? it.update().timeMillis()
        : 0;
  }

  private static Event.Message message(DiagramEvent drawn) {
    return Stream.concat(drawn.received().stream(), drawn.sent().stream())
        .map(arrow -> new Event.Message(arrow.name(), arrow.isQuorum() ? arrow.kind() : null))
        .findFirst()
        .orElse(Event.Message.UNNAMED);
  }

  private static @Nullable Operation update(@Nullable NodeMark mark) {
    if (mark == null || mark.kind() != NodeMark.Kind.OPERATION) {
      return null;
    }
    long amount = mark.tally().increments() - mark.tally().decrements();
    return mark.operation() != null || amount == 0 ? mark.operation() : Operation.of(amount);
  }

  private String description(Event event) {
    var parts = new StringJoiner(", ");
    if (event.receives()) {
      var send = events.get(event.source());
      parts.add(TEXTS.get("event.receives", send.name(), nodes.title(send.node())));
    }
    switch (event.update()) {
      case null -> {}
      case Operation.Add(var item) -> parts.add(TEXTS.get("event.adds", CartNames.item(item)));
      case Operation.Remove(var item) ->
          parts.add(TEXTS.get("event.removes", CartNames.item(item)));
      case Operation.OnCounter it -> parts.add(TEXTS.get("event.adds", it.signedAmount()));
    }
    if (event.sends() || (event.isLocal() && event.update() == null)) {
      parts.add(TEXTS.get(event.sends() ? "event.sends" : "event.local"));
    }
    return TEXTS.get("event", event.name(), nodes.title(event.node()), parts);
  }
}
