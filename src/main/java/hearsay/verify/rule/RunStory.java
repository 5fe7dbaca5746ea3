package hearsay.verify.rule;

import hearsay.journal.analysis.ManualRun;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/// Writes a manual run as a story that gives the same values. Drops, duplicates, cuts and joins
/// need no step, because a story lists only what arrives.
public final class RunStory {
  private static final Pattern NUMBERED = Pattern.compile("[nm]([1-9][0-9]{0,8})");

  private final ManualRun run;
  private final boolean needsTimes;
  private final List<ModelStep> steps = new ArrayList<>();
  private final Set<String> crashed = new LinkedHashSet<>();
  private Consistency consistency;
  private boolean restartsEmpty;

  private RunStory(ManualRun run) {
    var environment = run.start().environment();
    this.run = run;
    this.needsTimes = run.start().rule().type().isReplicatedWhole() && !areTimesAscending(run);
    this.consistency = run.start().consistency();
    this.restartsEmpty = !environment.isLogged() && !environment.isAmnesiac();
  }

  /// Returns the run's story. It has `@` times only if the order of the updates differs from that
  /// of their timestamps. A state that goes to one node and arrives at once becomes `n1>n2`.
  ///
  /// @throws StoryException with the reason, if the notation cannot express the run
  public static ModelStory of(ManualRun run) throws StoryException {
    if (!run.startsEmpty()) {
      throw new StoryException("run.earlier");
    }
    var bug = run.start().environment().bug();
    if (bug.affectsReplication()) {
      throw new StoryException("run.bug");
    }
    return new RunStory(run).write();
  }

  private static boolean areTimesAscending(ManualRun run) {
    long lastMillis = Long.MIN_VALUE;
    for (var made : run.moves()) {
      if (made.move() instanceof Step.Update update && update.timeMillis() != null) {
        if (update.timeMillis() <= lastMillis) {
          return false;
        }
        lastMillis = update.timeMillis();
      }
    }
    return true;
  }

  private ModelStory write() throws StoryException {
    var moves = run.moves();
    int next = 0;
    while (next < moves.size()) {
      var move = moves.get(next++).move();
      if (move instanceof Step.Send(var node, var name, var to)
          && to != null
          && to.size() == 1
          && next < moves.size()
          && moves.get(next).move().equals(new Step.Deliver(name, to.getFirst()))) {
        steps.add(new ModelStep.Merge(number(node), number(to.getFirst())));
        next++;
      } else {
        add(move);
      }
    }
    if (!crashed.isEmpty()) {
      throw new StoryException("run.crashed", crashed.iterator().next());
    }
    return new ModelStory(steps);
  }

  private void add(Step move) throws StoryException {
    switch (move) {
      case Step.Update(var node, var operation, var time, var name, _) -> {
        long timeMillis = time == null ? 0 : time;
        refuseIf(consistency.waitsForWrites(), "run.quorums");
        boolean hasTime = needsTimes && timeMillis != steps.size() + 1;
        steps.add(
            new ModelStep.Apply(
                number(node),
                operation,
                hasTime ? OptionalLong.of(timeMillis) : OptionalLong.empty(),
                name == null ? OptionalInt.empty() : OptionalInt.of(number(name))));
      }
      case Step.Send(var node, var name, _) ->
          steps.add(new ModelStep.Send(number(node), number(name)));
      case Step.Deliver(var name, var to) ->
          steps.add(new ModelStep.Deliver(number(name), number(to)));
      case Step.Read _ -> refuseIf(!consistency.read().isLocal(), "run.quorums");
      case Step.Crash(var node) -> crashed.add(node);
      case Step.Leave(var nodes) -> nodes.forEach(crashed::remove);
      case Step.Restart(var node) -> {
        refuseIf(!restartsEmpty, "run.restart");
        crashed.remove(node);
        steps.add(new ModelStep.Restart(number(node)));
      }
      case Step.SetConsistency(var levels) -> consistency = levels;
      case Step.Amnesia(boolean isOn) ->
          restartsEmpty = !isOn && !run.start().environment().isLogged();
      case Step _ -> {}
    }
  }

  private static void refuseIf(boolean isInexpressible, String key) throws StoryException {
    if (isInexpressible) {
      throw new StoryException(key);
    }
  }

  private static int number(String name) throws StoryException {
    var numbered = NUMBERED.matcher(name);
    if (!numbered.matches()) {
      throw new StoryException("run.name", name);
    }
    return Integer.parseInt(numbered.group(1));
  }
}
