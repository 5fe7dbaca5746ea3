package hearsay.cluster.settings;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.rule.CustomRule;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Environment;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The initial configuration of a cluster. Settings that need a [Feature] which the rule lacks, or
/// too many nodes, cause an [IllegalArgumentException] with a user-facing message.
///
/// @param nodes the number of nodes, from 1 to the data type's maximum
/// @param hopNanos the real-time delay added to each message, from 0 to 5 s
/// @param seed the random seed for the topology, the faults and the nodes' own choices
/// @param isLogged whether each node keeps a write-ahead log in a temporary directory
/// @param bug the injected bug, which must apply to these settings; see [InjectedBug#appliesTo]
/// @param consistency the initial levels; always eventual unless [#supportsQuorums]
/// @param custom the code of a [custom][Rule#isCustom] rule, and null for a built-in one
/// @param gossip the parameters of the broadcast tree and its anti-entropy
/// @param gossipMode the initial style of gossip; see [#gossipRefusal]
/// @param isManual whether the cluster starts with *Manual* on; see [#hasManualDelivery]
/// @param names what figures call n1, n2 and so on; may be empty
public record ClusterSettings(
    int nodes,
    Rule rule,
    Topology topology,
    long hopNanos,
    long seed,
    boolean isLogged,
    DiscoveryChoice discovery,
    ListenConfig listenConfig,
    GossipSettings gossip,
    GossipMode gossipMode,
    InjectedBug bug,
    Consistency consistency,
    @Nullable CustomRule custom,
    boolean isManual,
    List<String> names,
    Host host) {
  /// The default host, which other machines cannot reach.
  public static final String LOOPBACK = "127.0.0.1";

  public static final int MAX_NODES = 1_000;

  /// The most nodes that a cluster can have during manual delivery.
  public static final int MAX_MANUAL_NODES = 12;

  /// The most that a node's clock can be fast or slow: 24 hours.
  public static final long MAX_CLOCK_OFFSET_MILLIS = 86_400_000;

  /// Creates settings for loopback nodes with default gossip, no log and no discovery.
  public ClusterSettings(int nodes, Rule rule, Topology topology, long hopNanos, long seed) {
    this(
        nodes,
        rule,
        topology,
        hopNanos,
        seed,
        false,
        new DiscoveryChoice.None(),
        ListenConfig.LOOPBACK,
        GossipSettings.DEFAULT,
        GossipMode.TREE,
        InjectedBug.NONE,
        Consistency.EVENTUAL,
        null,
        false,
        List.of(),
        Host.SYSTEM);
  }

  public ClusterSettings withNodes(int count) {
    return copy(it -> it.nodes = count);
  }

  public ClusterSettings withHopNanos(long nanos) {
    return copy(it -> it.hopNanos = nanos);
  }

  public ClusterSettings withManual(boolean manual) {
    return copy(it -> it.isManual = manual);
  }

  public ClusterSettings withNames(List<String> other) {
    return copy(it -> it.names = other);
  }

  public ClusterSettings withConsistency(Consistency other) {
    return copy(it -> it.consistency = other);
  }

  /// Returns a copy with another rule, and without the nodes and features that it does not support.
  public ClusterSettings withRule(Rule other) {
    return withRule(other, other == rule ? custom : null);
  }

  /// Like the other overload, for a rule that the user wrote.
  public ClusterSettings withRule(CustomRule other) {
    return withRule(other.rule(), other);
  }

  private ClusterSettings withRule(Rule other, @Nullable CustomRule code) {
    return copy(it -> {
      it.nodes = Math.min(nodes, other.maxNodes());
      it.rule = other;
      it.custom = code;
      it.isLogged = isLogged && other.supportsLog();
      it.discovery = discoveryFor(other);
      it.bug = other.supportsInjectedBugs() ? bug : InjectedBug.NONE;
      it.fitGossip();
    });
  }

  /// Like [#withRule(Rule)], but a rule of another family starts at its default size, with no log.
  public ClusterSettings switchedTo(Rule other) {
    var next = withRule(other);
    return other.family() == rule.family()
        ? next
        : next.withNodes(other.defaultNodes()).withLog(false);
  }

  public ClusterSettings withTopology(Topology other) {
    return copy(it -> it.topology = other);
  }

  public ClusterSettings withSeed(long other) {
    return copy(it -> it.seed = other);
  }

  public ClusterSettings withLog(boolean logged) {
    return copy(it -> it.isLogged = logged);
  }

  public ClusterSettings withDiscovery(DiscoveryChoice choice) {
    return copy(it -> it.discovery = choice);
  }

  /// Returns a copy with an embedded discovery server, unless it has a server already or its rule
  /// allows none.
  public ClusterSettings withSomeDiscovery() {
    return discovery instanceof DiscoveryChoice.None && rule.supports(Feature.DISCOVERY)
        ? withDiscovery(new DiscoveryChoice.Embedded(0))
        : this;
  }

  public ClusterSettings withListenConfig(ListenConfig other) {
    return copy(it -> it.listenConfig = other);
  }

  public ClusterSettings withHost(Host other) {
    return copy(it -> it.host = other);
  }

  public ClusterSettings withGossip(GossipSettings other) {
    return copy(it -> it.gossip = other);
  }

  public ClusterSettings withGossipMode(GossipMode other) {
    return copy(it -> it.gossipMode = other);
  }

  /// Whether every message waits for the user. In rounds, *Manual* only makes the rounds wait.
  public boolean hasManualDelivery() {
    return isManual && !gossipMode.hasRounds();
  }

  /// Returns a copy with the given bug injected. If the bug requires a particular rule or
  /// write-ahead log setting, the copy uses it.
  public ClusterSettings withBug(InjectedBug other) {
    return copy(it -> {
      it.bug = other;
      it.isLogged = other.appliesTo(Rule.PN, isLogged) ? isLogged : !isLogged;
      if (other != InjectedBug.NONE) {
        it.rule = Rule.PN;
        it.custom = null;
      }
      it.fitGossip();
    });
  }

  /// Returns a copy with the message delay, seed, gossip settings, listen address and host of
  /// `base`, and with its discovery if the rule allows one.
  public ClusterSettings withSurroundingsOf(ClusterSettings base) {
    return copy(it -> {
      it.hopNanos = base.hopNanos;
      it.seed = base.seed;
      it.gossip = base.gossip;
      it.discovery = base.discoveryFor(rule);
      it.listenConfig = base.listenConfig;
      it.host = base.host;
    });
  }

  /// Returns the setup that a run has at `moment`, or these settings if the snapshot is empty.
  ///
  /// The seed, message delay, discovery, listen address and host stay as they are. So does the rule
  /// if the moment's is a custom one, because a journal holds no code. The result is valid for any
  /// recording or trace: sizes are clamped, and features that the rule lacks are left out.
  public ClusterSettings at(ClusterSnapshot moment) {
    if (moment.equals(ClusterSnapshot.EMPTY)) {
      return this;
    }
    var environment = moment.environment();
    long local = moment.nodes().values().stream().filter(node -> !node.isExternal()).count();
    var base = moment.rule().isCustom() ? this : withRule(moment.rule());
    int maxNodes = Math.min(base.rule.maxNodes(), moment.isManual() ? MAX_MANUAL_NODES : MAX_NODES);
    var lastingBug = lastingBug(environment);
    return base.copy(it -> {
      it.nodes = Math.clamp(local == 0 ? nodes : local, 1, maxNodes);
      it.topology = Topology.find(moment.topology()).orElse(topology);
      it.isLogged = environment.isLogged() && it.rule.supportsLog();
      it.bug = lastingBug.appliesTo(it.rule, it.isLogged) ? lastingBug : InjectedBug.NONE;
      it.gossip = environment.gossip();
      it.consistency = moment.consistency();
      it.isManual = moment.waitsForUser();
      it.gossipMode = moment.rounds().mode();
      it.names = moment.names().list();
      it.fitGossip();
    });
  }

  /// A step can add amnesia to another bug. Settings hold only one, so they keep that other bug.
  private static InjectedBug lastingBug(Environment environment) {
    var initial = environment.initialBug();
    return initial == null || initial == InjectedBug.AMNESIA ? environment.bug() : initial;
  }

  private DiscoveryChoice discoveryFor(Rule other) {
    return other.supportsExternalNodes() ? discovery : new DiscoveryChoice.None();
  }

  private ClusterSettings copy(Consumer<Draft> change) {
    var it = new Draft();
    change.accept(it);
    return new ClusterSettings(
        it.nodes,
        it.rule,
        it.topology,
        it.hopNanos,
        it.seed,
        it.isLogged,
        it.discovery,
        it.listenConfig,
        it.gossip,
        it.gossipMode,
        it.bug,
        it.consistency,
        it.custom,
        it.isManual,
        it.names,
        it.host);
  }

  /// The settings of a copy, which are validated together once all changes are made.
  private final class Draft {
    int nodes = nodes();
    Rule rule = rule();
    Topology topology = topology();
    long hopNanos = hopNanos();
    long seed = seed();
    boolean isLogged = isLogged();
    DiscoveryChoice discovery = discovery();
    ListenConfig listenConfig = listenConfig();
    GossipSettings gossip = gossip();
    GossipMode gossipMode = gossipMode();
    InjectedBug bug = bug();
    Consistency consistency = consistency();
    @Nullable CustomRule custom = custom();
    boolean isManual = isManual();
    List<String> names = names();
    Host host = host();

    /// Gives up stopping, or else the rounds, if the other settings do not allow them.
    void fitGossip() {
      if (!rule.supports(Feature.GOSSIP_STOPPING)) {
        gossipMode = new GossipMode(gossipMode.style(), gossipMode.fanout(), 0);
      }
      if (gossipRefusal(gossipMode, rule, bug, consistency).isPresent()) {
        gossipMode = GossipMode.TREE;
        isManual &= nodes <= MAX_MANUAL_NODES;
      }
    }
  }

  /// Returns the name of the custom rule, or null for a built-in one.
  public @Nullable String ruleName() {
    return custom == null ? null : custom.name();
  }

  /// Whether W and R may exceed 1, which requires a correctly replicated PN-counter.
  public boolean supportsQuorums() {
    return supportsQuorums(rule, bug);
  }

  private static boolean supportsQuorums(Rule rule, InjectedBug bug) {
    return rule.supportsQuorums() && !bug.affectsReplication();
  }

  /// Returns why a cluster with this rule cannot have so many nodes, in the current language.
  public static Optional<String> nodesRefusal(Rule rule, int nodes) {
    int max = rule.maxNodes();
    var key =
        switch (rule.family()) {
          case STATE_COUNTER -> "refused.nodes";
          case OPERATION_COUNTER -> "refused.operation_nodes";
          case CART -> "refused.cart_nodes";
          case CUSTOM_COUNTER -> "refused.custom_nodes";
        };
    return nodes <= max
        ? Optional.empty()
        : Optional.of(Texts.of(ClusterSettings.class).get(key, max));
  }

  /// Throws the [#nodesRefusal], if there is one, as an [IllegalArgumentException].
  public static void checkNodes(Rule rule, int nodes) {
    CommandRefusal.throwIfPresent(nodesRefusal(rule, nodes));
  }

  /// Returns why a style of gossip does not suit the other settings, as a clause in the current
  /// language.
  public static Optional<String> gossipRefusal(
      GossipMode mode, Rule rule, InjectedBug bug, Consistency consistency) {
    if (mode.hasRounds() && (bug.affectsReplication() || !consistency.isEventual())) {
      return Optional.of(
          Texts.of(ClusterSettings.class)
              .get(bug.affectsReplication() ? "refused.gossip.bug" : "refused.gossip.quorums"));
    }
    return mode.missingFeature(rule).map(it -> it.reason().text());
  }

  /// Returns why a run cannot change to a style of gossip at `moment`, in the current language.
  public static Optional<String> gossipRefusal(GossipMode mode, ClusterSnapshot moment) {
    var texts = Texts.of(ClusterSettings.class);
    if (!mode.hasRounds()) {
      return moment.waitsForUser() && moment.replicaCount() > MAX_MANUAL_NODES
          ? Optional.of(texts.get("refused.gossip.tree", MAX_MANUAL_NODES))
          : Optional.empty();
    }
    var refusal =
        gossipRefusal(mode, moment.rule(), lastingBug(moment.environment()), moment.consistency());
    if (refusal.isPresent() || moment.rounds().isOn()) {
      return refusal;
    } else if (moment.replicaCount() < moment.nodes().size()) {
      return Optional.of(texts.get("refused.gossip.external"));
    } else if (!moment.waiting().isEmpty() || !moment.requests().waiting().isEmpty()) {
      return Optional.of(texts.get("refused.gossip.waiting"));
    }
    return Optional.empty();
  }

  /// Throws the [#gossipRefusal], if there is one, as an [IllegalArgumentException].
  public static void checkGossip(
      GossipMode mode, Rule rule, InjectedBug bug, Consistency consistency) {
    CommandRefusal.throwIfPresent(gossipRefusal(mode, rule, bug, consistency));
  }

  /// Returns why a rule does not allow an update, in the current language.
  public static Optional<String> updateRefusal(Rule rule, Operation update) {
    if (rule.allows(update)) {
      return Optional.empty();
    }
    var key = rule.type().accepts(update) ? "refused.remove" : "refused.operation";
    return Optional.of(Texts.of(ClusterSettings.class).get(key, update, rule.keyword()));
  }

  /// Throws the [#updateRefusal], if there is one, as an [IllegalArgumentException].
  public static void checkUpdate(Rule rule, Operation update) {
    CommandRefusal.throwIfPresent(updateRefusal(rule, update));
  }

  /// Throws an [IllegalArgumentException] if manual delivery does not allow so many nodes.
  public static void checkManualNodes(int nodes) {
    if (nodes > MAX_MANUAL_NODES) {
      throw CommandRefusal.because("refused.manual.nodes", MAX_MANUAL_NODES);
    }
  }

  public static boolean isClockOffset(long millis) {
    return millis >= -MAX_CLOCK_OFFSET_MILLIS && millis <= MAX_CLOCK_OFFSET_MILLIS;
  }

  public ClusterSettings {
    require(nodes >= 1 && nodes <= MAX_NODES, "a cluster must have 1 to 1000 nodes");
    require(hopNanos >= 0 && hopNanos <= 5_000_000_000L, "the message delay must be 0 to 5 s");
    require(
        custom == null ? !rule.isCustom() : custom.rule() == rule,
        "a custom rule needs its code, and no other rule has any");
    checkNodes(rule, nodes);
    if (isManual && !gossipMode.hasRounds()) {
      checkManualNodes(nodes);
    }
    if (isLogged) {
      Feature.LOG.require(rule);
    }
    if (!(discovery instanceof DiscoveryChoice.None)) {
      Feature.DISCOVERY.require(rule);
    }
    if (bug != InjectedBug.NONE) {
      Feature.INJECTED_BUGS.require(rule);
    }
    require(bug.appliesTo(rule, isLogged), "the injected bug must suit the storage");
    names = List.copyOf(names);
    consistency = supportsQuorums(rule, bug) ? consistency : Consistency.EVENTUAL;
    checkGossip(gossipMode, rule, bug, consistency);
  }

  public static ClusterSettings of(int nodes) {
    return new ClusterSettings(nodes, Rule.PN, Topology.MESH, 0, 1);
  }
}
