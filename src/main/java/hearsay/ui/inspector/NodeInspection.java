package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.peer.PeerState;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.StoredText;
import hearsay.journal.snapshot.LogRecord;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.inspector.content.Action;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.narration.claim.RequestSentences;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The inspector content for a node: its replica ID, state, sockets, peers, last message and log.
record NodeInspection(InspectionContext context, NodeSnapshot node, NodeHistory history) {
  private static final Texts TEXTS = Texts.of(NodeInspection.class);

  private static final int MAX_LOG_ENTRIES = 3;

  /// Builds the inspector content for a node. If `compared` names another node, the content
  /// includes a comparison of the two nodes.
  static Inspection of(
      InspectionContext context, NodeSnapshot node, NodeHistory history, String compared) {
    return new NodeInspection(context, node, history).inspection(compared);
  }

  private Inspection inspection(String compared) {
    if (node.isTraced()) {
      return TraceInspection.node(context, node);
    }
    var sections = new ArrayList<Section>();
    sections.add(identity());
    if (node.isDown()) {
      sections.add(Section.of(TEXTS.get("state"), Row.text(TEXTS.get("state.emptied"))));
      requests().ifPresent(sections::add);
      sections.add(log());
      return new Inspection(title(), address(), state(node), tone(), sections, actions());
    }
    var fault = context.snapshot().ruleFaults().get(node.name());
    if (fault != null) {
      sections.add(StateSections.fault(fault));
    }
    var buffer = OperationSections.of(context.snapshot()).map(it -> it.node(node));
    buffer.ifPresent(sections::add);
    sections.addAll(state(TEXTS.get(buffer.isPresent() ? "vector.applied" : "vector")));
    requests().ifPresent(sections::add);
    var other = context.snapshot().nodes().get(compared);
    if (other != null && !other.isDown() && !compared.equals(node.name())) {
      sections.addAll(MergeSection.all(context.snapshot(), node, other));
    }
    sections.add(SocketsSection.of(context, node));
    if (!node.isExternal()) {
      sections.add(
          context.snapshot().rounds().isOn()
              ? GossipSection.of(context.snapshot(), node)
              : peers());
    }
    sections.add(lastMessage());
    if (!node.isExternal()) {
      sections.add(log());
    }
    return new Inspection(title(), address(), state(node), tone(), sections, actions());
  }

  /// Returns the node's address, or an empty string if the inspector's title already shows it.
  private String address() {
    var address = String.valueOf(node.address());
    return address.equals(title()) ? "" : address;
  }

  private String title() {
    return context.snapshot().displayName(node.name());
  }

  private String state(NodeSnapshot of) {
    return switch (of.lifecycle()) {
      case TRACED -> TEXTS.get("node.traced");
      case RUNNING -> {
        var running = context.snapshot().isPaused() ? "node.paused" : "node.running";
        yield TEXTS.get(context.showing().isLive() ? running : "node.ran");
      }
      case CRASHED -> TEXTS.get("node.crashed");
      case FAILED -> TEXTS.get("node.failed");
      case FOREIGN -> TEXTS.get(context.snapshot().isGone(of) ? "node.gone" : "node.foreign");
    };
  }

  private Tone tone() {
    return switch (node.lifecycle()) {
      case RUNNING -> Tone.PLAIN;
      case CRASHED, FAILED -> Tone.CUT;
      case FOREIGN, TRACED -> Tone.QUIET;
    };
  }

  private List<Section> state(String entriesTitle) {
    return switch (node.state()) {
      case PnCounter state ->
          List.of(
              VectorSection.of(
                  entriesTitle, context.snapshot(), node.name(), state, history.change()));
      case VersionedCounter state ->
          List.of(
              Section.of(
                  TEXTS.get("state"),
                  Row.labelled(
                      TEXTS.get("state.counter"), withPrevious(state, CounterState::value)),
                  Row.labelled(
                      TEXTS.get("state.version"), withPrevious(state, CounterState::version)),
                  Row.text(TEXTS.get("state.rule"))));
      case WholeState state -> new WholeStateSections(context, node, history.change()).of(state);
    };
  }

  /// Formats a counter's value or version, adding what it was before and why it changed, if known.
  private String withPrevious(CounterState state, Function<CounterState, BigInteger> number) {
    var now = InspectorFormat.number(number.apply(state));
    var change = history.change();
    if (change == null || !change.after().equals(state)) {
      return now;
    }
    return switch (change.before()) {
      case CounterState before ->
          TEXTS.get(
              "state.was",
              now,
              InspectorFormat.number(number.apply(before)),
              change.cause(context.snapshot()));
      case CartState _ -> now;
    };
  }

  private Optional<Section> requests() {
    var requests = context.snapshot().requests();
    var rows =
        Stream.of(requests.lastWrite(node.name()), requests.lastRead(node.name()))
            .flatMap(Optional::stream)
            .map(request -> Row.text(RequestSentences.sentence(request)))
            .toList();
    return rows.isEmpty()
        ? Optional.empty()
        : Optional.of(Section.of(TEXTS.get("requests"), SectionColumn.FACTS, rows));
  }

