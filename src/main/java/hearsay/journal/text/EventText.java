package hearsay.journal.text;

import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.EventOwner;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.StoredText;
import hearsay.journal.event.TraceNote;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Localized descriptions of journal events.
public final class EventText {
  private static final Texts TEXTS = Texts.of(EventText.class);

  private EventText() {}

  /// The categories by which the event list can be filtered.
  public enum Kind {
    OPERATION,
    MESSAGE,
    NODE,
    LINK,
    TIME,
    DISCOVERY,
    TROUBLE
  }

  public static Kind kind(JournalEvent event) {
    return switch (event) {
      case JournalEvent.BytesRejected _, JournalEvent.Warned _, JournalEvent.RuleFailed _ ->
          Kind.TROUBLE;
      case JournalEvent.AmnesiaChanged _,
          JournalEvent.UselessRounds _,
          JournalEvent.NodeEvent _,
          JournalEvent.GossipEvent _ ->
          Kind.NODE;
      case JournalEvent.ConsistencyChanged _ -> Kind.OPERATION;
      case JournalEvent.Moved _ -> Kind.MESSAGE;
      case JournalEvent.ClusterEvent _ -> Kind.TIME;
      case JournalEvent.OperationEvent _ -> Kind.OPERATION;
      case JournalEvent.FrameEvent _ -> Kind.MESSAGE;
      case JournalEvent.LinkEvent _ -> Kind.LINK;
      case JournalEvent.DiscoveryEvent _ -> Kind.DISCOVERY;
    };
  }

  public static String line(JournalEvent event) {
    return switch (event) {
      case JournalEvent.ClusterStarted started -> clusterStarted(started);
      case JournalEvent.Continued _ -> TEXTS.get("cluster.continued");
      case JournalEvent.Forked forked ->
          TEXTS.get("cluster.forked", Long.toString(forked.fromPosition()));
      case JournalEvent.NodeStarted started -> started(started);
      case JournalEvent.LogRecovered log -> recovered(log);
      case JournalEvent.LogAppended appended ->
          TEXTS.get("log.written", appended.node(), Long.toString(appended.record()));
      case JournalEvent.NodeCrashed crashed -> TEXTS.get("node.crashed", crashed.node());
      case JournalEvent.DiskErased(var node) -> TEXTS.get("node.erased", node);
      case JournalEvent.NodeFailed(var node, var reason) ->
          withReason(TEXTS.get("node.failed", node), reason);
      case JournalEvent.NodeRemoved removed -> TEXTS.get("node.removed", removed.node());
      case JournalEvent.ClockChanged changed -> clock(changed);
      case JournalEvent.RoundEvent it -> GossipText.of(it);
      case JournalEvent.AmnesiaChanged(var isOn) -> TEXTS.get(isOn ? "amnesia.on" : "amnesia.off");
      case JournalEvent.DeliveryChanged(var isManual) ->
          TEXTS.get(isManual ? "delivery.manual" : "delivery.automatic");
      case JournalEvent.Stepped(var step, _) -> TEXTS.get("step", StepText.of(step));
      case JournalEvent.SidesNamed named -> sidesNamed(named);
      case JournalEvent.EventNamed it -> TEXTS.get("event.named", ProcessNames.verbatim(it.name()));
      case JournalEvent.Moved(var move) -> StepText.of(move);
      case JournalEvent.OperationEvent operation -> operation(operation);
      case JournalEvent.ConsistencyChanged changed -> RequestText.of(changed.consistency());
      case JournalEvent.FrameSent sent -> FrameText.sent(sent);
      case JournalEvent.FrameUnsent unsent -> FrameText.unsent(unsent);
      case JournalEvent.FrameHeld held -> FrameText.held(held);
      case JournalEvent.FrameDelivered delivered -> FrameText.delivered(delivered);
      case JournalEvent.FrameLost lost -> FrameText.lost(lost);
      case JournalEvent.PeerChanged changed ->
          withReason(
              TEXTS.get(key("peer.", changed.state()), changed.node(), changed.peer()),
              changed.reason());
      case JournalEvent.RoundStarted(var node, var targets, _) ->
          targets.isEmpty()
              ? TEXTS.get("round.alone", node)
              : TEXTS.get("round", node, NodeNames.list(targets));
      case JournalEvent.RoundRescheduled round -> TEXTS.get("round.moved", round.node());
      case JournalEvent.TreeChanged changed -> tree(changed);
      case JournalEvent.StateFilled(var node, var actors) ->
          TEXTS.get("state.full", node, Integer.toString(actors));
      case JournalEvent.ActorRenewed renewed ->
          withReason(TEXTS.get("actor.renewed", renewed.node()), renewed.reason());
      case JournalEvent.TopologyChanged(var topology, var links) ->
          TEXTS.get("topology", StoredText.translate(topology), links.size());
      case JournalEvent.LinkFaultsChanged changed -> faults(changed);
      case JournalEvent.SocketOpened opened -> opened(opened);
      case JournalEvent.SocketClosed closed ->
          withReason(TEXTS.get("socket.closed", closed.link().toString()), closed.reason());
      case JournalEvent.Paused _ -> TEXTS.get("paused");
      case JournalEvent.Resumed _ -> TEXTS.get("resumed");
      case JournalEvent.PaceChanged changed -> pace(changed.hopNanos());
      case JournalEvent.BytesRejected rejected -> rejected(rejected);
      case JournalEvent.DiscoveryStarted started ->
          withReason(TEXTS.get("discovery.started", started.url()), started.note());
      case JournalEvent.DiscoveryStopped stopped -> TEXTS.get("discovery.stopped", stopped.url());
      case JournalEvent.DiscoveryContacted contacted -> contacted(contacted);
      case JournalEvent.DiscoveryListed(var node, var isListed) ->
          TEXTS.get(isListed ? "discovery.listed" : "discovery.unlisted", node);
      case JournalEvent.Warned(var node, var text) ->
          node.isEmpty() ? StoredText.translate(text) : withReason(node, text);
      case JournalEvent.RuleFailed(var node, var reason) ->
          withReason(
              TEXTS.get("rule.failed", node), Detail.literal(ProcessNames.verbatim(reason.text())));
    };
  }

