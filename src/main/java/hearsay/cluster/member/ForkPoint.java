package hearsay.cluster.member;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Tally;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.rule.CustomRule;
import hearsay.engine.rule.RuleFault;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A snapshot from which a new cluster can start. It is validated because it may come from a file.
///
/// @param nodes the local nodes, sorted by number; a crashed node has only the state saved in its
///   log
public record ForkPoint(ClusterSnapshot snapshot, Topology topology, List<NodeSnapshot> nodes) {
  private static final Texts TEXTS = Texts.of(ForkPoint.class);

  /// Matches a node name that is safe as a directory name and has a number that fits in an int.
  private static final Pattern NAME = Pattern.compile("n[1-9][0-9]{0,8}");

  public ForkPoint {
    nodes = List.copyOf(nodes);
  }

  /// Validates a snapshot, throwing [IllegalArgumentException] if it cannot be forked.
  public static ForkPoint of(ClusterSnapshot snapshot) {
    var all = new HashMap<>(snapshot.nodes());
    snapshot.recoverable().forEach(down -> all.put(down.name(), down));
    var nodes =
        all.values().stream()
            .filter(node -> !node.isExternal())
            .sorted(Comparator.comparing(NodeSnapshot::name, NodeNames.ORDER))
            .toList();
    check(!nodes.isEmpty(), "fork.empty");
    check(!snapshot.isTraced(), "fork.traced");
    int maxNodes = snapshot.rule().maxNodes();
    check(nodes.size() <= maxNodes, "refused.nodes", maxNodes);
    check(snapshot.hopNanos() >= 0 && snapshot.hopNanos() <= Pace.MAX_HOP_NANOS, "fork.hop");
    for (var node : nodes) {
      check(
          NAME.matcher(node.name()).matches() && node.name().equals(node.actor().name()),
          "fork.name",
          node.name());
      check(snapshot.rule().accepts(node.state()), "fork.rule", node.name());
      check(
          snapshot.rule().isCustom() || RecoveredState.isUsable(node.state(), null),
          "fork.state",
          node.name());
      check(ClusterSettings.isClockOffset(node.clockOffsetMillis()), "fork.clock", node.name());
    }
    return new ForkPoint(snapshot, Topology.parse(snapshot.topology()), nodes);
  }

  /// Gives every node a new replica ID if the cluster uses the PN-counter without an injected bug.
  public static ClusterSnapshot withNewIncarnations(ClusterSnapshot snapshot) {
    boolean isRenewed =
        switch (snapshot.rule().type()) {
          case PN -> !snapshot.rule().isOperationBased();
          case VERSIONED, CART, CUSTOM_COUNTER -> false;
        };
    if (!isRenewed || snapshot.environment().bug() != InjectedBug.NONE) {
      return snapshot;
    }
    var incarnations = new SecureRandom();
    var renewals = new ArrayList<JournalEntry>();
    for (var node : of(snapshot).nodes()) {
      var next = new ActorId(node.name(), incarnations.nextLong());
      var renewal =
          new JournalEvent.ActorRenewed(node.name(), node.actor(), next, Detail.NONE, Tally.ZERO);
      renewals.add(new JournalEntry(snapshot.position() - 1, snapshot.atNanos(), 0, renewal));
    }
    return snapshot.with(renewals);
  }

  private static void check(boolean holds, String messageKey, Object... parts) {
    if (!holds) {
      throw CommandRefusal.because("refused.fork", TEXTS.get(messageKey, parts));
    }
  }

  /// Returns the forked cluster's settings. Values that the snapshot lacks come from `wanted`.
  ///
  /// @throws IllegalArgumentException if the snapshot has a custom rule, and `wanted` lacks the
  ///   code that made its states
  public ClusterSettings settings(ClusterSettings wanted) {
    if (snapshot.rule().isCustom()) {
      checkCode(wanted.custom());
    }
    var base = wanted.withRule(snapshot.rule());
    var bug = snapshot.environment().bug();
    return new ClusterSettings(
        nodes.size(),
        snapshot.rule(),
        topology,
        snapshot.hopNanos(),
        base.seed(),
        base.isLogged(),
        base.discovery(),
        base.listenConfig(),
        base.gossip(),
        bug.appliesTo(snapshot.rule(), base.isLogged()) ? bug : InjectedBug.NONE,
        snapshot.consistency(),
        base.custom(),
        snapshot.isManual());
  }

  /// A payload means something only to the run of the program that returned it.
  private void checkCode(@Nullable CustomRule code) {
    try {
      check(
          code != null
              && code.rule() == snapshot.rule()
              && code.name().equals(snapshot.ruleName())
              && nodes.stream().allMatch(node -> RecoveredState.isUsable(node.state(), code)),
          "fork.custom",
          snapshot.ruleName());
    } catch (RuleFault fault) {
      throw CommandRefusal.because("refused.fork", fault.getLocalizedMessage());
    }
  }

  public boolean isServerStopped() {
    var discovery = snapshot.environment().discovery();
    return discovery != null && !discovery.isRunning();
  }

  public boolean isAmnesiac() {
    return snapshot.environment().isAmnesiac() && snapshot.rule().isStateBasedCounter();
  }

  /// Returns the rank of a node's last-write timestamp among all nodes, or 0 if the node has none.
  /// Ranks replace timestamps because a forked cluster's clock restarts at zero.
  long writtenNanos(NodeSnapshot node) {
    var its = node.writtenNanos();
    return its == null
        ? 0
        : nodes.stream()
            .map(NodeSnapshot::writtenNanos)
            .filter(other -> other != null && other <= its)
            .count();
  }

  public Set<Link> links() {
    return ownLinks().map(LinkSnapshot::link).collect(Collectors.toUnmodifiableSet());
  }

  public Map<Link, LinkFaults> faults() {
    var faults = new LinkedHashMap<Link, LinkFaults>();
    ownLinks()
        .filter(link -> !link.faults().equals(LinkFaults.NONE))
        .forEach(link -> faults.put(link.link(), link.faults()));
    return faults;
  }

  public Map<PeerAddress, Map<Link, LinkFaults>> externalFaults() {
    var faults = new LinkedHashMap<PeerAddress, Map<Link, LinkFaults>>();
    for (var external : snapshot.nodes().values()) {
      var address = external.address();
      if (external.isExternal() && address != null) {
        nodes.stream()
            .map(own -> new Link(own.name(), address.toString()))
            .flatMap(link -> Stream.of(link, link.reversed()))
            .flatMap(link -> snapshot.link(link).stream())
            .filter(link -> !link.faults().equals(LinkFaults.NONE))
            .forEach(
                link ->
                    faults
                        .computeIfAbsent(address, _ -> new LinkedHashMap<>())
                        .put(link.link(), link.faults()));
      }
    }
    return faults;
  }

  private Stream<LinkSnapshot> ownLinks() {
    var names = nodes.stream().map(NodeSnapshot::name).collect(Collectors.toSet());
    return snapshot.links().values().stream()
        .filter(link -> names.contains(link.link().from()) && names.contains(link.link().to()));
  }

  /// Returns the highest node number. Removed nodes are included if they made any updates.
  int lastNumber() {
    return Stream.concat(
            nodes.stream().map(NodeSnapshot::name),
            snapshot.operations().acknowledged().keySet().stream().map(ActorId::name))
        .filter(name -> NAME.matcher(name).matches())
        .mapToInt(name -> Integer.parseInt(name.substring(1)))
        .max()
        .orElseThrow();
  }
}
