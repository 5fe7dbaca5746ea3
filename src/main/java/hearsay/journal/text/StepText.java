package hearsay.journal.text;

import static java.util.stream.Collectors.joining;

import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.event.StoredText;
import java.util.Locale;
import java.util.Set;

/// Localised descriptions of steps.
public final class StepText {
  private static final Texts TEXTS = Texts.of(StepText.class);

  private StepText() {}

  /// Returns a few words for the list of steps, in the notation of stories where that is shorter. A
  /// round is taken to be one of anti-entropy; [GossipText#round] names those of gossip.
  public static String label(Step step) {
    return Printable.line(
        switch (step) {
          case Step.Operate it -> it.node() + it.operation();
          case Step.Together it -> updates(it);
          case Step.Update it ->
              it.node() + it.operation() + (it.message() == null ? "" : " > " + it.message());
          case Step.Send _, Step.Deliver _, Step.DeliverCopy _, Step.Merge _ ->
              step.toString().replace(">", " > ");
          case Step.Local(var node, var name) -> node + " = " + ProcessNames.verbatim(name);
          case Step.Round(var node) when node == null -> TEXTS.get("move.round.all");
          case Step _ -> of(step);
        });
  }

  /// Returns one line, such as "Receive m1 at n3".
  public static String of(Step step) {
    return Printable.line(
        switch (step) {
          case Step.Operate it -> TEXTS.get("move.update", it.node(), it.operation().toString());
          case Step.Together it -> TEXTS.get("move.together", updates(it));
          case Step.Update(var node, var operation, _, var message, _) ->
              message == null
                  ? TEXTS.get("move.update", node, operation.toString())
                  : TEXTS.get("move.push", node, operation.toString(), message);
          case Step.Send it when it.to() == null ->
              TEXTS.get("move.send.all", it.node(), it.message());
          case Step.Send it ->
              it.receivers().isEmpty()
                  ? TEXTS.get("move.send.nowhere", it.node(), it.message())
                  : TEXTS.get("move.send", it.node(), it.message(), NodeNames.list(it.receivers()));
          case Step.Deliver(var message, var to) -> TEXTS.get("move.deliver", message, to);
          case Step.DeliverCopy(var message, var to) -> TEXTS.get("move.deliver", message, to);
          case Step.Drop(var message, var to) -> TEXTS.get("move.drop", message, to);
          case Step.Duplicate(var message, var to) -> TEXTS.get("move.duplicate", message, to);
          case Step.Merge it -> TEXTS.get("move.merge", it.from(), it.to());
          case Step.Intercept(var action, var link, _) ->
              TEXTS.get("move.moving." + action.name().toLowerCase(Locale.ROOT), link.toString());
          case Step.Local(var node, var name) ->
              TEXTS.get("move.local", node, ProcessNames.verbatim(name));
          case Step.Read(var node) -> TEXTS.get("move.read", node);
          case Step.Round(var node) ->
              node == null ? TEXTS.get("move.round.any") : TEXTS.get("move.round", node);
          case Step.Cut(var links) -> TEXTS.get("move.cut", links(links));
          case Step.Split it -> split(it);
          case Step.Isolate(var node) -> TEXTS.get("move.isolate", node);
          case Step.Heal(var links) ->
              links.isEmpty() ? TEXTS.get("move.heal.all") : TEXTS.get("move.heal", links(links));
          case Step.Lose(double loss, var links) -> TEXTS.get("move.lose", loss, links(links));
          case Step.SetFaults(var groups) ->
              TEXTS.get(
                  "move.faults",
                  groups.stream().map(it -> links(it.links())).collect(joining(", ")));
          case Step.Rewire(var topology) ->
              TEXTS.get("move.topology", StoredText.translate(topology.text()));
          case Step.Crash(var node) -> TEXTS.get("move.crash", node);
          case Step.Restart(var node) -> TEXTS.get("move.restart", node);
          case Step.Erase(var node) -> TEXTS.get("move.erase", node);
          case Step.CrashDiscovery _ -> TEXTS.get("move.discovery.crash");
          case Step.RestartDiscovery _ -> TEXTS.get("move.discovery.restart");
          case Step.Reset(var node) -> TEXTS.get("move.reset", node);
          case Step.Join it when it.added() == null -> TEXTS.get("move.join.some", it.count());
          case Step.Join it -> TEXTS.get("move.join", NodeNames.list(it.nodes()));
          case Step.Leave(var nodes) -> TEXTS.get("move.leave", NodeNames.list(nodes));
          case Step.SetClock(var node, long millis) ->
              EventText.line(new JournalEvent.ClockChanged(node, millis));
          case Step.SetConsistency(var levels) -> RequestText.of(levels);
          case Step.Pause _ -> TEXTS.get("move.pause");
          case Step.Timeout _ -> TEXTS.get("move.timeout");
          case Step.Play _ -> TEXTS.get("move.play");
          case Step.Amnesia(boolean isOn) -> TEXTS.get("move.amnesia", isOn ? 1 : 0);
          case Step.SetGossip(var mode) -> TEXTS.get("move.gossip", GossipText.of(mode));
          case Step.SetManual(boolean isOn) -> TEXTS.get("move.manual", isOn ? 1 : 0);
        });
  }

  /// Gives the sizes of the sides if their nodes are too many to list.
  private static String split(Step.Split step) {
    boolean isCounted =
        step.groups().size() > 1
            && step.groups().stream().anyMatch(it -> NodeNames.countListed(it.size()) < it.size());
    return isCounted
        ? TEXTS.get(
            "move.split.sizes",
            step.sides(ProcessNames::displayed, side -> Integer.toString(side.size())))
        : TEXTS.get("move.split", step.sides(ProcessNames::displayed, NodeNames::list));
  }

  private static String updates(Step.Together step) {
    return NodeNames.joinTruncated(
        step.nodes().stream().map(node -> node + step.operations().get(node)).toList());
  }

  /// Lists links as in "n1–n3", with an arrow for a single direction. An empty set means all links.
  public static String links(Set<Link> links) {
    var names =
        links.stream()
            .sorted(NodeNames.LINK_ORDER)
            .map(it -> links.contains(it.reversed()) ? NodeNames.undirected(it) : it.toString())
            .distinct()
            .toList();
    return links.isEmpty() ? TEXTS.get("move.links.all") : NodeNames.joinTruncated(names);
  }
}