  private static String recovered(JournalEvent.LogRecovered log) {
    return log.dropped().isEmpty()
        ? TEXTS.get("log.read", log.node(), log.records())
        : TEXTS.get(
            "log.read.partly", log.node(), log.records(), StoredText.translate(log.dropped()));
  }

  private static String sidesNamed(JournalEvent.SidesNamed event) {
    var names = event.names().values().stream().distinct().map(ProcessNames::displayed).toList();
    return TEXTS.get("sides.named", NodeNames.joinTruncated(names));
  }

  /// Describes the entry for people, with a story's names and with display names for addresses.
  /// `snapshot` must return a snapshot taken at or after the entry.
  public static String line(JournalEntry entry, Supplier<ClusterSnapshot> snapshot) {
    return snapshot.get().names().in(() -> lineWithIds(entry, snapshot));
  }

  /// Like [#line(JournalEntry, Supplier)], but keeps n1, n2 and so on.
  public static String lineWithIds(JournalEntry entry, Supplier<ClusterSnapshot> snapshot) {
    var line = line(entry.event());
    for (var node : nodes(entry.event())) {
      line =
          NodeNames.isAddress(node)
              ? line.replace(node, snapshot.get().displayName(node, entry.position()))
              : line;
    }
    return line;
  }

  public static List<String> nodes(JournalEvent event) {
    return switch (event) {
      case JournalEvent.FrameSent sent -> ends(sent.link());
      case JournalEvent.FrameUnsent unsent -> ends(unsent.link());
      case JournalEvent.FrameHeld held -> ends(held.link());
      case JournalEvent.FrameDelivered delivered -> ends(delivered.link());
      case JournalEvent.FrameLost lost -> ends(lost.link());
      case JournalEvent.LinkFaultsChanged changed -> ends(changed.link());
      case JournalEvent.SocketOpened opened -> ends(opened.link());
      case JournalEvent.SocketClosed closed -> ends(closed.link());
      case JournalEvent.PeerChanged changed -> List.of(changed.node(), changed.peer());
      case JournalEvent.TreeChanged changed -> List.of(changed.node(), changed.peer());
      case JournalEvent.RoundStarted round ->
          Stream.concat(Stream.of(round.node()), round.targets().stream()).toList();
      case JournalEvent.UselessRounds useless -> List.of(useless.node());
      case JournalEvent.DiscoveryListed listed -> List.of(listed.node());
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ ->
          EventOwner.of(event).stream().toList();
    };
  }

  private static String contacted(JournalEvent.DiscoveryContacted contacted) {
    var key = key(contacted.isOk() ? "contacted." : "uncontacted.", contacted.request());
    return withReason(TEXTS.get(key, contacted.node()), contacted.detail());
  }

  static String withReason(String sentence, String literal) {
    return withReason(sentence, Detail.literal(literal));
  }

  static String withReason(String sentence, Detail reason) {
    return reason.isEmpty()
        ? sentence
        : TEXTS.get("detail", sentence, Printable.line(StoredText.translate(reason)));
  }

  static String key(String prefix, Enum<?> constant) {
    return prefix + constant.name().toLowerCase(Locale.ROOT);
  }

  private static List<String> ends(Link link) {
    return List.of(link.from(), link.to());
  }

  private static String signed(long increments, long decrements) {
    return NodeNames.signed(new Tally(increments, decrements));
  }

  private static String clusterStarted(JournalEvent.ClusterStarted started) {
    var name = started.ruleName();
    var rule =
        name == null
            ? started.rule().keyword().toUpperCase(Locale.ROOT)
            : ProcessNames.verbatim(NodeNames.printable(name));
    var topology = StoredText.translate(started.topology());
    var bug = started.bug();
    var summary =
        bug == null
            ? TEXTS.get("cluster.fresh", rule, topology)
            : TEXTS.get("cluster.broken", rule, topology, InjectedBugText.name(bug));
    return started.customGossip() == null
        ? summary
        : summary + "; " + gossip(started.customGossip());
  }

