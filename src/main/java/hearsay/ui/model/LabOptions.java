package hearsay.ui.model;

import static hearsay.base.contract.Contract.require;

import hearsay.cluster.ClusterFactory;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.engine.rule.CustomRule;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.LessonStamp;
import hearsay.ui.model.format.Moment;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.recording.Recordings;
import hearsay.ui.model.rule.LoadedRule;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.WindowPreset;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Command-line options of the window. Null options take their values from [LabSettings.Start].
///
/// @param isFresh whether to ignore the saved settings
public record LabOptions(
    Setup setup,
    Network network,
    Source source,
    Look look,
    @Nullable DetailLevel level,
    boolean isFresh) {
  public static final LabOptions NONE = of(Setup.SAVED, Network.LOCAL, Source.BUILT_IN);

  public static final LabOptions FRESH =
      new LabOptions(Setup.SAVED, Network.LOCAL, Source.BUILT_IN, Look.SAVED, null, true);

  /// The options that change the first cluster. The defaults depend on which of them were given.
  ///
  /// @param nodes the number of nodes, from 1 to [ClusterSettings#MAX_NODES]
  /// @param seed the seed for the topology, the faults and the nodes' random choices
  public record Setup(
      @Nullable Integer nodes,
      @Nullable Rule rule,
      @Nullable Topology topology,
      @Nullable Long seed,
      InjectedBug bug,
      Consistency consistency,
      @Nullable GossipStyle gossip,
      boolean isManual) {
    public static final Setup SAVED = of(null, null, null, null);

    public Setup {
      require(
          nodes == null || (nodes >= 1 && nodes <= ClusterSettings.MAX_NODES),
          "a cluster must have 1 to 1000 nodes");
    }

    public static Setup of(
        @Nullable Integer nodes,
        @Nullable Rule rule,
        @Nullable Topology topology,
        @Nullable Long seed) {
      return new Setup(
          nodes, rule, topology, seed, InjectedBug.NONE, Consistency.EVENTUAL, null, false);
    }
  }

  /// How nodes are reached.
  ///
  /// @param discovery an external discovery server to join; null to run an embedded one
  /// @param discoveryPort the embedded server's port. Null picks any free port, so that other
  ///   programs do not join by accident.
  /// @param listenConfig the nodes' host and TLS identity
  public record Network(
      @Nullable URI discovery, @Nullable Integer discoveryPort, ListenConfig listenConfig) {
    public static final Network LOCAL = new Network(null, null, ListenConfig.LOOPBACK);
  }

  /// What the window opens or runs.
  ///
  /// @param recording a recording to open instead of starting a cluster
  /// @param engine a third-party engine; null for the built-in one
  /// @param ownRule a user's rule, which takes the place of the setup's. The window becomes its
  ///   owner.
  public record Source(
      @Nullable FirstRecording recording,
      @Nullable FirstLesson lesson,
      @Nullable ClusterFactory engine,
      @Nullable LoadedRule ownRule) {
    public static final Source BUILT_IN = new Source(null, null, null, null);
  }

  /// Options that leave the window's appearance as it was saved.
  public static LabOptions of(Setup setup, Network network, Source source) {
    return new LabOptions(setup, network, source, Look.SAVED, null, false);
  }

  public static LabOptions of(Path recording, Moment moment) {
    var shown = new Source(new FirstRecording(recording, moment), null, null, null);
    return of(Setup.SAVED, Network.LOCAL, shown);
  }

  /// Options that start a full mesh of `nodes` nodes under `rule`, whatever the saved setup is.
  public static LabOptions of(@Nullable Rule rule, int nodes) {
    return of(Setup.of(nodes, rule, Topology.MESH, null), Network.LOCAL, Source.BUILT_IN);
  }

  public LabOptions withOwnRule(LoadedRule loaded) {
    var own = new Source(source.recording, source.lesson, source.engine, loaded);
    return new LabOptions(setup, network, own, look, level, isFresh);
  }

  private static final long DEFAULT_SEED = 1;

  public record FirstRecording(Path file, Moment moment) {}

  /// Appearance options that override the saved settings for this launch.
  public record Look(boolean isProjector, boolean areKeysShown, @Nullable WindowPreset preset) {
    public static final Look SAVED = new Look(false, false, null);

    /// Applies the preset, if there is one, to the saved settings and returns the result.
    public LabSettings override(LabSettings remembered) {
      return preset == null ? remembered : preset.override(remembered);
    }

    /// Applies these options for the current launch only.
    public void applyTo(Appearance appearance) {
      appearance.keysShownProperty().set(areKeysShown);
      if (preset != null) {
        appearance.hiddenProperty().set(preset.hidden());
      }
      if (isProjector) {
        appearance.projectorProperty().set(true);
      }
    }
  }

  /// The lesson to open at start-up.
  ///
  /// @param file null for a built-in lesson
  /// @param typedSeed the value of `--seed`, such as a student's name; empty if none was given
  public record FirstLesson(Lesson lesson, @Nullable Path file, long seed, String typedSeed) {
    /// Starts or continues the lesson. The running cluster must already have the lesson's setup.
    public void begin(Lessons lessons) {
      lessons.opener().play(lesson, file, seed);
    }
  }

  /// Labels recordings for grading, applies `--seed`, and starts the first lesson if there is one.
  public void beginLesson(Lessons lessons, Recordings recordings) {
    recordings.stampWith(() ->
        lessons.viewProperty().get() instanceof Lessons.View.Playing playing
            ? Optional.of(LessonStamp.of(playing.lesson(), lessons.handIn().seed()))
            : Optional.empty());
    if (setup.seed != null) {
      lessons.opener().assign(setup.seed, source.lesson == null ? "" : source.lesson.typedSeed());
    }
    if (source.lesson != null) {
      recordings.labelWith(source.lesson.typedSeed());
      lessons.handIn().whenForgotten(() -> recordings.labelWith(""));
      source.lesson.begin(lessons);
      Optional.ofNullable(source.lesson.file()).ifPresent(recordings.activity()::useDirectoryOf);
    }
  }

  /// Returns the settings of the first cluster. Values not given on the command line come from
  /// `wanted`. With an external discovery server, the default is one node with a PN-counter.
  public ClusterSettings cluster(LabSettings.Start wanted) {
    var chosen =
        source.ownRule == null
            ? builtInCluster(wanted)
            : ownCluster(wanted.cluster(), source.ownRule.rule());
    long seed = setup.seed == null ? DEFAULT_SEED : setup.seed;
    var settings =
        chosen
            .withSeed(source.lesson == null ? seed : source.lesson.lesson().clusterSeed(seed))
            .withListenConfig(network.listenConfig);
    int maxManualNodes =
        settings.gossipMode().hasRounds()
            ? ClusterSettings.MAX_NODES
            : ClusterSettings.MAX_MANUAL_NODES;
    return setup.isManual || (source.lesson != null && source.lesson.lesson().startsManual())
        ? settings.withNodes(Math.min(settings.nodes(), maxManualNodes)).withManual(true)
        : settings;
  }

  private ClusterSettings ownCluster(ClusterSettings usual, CustomRule code) {
    var rule = code.rule();
    var fits =
        usual.rule().type().isCounter() == rule.type().isCounter()
            && usual.nodes() <= rule.maxNodes();
    return usual
        .withRule(code)
        .withNodes(setup.nodes != null ? setup.nodes : fits ? usual.nodes() : rule.defaultNodes())
        .withTopology(setup.topology != null ? setup.topology : usual.topology());
  }

  private ClusterSettings builtInCluster(LabSettings.Start wanted) {
    var usual =
        source.lesson != null
            ? source.lesson.lesson().setup()
            : network.discovery == null ? wanted.cluster() : LabSettings.DEFAULT.start().cluster();
    var defaults =
        usual.switchedTo(
            setup.rule != null ? setup.rule : suits(usual.rule()) ? usual.rule() : Rule.PN);
    var topology =
        setup.nodes == null ? defaults.topology() : defaults.topology().grownTo(setup.nodes);
    return defaults
        .withGossipMode(gossip(defaults.gossipMode()))
        .withNodes(
            setup.nodes != null ? setup.nodes : network.discovery == null ? defaults.nodes() : 1)
        .withTopology(setup.topology != null ? setup.topology : topology)
        .withDiscovery(server(defaults.rule()))
        .withBug(setup.bug)
        .withConsistency(setup.consistency);
  }

  /// A saved style of gossip gives way to options that need the tree.
  private GossipMode gossip(GossipMode saved) {
    if (setup.gossip != null) {
      return saved.withStyle(setup.gossip);
    }
    var needsTree =
        !setup.consistency.isEventual() || source.engine != null || network.discoveryPort != null;
    return needsTree ? GossipMode.TREE : saved;
  }

  /// Whether a saved rule supports these options. If it does not, the PN-counter runs instead.
  private boolean suits(Rule rule) {
    var needsCounter =
        setup.bug != InjectedBug.NONE || source.engine != null || network.discoveryPort != null;
    return (rule.isStateBasedCounter() || !needsCounter)
        && (rule.supportsQuorums() || setup.consistency.isEventual())
        && (setup.gossip == null || GossipMode.of(setup.gossip).missingFeature(rule).isEmpty())
        && (setup.nodes == null || setup.nodes <= rule.maxNodes());
  }

  private DiscoveryChoice server(Rule rule) {
    if (!rule.supportsExternalNodes()) {
      return new DiscoveryChoice.None();
    }
    return network.discovery == null
        ? new DiscoveryChoice.Embedded(network.discoveryPort == null ? 0 : network.discoveryPort)
        : new DiscoveryChoice.External(network.discovery);
  }
}
