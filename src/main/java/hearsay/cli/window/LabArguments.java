package hearsay.cli.window;

import hearsay.cli.option.DeliveryOption;
import hearsay.cli.option.EngineOptions;
import hearsay.cli.option.HostConverter;
import hearsay.cli.option.InputFile;
import hearsay.cli.option.LessonArgument;
import hearsay.cli.option.ProgramOptions;
import hearsay.cli.option.StoryArgument;
import hearsay.cli.option.TlsOptions;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.Display;
import hearsay.cli.support.Usage;
import hearsay.cluster.process.EngineHome;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Topology;
import hearsay.story.FileKind;
import hearsay.story.Lecture;
import hearsay.story.StoryException;
import hearsay.teach.classroom.Classroom;
import hearsay.teach.lesson.grade.StudentSeed;
import hearsay.teach.vote.LocalAddresses;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.message.AddressWarning;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.shell.LabWindow;
import hearsay.ui.shell.SpokenFeedback;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// The window's command-line options, shared by `hearsay` and `hearsay lab`.
public final class LabArguments {
  private static final int MAX_PORT = 65_535;

  @Option(names = "--nodes", paramLabel = "N")
  private @Nullable Integer nodes;

  @Option(names = "--rule", paramLabel = "RULE")
  private @Nullable Rule rule;

  @Mixin private DeliveryOption delivery;

  @Option(names = "--rule-file", paramLabel = "FILE")
  private @Nullable Path ruleFile;

  @Mixin private ProgramOptions program;

  @Option(names = "--bug", paramLabel = "NAME")
  private InjectedBug bug = InjectedBug.NONE;

  @Option(names = "--consistency", paramLabel = "LEVEL|W,R")
  private Consistency consistency = Consistency.EVENTUAL;

  @Option(names = "--topology", paramLabel = "T")
  private @Nullable Topology topology;

  @Option(names = "--gossip", paramLabel = "STYLE")
  private @Nullable GossipStyle gossip;

  @Option(names = "--manual")
  private boolean isManual;

  @Option(names = "--seed", paramLabel = "S")
  private @Nullable String seed;

  @Option(names = "--discovery", paramLabel = "URL")
  private @Nullable URI discovery;

  @Option(names = "--discovery-port", paramLabel = "PORT")
  private @Nullable Integer discoveryPort;

  @Option(names = "--host", paramLabel = "ADDRESS")
  private @Nullable InetAddress host;

  @ArgGroup(exclusive = false)
  private @Nullable TlsOptions tls;

  @Option(
      names = "--class",
      arity = "0..1",
      paramLabel = "N",
      fallbackValue = "" + Classroom.DEFAULT_SIZE)
  private @Nullable Integer seats;

  @Option(names = "--level", paramLabel = "LEVEL")
  private @Nullable DetailLevel level;

  @Mixin private AppearanceOptions look;

  @Option(names = "--kiosk")
  private boolean isKiosk;

  @Option(names = "--fresh")
  private boolean isFresh;

  @Option(names = "--lesson", paramLabel = "NAME|FILE")
  private @Nullable String lesson;

  @Option(names = "--speak", paramLabel = "COMMAND|-")
  private @Nullable String voice;

  @Parameters(arity = "0..1", paramLabel = "FILE", descriptionKey = "recording")
  private @Nullable Path recording;

  /// The story to present, which takes the place of [#recording].
  private @Nullable Lecture story;

  private @Nullable Path storyFile;

  @Mixin private MomentOptions moment;

  @Mixin private EngineOptions engine;

  /// The default node count for an external engine. It is low because the nodes are slow to start.
  private static final int EXTERNAL_NODES = 3;

  /// Minimum number of nodes that the kiosk demo needs to show divergence during a partition.
  private static final int MIN_KIOSK_NODES = 3;

  /// The options that would contradict a story's setup.
  private static final List<String> SETUP_OPTIONS =
      List.of(
          "--nodes",
          "--topology",
          "--gossip",
          "--manual",
          "--bug",
          "--consistency",
          "--engine",
          "--lesson",
          "--class",
          "--kiosk");

  /// The preset and the lesson that the options name.
  private record Opening(LabOptions.Look look, LabOptions.@Nullable FirstLesson lesson) {}

