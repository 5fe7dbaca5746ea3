package hearsay.teach.practice;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Operation;
import hearsay.journal.analysis.EventLabels;
import hearsay.journal.event.CartNames;
import hearsay.journal.spacetime.DiagramClocks.Stamped;
import hearsay.journal.spacetime.DiagramEvent;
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
import org.jspecify.annotations.Nullable;

/// Reads the events of a diagram that get a box, and their labels.
record BoxReader(Vectors nodes, boolean hasCrash, List<Event> events, List<Box> boxes) {
  private static final Texts TEXTS = Texts.of(BoxReader.class);

  /// Returns empty if there is no event, or one has no such label.
  static Optional<BoxReader> read(RunEvents run, EventLabels labels) {
    var titles = run.nodes().stream().map(run.index()::title).toList();
    var marks = new ArrayList<NodeMark>();
    run.index().marks(run.index().begin(), run.index().end(), marks::add);
    boolean hasCrash = marks.stream().anyMatch(NodeMark::isDown);
    var read = new BoxReader(new Vectors(titles), hasCrash, new ArrayList<>(), new ArrayList<>());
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
              .map(
                  it ->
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
    var event = new Event(name, node, update(drawn.mark()), !drawn.sent().isEmpty(), source);
    events.add(event);
    boxes.add(new Box(drawn.key(), drawn.first(), name, description(event), answer));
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
