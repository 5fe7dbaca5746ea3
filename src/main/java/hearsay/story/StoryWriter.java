package hearsay.story;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.steps.ExplicitPauses;
import hearsay.journal.steps.ExplicitRounds;
import hearsay.journal.steps.StepLog;
import hearsay.journal.steps.TakenStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes a run as a story. It leaves out only what [StoryBuilder] and [LookAhead] will imply.
public final class StoryWriter {
  /// The start of a cluster is among the first entries of its journal.
  private static final int START_ENTRIES = 16;

  /// A story's text.
  ///
  /// @param line the story on one line
  /// @param file the story with one command on each line
  /// @param dependsOnTiming whether playing it may end differently from the run
  public record Text(String line, String file, boolean dependsOnTiming) {}

  /// The stages on which a run was shown.
  public interface Stages {
    /// Returns the stage at a journal position, or null if it is unknown.
    Cue.@Nullable Show at(long position);
  }

  private record Line(String command, boolean isShort) {}

  private final Journal journal;
  private final List<TakenStep> taken;
  private final List<Story.Entry> timing;
  private final Stages stages;
  private final List<Line> lines = new ArrayList<>();

  /// The messages to keep, by their receivers. An empty list stands for all neighbours.
  private final Map<List<String>, List<String>> kept = new LinkedHashMap<>();

  /// The names under which messages are written, if they differ from those in the journal.
  private final Map<String, String> renamed = new HashMap<>();

  private boolean omitsTimes;
  private boolean dependsOnTiming;
  private boolean hasUnnamed;
  private int position;
  private int highestNode;

  /// The stage that the lines so far show, if they have chosen one.
  private Cue.@Nullable Show stage;

  private StoryWriter(Journal journal, List<TakenStep> taken, boolean isPaused, Stages stages) {
    timing = ClickTiming.of(taken, isPaused, journal);
    this.stages = stages;
    this.journal = journal;
    this.taken = taken;
  }

  /// Writes the setup, and the steps that began before `position`. A custom rule is not named.
  ///
  /// @throws StoryException with the reason, if no story can hold the run
  public static Text of(Journal journal, long position) throws StoryException {
    return of(journal, position, _ -> null);
  }

  /// Like the other overload, with `show` lines.
  public static Text of(Journal journal, long position, Stages stages) throws StoryException {
    var end = journal.snapshotAt(Math.clamp(position, journal.begin(), journal.end()));
    if (end.isTraced()) {
      throw StoryException.of("run.trace");
    }
    if (end.hasSeenExternal()) {
      throw StoryException.of("run.external");
    }
    long seed = seed(journal, end);
    var all = StepLog.of(journal).stream().filter(it -> it.begin() < position).toList();
    var own = all.subList(countSetup(journal, all, seed), all.size());
    var taken =
        ExplicitRounds.among(ExplicitPauses.among(own, false, journal, end.position()), journal);
    var start = taken.isEmpty() ? end : journal.snapshotAt(taken.getFirst().begin());
    try {
      StoryBuilder.requireRoom(taken.size() - 1);
      var text =
          new StoryWriter(journal, taken, /* isPaused= */ false, stages).write(start, seed, end);
      Story.parse(text.line()); // applies the limits
      return text;
    } catch (StoryException tooLarge) {
      throw StoryException.of("run.large", String.valueOf(tooLarge.getMessage()));
    }
  }

