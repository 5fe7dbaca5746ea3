package hearsay.cluster.member;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.rule.CustomRule;
import hearsay.engine.rule.RuleFault;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The moment from which a cluster continues a run. It is validated, as it may come from a file.
///
/// @param nodes the local nodes, sorted by number; a crashed node has only the state in its log
public record ResumePoint(ClusterSnapshot snapshot, List<NodeSnapshot> nodes, PastRun past) {
  private static final Texts TEXTS = Texts.of(ResumePoint.class);

  /// Far above any real connection number, and far enough below an overflow.
  private static final long MAX_CONNECTION = 1L << 60;

  private static final Comparator<InFlightMessage> SEND_ORDER =
      Comparator.comparingLong(InFlightMessage::position).thenComparingInt(it -> it.frame().copy());

  public ResumePoint {
    nodes = List.copyOf(nodes);
  }

  /// Returns the end of a journal that does not grow meanwhile.
  public static ResumePoint atEndOf(Journal journal) {
    var snapshot = journal.latest();
    var past = new PastRun(journal);
    check(
        past.lowestConnection() > -MAX_CONNECTION && past.highestConnection() < MAX_CONNECTION,
        "resume.connection");
    return new ResumePoint(snapshot, localNodes(snapshot), past);
  }

  private static List<NodeSnapshot> localNodes(ClusterSnapshot snapshot) {
    var all = new HashMap<>(snapshot.nodes());
    snapshot.recoverable().forEach(down -> all.put(down.name(), down));
    return all.values().stream()
        .filter(node -> !node.isExternal())
        .sorted(Comparator.comparing(NodeSnapshot::name, NodeNames.ORDER))
        .toList();
  }

  /// Returns why no cluster can continue from the moment. It never blocks.
  public static Optional<String> obstacle(
      ClusterSnapshot moment, @Nullable CustomRule code, boolean allowsExternal) {
    var nodes = moment.nodes().values();
    if (moment.isTraced()) {
      return Optional.of(TEXTS.get("resume.traced"));
    } else if (nodes.stream().allMatch(NodeSnapshot::isExternal)) {
      return Optional.of(TEXTS.get("resume.empty"));
    } else if (moment.rule().isCustom() && !hasMadeStates(code, moment)) {
      return Optional.of(TEXTS.get("resume.custom", moment.ruleName()));
    } else if (!allowsExternal && nodes.stream().anyMatch(NodeSnapshot::isExternal)) {
      return Optional.of(TEXTS.get("resume.external"));
    }
    return Optional.empty();
  }

  /// A payload means something only to the run of the program that returned it.
  private static boolean hasMadeStates(@Nullable CustomRule code, ClusterSnapshot moment) {
    return code != null
        && code.rule() == moment.rule()
        && code.name().equals(moment.ruleName())
        && moment.nodes().values().stream()
            .allMatch(node -> node.state() instanceof WholeState it && code.knows(it.payload()));
  }

  /// Returns the settings of a cluster that continues from the moment, as `Cluster.resume` says.
  ///
  /// @throws IllegalArgumentException if no cluster can, with a message for the user
  public static ClusterSettings settings(
      ClusterSnapshot moment, ClusterSettings wanted, boolean allowsExternal) {
    CommandRefusal.throwIfPresent(obstacle(moment, wanted.custom(), allowsExternal));
    var rule = moment.rule();
    var code = rule.isCustom() ? wanted.custom() : null;
    var nodes = localNodes(moment);
    ClusterSettings.checkNodes(rule, nodes.size());
    nodes.forEach(node -> check(node, rule, code));
    // A run continues exactly or not at all, so refuse what `at` would adjust.
    var topology = Topology.parse(moment.topology());
    var server = moment.environment().discovery();
    boolean needsServer = server != null && (!server.isRunning() || server.newcomers() != null);
    var settings = wanted.at(moment);
    return (needsServer ? settings.withSomeDiscovery() : settings)
        .withTopology(topology)
        .withNodes(nodes.size())
        .withLog(moment.environment().isLogged())
        .withGossip(wanted.gossip());
  }

