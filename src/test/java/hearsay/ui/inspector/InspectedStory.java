package hearsay.ui.inspector;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.inspector.content.Action;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.model.bytes.MessageBytes;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/// A small cluster's journal, written by hand, and how a moment of it is inspected.
public final class InspectedStory {
  private static final long SECOND_NANOS = 1_000_000_000L;

  public final Journal journal = new Journal(() -> this.nowNanos);
  private final Rule rule;
  private final Map<String, CounterState> states = new HashMap<>();
  private long nowNanos;
  private long frames;
  private long incarnations;

  private InspectedStory(Rule rule) {
    this.rule = rule;
  }

  /// A full mesh of empty nodes, as it starts at 0:00.0.
  public static InspectedStory of(Rule rule, String... nodes) {
    var story = new InspectedStory(rule);
    story.happens(new JournalEvent.ClusterStarted(rule, "mesh", 0, 1, false));
    var links = new HashSet<Link>();
    for (var node : nodes) {
      story.start(node);
      for (var other : nodes) {
        if (!node.equals(other)) {
          links.add(new Link(node, other));
        }
      }
    }
    return story.happens(new JournalEvent.TopologyChanged("mesh", links));
  }

  InspectedStory happens(JournalEvent event) {
    journal.append(event);
    return this;
  }

  InspectedStory after(long seconds) {
    nowNanos += seconds * SECOND_NANOS;
    return this;
  }

  /// Starts a node empty, as another actor than before.
  InspectedStory start(String node) {
    var empty = rule == Rule.PN ? PnCounter.empty() : VersionedCounter.ZERO;
    states.put(node, empty);
    var port = 20_000 + Integer.parseInt(node.substring(1));
    return happens(
        new JournalEvent.NodeStarted(
            node,
            new PeerAddress("127.0.0.1", port),
            new ActorId(node, ++incarnations),
            empty,
            false));
  }

  public InspectedStory click(String node) {
    var before = states.get(node);
    CounterState after =
        switch (before) {
          case PnCounter state -> state.plus(node(node).actor(), 1, 0);
          case VersionedCounter state -> state.increment();
          case CustomCounterState _ -> throw new AssertionError("not a built-in counter");
        };
    states.put(node, after);
    return happens(new JournalEvent.OperationsApplied(node, 1, 0, before, after));
  }

  /// A delta with all that `from` holds sets out.
  Selection.Frame send(String from, String to) {
    Message message =
        switch (states.get(from)) {
          case PnCounter state -> new Message.Delta(state);
          case VersionedCounter state -> new Message.Push(state);
          case CustomCounterState _ -> throw new AssertionError("not a built-in counter");
        };
    return send(from, to, message);
  }

  Selection.Frame send(String from, String to, Message message) {
    var key = new FrameKey(7, ++frames, 0);
    var link = new Link(from, to);
    int bytes = Codec.encode(new Frame(PeerAddress.parse("127.0.0.1:20001"), message)).length;
    var position = journal.append(new JournalEvent.FrameSent(key, link, message, bytes));
    return new Selection.Frame(key, link, position);
  }

  InspectedStory deliver(Selection.Frame frame) {
    var sent = (JournalEvent.FrameSent) journal.entry(frame.sentPosition()).event();
    var before = states.get(frame.link().to());
    CounterState after =
        switch (sent.message()) {
          case Message.Delta(var entries) -> ((PnCounter) before).merge(entries);
          default -> before;
        };
    states.put(frame.link().to(), after);
    return happens(
        new JournalEvent.FrameDelivered(
            frame.key(),
            frame.link(),
            sent.message().kind(),
            after.equals(before) ? Reception.KNEW : Reception.CHANGED,
            Detail.NONE,
            before,
            after.equals(before) ? before : after));
  }

  InspectedStory tell(String from, String to) {
    return deliver(send(from, to));
  }

  InspectedStory lose(Selection.Frame frame) {
    return happens(new JournalEvent.FrameLost(frame.key(), frame.link(), Detail.of("closed")));
  }

  InspectedStory cut(String one, String other) {
    var link = new Link(one, other);
    return happens(new JournalEvent.LinkFaultsChanged(link, LinkFaults.SEVERED))
        .happens(new JournalEvent.LinkFaultsChanged(link.reversed(), LinkFaults.SEVERED));
  }

  public ClusterSnapshot snapshot() {
    return journal.latest();
  }

  NodeSnapshot node(String name) {
    return snapshot().node(name).orElseThrow();
  }

  InspectionContext now() {
    return context(true, journal.end());
  }

  InspectionContext context(boolean isLive, long position) {
    var lived = lived();
    var snapshot = lived.snapshotAt(position);
    var showing = new ShownMoment(snapshot, snapshot, List.of(), true, isLive, nowNanos, nowNanos);
    var milestones = new StartTimeIndex();
    milestones.update(lived);
    return new InspectionContext(showing, new JournalTimes(lived), milestones, false, isLive);
  }

  /// As if it had been written as slowly as it tells, at the beginning of the epoch.
  private Journal lived() {
    return Journal.recorded(
        ClusterSnapshot.EMPTY,
        journal.read(0, Integer.MAX_VALUE).stream()
            .map(entry ->
                new JournalEntry(
                    entry.position(), entry.atNanos(), entry.atNanos() / 1_000_000, entry.event()))
            .toList());
  }

  Inspection inspect(String node) {
    return inspect(node, "");
  }

  Inspection inspect(String node, String compared) {
    return NodeInspection.of(
        now(), node(node), NodeHistory.of(journal, node, journal.end()), compared);
  }

  /// The rows of the section whose title begins so, cell by cell with bars between.
  static List<String> rows(Inspection inspection, String title) {
    return inspection.sections().stream()
        .filter(section -> section.title().startsWith(title))
        .findFirst()
        .orElseThrow()
        .rows()
        .stream()
        .map(InspectedStory::text)
        .toList();
  }

  private static String text(Row row) {
    return switch (row) {
      case Row.Text(var text, _) -> text;
      case Row.Cells cells -> String.join("|", cells.cells().stream().map(Cell::text).toList());
      case Row.Field field -> field.name() + "|" + field.value();
      case Row.Bytes bytes -> MessageBytes.hex(bytes.fields()).replace(" ", "");
    };
  }

  static List<String> enabled(Inspection inspection) {
    return inspection.actions().stream().filter(Action::isEnabled).map(Action::label).toList();
  }
}