  /// Writes the steps that the user took in a scene, with names and times that suit the rest of it.
  /// The run must fit in a story; see [#of].
  ///
  /// @param all the journal's steps, up to the last one to write
  /// @param until the position up to which the user's pauses count
  /// @param first the index of the first one to write
  /// @param steps see [Insertion], also for `words`
  public static Insertion insertion(
      Journal journal,
      Stages stages,
      List<TakenStep> all,
      long until,
      int first,
      Lecture.Part scene,
      int steps,
      int words) {
    boolean wasPaused = Story.isPausedAfter(scene.steps().subList(0, steps));
    int context = Math.min(first, 1); // rounds may have passed since the step before
    var clicked = new ArrayList<>(all.subList(first - context, first));
    clicked.addAll(ExplicitPauses.among(all.subList(first, all.size()), wasPaused, journal, until));
    var taken = ExplicitRounds.among(clicked, journal).stream().skip(context).toList();
    var planned = scene.steps().stream().map(it -> (Step) it.command()).toList();
    var own = taken.stream().map(TakenStep::step).toList();
    var later = planned.subList(steps, planned.size());
    var start = journal.snapshotAt(taken.getFirst().begin());
    var end = journal.snapshotAt(taken.getLast().end(), start);
    var writer = new StoryWriter(journal, taken, wasPaused, stages);
    var shown = scene.presses().get(Press.indexAt(scene.presses(), steps, 0)).show();
    // A scene that has left the stage to the user goes on doing so.
    var usual = shown == null && !planned.isEmpty() ? stages.at(start.position()) : shown;
    writer.stage = usual;
    writer.position = scene.first() + steps;
    // The window's clock is far ahead of the default times, so later updates would lose.
    writer.omitsTimes =
        later.stream().anyMatch(it -> !it.updates().isEmpty())
            && hasDefaultTimes(planned, scene.first())
            && own.stream().noneMatch(Step.SetClock.class::isInstance);
    writer.rename(own, later, Stream.concat(sentBy(planned).stream(), waiting(end).stream()));
    writer.writeSteps();
    if (!later.isEmpty()) { // the rest of the scene plays as it did
      var times = own.stream().filter(Step.OnTime.class::isInstance).toList();
      if (!times.isEmpty() && (times.getLast() instanceof Step.Pause) != wasPaused) {
        writer.add(wasPaused ? new Step.Pause() : new Step.Play(), "", "");
      }
      writer.show(usual);
    }
    var known =
        Stream.of(sentBy(planned), sentBy(own), waiting(start)).flatMap(List::stream).toList();
    boolean takesNumbers =
        !sentBy(own).isEmpty() || usesOthers(own, known) || !known.containsAll(waiting(end));
    boolean renumbers =
        (!writer.renamed.isEmpty() && usesOthers(own, known))
            || (takesNumbers && usesOthers(later, known));
    var lines = writer.lines.stream().map(it -> end.names().inNotation(it.command())).toList();
    return new Insertion(steps, words, lines, renumbers);
  }

  private static boolean hasDefaultTimes(List<Step> steps, int before) {
    return IntStream.range(0, steps.size())
        .allMatch(index -> {
          Long time = before + index + 1L;
          return switch (steps.get(index)) {
            case Step.Update it -> time.equals(it.timeMillis());
            case Step.Operate it -> time.equals(it.clockMillis());
            case Step.Together it -> time.equals(it.clockMillis());
            case Step other -> !(other instanceof Step.SetClock);
          };
        });
  }

  /// Finds new names for the messages of `own` whose names the `later` steps give to others.
  private void rename(List<Step> own, List<Step> later, Stream<String> used) {
    var wanted = sentBy(later);
    long number =
        Stream.concat(used, sentBy(own).stream())
            .mapToLong(it -> Long.parseLong(it.substring(1)))
            .max()
            .orElse(0);
    for (var message : sentBy(own)) {
      if (wanted.contains(message)) {
        renamed.put(message, "m" + ++number);
      }
    }
  }

  private static List<String> sentBy(List<Step> steps) {
    return steps.stream().map(LookAhead::sent).filter(Objects::nonNull).toList();
  }

  private static List<String> waiting(ClusterSnapshot cluster) {
    return cluster.waiting().stream().map(InFlightMessage::name).filter(Objects::nonNull).toList();
  }

  /// Whether the steps act on a message that the cluster has yet to number, as those of a quorum.
  private static boolean usesOthers(List<Step> steps, List<String> known) {
    return steps.stream()
        .anyMatch(step -> step instanceof Step.OnMessage it && !known.contains(it.message()));
  }

  /// Counts the first steps, which become the setup. A cluster that was shrunk, or resized for
  /// rounds, starts at its new size if that gives the same names and links. Any other join is worth
  /// watching.
  private static int countSetup(Journal journal, List<TakenStep> taken, long seed) {
    var steps = taken.stream().map(TakenStep::step).toList();
    int settings = (int) steps.stream().takeWhile(StoryWriter::isSetup).count();
    int shaping =
        (int)
            steps.stream()
                .takeWhile(it -> isSetup(it) || it instanceof Step.Join || it instanceof Step.Leave)
                .count();
    if (shaping == settings) {
      return settings;
    }
    var shaped = journal.snapshotAt(taken.get(shaping - 1).end());
    var names = NodeCheck.nodes(1, shaped.nodes().size());
    boolean skipsNames =
        steps.stream().limit(shaping).anyMatch(Step.Leave.class::isInstance)
            && steps.stream().skip(shaping).anyMatch(Step.Join.class::isInstance);
    boolean isAsNew =
        !skipsNames
            && shaped.nodes().keySet().containsAll(names)
            && shaped
                .links()
                .keySet()
                .equals(Set.copyOf(Topology.parse(shaped.topology()).links(names, seed)));
    boolean hasJoin = steps.stream().limit(shaping).anyMatch(Step.Join.class::isInstance);
    return (shaped.rounds().isOn() || !hasJoin) && isAsNew ? shaping : settings;
  }