  private static void check(NodeSnapshot node, Rule rule, @Nullable CustomRule code) {
    check(PastRun.NODE_NAME.matcher(node.name()).matches(), "resume.name", node.name());
    check(rule.accepts(node.state()), "resume.rule", node.name());
    check(ClusterSettings.isClockOffset(node.clockOffsetMillis()), "resume.clock", node.name());
    try {
      boolean isUsable = RecoveredState.isUsable(node.state(), code);
      if (code != null && !isUsable) {
        throw CommandRefusal.because("resume.custom", code.name());
      }
      check(isUsable, "resume.state", node.name());
    } catch (RuleFault fault) {
      throw CommandRefusal.because("refused.resume", fault.getLocalizedMessage());
    }
  }

  private static void check(boolean holds, String messageKey, Object... parts) {
    if (!holds) {
      throw CommandRefusal.because("refused.resume", TEXTS.get(messageKey, parts));
    }
  }

  public boolean isServerStopped() {
    var discovery = snapshot.environment().discovery();
    return discovery != null && !discovery.isRunning();
  }

  /// Returns the nodes that wait for their peer list, including crashed ones.
  public List<String> newcomers() {
    var discovery = snapshot.environment().discovery();
    return nodes.stream()
        .map(NodeSnapshot::name)
        .filter(name -> discovery != null && discovery.withoutPeers().contains(name))
        .toList();
  }

  public boolean isLocal(Link link) {
    return Stream.of(link.from(), link.to())
        .allMatch(name -> snapshot.node(name).filter(node -> !node.isExternal()).isPresent());
  }

  /// Returns the messages that the new nodes take over: those that wait, in the order in which they
  /// began to, and then those that move, in the order in which they were sent.
  List<InFlightMessage> messages() {
    var waiting =
        past.waiting().stream().flatMap(frame -> Stream.ofNullable(snapshot.flights().get(frame)));
    var moving = snapshot.flights().values().stream().filter(it -> !it.waits()).sorted(SEND_ORDER);
    return Stream.concat(waiting, moving).filter(this::isRestorable).toList();
  }

  /// A message to an external node is already in that node's socket. Only a damaged recording has
  /// one from or to an unknown node.
  private boolean isRestorable(InFlightMessage flight) {
    var link = flight.link();
    return !flight.isExternal()
        && snapshot.node(link.to()).filter(node -> !node.isExternal()).isPresent()
        && snapshot
            .node(link.from())
            .filter(node -> !node.isExternal() || node.address() != null)
            .isPresent();
  }

  /// Returns the number of the last record in a node's log once the run continues.
  long lastRecord(NodeSnapshot node) {
    long written = node.logTail().isEmpty() ? 0 : node.logTail().getLast().number();
    return written + (pendingRecord(node).isPresent() ? 1 : 0);
  }

  private Optional<CounterState> pendingRecord(NodeSnapshot node) {
    return snapshot.environment().isLogged() ? past.log(node).pending() : Optional.empty();
  }

  /// Returns the events that lead from the moment to a cluster whose nodes are at `addresses`.
  public List<JournalEvent> bridge(Map<String, PeerAddress> addresses, ClusterSettings settings) {
    var events = new ArrayList<JournalEvent>();
    events.add(new JournalEvent.Continued(addresses, settings.gossip()));
    snapshot.flights().values().stream()
        .filter(it -> !isRestorable(it) && !it.isExternal())
        .sorted(SEND_ORDER)
        .map(it -> new JournalEvent.FrameLost(it.frame(), it.link(), Detail.of("continued")))
        .forEach(events::add);
    for (var node : nodes) {
      pendingRecord(node)
          .map(it -> new JournalEvent.LogAppended(node.name(), lastRecord(node), node.actor(), it))
          .ifPresent(events::add);
    }
    if (settings.hopNanos() != snapshot.hopNanos()) {
      var pace = new Pace(settings.hopNanos());
      events.add(new JournalEvent.PaceChanged(pace.hopNanos(), pace.rate()));
    }
    return events;
  }
}