  private Consumer<LabWindow> windowSetup(CommandSpec spec) {
    var named = host;
    var presented = story;
    Consumer<LabWindow> setup =
        window -> {
          window.viewModel().rules().usePython(program.python());
          if (named != null) {
            window.viewModel().lessons().votes().useHost(named);
          }
          if (ruleFile != null) {
            window.viewModel().activity().useDirectoryOf(ruleFile);
          }
          if (presented != null && storyFile != null) {
            window.viewModel().storyFiles().play(presented, storyFile);
          } else if (storyFile != null) {
            window.viewModel().storyFiles().open(storyFile);
          }
        };
    if (voice == null) {
      return setup;
    }
    var lines = SpeechOutput.of(spec.commandLine(), voice);
    return setup.andThen(window -> SpokenFeedback.install(window, lines));
  }

  /// Validates the options, runs the window and returns the exit code.
  public int open(CommandSpec spec) throws IOException, InterruptedException {
    Usage.checkRange(spec, "--discovery-port", 1, MAX_PORT, discoveryPort);
    if (discoveryPort != null && discovery != null) {
      throw Usage.error(spec, "discovery.port");
    }
    if (ruleFile != null && program.command() == null) {
      InputFile.requireRule(spec, ruleFile);
    }
    if (recording != null && !FileKind.of(recording).isReplayed()) {
      if (!Display.isOnlyOutput() && FileKind.ofName(recording) != FileKind.RULE) {
        InputFile.require(recording, FileKind.STORY);
      }
      try {
        readStory(spec, recording);
      } catch (ParameterException wrong) {
        if (!Display.isOnlyOutput()) {
          throw wrong;
        }
        storyFile = recording; // the window reads it again, and shows the error
        lesson = "";
        recording = null;
      }
    }
    var opening = opening(spec);
    checkGossip(spec, opening);
    checkNodes(spec, namedRule(spec, opening));
    checkManual(spec, opening);
    if (ruleFile != null || program.command() != null) {
      return openRule(spec, opening);
    }
    rule = optionsRule(spec);
    checkDataType(spec, opening);
    if (bug != InjectedBug.NONE && (!isPnCounter() || lesson != null)) {
      throw Usage.error(spec, "mistake.lesson");
    }
    if (recording != null && !Files.isRegularFile(recording)) {
      InputFile.refuseNearMiss(spec, recording);
      throw Usage.error(spec, "unknown", recording);
    }
    var home = engine.find(spec);
    checkConsistency(spec);
    var hasOwnScenario =
        !isPnCounter()
            || bug != InjectedBug.NONE
            || discovery != null
            || seats != null
            || lesson != null
            || recording != null;
    var hasOwnNetwork = topology != null || discoveryPort != null || host != null || tls != null;
    if (home != null && (hasOwnScenario || hasOwnNetwork || !consistency.isEventual())) {
      throw Usage.error(spec, "engine.only");
    }
    if (isKiosk && (hasOwnScenario || home != null || (nodes != null && nodes < MIN_KIOSK_NODES))) {
      throw Usage.error(spec, "kiosk.only", MIN_KIOSK_NODES);
    }
    if (seats != null) {
      return openClass(spec, opening, seats);
    }
    var listen = listenConfig();
    if (isKiosk) {
      spec.commandLine().getOut().println(CommandTexts.get("kiosk.leave"));
    }
    return launcher(spec, opening, listen, discoveryPort, home)
        .run(windowSetup(spec).andThen(isKiosk ? LabWindow::enterKioskMode : window -> {}));
  }