  private Section identity() {
    var rows = new ArrayList<Row>();
    if (node.isExternal()) {
      rows.add(Row.text(TEXTS.get("node.unknown")));
    } else {
      var since = context.startTimes().actorSince(node.actor(), context.end());
      var actor = InspectorFormat.actor(node.actor(), Replicas.of(context.snapshot()));
      rows.add(
          Row.text(
              since.isEmpty()
                  ? TEXTS.get("node.actor", actor)
                  : TEXTS.get("node.actor.since", actor, context.times().text(since.getAsLong()))));
    }
    if (node.lifecycle() == NodeSnapshot.Lifecycle.FAILED) {
      rows.add(Row.text(TEXTS.get("node.error", StoredText.translate(node.activity()))));
    }
    var told = node.reported();
    if (told != null) {
      rows.add(
          Row.text(
              TEXTS.get(
                  "node.told",
                  InspectorFormat.number(told.value()),
                  InspectorFormat.number(told.version()))));
    }
    return Section.of("", SectionColumn.FACTS, rows);
  }

  /// Lists peers grouped by state, so that at most three rows are needed.
  private Section peers() {
    var rows = new ArrayList<Row>();
    var peers = context.snapshot().peersOf(node);
    for (var state : PeerState.values()) {
      var names =
          peers.entrySet().stream()
              .filter(peer -> peer.getValue() == state)
              .map(Map.Entry::getKey)
              .toList();
      if (!names.isEmpty()) {
        rows.add(Row.labelled(EventFields.constantName(state), NodeNames.list(names)));
      }
    }
    if (rows.isEmpty()) {
      rows.add(Row.text(TEXTS.get("peers.none")));
    }
    // A node without peers runs no rounds.
    if (node.isRunning() && context.snapshot().rule().hasAntiEntropy() && !peers.isEmpty()) {
      rows.add(Row.labelled(TEXTS.get("peers.round"), rounds()));
    }
    return Section.of(TEXTS.get("peers"), SectionColumn.FACTS, rows);
  }

  private String rounds() {
    var next = context.realSpanText(node.nextRoundAtNanos() - context.now());
    return node.lastRoundAtNanos() == 0
        ? TEXTS.get("peers.round.next", next)
        : TEXTS.get(
            "peers.round.last",
            next,
            context.realSpanText(context.now() - node.lastRoundAtNanos()));
  }

  private Section lastMessage() {
    var received = history.received();
    return received == null
        ? Section.of(
            TEXTS.get("heard"),
            Row.text(TEXTS.get(node.isExternal() ? "heard.foreign" : "heard.none")))
        : MessageInspection.lastMessage(context, received);
  }

  private Section log() {
    if (!context.snapshot().rule().supportsLog()) {
      return Section.of(TEXTS.get("log"), Row.text(TEXTS.get("log.unsupported")));
    }
    if (!context.snapshot().environment().isLogged()) {
      return Section.of(TEXTS.get("log"), Row.text(TEXTS.get("log.none")));
    }
    var rows = new ArrayList<Row>();
    for (var entry : node.logTail().reversed()) {
      var text = logRecordText(entry) + " · " + context.timeText(entry.atNanos());
      rows.add(Row.labelled("#" + entry.number(), text));
    }
    if (rows.isEmpty()) {
      rows.add(Row.text(TEXTS.get(node.isDown() && node.isErased() ? "log.erased" : "log.empty")));
    }
    return Section.of(TEXTS.get("log.newest"), SectionColumn.FACTS, rows);
  }

  private List<Action> actions() {
    if (node.isExternal()) {
      return List.of(compare(), isolate());
    }
    var crash =
        node.isRunning()
            ? new Action(
                TEXTS.get("do.crash"), new Action.Command.Crash(node.name()), context.canAct())
            : new Action(
                TEXTS.get("do.restart"), new Action.Command.Restart(node.name()), context.canAct());
    return List.of(crash, compare(), isolate());
  }

  private Action isolate() {
    var hasOpen =
        context.snapshot().links().values().stream()
            .anyMatch(link ->
                !link.faults().isSevered()
                    && (link.link().from().equals(node.name())
                        || link.link().to().equals(node.name())));
    return new Action(
        TEXTS.get("do.isolate"),
        new Action.Command.Isolate(node.name()),
        context.canAct() && hasOpen);
  }

  private Action compare() {
    var others =
        NodeNames.sorted(context.snapshot().nodes().keySet()).stream()
            .filter(name -> !name.equals(node.name()) && !node.isDown())
            .filter(name -> !context.snapshot().node(name).orElseThrow().isDown())
            .toList();
    return new Action(
        TEXTS.get("do.compare"), new Action.Command.Compare(others), !others.isEmpty());
  }

  private static String logRecordText(LogRecord entry) {
    return switch (entry.changed()) {
      case PnCounter changed -> {
        var some =
            IntStream.range(0, Math.min(changed.size(), MAX_LOG_ENTRIES))
                .mapToObj(i ->
                    changed.actorAt(i).name() + " " + InspectorFormat.tally(changed.tallyAt(i)))
                .collect(Collectors.joining(", "));
        var more = changed.size() - MAX_LOG_ENTRIES;
        yield more > 0 ? TEXTS.get("log.more", some, more) : some;
      }
      case VersionedCounter state ->
          TEXTS.get(
              "log.whole",
              InspectorFormat.number(state.version()),
              InspectorFormat.number(state.value()));
      case CustomCounterState state -> InspectorFormat.number(state.value());
    };
  }
}