  private static String gossip(GossipSettings gossip) {
    return TEXTS.get("cluster.gossip", gossip.fanout(), gossip.maxSyncPeers());
  }

  /// Includes the interval, in real time at the given cluster seconds per real second.
  public static String gossip(GossipSettings gossip, double clockRate) {
    var interval = FaultText.duration(gossip.syncIntervalMillis() * 1_000_000L, clockRate);
    return TEXTS.get("cluster.gossip.interval", gossip(gossip), interval);
  }

  private static String operation(JournalEvent.OperationEvent event) {
    return switch (event) {
      case JournalEvent.OperationClicked(var node, var operation, _) ->
          TEXTS.get("operation.clicked", CartNames.operation(operation), node);
      case JournalEvent.OperationsApplied applied -> applied(applied);
      case JournalEvent.OperationsRefused(var node, var up, var down, var reason, var operation) ->
          withReason(
              TEXTS.get(
                  "operation.refused",
                  node,
                  operation == null ? signed(up, down) : CartNames.operation(operation)),
              reason);
      case JournalEvent.OperationsInDoubt(var node, var up, var down, var reason) ->
          withReason(TEXTS.get("operation.doubt", node, signed(up, down)), reason);
      case JournalEvent.RequestEvent step -> RequestText.of(step.request());
    };
  }

  private static String applied(JournalEvent.OperationsApplied applied) {
    if (applied.note() != null) {
      return withReason(applied.node(), traced(applied.note()));
    }
    var update = applied.update();
    var what =
        update == null
            ? signed(applied.increments(), applied.decrements())
            : CartNames.operation(update.operation());
    return switch (applied.after()) {
      case CounterState counter ->
          TEXTS.get("operation.counted", applied.node(), what, NodeNames.number(counter.value()));
      case CartState cart ->
          TEXTS.get("operation.cart", applied.node(), what, CartNames.items(cart.items()));
    };
  }

  /// Describes an imported event in the trace's own words.
  private static String traced(TraceNote note) {
    if (note.value() == null) {
      return note.text();
    }
    var now = TEXTS.get("trace.value", note.value().toString());
    return note.text().isEmpty() ? now : note.text() + ", " + now;
  }

  private static String clock(JournalEvent.ClockChanged changed) {
    long millis = changed.offsetMillis();
    return TEXTS.get(
        millis == 0 ? "clock.right" : millis > 0 ? "clock.fast" : "clock.slow",
        changed.node(),
        TEXTS.get("seconds", Math.abs(millis / 1e3)));
  }

  private static String started(JournalEvent.NodeStarted started) {
    var node = started.node();
    var address = started.address();
    if (started.isExternal() || address == null) {
      return TEXTS.get(started.isExternal() ? "node.came" : "trace.node", node);
    }
    var state = started.state();
    return state.version().signum() == 0
        ? TEXTS.get("node.started.empty", node, address.toString())
        : switch (state) {
          case CounterState counter ->
              TEXTS.get(
                  "node.started", node, address.toString(), NodeNames.number(counter.value()));
          case CartState cart ->
              TEXTS.get(
                  "node.started.cart", node, address.toString(), CartNames.items(cart.items()));
        };
  }

  private static String tree(JournalEvent.TreeChanged changed) {
    var origins =
        NodeNames.list(changed.actors().stream().map(actor -> actor.name()).distinct().toList());
    return TEXTS.get(
        changed.isEager() ? "tree.eager" : "tree.lazy", changed.node(), origins, changed.peer());
  }

  private static String faults(JournalEvent.LinkFaultsChanged changed) {
    var link = changed.link().toString();
    return changed.faults().equals(LinkFaults.NONE)
        ? TEXTS.get("faults.healthy", link)
        : TEXTS.get("detail", link, FaultText.of(changed.faults(), 1));
  }

  private static String opened(JournalEvent.SocketOpened opened) {
    var link = opened.link().toString();
    var port = opened.localPort() == 0 ? "?" : Integer.toString(opened.localPort());
    var proven = opened.verifiedPeer();
    if (proven != null) {
      return TEXTS.get("socket.opened.proven", link, port, proven);
    }
    return opened.localPort() == 0
        ? TEXTS.get("socket.opened", link)
        : TEXTS.get("socket.opened.port", link, port);
  }

  private static String pace(long hopNanos) {
    return hopNanos == 0 ? TEXTS.get("pace.real") : TEXTS.get("pace", FaultText.duration(hopNanos));
  }

  private static String rejected(JournalEvent.BytesRejected rejected) {
    var text = StoredText.translate(rejected.text());
    return rejected.count() > 1
        ? TEXTS.get(
            "bytes.rejected.often", rejected.node(), rejected.remote(), text, rejected.count())
        : TEXTS.get("bytes.rejected", rejected.node(), rejected.remote(), text);
  }
}