  /// Reads the story to present. It has its own setup, but a rule on the command line wins.
  private void readStory(CommandSpec spec, Path file) throws IOException {
    var read = StoryArgument.read(spec, file, optionsRule(spec));
    for (var option : SETUP_OPTIONS) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw Usage.error(spec, "story.option", option);
      }
    }
    if (delivery.isGiven() && rule == null) {
      rule = Rule.OPERATIONS_CAUSAL;
    }
    if (ruleFile != null || program.command() != null) {
      read = read.playedUnder(_ -> rule);
    } else if (rule != null) {
      var ordered = delivery.applyTo(spec, rule);
      read = read.playedUnder(_ -> ordered);
    }
    try {
      boolean isCustom = ruleFile != null || program.command() != null;
      read.check(scene ->
          Optional.of(scene.ruleAfter(Rule.PN))
              .filter(_ -> scene.rule() != null || (scene.prose().title() != null && !isCustom)));
    } catch (StoryException unsuited) {
      throw StoryArgument.error(spec, file, unsuited);
    }
    if (!Display.isConfigured()) {
      throw new IOException(CommandTexts.get("display.session", file));
    }
    story = read;
    storyFile = file;
    rule = read.stories().getFirst().rule();
    nodes = read.stories().getFirst().opening().nodes();
    lesson = ""; // not even that of a preset
    recording = null;
  }

  private ListenConfig listenConfig() throws IOException {
    var address = host == null ? ClusterSettings.LOOPBACK : HostConverter.requireLocal(host);
    return new ListenConfig(address, TlsOptions.open(tls));
  }

  /// Opens the window with the user's rule. Every option is checked before any of its code runs.
  private int openRule(CommandSpec spec, Opening opening) throws IOException, InterruptedException {
    var named = ruleFile == null ? "--command" : "--rule-file";
    delivery.refuse(spec, ruleFile == null ? named : ruleFile.toString());
    if (rule != null) {
      throw Usage.error(spec, "own.rule", named);
    }
    if (opening.lesson() != null || recording != null) {
      throw Usage.error(spec, recording == null ? "own.lesson" : "own.recording", named);
    }
    for (var option : counterOptions().entrySet()) {
      if (option.getValue()) {
        throw Usage.error(spec, "own.option", option.getKey(), named);
      }
    }
    var launcher = launcher(spec, opening, listenConfig(), null, null);
    return RuleWindow.open(program.source(ruleFile), launcher, windowSetup(spec));
  }

  private Opening opening(CommandSpec spec) throws IOException {
    var shown = look.read(spec);
    var name = lesson == null && shown.preset() != null ? shown.preset().lesson() : lesson;
    return new Opening(
        shown, name == null || name.isEmpty() ? null : LessonArgument.open(spec, name, seed));
  }

  /// Whether `--rule` is absent or names the PN-counter.
  private boolean isPnCounter() {
    return rule == null || rule.isDefault();
  }

  /// Refuses what the rule of `--rule`, the lesson or the preset does not support.
  private void checkDataType(CommandSpec spec, Opening opening) {
    var chosen = rule;
    var preset = opening.look().preset();
    if (opening.lesson() != null) {
      var needed = opening.lesson().lesson().setup().rule();
      if (chosen != null && chosen.type().isCounter() != needed.type().isCounter()) {
        throw Usage.error(spec, "cart.lesson", chosen.keyword(), needed.keyword());
      }
      if (chosen != null && chosen.family() != needed.family()) {
        throw Usage.error(spec, "operations.lesson", needed.keyword());
      }
      chosen = chosen == null ? needed : chosen;
    } else if (chosen == null && preset != null) {
      chosen = preset.start().cluster().rule();
    }
    if (chosen == null || chosen.isStateBasedCounter()) {
      return;
    }
    for (var option : counterOptions().entrySet()) {
      if (option.getValue()) {
        throw Usage.error(spec, "rule.option", option.getKey(), chosen.keyword());
      }
    }
  }

  /// Precedes the check of `--manual`, whose advice suits only a rule that allows more nodes.
  private void checkNodes(CommandSpec spec, Rule chosen) {
    if (nodes != null && nodes > chosen.maxNodes() && !chosen.isStateBasedCounter()) {
      throw chosen.isCustom()
          ? Usage.error(spec, "own.nodes", chosen.maxNodes(), nodes)
          : Usage.error(spec, "rule.nodes", chosen.keyword(), chosen.maxNodes(), nodes);
    }
    Usage.checkRange(spec, "--nodes", 1, chosen.maxNodes(), nodes);
  }

  /// The options that require a built-in state-based counter, and whether each was given.
  private Map<String, Boolean> counterOptions() {
    var options = new LinkedHashMap<String, Boolean>();
    options.put("--bug", bug != InjectedBug.NONE);
    options.put("--consistency", !consistency.isEventual());
    options.put("--engine", engine.isChosen());
    options.put("--discovery", discovery != null);
    options.put("--discovery-port", discoveryPort != null);
    options.put("--class", seats != null);
    options.put("--kiosk", isKiosk);
    return options;
  }

  private boolean hasRounds() {
    return gossip != null && gossip != GossipStyle.TREE;
  }

  private void checkGossip(CommandSpec spec, Opening opening) {
    if (gossip == null) {
      return;
    }
    if (opening.lesson() != null || recording != null || (isKiosk && hasRounds())) {
      throw Usage.error(spec, "gossip.scenario");
    }
    if (hasRounds()
        && (engine.isChosen() || seats != null || discovery != null || discoveryPort != null)) {
      throw Usage.error(spec, "gossip.external", gossip.keyword());
    }
    var refusal =
        ClusterSettings.gossipRefusal(
            GossipMode.of(gossip), namedRule(spec, opening), bug, consistency);
    if (refusal.isPresent()) {
      throw Usage.error(spec, "gossip.unsuitable", gossip.keyword(), refusal.get());
    }
  }

  /// Returns a rule with the features of the one that the options ask for, if they do.
  private @Nullable Rule optionsRule(CommandSpec spec) {
    if (ruleFile != null || program.command() != null) {
      return Rule.CUSTOM_COUNTER;
    }
    return delivery.isGiven() // only one rule has an order, so it need not be named
        ? delivery.applyTo(spec, Objects.requireNonNullElse(rule, Rule.OPERATIONS_CAUSAL))
        : rule;
  }

  /// Returns the [#optionsRule], or else the rule of the lesson or the preset.
  private Rule namedRule(CommandSpec spec, Opening opening) {
    var chosen = optionsRule(spec);
    if (chosen != null) {
      return chosen;
    } else if (opening.lesson() != null) {
      return opening.lesson().lesson().setup().rule();
    }
    var preset = opening.look().preset();
    return preset == null ? Rule.PN : preset.start().cluster().rule();
  }

  private void checkManual(CommandSpec spec, Opening opening) {
    var hasOwnScenario =
        opening.lesson() != null
            || recording != null
            || engine.isChosen()
            || seats != null
            || isKiosk;
    var isTooLarge = nodes != null && nodes > ClusterSettings.MAX_MANUAL_NODES && !hasRounds();
    if (isManual && (hasOwnScenario || isTooLarge)) {
      throw Usage.error(spec, "manual.only", ClusterSettings.MAX_MANUAL_NODES);
    }
  }

  private void checkConsistency(CommandSpec spec) {
    var isUnsupported = !isPnCounter() || bug.affectsReplication();
    if (!consistency.isEventual()
        && (isUnsupported || lesson != null || recording != null || isKiosk)) {
      throw Usage.error(spec, "consistency.only");
    }
    var needed = Math.max(consistency.write().count(), consistency.read().count());
    if (nodes != null && needed > nodes) {
      throw Usage.error(spec, "consistency.nodes", needed, nodes);
    }
  }

  private LabLauncher launcher(
      CommandSpec spec,
      Opening opening,
      ListenConfig listen,
      @Nullable Integer port,
      @Nullable EngineHome home) {
    var setup =
        new LabOptions.Setup(
            nodes == null && home != null ? Integer.valueOf(EXTERNAL_NODES) : nodes,
            isKiosk ? Rule.PN : rule,
            topology,
            seed == null ? null : StudentSeed.of(seed),
            bug,
            consistency,
            isKiosk ? GossipStyle.TREE : gossip,
            isManual);
    var network = new LabOptions.Network(discovery, port, listen);
    var source = new LabOptions.Source(moment.of(spec, recording), opening.lesson(), home, null);
    var options = new LabOptions(setup, network, source, opening.look(), level, isFresh);
    var command = spec.commandLine();
    return new LabLauncher(options, command.getOut(), command.getErr());
  }

  private int openClass(CommandSpec spec, Opening opening, int size)
      throws IOException, InterruptedException {
    Usage.checkRange(spec, "--class", 1, Classroom.MAX_SIZE, size);
    if (discovery != null || discoveryPort != null || tls != null || recording != null) {
      throw Usage.error(spec, "class.own");
    }
    if (!Display.isConfigured()) {
      throw new IOException(CommandTexts.get("class.display"));
    }
    var setup = windowSetup(spec);
    var addresses = host == null ? LocalAddresses.find() : List.of(host);
    if (addresses.isEmpty()) {
      throw new IOException(CommandTexts.get("class.network"));
    }
    var address = HostConverter.requireLocal(addresses.getFirst());
    if (host == null) {
      LocalAddresses.omittedRoute(addresses)
          .map(route -> "hearsay: " + AddressWarning.text(addresses.getFirst(), route))
          .ifPresent(spec.commandLine().getErr()::println);
    }
    try (var classroom = Classroom.open(addresses.getFirst(), size)) {
      spec.commandLine().getOut().println(CommandTexts.get("class.code", classroom.code()));
      return launcher(
              spec,
              opening,
              new ListenConfig(address, classroom.identity()),
              classroom.discoveryPort(),
              null)
          .run(setup.andThen(window -> window.viewModel().discovery().network().host(classroom)));
    }
  }
}
