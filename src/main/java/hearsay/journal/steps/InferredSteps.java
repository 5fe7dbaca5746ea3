package hearsay.journal.steps;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.text.EventText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Infers steps from their effects, for a journal that has no [JournalEvent.Stepped]: a recording
/// of versions 1 to 10, a simulation or a trace. Only [StepLog] uses it.
///
/// A requested anti-entropy round, and receiving or duplicating a moving message, look like things
/// that happen by themselves, and so are not found.
final class InferredSteps {
  /// The events of one step follow each other within this time, and a user's steps do not.
  private static final long TOGETHER_MILLIS = 200;

  /// A step whose later events may be still to come.
  private static final class Draft {
    Step step;
    long begin;
    long end;
    String note = "";
    @Nullable Long clockMillis;
    int refusals;

    /// The position after the previous step. A loss before it is not an effect of this step.
    private final long earliest;

    Draft(Step step, long earliest, long first) {
      this.step = step;
      this.earliest = earliest;
      begin = Math.max(earliest, first);
    }

    void extendBackTo(long first) {
      begin = Math.clamp(first, earliest, begin);
    }

    TakenStep finish() {
      var timed =
          switch (step) {
            case Step.Operate it -> new Step.Operate(it.node(), it.operation(), clockMillis);
            case Step.Together it -> new Step.Together(it.operations(), clockMillis);
            case Step other -> other;
          };
      return new TakenStep(timed, begin, end, note, "", 0);
    }

    boolean isRefused() {
      return refusals > 0 && refusals >= step.updates().size();
    }
  }

  /// An update that its node has not answered yet.
  private record Click(Operation operation, Draft draft) {}

  private final List<Draft> drafts = new ArrayList<>();
  private final StartUp startUp;
  private final InferredLinks links;
  private final Set<String> nodes = new HashSet<>();
  private final Map<String, Long> clockOffsets = new HashMap<>();
  private final Map<String, Deque<Click>> clicks = new HashMap<>();

  /// The messages that the user has held in automatic mode.
  private final Map<FrameKey, String> held = new HashMap<>();

  /// When each link first lost a message or socket to a cut or crash that was not yet journalled.
  private final Map<Link, Long> losses = new HashMap<>();

  private Rule rule;
  private String topology;
  private boolean isManual;

  /// The latest event that began or continued a step.
  private @Nullable JournalEntry last;

  /// Each join or leave changes the links once, before or after the events of its nodes. This is
  /// the position of a change that came first, or -1.
  private long relinkedAt = -1;

  private boolean isRelinkDue;

  private InferredSteps(Journal journal) {
    var base = journal.base();
    links = new InferredLinks(base);
    base.nodes().forEach((name, node) -> clockOffsets.put(name, node.clockOffsetMillis()));
    nodes.addAll(base.nodes().keySet());
    startUp = new StartUp(base.position() == 0);
    rule = base.rule();
    topology = base.topology();
    isManual = base.isManual();
  }

  /// Returns the steps before the position `end`.
  static List<TakenStep> before(Journal journal, long end) {
    var reader = new InferredSteps(journal);
    JournalPages.forward(journal, journal.begin(), end).forEach(reader::read);
    reader.nameLinkStep();
    return reader.drafts.stream().filter(draft -> !draft.isRefused()).map(Draft::finish).toList();
  }

  private void read(JournalEntry entry) {
    if (startUp.includes(entry)) {
      nameLinkStep();
    } else {
      infer(entry);
    }
    switch (entry.event()) {
      case JournalEvent.ClusterStarted started -> {
        rule = started.rule();
        nodes.clear();
      }
      case JournalEvent.NodeStarted started -> nodes.add(started.node());
      case JournalEvent.NodeRemoved(var node) -> nodes.remove(node);
      case JournalEvent.ClockChanged(var node, long millis) -> clockOffsets.put(node, millis);
      case JournalEvent.DeliveryChanged(boolean isOn) -> isManual = isOn;
      case JournalEvent.LinkFaultsChanged(var link, var faults) -> links.set(link, faults);
      case JournalEvent.TopologyChanged(var name, var next) -> {
        topology = name;
        links.rewire(next, entry.position());
      }
      case JournalEvent _ -> {}
    }
  }

