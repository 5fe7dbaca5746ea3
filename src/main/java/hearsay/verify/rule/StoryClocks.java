package hearsay.verify.rule;

import hearsay.journal.analysis.LogicalClocks;
import hearsay.journal.analysis.Timestamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/// The events of a story with their logical times, as the space–time diagram shows them. An update
/// is one event, with or without its send. `n1>n2` is a send and a receive. A restart is no event.
///
/// @param nodes the nodes' names, in the order of a vector's entries
/// @param events the events in the story's order
public record StoryClocks(List<String> nodes, List<Event> events) {
  public record Event(String step, String node, Timestamp time) {}

  public StoryClocks {
    nodes = List.copyOf(nodes);
    events = List.copyOf(events);
  }

  /// Counts the events of a story that [hearsay.story.Story#parse] accepts. Each delivery from a
  /// buffer is a local event after the arrival that causes it.
  ///
  /// @param released gives the number of such deliveries for the index of a step
  public static StoryClocks of(ModelStory story, IntUnaryOperator released) {
    var clocks = new LogicalClocks();
    var messages = new HashMap<Integer, Timestamp>();
    var events = new ArrayList<Event>();
    for (int index = 0; index < story.steps().size(); index++) {
      var step = story.steps().get(index);
      var node = ModelStep.nodeName(step.node());
      switch (step) {
        case ModelStep.Apply _, ModelStep.Send _ -> {
          var time = clocks.tick(node).time();
          step.sent().ifPresent(message -> messages.put(message, time));
          events.add(new Event(step.toString(), node, time));
        }
        case ModelStep.Deliver(int message, _) -> {
          var sent = Objects.requireNonNull(messages.get(message), "the message was never sent");
          events.add(new Event(step.toString(), node, clocks.tick(node, List.of(sent)).time()));
          for (int left = released.applyAsInt(index); left > 0; left--) {
            events.add(new Event(step.toString(), node, clocks.tick(node).time()));
          }
        }
        case ModelStep.Merge(int from, _) -> {
          var send = clocks.tick(ModelStep.nodeName(from));
          events.add(new Event(step.toString(), send.node(), send.time()));
          events.add(
              new Event(step.toString(), node, clocks.tick(node, List.of(send.time())).time()));
        }
        case ModelStep.Restart _ -> {}
      }
    }
    return new StoryClocks(
        IntStream.rangeClosed(1, story.nodes()).mapToObj(ModelStep::nodeName).toList(), events);
  }
}
