package hearsay.teach.lesson.play;

import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/// Plans how to restore the cluster so that a page's solution can run. `page` is zero-based.
record StepRecovery(Lesson lesson, int page) {
  /// Whether the lesson must be replayed on a fresh cluster. This is the case if nodes or links
  /// were removed. On the first page, where a replay is quick, it is also the case if the student
  /// made updates.
  boolean needsReplay(ClusterSnapshot begin, ClusterSnapshot now) {
    var hasUpdates =
        !now.operations().increments().equals(begin.operations().increments())
            || !now.operations().decrements().equals(begin.operations().decrements());
    return (page == 0 && hasUpdates) || !now.links().keySet().containsAll(begin.links().keySet());
  }

  /// Returns instructions that undo the student's faults and changes to clocks, gossip and
  /// consistency, and resume a paused cluster.
  ///
  /// @param begin the snapshot taken when the student's task began
  List<Instruction> repair(ClusterSnapshot begin, ClusterSnapshot now) {
    var commands = new ArrayList<Command>();
    if (isPausedByUser(now)) {
      commands.add(new Step.Play());
    }
    if (!now.consistency().equals(begin.consistency())) {
      commands.add(new Step.SetConsistency(begin.consistency()));
    }
    var gossip = begin.rounds().mode();
    if (!now.rounds().mode().equals(gossip)) { // rounds and quorums must not overlap
      commands.add(gossip.hasRounds() ? commands.size() : 0, new Step.SetGossip(gossip));
    }
    for (var node : now.down()) {
      var restart = new Step.Restart(node.name());
      if (!node.isExternal() && !isInEffect(new Step.Crash(node.name()), restart)) {
        commands.add(restart);
      }
    }
    for (var node : begin.running()) {
      long offsetMillis = node.clockOffsetMillis();
      if (now.node(node.name()).filter(it -> it.clockOffsetMillis() != offsetMillis).isPresent()) {
        commands.add(new Step.SetClock(node.name(), offsetMillis));
      }
    }
    var healed = new HashSet<>(begin.cutLinks());
    healed.removeAll(now.cutLinks());
    if (!healed.isEmpty()) {
      commands.add(new Step.Cut(healed));
    }
    var cut = new HashSet<>(now.cutLinks());
    cut.removeAll(begin.cutLinks());
    if (!cut.isEmpty()) {
      commands.add(new Step.Heal(cut));
    }
    return Instruction.of(commands);
  }

  /// Returns instructions that start a fresh cluster and replay the lesson up to this page's task.
  List<Instruction> replay() {
    var plan = new ArrayList<Instruction>();
    plan.add(new Instruction.Reset());
    plan.add(new Instruction.RestoreDelivery());
    plan.add(new Instruction.Remember(LessonPlayer.START));
    plan.addAll(catchUp(0));
    return plan;
  }

  /// Returns instructions that take a cluster from the start of page `from` to this page's task.
  List<Instruction> catchUp(int from) {
    var plan = new ArrayList<Instruction>();
    for (int index = from; index <= page; index++) {
      var step = lesson.pages().get(index);
      plan.addAll(Instruction.of(step.entryCommands()));
      plan.add(new Instruction.Await(step.ready()));
      if (index < page && step.task() instanceof Task.Turn turn && !turn.solution().isEmpty()) {
        plan.addAll(Instruction.of(turn.solution()));
        plan.add(new Instruction.Await(turn.goal()));
      } else if (index < page && step.task() instanceof Task.Question question) {
        plan.addAll(Instruction.of(question.reveal().commands()));
        plan.add(new Instruction.Await(question.reveal().ready()));
      }
    }
    return plan;
  }

  boolean isPausedByUser(ClusterSnapshot now) {
    return now.isPaused() && !isInEffect(new Step.Pause(), new Step.Play());
  }

  /// Whether the lesson has run `command` before this page's task and has not run `reverse` since.
  private boolean isInEffect(Command command, Command reverse) {
    var earlier = lesson.pages().stream().limit(page).flatMap(Page::commands);
    var given = Stream.concat(earlier, lesson.pages().get(page).entryCommands().stream()).toList();
    return given.lastIndexOf(command) > given.lastIndexOf(reverse);
  }
}