  /// Whether the step belongs to the setup if no other comes before it.
  private static boolean isSetup(Step step) {
    return step instanceof Step.SetManual
        || step instanceof Step.SetGossip
        || step instanceof Step.Rewire
        || step instanceof Step.SetConsistency;
  }

  private static long seed(Journal journal, ClusterSnapshot end) throws StoryException {
    if (journal.begin() == 0 && !journal.isFork()) {
      for (var entry : journal.read(0, START_ENTRIES)) {
        if (entry.event() instanceof JournalEvent.ClusterStarted started) {
          return end.trackedRounds() == null ? started.seed() : end.rounds().seed();
        }
      }
    }
    throw StoryException.of("run.earlier");
  }

  static boolean isRandom(ClusterSettings setup) {
    return setup.topology() == Topology.RANDOM || setup.gossipMode().hasRounds();
  }

  private boolean needsSeed(ClusterSettings setup) {
    return isRandom(setup)
        || taken.stream().anyMatch(it -> it.step() instanceof Step.SetGossip)
        || taken.stream().anyMatch(it -> it.step().equals(new Step.Rewire(Topology.RANDOM)));
  }

  private Text write(ClusterSnapshot start, long seed, ClusterSnapshot end) {
    var setup = ClusterSettings.of(1).withTopology(Topology.parse(start.topology())).at(start);
    if (taken.stream().noneMatch(it -> it.step() instanceof Step.Join)) {
      // A larger cluster may have left names that no node will get.
      setup = setup.withNames(setup.names().stream().limit(setup.nodes()).toList());
    }
    hasUnnamed =
        !setup.consistency().isEventual()
            || taken.stream().anyMatch(it -> LookAhead.leavesNamesOpen(it.step(), isManual(it)));
    writeSteps();
    if (!taken.isEmpty()) {
      show(stages.at(end.position()));
    }
    var rule = start.rule().isCustom() ? null : start.rule();
    var opening = Opening.write(rule, needsSeed(setup) ? seed : null, setup, highestNode);
    // A file always states its nodes, so that correcting a step cannot resize the cluster.
    var file =
        Stream.concat(
                Opening.write(rule, needsSeed(setup) ? seed : null, setup, Integer.MAX_VALUE)
                    .stream(),
                lines.stream().map(Line::command))
            .map(it -> end.names().inNotation(it) + "\n")
            .collect(Collectors.joining());
    lines.addAll(0, opening.stream().map(it -> new Line(it, false)).toList());
    var line = new StringBuilder();

    for (int i = 0; i < lines.size(); i++) {
      if (i > 0) {
        line.append(lines.get(i - 1).isShort() && lines.get(i).isShort() ? " " : "; ");
      }
      line.append(end.names().inNotation(lines.get(i).command()));
    }
    return new Text(line.toString(), file, dependsOnTiming || Timing.isCutShort(journal, end));
  }

  private boolean isManual(TakenStep step) {
    return journal.snapshotAt(step.begin()).isManual();
  }

  private void writeSteps() {
    int first = 0;
    for (int i = 0; i < taken.size(); i++) {
      var it = taken.get(i);
      if (it.step().equals(new Step.SetManual(false))
          && journal.snapshotAt(it.begin()).waitsForUser()) {
        writeSteps(first, i);
        first = i;
      }
    }
    writeSteps(first, taken.size());
  }

  /// Writes steps that share the names of their messages.
  private void writeSteps(int first, int end) {
    var part = taken.subList(first, end);
    var steps = part.stream().map(it -> withNewName(it.step())).toList();
    var after = ClusterSnapshot.EMPTY;
    for (int i = 0; i < steps.size(); i++) {
      var step = steps.get(i);
      var before = journal.snapshotAt(part.get(i).begin(), after);
      after = journal.snapshotAt(part.get(i).end(), before);
      dependsOnTiming |= Timing.matters(step, before, after);
      var prefix = timing.get(first + i).prefix();
      if (!timing.get(first + i).isConcurrent()) {
        show(stages.at(part.get(i).begin()));
      }
      var later = steps.subList(i + 1, steps.size());
      var name = part.get(i).name();
      switch (step) {
        case Step.Merge(var from, var to, long number) when hasUnnamed -> {
          add(new Step.Send(from, "m" + number, null), "", "");
          add(new Step.Deliver("m" + number, to), name, "");
        }
        case Step.DeliverCopy(var message, var to)
            when steps.contains(new Step.Duplicate(message, to))
                || !LookAhead.usedBy(later, message).contains(to) -> {
          add(new Step.Duplicate(message, to), "", prefix);
          add(step, name, prefix);
        }
        case Step.Round _ when before.rounds().isOn() -> addLine("round", false, prefix);
        case Step _ -> add(shortest(step, before), name, prefix);
      }
      keepIfWaiting(step, later, before);
    }
    kept.forEach((to, messages) -> {
      var receivers = to.isEmpty() ? "" : " to " + String.join(" ", to);
      lines.add(new Line(StoryParser.KEEP + " " + String.join(" ", messages) + receivers, false));
    });
    kept.clear();
  }

