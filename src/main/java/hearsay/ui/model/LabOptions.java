package hearsay.ui.model;

import static hearsay.base.contract.Contract.require;

import hearsay.cluster.ClusterFactory;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.crdt.DataType;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.rule.CustomRule;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.Lesson;
import hearsay.ui.model.format.Moment;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.rule.LoadedRule;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.WindowPreset;
import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Command-line options of the window. Null options take their values from [LabSettings.Start].
///
/// @param nodes the number of nodes, from 1 to [ClusterSettings#MAX_NODES]
/// @param seed the seed for the topology, the faults and the nodes' random choices
/// @param discovery an external discovery server to join; null to run an embedded one
/// @param discoveryPort the embedded server's port. Null picks any free port, so that other
///   programs do not join by accident.
/// @param listenConfig the nodes' host and TLS identity; null for unencrypted loopback
/// @param isFresh whether to ignore the saved settings
/// @param session a recording to open instead of starting a cluster
/// @param engine a third-party engine; null for the built-in one
/// @param ownRule a user's rule, which takes the place of `rule`. The window becomes its owner.
public record LabOptions(
    @Nullable Integer nodes,
    @Nullable Rule rule,
    @Nullable Topology topology,
    @Nullable Long seed,
    @Nullable URI discovery,
    @Nullable Integer discoveryPort,
    @Nullable ListenConfig listenConfig,
    @Nullable DetailLevel level,
    boolean isFresh,
    @Nullable FirstSession session,
    @Nullable FirstLesson lesson,
    InjectedBug bug,
    Consistency consistency,
    @Nullable ClusterFactory engine,
    Look look,
    @Nullable LoadedRule ownRule) {
  public static final LabOptions NONE =
      new LabOptions(null, null, null, null, null, null, null, null, false, null, null);

  public static final LabOptions FRESH =
      new LabOptions(null, null, null, null, null, null, null, null, true, null, null);

  public static LabOptions of(Path session, Moment moment) {
    var shown = new FirstSession(session, moment);
    return new LabOptions(null, null, null, null, null, null, null, null, false, shown, null);
  }

  /// Options that start a full mesh of `nodes` nodes under `rule`, whatever the saved setup is.
  public static LabOptions of(@Nullable Rule rule, int nodes) {
    return new LabOptions(
        nodes, rule, Topology.MESH, null, null, null, null, null, false, null, null);
  }

  public LabOptions withOwnRule(LoadedRule loaded) {
    return new LabOptions(
        nodes,
        rule,
        topology,
        seed,
        discovery,
        discoveryPort,
        listenConfig,
        level,
        isFresh,
        session,
        lesson,
        bug,
        consistency,
        engine,
        look,
        loaded);
  }

  private static final long DEFAULT_SEED = 1;

  public record FirstSession(Path file, Moment moment) {}

  /// Appearance options that override the saved settings for this launch.
  public record Look(boolean isProjector, boolean areKeysShown, @Nullable WindowPreset preset) {
    public static final Look SAVED = new Look(false, false, null);

    /// Applies the preset, if there is one, to the saved settings and returns the result.
    public LabSettings override(LabSettings remembered) {
      return preset == null ? remembered : preset.override(remembered);
    }

    /// Applies these appearance options to the window, for the current launch only.
    public void applyTo(LabViewModel lab, LabSettings remembered) {
      lab.start().chosenProperty().set(remembered.start());
      lab.appearance().keysShownProperty().set(areKeysShown);
      if (preset != null) {
        lab.appearance().hiddenProperty().set(preset.hidden());
      }
      if (isProjector) {
        lab.appearance().projectorProperty().set(true);
      }
    }
  }

  /// The lesson to open at start-up.
  ///
  /// @param file null for a built-in lesson
  /// @param typedSeed the value of `--seed`, such as a student's name; empty if none was given
  public record FirstLesson(Lesson lesson, @Nullable Path file, long seed, String typedSeed) {
    /// Starts the lesson on the running cluster, which must already have the lesson's setup.
    public void begin(Lessons lessons) {
      lessons.play(lesson);
      if (file != null) {
        lessons.reloader().follow(file, seed, lesson);
      }
    }
  }

  public LabOptions(
      @Nullable Integer nodes,
      @Nullable Rule rule,
      @Nullable Topology topology,
      @Nullable Long seed,
      @Nullable URI discovery,
      @Nullable Integer discoveryPort,
      @Nullable ListenConfig listenConfig,
      @Nullable DetailLevel level,
      boolean isFresh,
      @Nullable FirstSession session,
      @Nullable FirstLesson lesson) {
    this(
        nodes,
        rule,
        topology,
        seed,
        discovery,
        discoveryPort,
        listenConfig,
        level,
        isFresh,
        session,
        lesson,
        InjectedBug.NONE,
        Consistency.EVENTUAL,
        null,
        Look.SAVED);
  }

  public LabOptions(
      @Nullable Integer nodes,
      @Nullable Rule rule,
      @Nullable Topology topology,
      @Nullable Long seed,
      @Nullable URI discovery,
      @Nullable Integer discoveryPort,
      @Nullable ListenConfig listenConfig,
      @Nullable DetailLevel level,
      boolean isFresh,
      @Nullable FirstSession session,
      @Nullable FirstLesson lesson,
      InjectedBug bug,
      Consistency consistency,
      @Nullable ClusterFactory engine,
      Look look) {
    this(
        nodes,
        rule,
        topology,
        seed,
        discovery,
        discoveryPort,
        listenConfig,
        level,
        isFresh,
        session,
        lesson,
        bug,
        consistency,
        engine,
        look,
        null);
  }

  public LabOptions {
    require(
        nodes == null || (nodes >= 1 && nodes <= ClusterSettings.MAX_NODES),
        "a cluster must have 1 to 1000 nodes");
  }

  /// Applies `--seed` to lessons and recordings, and starts the first lesson if there is one.
  public void beginLesson(LabViewModel lab) {
    if (seed != null) {
      lab.lessons().useSeed(seed);
    }
    if (lesson != null) {
      lab.sessions().labelWith(lesson.typedSeed());
      lab.lessons().handIn().assign(lesson.lesson(), lesson.seed(), lesson.typedSeed());
      lesson.begin(lab.lessons());
    }
  }

  /// Returns the settings of the first cluster. Values not given on the command line come from
  /// `wanted`. With an external discovery server, the default is one node with a PN-counter.
  public ClusterSettings cluster(LabSettings.Start wanted) {
    return ownRule == null ? builtInCluster(wanted) : ownCluster(wanted.cluster(), ownRule.rule());
  }

  private ClusterSettings ownCluster(LabSettings.Nodes usual, CustomRule code) {
    var type = code.rule().type();
    var fits =
        usual.rule().type().isCounter() == type.isCounter() && usual.count() <= type.maxNodes();
    return new ClusterSettings(
            nodes != null ? nodes : fits ? usual.count() : type.defaultNodes(),
            Rule.PN,
            topology != null ? topology : usual.topology(),
            usual.hopNanos(),
            seed == null ? DEFAULT_SEED : seed)
        .withListenConfig(listenConfig == null ? ListenConfig.LOOPBACK : listenConfig)
        .withRule(code);
  }

  private ClusterSettings builtInCluster(LabSettings.Start wanted) {
    var usual =
        lesson != null
            ? LabSettings.Nodes.of(lesson.lesson().setup())
            : discovery == null ? wanted.cluster() : LabSettings.DEFAULT.start().cluster();
    var defaults =
        usual.withRule(rule != null ? rule : suits(usual.rule().type()) ? usual.rule() : Rule.PN);
    var settings =
        new ClusterSettings(
            nodes != null ? nodes : discovery == null ? defaults.count() : 1,
            defaults.rule(),
            topology != null
                ? topology
                : nodes == null ? defaults.topology() : defaults.topology().grownTo(nodes),
            defaults.hopNanos(),
            seed == null ? DEFAULT_SEED : seed,
            defaults.isLogged(),
            server(defaults.rule().type()),
            listenConfig == null ? ListenConfig.LOOPBACK : listenConfig,
            GossipSettings.DEFAULT,
            InjectedBug.NONE);
    return (bug == InjectedBug.NONE ? settings : settings.withBug(bug))
        .withConsistency(consistency);
  }

  /// Whether a saved data type supports these options. If it does not, the PN-counter runs instead.
  private boolean suits(DataType type) {
    var needsCounter = bug != InjectedBug.NONE || engine != null || discoveryPort != null;
    return (type.isCounter() || !needsCounter)
        && (type.supportsQuorums() || consistency.isEventual())
        && (nodes == null || nodes <= type.maxNodes());
  }

  private DiscoveryChoice server(DataType type) {
    if (!type.supportsExternalNodes()) {
      return new DiscoveryChoice.None();
    }
    return discovery == null
        ? new DiscoveryChoice.Embedded(discoveryPort == null ? 0 : discoveryPort)
        : new DiscoveryChoice.External(discovery);
  }
}