  private void infer(JournalEntry entry) {
    switch (entry.event()) {
      case JournalEvent.Moved(var move) -> moved(entry, move);
      case JournalEvent.OperationClicked clicked -> clicked(entry, clicked);
      case JournalEvent.OperationsApplied applied when applied.note() != null ->
          begin(entry, new Step.Operate(applied.node(), 1)).note = EventText.line(applied);
      case JournalEvent.OperationsApplied it ->
          answered(entry, it.node(), it.increments() + it.decrements());
      case JournalEvent.OperationsRefused it ->
          answered(entry, it.node(), it.increments() + it.decrements());
      case JournalEvent.OperationsInDoubt it ->
          answered(entry, it.node(), it.increments() + it.decrements());
      case JournalEvent.RequestStarted(var request) when request.isRead() ->
          begin(entry, new Step.Read(request.node()));
      case JournalEvent.NodeStarted it when !it.isExternal() -> started(entry, it.node());
      case JournalEvent.NodeRemoved(var node)
          when nodes.contains(node) && !NodeNames.isAddress(node) ->
          left(entry, node);
      case JournalEvent.NodeCrashed(var node) -> {
        clicks.remove(node);
        begin(entry, new Step.Crash(node), firstLossAt(node, entry));
      }
      case JournalEvent.TopologyChanged(var name, var next) -> relinked(entry, name, next);
      case JournalEvent.LinkFaultsChanged(var link, var faults) -> changed(entry, link, faults);
      case JournalEvent.ClockChanged(var node, long millis) ->
          begin(entry, new Step.SetClock(node, millis));
      case JournalEvent.ConsistencyChanged(var it) -> begin(entry, new Step.SetConsistency(it));
      case JournalEvent.AmnesiaChanged(boolean isOn) -> begin(entry, new Step.Amnesia(isOn));
      case JournalEvent.DeliveryChanged(boolean isOn) -> {
        held.clear();
        begin(entry, new Step.SetManual(isOn));
      }
      case JournalEvent.SocketClosed it when it.isCut() && links.isOpen(it.link()) ->
          losses.putIfAbsent(it.link(), entry.position());
      case JournalEvent.FrameEvent event -> onFrame(entry, event);
      case JournalEvent.RequestEvent _ -> extendMove(entry);
      case JournalEvent _ -> {}
    }
  }

  private void onFrame(JournalEntry entry, JournalEvent.FrameEvent event) {
    switch (event) {
      // Gossip goes on while a cut is journalled link by link, so such a loss begins no new cut.
      case JournalEvent.FrameLost(_, var link, var reason)
          when reason.hasKey("cut")
              && !isManual
              && links.canAdd(link)
              && ongoing(entry) != null -> {}
      case JournalEvent.FrameLost(_, var link, var reason)
          when (reason.hasKey("cut") || reason.hasKey("down")) && links.isOpen(link) ->
          losses.putIfAbsent(link, entry.position());
      case JournalEvent.FrameEvent _ when isManual -> extendMove(entry);
      case JournalEvent.FrameHeld(var frame, var link, _, _, String name) when name != null -> {
        held.put(frame, name);
        begin(entry, new Step.Intercept(Step.Intercept.Action.HOLD, link, frame));
      }
      case JournalEvent.FrameDelivered it when held.containsKey(it.frame()) ->
          begin(entry, new Step.Deliver(held.remove(it.frame()), it.link().to()));
      case JournalEvent.FrameLost(var frame, var link, var reason) when reason.hasKey("dropped") ->
          begin(
              entry,
              held.containsKey(frame)
                  ? new Step.Drop(held.remove(frame), link.to())
                  : new Step.Intercept(Step.Intercept.Action.DROP, link, frame));
      case JournalEvent.FrameEvent _ -> {}
    }
  }

  /// In manual mode nothing happens by itself, so a message or a request belongs to the last step.
  private void extendMove(JournalEntry entry) {
    if (isManual && relinkedAt < 0 && !drafts.isEmpty()) {
      drafts.getLast().end = entry.position() + 1;
    }
  }

  /// A story plays `n1>n2`, and a message that arrives more than once, as two moves.
  private void moved(JournalEntry entry, Step.Move move) {
    switch (move) {
      case Step.Deliver(var message, var to)
          when ongoing(entry) instanceof Step.Send send
              && send.equals(new Step.Send(send.node(), message, List.of(to)))
              && !send.node().equals(to)
              && message.matches("m[0-9]{1,18}") ->
          revise(entry, new Step.Merge(send.node(), to, Long.parseLong(message.substring(1))));
      case Step.Deliver(var message, var to)
          when new Step.Duplicate(message, to).equals(ongoing(entry)) ->
          revise(entry, new Step.DeliverCopy(message, to));
      case Step.Update it when !rule.type().isReplicatedWhole() ->
          begin(entry, new Step.Update(it.node(), it.operation(), null, it.message(), it.to()));
      case Step.Move _ -> begin(entry, move);
    }
  }

  private void clicked(JournalEntry entry, JournalEvent.OperationClicked click) {
    var previous = last == null ? null : last.event();
    var together = new HashMap<String, Operation>();
    if (previous instanceof JournalEvent.OperationClicked(_, _, long batch)
        && batch == click.batch()
        && nodes.contains(click.node())) {
      drafts.getLast().step.updates().forEach(it -> together.put(it.node(), it.operation()));
    }
    if (previous instanceof JournalEvent.Moved(Step.Update _)) {
      revise(entry, drafts.getLast().step);
    } else if (together.isEmpty() || together.put(click.node(), click.operation()) != null) {
      begin(entry, new Step.Operate(click.node(), click.operation()));
    } else {
      revise(entry, new Step.Together(together));
    }
    clicks
        .computeIfAbsent(click.node(), _ -> new ArrayDeque<>())
        .add(new Click(click.operation(), drafts.getLast()));
  }

