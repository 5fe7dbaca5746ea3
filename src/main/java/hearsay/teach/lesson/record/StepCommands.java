package hearsay.teach.lesson.record;

import hearsay.engine.crdt.Operation;
import hearsay.journal.event.Command;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes a step as lesson commands. A lesson runs at the student's pace and without the run's
/// external nodes, so it leaves out what depends on timing or on their addresses.
///
/// @param before the cluster before the step
record StepCommands(ClusterSnapshot before) {
  List<Command> of(Step step) {
    return switch (step) {
      case Step.Round _ when before.rounds().isOn() || before.isManual() -> List.of(step);
      case Step.Intercept _, Step.Round _, Step.OnTime _ -> List.of();
      case Step.OnMessage _ when !before.isManual() -> List.of();
      case Step.Operate it -> List.of(new Step.Operate(it.node(), it.operation()));
      case Step.Together it when !before.isManual() -> List.of(new Step.Together(it.operations()));
      case Step.Update it -> {
        // The time is kept, because a story may have chosen it.
        var time = it.operation() instanceof Operation.OnCart ? it.timeMillis() : null;
        var update = new Step.Update(it.node(), it.operation(), time, it.message(), null);
        yield sending(update, it.message(), it.receivers());
      }
      case Step.Send it ->
          sending(new Step.Send(it.node(), it.message(), null), it.message(), it.receivers());
      case Step.Deliver _, Step.Merge _, Step.Local _ -> List.of(new Command.StoryStep(step, step));
      case Step.DeliverCopy(var message, var to) ->
          List.of(new Step.Duplicate(message, to), of(new Step.Deliver(message, to)).getFirst());
      case Step.Reset(var node) -> List.of(new Step.Crash(node), new Step.Restart(node));
      case Step.Split it -> split(it);
      case Step.Cut(var links) -> local(links, Step.Cut::new);
      case Step.Heal(var links) -> local(links, Step.Heal::new);
      case Step.Lose(double loss, var links) -> local(links, some -> new Step.Lose(loss, some));
      case Step _ ->
          step.nodes().stream().anyMatch(NodeNames::isAddress) ? List.of() : List.of(step);
    };
  }

  /// A lesson's step sends to every neighbour, so the copies that the user did not send are
  /// dropped.
  private List<Command> sending(Step step, @Nullable String message, List<String> to) {
    var commands = new ArrayList<Command>(List.of(new Command.StoryStep(step, step)));
    for (var other : NodeNames.sorted(before.running().stream().map(NodeSnapshot::name).toList())) {
      var link = before.link(new Link(step.nodes().getFirst(), other));
      if (message != null
          && !to.contains(other)
          && !NodeNames.isAddress(other)
          && link.filter(it -> !it.faults().isSevered()).isPresent()) {
        commands.add(new Step.Drop(message, other));
      }
    }
    return commands;
  }

  /// Lists every side, including that of the nodes in no group.
  private List<Command> split(Step.Split step) {
    var rest = new HashSet<>(before.nodes().keySet());
    before.down().forEach(node -> rest.add(node.name()));
    step.groups().forEach(rest::removeAll);
    var sides = new ArrayList<Set<String>>();
    var names = new ArrayList<String>();
    for (int i = 0; i <= step.groups().size(); i++) {
      boolean isRest = i == step.groups().size();
      var local = new HashSet<>(isRest ? rest : step.groups().get(i));
      local.removeIf(NodeNames::isAddress);
      if (!local.isEmpty()) {
        sides.add(local);
        names.add(isRest ? "" : step.name(i));
      }
    }
    return sides.size() < 2 ? List.of() : List.of(new Step.Split(sides, names));
  }

  /// An empty set of links stands for all links, and stays empty.
  private static List<Command> local(Set<Link> links, Function<Set<Link>, Command> command) {
    var local =
        links.stream()
            .filter(it -> !NodeNames.isAddress(it.from()) && !NodeNames.isAddress(it.to()))
            .collect(Collectors.toSet());
    return local.isEmpty() && !links.isEmpty() ? List.of() : List.of(command.apply(local));
  }
}
