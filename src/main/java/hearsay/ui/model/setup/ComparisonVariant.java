package hearsay.ui.model.setup;

import hearsay.base.text.Texts;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Engine;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.GossipText;
import hearsay.run.Variant;
import hearsay.ui.model.format.ConsistencyText;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The one setting in which the comparison cluster differs from the main cluster.
///
/// @param aspect formats the value of the differing setting
/// @param change derives the comparison cluster's settings from the main cluster's
/// @param engine the comparison cluster's engine; null if both clusters use the same engine
public record ComparisonVariant(
    Function<ClusterSettings, String> aspect,
    UnaryOperator<ClusterSettings> change,
    @Nullable OtherEngine engine)
    implements Variant {
  private static final Texts TEXTS = Texts.of(ComparisonVariant.class);

  public record OtherEngine(String name, ClusterFactory starter) {}

  ComparisonVariant(Aspect aspect, UnaryOperator<ClusterSettings> change) {
    this(aspect::text, change, null);
  }

  public enum Aspect {
    RULE,
    CONSISTENCY,
    LOG,
    TOPOLOGY,
    FANOUT,
    GOSSIP;

    public String text(ClusterSettings settings) {
      return switch (this) {
        case RULE ->
            settings.bug() == InjectedBug.NONE
                ? ClusterChoice.name(settings)
                : TEXTS.get("difference.wrong", InjectedBugText.name(settings.bug()));
        // If only one side can have the injected bug, the bug is the real difference.
        case LOG ->
            settings.bug().appliesTo(settings.rule(), !settings.isLogged())
                ? TEXTS.get(settings.isLogged() ? "difference.log" : "difference.no_log")
                : RULE.text(settings);
        case CONSISTENCY -> ConsistencyText.name(settings.consistency(), settings.nodes());
        case TOPOLOGY -> ClusterChoice.name(settings.topology());
        case FANOUT -> TEXTS.get("difference.fanout", settings.gossip().fanout());
        case GOSSIP -> TEXTS.get("difference.gossip", GossipText.of(settings.gossipMode()));
      };
    }
  }

  /// The label of this variant, given the main cluster's settings.
  public String text(ClusterSettings settings) {
    return aspect.apply(change.apply(settings));
  }

  /// Whether a main cluster with these settings can be compared with this variant. The two must
  /// differ, and a rule of another family must not have the size or a bug as a second difference.
  /// Nor may the other side have to give up the rounds or their stopping.
  @Override
  public boolean suits(ClusterSettings settings) {
    var other = change.apply(settings);
    boolean isRace = other.gossipMode().hasRounds() && other.rule() == settings.rule();
    return (engine != null || !other.equals(settings))
        && (isRace || other.gossipMode().equals(settings.gossipMode()))
        && (other.rule().family() == settings.rule().family()
            || (other.nodes() == settings.nodes() && settings.bug() == InjectedBug.NONE));
  }

  /// Returns the settings of the comparison cluster, which never has a discovery server.
  @Override
  public ClusterSettings otherSettings(ClusterSettings main) {
    return change.apply(main).withDiscovery(new DiscoveryChoice.None());
  }

  /// Adjusts the main cluster's settings so that the compared clusters differ in one respect only.
  /// Features that the comparison cluster lacks are turned off. The write-ahead log is turned on or
  /// off as the comparison cluster's injected bug requires.
  @Override
  public ClusterSettings mainSettings(ClusterSettings wanted) {
    var other = change.apply(wanted);
    if (engine != null) {
      return other.withDiscovery(wanted.discovery());
    }
    var own = other.supportsQuorums() ? wanted : wanted.withConsistency(Consistency.EVENTUAL);
    if (!other.rule().supportsLog()) {
      return own.withLog(false);
    }
    return other.bug() != InjectedBug.NONE
            && other.bug() != wanted.bug()
            && wanted.bug().appliesTo(wanted.rule(), other.isLogged())
        ? own.withLog(other.isLogged())
        : own;
  }

  @Override
  public Optional<ClusterFactory> otherEngine() {
    return Optional.ofNullable(engine).map(OtherEngine::starter);
  }

  /// Returns the heading of one of the compared clusters. The heading uses the topology and the
  /// consistency level in `shown`, which may differ from the initial ones.
  public String name(Engine cluster, ClusterSnapshot shown) {
    return engine == null
        ? aspect.apply(cluster.settings().at(shown))
        : cluster.capabilities().name();
  }

  /// Creates a variant that runs another engine, using only settings that every engine supports.
  public static ComparisonVariant of(OtherEngine engine) {
    return new ComparisonVariant(_ -> engine.name(), ComparisonVariant::plain, engine);
  }

  /// Reduces the settings to those that every engine supports.
  static ClusterSettings plain(ClusterSettings settings) {
    return new ClusterSettings(settings.nodes(), Rule.PN, Topology.MESH, 0, settings.seed())
        .withLog(settings.isLogged())
        .withHost(settings.host());
  }

  public static ComparisonVariant of(Rule rule) {
    return new ComparisonVariant(
        Aspect.RULE, settings -> settings.withBug(InjectedBug.NONE).withRule(rule));
  }

  public static ComparisonVariant of(InjectedBug bug) {
    return new ComparisonVariant(Aspect.RULE, settings -> settings.withBug(bug));
  }

  public static ComparisonVariant of(Consistency consistency) {
    return new ComparisonVariant(
        Aspect.CONSISTENCY, onTree(settings -> settings.withConsistency(consistency)));
  }

  /// Creates a race against another style of gossip in rounds.
  public static ComparisonVariant of(GossipStyle style) {
    return new ComparisonVariant(
        Aspect.GOSSIP,
        own ->
            own.gossipMode().hasRounds()
                ? own.withGossipMode(own.gossipMode().withStyle(style))
                : own);
  }

  /// Limits a change to the tree. In rounds it changes nothing, so its variant does not suit.
  private static UnaryOperator<ClusterSettings> onTree(UnaryOperator<ClusterSettings> change) {
    return own -> own.gossipMode().hasRounds() ? own : change.apply(own);
  }

  public static ComparisonVariant of(Topology topology) {
    return new ComparisonVariant(Aspect.TOPOLOGY, settings -> settings.withTopology(topology));
  }

  static ComparisonVariant ofOtherLog() {
    return new ComparisonVariant(Aspect.LOG, ComparisonVariant::withOtherLog);
  }

  /// Toggles the write-ahead log, and removes the injected bug if it cannot occur with the new
  /// setting. However, if such a bug affects merging, the settings are returned unchanged, because
  /// removing the bug would wrongly suggest that the log setting fixes it.
  private static ClusterSettings withOtherLog(ClusterSettings own) {
    var isKept = own.bug().appliesTo(own.rule(), !own.isLogged());
    if (!isKept && own.bug().affectsMerge()) {
      return own;
    }
    return (isKept ? own : own.withBug(InjectedBug.NONE)).withLog(!own.isLogged());
  }

  /// The variants available for a cluster.
  public static List<ComparisonVariant> offers(ClusterSettings settings, int nodes) {
    var rule = settings.rule();
    var offers =
        new ArrayList<>(
            switch (rule.family()) {
              case STATE_COUNTER -> ofCounters();
              case OPERATION_COUNTER -> List.of(of(Rule.PN));
              case CUSTOM_COUNTER -> Rule.COUNTERS.stream().map(ComparisonVariant::of).toList();
              case CART -> Rule.CARTS.stream().map(ComparisonVariant::of).toList();
            });
    Rule.OPERATIONS.stream()
        .filter(other -> other.type() == rule.type() && nodes <= other.maxNodes())
        .forEach(other -> offers.add(of(other)));
    offers.addAll(List.of(of(Topology.MESH), of(Topology.RING), of(Topology.STAR)));
    if (nodes > NodeSettings.FEW_PEERS && rule.sendsStates()) {
      var usual = settings.gossip();
      var fanoutOne = new GossipSettings(1, usual.syncIntervalMillis(), usual.maxSyncPeers());
      offers.add(new ComparisonVariant(Aspect.FANOUT, onTree(own -> own.withGossip(fanoutOne))));
    }
    return offers.stream().filter(offer -> offer.suits(settings)).toList();
  }

  private static List<ComparisonVariant> ofCounters() {
    var offers = new ArrayList<ComparisonVariant>();
    GossipStyle.IN_ROUNDS.forEach(style -> offers.add(of(style)));
    Rule.COUNTERS.forEach(rule -> offers.add(of(rule)));
    offers.addAll(List.of(of(Consistency.EVENTUAL), of(Consistency.MAJORITY)));
    EnumSet.complementOf(EnumSet.of(InjectedBug.NONE)).forEach(bug -> offers.add(of(bug)));
    offers.add(ofOtherLog());
    return offers;
  }
}