  /// A node answers its updates in order, and may answer several of them in one event.
  private void answered(JournalEntry entry, String node, long amount) {
    var open = clicks.getOrDefault(node, new ArrayDeque<>());
    for (long rest = amount; rest > 0 && !open.isEmpty(); ) {
      var click = open.remove();
      var draft = click.draft();
      rest -= click.operation().tally().increments() + click.operation().tally().decrements();
      draft.end = entry.position() + 1;
      if (entry.event() instanceof JournalEvent.OperationsRefused) {
        draft.refusals++;
      } else if (entry.event() instanceof JournalEvent.OperationsApplied applied
          && applied.update() != null) {
        draft.clockMillis = applied.update().timeMillis() - clockOffsets.getOrDefault(node, 0L);
      }
    }
  }

  private void started(JournalEntry entry, String node) {
    var ongoing = ongoing(entry);
    if (new Step.Crash(node).equals(ongoing)) {
      revise(entry, new Step.Reset(node));
    } else if (nodes.contains(node)) {
      begin(entry, new Step.Restart(node));
    } else if (ongoing instanceof Step.Join join && isRelinkDue) {
      revise(entry, new Step.Join(join.count() + 1, plus(join.nodes(), node)));
    } else {
      beginMembership(entry, new Step.Join(1, List.of(node)));
    }
  }

  private void left(JournalEntry entry, String node) {
    if (relinkedAt < 0 && ongoing(entry) instanceof Step.Leave(var others)) {
      revise(entry, new Step.Leave(plus(others, node)));
    } else {
      beginMembership(entry, new Step.Leave(node));
    }
  }

  private static List<String> plus(List<String> nodes, String node) {
    return Stream.concat(nodes.stream(), Stream.of(node)).toList();
  }

  private void beginMembership(JournalEntry entry, Step step) {
    boolean isRelinked = relinkedAt >= 0;
    begin(entry, step, isRelinked ? relinkedAt : entry.position());
    isRelinkDue = !isRelinked;
  }

  private void relinked(JournalEntry entry, String name, Set<Link> next) {
    nameLinkStep();
    if (!name.equals(topology)) {
      Stream.of(Topology.values())
          .filter(it -> it.text().equals(name))
          .forEach(it -> begin(entry, new Step.Rewire(it)));
    } else if (isRelinkDue) {
      isRelinkDue = false;
      revise(entry, drafts.getLast().step);
    } else if (!links.all().equals(next)) {
      relinkedAt = entry.position();
    }
  }

  private void changed(JournalEntry entry, Link link, LinkFaults faults) {
    if (links.isPartOfRelink(link, entry.position())) {
      if (relinkedAt < 0 && !drafts.isEmpty()) {
        revise(entry, drafts.getLast().step);
      }
    } else if (!links.faults(link).equals(faults)) {
      long first = Objects.requireNonNullElse(losses.remove(link), entry.position());
      // A real cluster closes the sockets of all the links of a cut before it journals the first,
      // but a socket may report that late.
      boolean isNextCut =
          !startUp.isSimulated()
              && links.canAdd(link.reversed())
              && first < entry.position()
              && last != null
              && first > last.position();
      if (links.canAdd(link) && ongoing(entry) != null && !isNextCut) {
        drafts.getLast().extendBackTo(first);
        revise(entry, drafts.getLast().step);
      } else {
        begin(entry, new Step.SetFaults(List.of()), first);
      }
      links.add(link);
    }
  }

  /// A change of links is named once all its links are known.
  private void nameLinkStep() {
    links.finishStep().ifPresent(step -> drafts.getLast().step = step);
  }

  private long firstLossAt(String node, JournalEntry crash) {
    return losses.entrySet().stream()
        .filter(it -> it.getKey().to().equals(node))
        .mapToLong(Map.Entry::getValue)
        .min()
        .orElse(crash.position());
  }

  /// Returns the last step if `entry` follows it so closely that it may be a part of it.
  private @Nullable Step ongoing(JournalEntry entry) {
    return last != null
            && (startUp.isSimulated()
                ? entry.atNanos() == last.atNanos()
                : entry.wallMillis() - last.wallMillis() < TOGETHER_MILLIS)
        ? drafts.getLast().step
        : null;
  }

  private Draft begin(JournalEntry entry, Step step) {
    return begin(entry, step, entry.position());
  }

  /// @param first the position of the step's first effect, which may precede `entry`
  private Draft begin(JournalEntry entry, Step step, long first) {
    nameLinkStep();
    startUp.end();
    long earliest = last == null ? 0 : last.position() + 1;
    if (!(step instanceof Step.SetFaults)) {
      losses.clear();
    }
    relinkedAt = -1;
    isRelinkDue = false;
    drafts.add(new Draft(step, earliest, first));
    revise(entry, step);
    return drafts.getLast();
  }

  private void revise(JournalEntry entry, Step step) {
    drafts.getLast().step = step;
    drafts.getLast().end = entry.position() + 1;
    last = entry;
  }
}
