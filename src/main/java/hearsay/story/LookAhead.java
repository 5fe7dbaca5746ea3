package hearsay.story;

import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Steps that share the names of their messages. Later steps imply who receives a message, and
/// which of its arrivals are duplicates.
final class LookAhead {
  private final List<Step> steps = new ArrayList<>();

  /// The index of the step that sends each message.
  private final Map<String, Integer> sends = new HashMap<>();

  private boolean hasUnnamed;

  /// Creates an empty list.
  ///
  /// @param hasUnnamed whether messages may be waiting that no step names when it sends them
  LookAhead(boolean hasUnnamed) {
    this.hasUnnamed = hasUnnamed;
  }

  /// Whether the cluster may choose the names of the messages that follow this step.
  static boolean leavesNamesOpen(Command command, boolean isManual) {
    return switch (command) {
      case Step.SetConsistency(var levels) -> !levels.isEventual();
      case Step.Operate _, Step.Together _, Step.Round _ -> isManual;
      case Step.Intercept it -> it.action() == Step.Intercept.Action.HOLD;
      case Command _ -> false;
    };
  }

  /// Returns the message that a step names as it sends it.
  static @Nullable String sent(Command step) {
    return switch (step) {
      case Step.Update it -> it.message();
      case Step.Send it -> it.message();
      case Command _ -> null;
    };
  }

  /// Returns the receivers of a step that sends, or null for all its node's neighbours.
  static @Nullable List<String> receivers(Step step) {
    return step instanceof Step.Update it ? it.to() : ((Step.Send) step).to();
  }

  static Step sending(Step step, String message, @Nullable List<String> to) {
    return step instanceof Step.Update it
        ? new Step.Update(it.node(), it.operation(), it.timeMillis(), message, to)
        : new Step.Send(step.nodes().getFirst(), message, to);
  }

  /// Returns the first name that none of the steps sends.
  static String unusedMessage(List<? extends Command> steps) {
    var used = steps.stream().map(LookAhead::sent).toList();
    int number = 1;
    while (used.contains("m" + number)) {
      number++;
    }
    return "m" + number;
  }

  void allowUnnamed() {
    hasUnnamed = true;
  }

  /// Adds a step, unless it reuses a message's name, or acts on a message that has not been sent or
  /// that is its receiver's own.
  void add(Step step, int position, String text) throws StoryException {
    var name = sent(step);
    if (name != null && sends.putIfAbsent(name, steps.size()) != null) {
      throw StoryException.atStep(
          "step.taken", position, text, sending(step, unusedMessage(steps), null).toString());
    }
    if (step instanceof Step.OnMessage it) {
      var other = it.to().equals("n1") ? "n2" : "n1";
      var index = sends.get(it.message());
      if (index == null && !hasUnnamed) {
        throw StoryException.atStep("step.unsent", position, text, other + ">" + it.message())
            .as(ErrorKind.UNSENT);
      }
      if (index != null && steps.get(index).nodes().contains(it.to())) {
        throw StoryException.atStep("step.sender", position, text, it.message() + ">" + other);
      }
    }
    steps.add(step);
  }

  /// Sends an earlier message to further nodes, or to all neighbours if `to` is null. Returns false
  /// if no other node has sent it.
  boolean keep(String message, @Nullable List<String> to) {
    var index = sends.get(message);
    if (index == null || (to != null && to.containsAll(steps.get(index).nodes()))) {
      return false;
    }
    var step = steps.get(index);
    steps.set(index, sending(step, message, union(receivers(step), to)));
    return true;
  }

  private static @Nullable List<String> union(
      @Nullable List<String> one, @Nullable List<String> other) {
    return one == null || other == null
        ? null
        : Stream.concat(one.stream(), other.stream()).distinct().toList();
  }

  /// Returns the steps for real nodes.
  ///
  /// @param waitsIfUnused whether a message without receivers goes to all neighbours, or to none
  List<Step> resolved(boolean waitsIfUnused) {
    long unused =
        sends.keySet().stream().mapToLong(it -> Long.parseLong(it.substring(1))).max().orElse(0)
            + 1;
    var copies = new HashMap<List<String>, Integer>();
    var resolved = new ArrayList<Step>();
    for (var step : steps) {
      var later = steps.subList(resolved.size() + 1, steps.size());
      var name = sent(step);
      if (name != null) {
        var to = union(usedBy(later, name), receivers(step));
        resolved.add(sending(step, name, waitsIfUnused && List.of().equals(to) ? null : to));
      } else if (step instanceof Step.OnMessage it) {
        var key = List.of(it.message(), it.to());
        int count = copies.getOrDefault(key, 1);
        if (it instanceof Step.Deliver
            && count == 1
            && usedBy(later, it.message()).contains(it.to())) {
          resolved.add(new Step.DeliverCopy(it.message(), it.to()));
        } else {
          copies.put(key, count + (it instanceof Step.Duplicate ? 1 : -1));
          resolved.add(it);
        }
      } else {
        resolved.add(
            step instanceof Step.Merge it ? new Step.Merge(it.from(), it.to(), unused) : step);
      }
    }
    return resolved;
  }

  /// Returns the nodes at which the steps act on a message.
  static List<String> usedBy(List<Step> steps, String message) {
    return steps.stream()
        .filter(step ->
            (step instanceof Step.OnMessage it && it.message().equals(message))
                || (step instanceof Step.DeliverCopy copy && copy.message().equals(message)))
        .map(step -> step.nodes().getFirst())
        .distinct()
        .toList();
  }
}
