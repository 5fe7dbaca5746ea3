package hearsay.teach.lesson.play;

import static hearsay.base.contract.Contract.require;
import static java.util.stream.Collectors.toMap;

import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.Engine;
import hearsay.cluster.link.Partitions;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.journal.event.Link;
import hearsay.journal.event.Move;
import hearsay.journal.event.NodeNames;
import hearsay.teach.lesson.Command;
import hearsay.verify.rule.Step;
import hearsay.verify.rule.StoryException;
import hearsay.verify.rule.StoryStepper;
import java.io.IOException;
import java.util.Collection;
import java.util.Set;

/// Executes lesson commands on a cluster.
public final class CommandRunner {
  private CommandRunner() {}

  /// Runs a command and blocks until the journal shows its outcome, which may be a rejected update.
  /// It does not wait for a quorum, whose result appears in the journal later.
  ///
  /// @param command the command to run. The caller must handle `start over`, `wait` and `remember`.
  /// @throws IllegalArgumentException if a node, link or message does not exist
  /// @throws IOException if a port or write-ahead log cannot be opened
  public static void perform(Engine cluster, Command command) throws IOException {
    switch (command) {
      case Command.Operate(var node, var operation) -> cluster.operate(node, operation).join();
      case Command.Together(var operations) -> cluster.operateConcurrently(operations).join();
      case Command.SetClock(var node, long millis) -> cluster.setClockOffset(node, millis);
      case Command.Read(var node) -> {
        var _ = cluster.read(node);
      }
      case Command.SetConsistency(var consistency) -> cluster.setConsistency(consistency);
      case Command.Cut(var links) -> cluster.steps().sever(links, "Cut " + text(links));
      case Command.Split(var groups) ->
          cluster.steps().partition(groups, "Partitioned into %d sides".formatted(groups.size()));
      case Command.Isolate(var node) ->
          cluster.steps().sever(Partitions.isolate(node, cluster.links()));
      case Command.Heal(var links) -> heal(cluster, links);
      case Command.Lose(double loss, var links) -> lose(cluster, loss, links);
      case Command.Crash(var node) -> cluster.crash(node);
      case Command.Restart(var node) -> cluster.restart(node);
      case Command.Join(int count) -> {
        for (var i = 0; i < count; i++) {
          cluster.addNode();
        }
      }
      case Command.StartExternalNode _ -> cluster.asCluster().startExternalNode();
      case Command.Leave(var node) -> cluster.removeNode(node);
      case Command.Amnesia(boolean isOn) -> cluster.asCluster().setAmnesia(isOn);
      case Command.Rewire(var topology) -> cluster.asCluster().setTopology(topology);
      case Command.SetManual(boolean isOn) -> cluster.asCluster().manual().setOn(isOn);
      case Command.StoryStep step -> play(cluster.asCluster(), step);
      case Command.Drop(var message, var to) ->
          cluster.asCluster().manual().play(new Move.Drop(message, to));
      case Command.Duplicate(var message, var to) ->
          cluster.asCluster().manual().play(new Move.Duplicate(message, to));
      case Command.Pause _ -> cluster.asCluster().time().pause();
      case Command.Play _ -> cluster.asCluster().time().resume();
      case Command.StartOver _, Command.Wait _, Command.Remember _ ->
          require(false, "the lesson player handles this command");
    }
  }

  private static void play(Cluster cluster, Command.StoryStep step) {
    if (!cluster.manual().isOn()) {
      throw CommandRefusal.because("refused.manual.off");
    }
    var sent = step.step().sent();
    if (sent.isPresent()) {
      var name = Step.messageName(sent.getAsInt());
      if (cluster.journal().latest().waiting().stream().anyMatch(it -> name.equals(it.name()))) {
        throw new IllegalArgumentException(Texts.of(CommandRunner.class).get("name.taken", name));
      }
    }
    try {
      StoryStepper.continueWith(cluster, step.story(), step.index());
    } catch (StoryException refused) {
      throw new IllegalArgumentException(refused.getMessage(), refused);
    }
  }

  private static void heal(Engine cluster, Set<Link> links) {
    if (links.isEmpty()) {
      cluster.steps().healAll();
    } else {
      cluster.steps().heal(links, "Healed " + text(links));
    }
  }

  private static void lose(Engine cluster, double loss, Set<Link> links) {
    var lossy =
        (links.isEmpty() ? cluster.links() : links)
            .stream().collect(toMap(link -> link, link -> cluster.faults(link).withLoss(loss)));
    cluster.steps().setFaults(lossy, "Message loss set to %.0f %%".formatted(loss * 100));
  }

  private static String text(Collection<Link> links) {
    return NodeNames.links(links.stream().map(Link::undirected).distinct().toList());
  }
}