  private void show(Cue.@Nullable Show wanted) {
    if (wanted != null && !wanted.equals(stage)) {
      stage = wanted;
      lines.add(new Line(wanted.notation(), false));
    }
  }

  private Step withNewName(Step step) {
    UnaryOperator<String> name = it -> renamed.getOrDefault(it, it);
    var sent = LookAhead.sent(step);
    return switch (step) {
      case Step.Deliver(var message, var to) -> new Step.Deliver(name.apply(message), to);
      case Step.Drop(var message, var to) -> new Step.Drop(name.apply(message), to);
      case Step.Duplicate(var message, var to) -> new Step.Duplicate(name.apply(message), to);
      case Step.DeliverCopy(var message, var to) -> new Step.DeliverCopy(name.apply(message), to);
      case Step _ when sent != null ->
          LookAhead.sending(step, name.apply(sent), LookAhead.receivers(step));
      case Step _ -> step;
    };
  }

  private void add(Step step, String name, String prefix) {
    if (!(step instanceof Step.Join)) {
      highestNode = Math.max(highestNode, StoryBuilder.highestNode(step.nodes()));
    }
    boolean isShort =
        switch (step) {
          case Step.Update _, Step.Send _, Step.Deliver _, Step.DeliverCopy _ -> true;
          case Step.Merge _, Step.Reset _, Step.Local _ -> true;
          case Step _ -> false;
        };
    addLine(step.named(name), isShort, prefix);
  }

  private void addLine(String step, boolean isShort, String prefix) {
    position++;
    lines.add(new Line(prefix + step, isShort && prefix.isEmpty()));
  }

  private Step shortest(Step step, ClusterSnapshot before) {
    return switch (step) {
      case Step.Operate(var node, var operation, var time) when !before.isManual() -> {
        var shown = time == null ? null : time + offsetMillis(node, before);
        yield shortest(new Step.Update(node, operation, shown, null, null), before);
      }
      case Step.Update(var node, var operation, var time, var message, var to) -> {
        var needed = ifNeeded(time, offsetMillis(node, before), before.rule());
        yield new Step.Update(node, operation, needed, message, to);
      }
      case Step.Together(var operations, var time) ->
          new Step.Together(operations, ifNeeded(time, 0, before.rule()));
      case Step _ -> step;
    };
  }

  /// Returns the time of the next step if the rule's state may hold it, and it is not the default.
  private @Nullable Long ifNeeded(@Nullable Long timeMillis, long offsetMillis, Rule rule) {
    boolean isDefault = Objects.equals(timeMillis, position + 1 + offsetMillis);
    return rule.usesClocks() && !isDefault && !omitsTimes ? timeMillis : null;
  }

  private static long offsetMillis(String node, ClusterSnapshot cluster) {
    return cluster.node(node).map(NodeSnapshot::clockOffsetMillis).orElse(0L);
  }

  /// Notes the receivers of a message that no later step names.
  private void keepIfWaiting(Step step, List<Step> later, ClusterSnapshot before) {
    var message = LookAhead.sent(step);
    if (message == null) {
      return;
    }
    var node = step.nodes().getFirst();
    var neighbours =
        before.links().keySet().stream()
            .filter(it -> it.from().equals(node))
            .map(Link::to)
            .toList();
    var to = Objects.requireNonNullElse(LookAhead.receivers(step), neighbours);
    var unused = new ArrayList<>(NodeNames.sorted(to));
    unused.removeAll(LookAhead.usedBy(later, message));
    if (!unused.isEmpty()) {
      var key = Set.copyOf(to).equals(Set.copyOf(neighbours)) ? List.<String>of() : unused;
      highestNode = Math.max(highestNode, StoryBuilder.highestNode(key));
      kept.computeIfAbsent(key, _ -> new ArrayList<>()).add(message);
    }
  }
}
