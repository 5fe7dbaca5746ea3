package hearsay.ui.model.setup;

import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.ClusterFactory;
import hearsay.cluster.Engine;
import hearsay.cluster.Replay;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.rule.CustomRule;
import hearsay.journal.Journal;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.PaceControl;
import hearsay.ui.model.command.RunningCluster;
import hearsay.ui.model.command.UpdatesAtRisk;
import hearsay.ui.model.history.Run;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.settings.LabSettings;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The cluster's rule, gossip settings and durability. A change starts over without asking, because
/// *Back* returns to the earlier run. Application thread only.
public final class ClusterChoice {
  private static final Texts TEXTS = Texts.of(ClusterChoice.class);
  private static final Texts COMMANDS = Texts.of(CommandGate.class, "commands");

  /// The most characters of a rule's name. A longer one would shrink the whole toolbar.
  private static final int MAX_NAME_LENGTH = 22;

  private final RunningCluster running;
  private final Comparison twin;
  private final TwinLauncher launcher;
  private final CommandGate gate;
  private final ClusterShape shape;
  private final ConsistencyChoice consistency;
  private final LastCounter lastCounter;
  private final Captions captions;
  private final Notices notices;
  private final PaceControl pace;
  private final Supplier<Run.Place> shown;
  private final ReadOnlyObjectWrapper<Rule> rule = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyBooleanWrapper logged = new ReadOnlyBooleanWrapper();
  private final ReadOnlyObjectWrapper<InjectedBug> bug =
      new ReadOnlyObjectWrapper<>(InjectedBug.NONE);
  private final ReadOnlyObjectWrapper<GossipSettings> gossip = new ReadOnlyObjectWrapper<>();

  private String startCaption = "";

  /// The latest built-in rule, which stands in for a custom rule wherever a setup is kept.
  private Rule builtInRule;

  /// The settings that can be changed only by starting a fresh cluster. A custom rule stands for
  /// the code that the running cluster has.
  public record RuleSetup(Rule rule, boolean isLogged, InjectedBug bug) {}

  public ClusterChoice(
      RunningCluster running,
      Comparison twin,
      TwinLauncher launcher,
      CommandGate gate,
      Captions captions,
      Notices notices,
      PaceControl pace,
      Rule savedRule,
      Supplier<Run.Place> shown) {
    this.shown = shown;
    this.running = running;
    this.twin = twin;
    this.launcher = launcher;
    this.gate = gate.requiring(Control.EVERYTHING);
    shape = new ClusterShape(running, gate, captions, notices);
    consistency = new ConsistencyChoice(running, this.gate, captions);
    this.captions = captions;
    this.notices = notices;
    this.pace = pace;
    lastCounter = new LastCounter(running);
    var settings = running.settings();
    rule.set(settings.rule());
    builtInRule = settings.rule().isCustom() ? savedRule : settings.rule();
    logged.set(settings.isLogged());
    gossip.set(settings.gossip());
  }

  public ReadOnlyObjectProperty<Rule> ruleProperty() {
    return rule.getReadOnlyProperty();
  }

  /// The name of the running custom rule; empty for a built-in one.
  public String fileName() {
    return Objects.requireNonNullElse(running.settings().ruleName(), "");
  }

  public ConsistencyChoice consistency() {
    return consistency;
  }

  public ClusterShape shape() {
    return shape;
  }

  public ReadOnlyObjectProperty<InjectedBug> bugProperty() {
    return bug.getReadOnlyProperty();
  }

  /// Whether nodes keep a write-ahead log, so that acknowledged updates survive a crash.
  public ReadOnlyBooleanProperty loggedProperty() {
    return logged.getReadOnlyProperty();
  }

  public ReadOnlyObjectProperty<GossipSettings> gossipProperty() {
    return gossip.getReadOnlyProperty();
  }

  public DiscoveryChoice discovery() {
    return running.settings().discovery();
  }

  /// Starts over with a rule, unless that rule is already in use. Another delivery order repeats
  /// the steps of a manual run instead, so nothing is lost.
  public void askFor(Rule wanted) {
    if (wanted == rule.get() || wanted.family() != rule.get().family() || !replay(wanted)) {
      change(setupOf(wanted));
    }
  }

  private boolean replay(Rule wanted) {
    return repeatableRun()
        .filter(
            run ->
                launcher.replay(settings(setupOf(wanted)), Replay.of(run), notices::failedToStart))
        .isPresent();
  }

  /// Returns an operation-based counter's moves up to the moment shown, if they can be repeated.
  /// They suit every order and the PN-counter, because no delivery causes another message.
  private Optional<Journal> repeatableRun() {
    return Optional.of(shown.get())
        .filter(_ -> rule.get().isOperationBased() && !running.isBusy() && gate.isOpen())
        .map(place -> place.run().journal().recordedUntil(place.position()))
        .filter(Replay::isRepeatable);
  }

  private RuleSetup setupOf(Rule wanted) {
    return new RuleSetup(wanted, wanted.supportsLog() && lastCounter.isLogged(), InjectedBug.NONE);
  }

  /// Starts over with a bug injected.
  public void askFor(InjectedBug nextBug) {
    change(new RuleSetup(Rule.PN, logged.get(), nextBug));
  }

  /// Starts over with a comparison cluster beside the main cluster. Both repeat the steps so far
  /// instead, if they can.
  public void askFor(TwinVariant variant) {
    if (repeatableRun().isPresent()) {
      launcher.request(variant);
      if (replay(rule.get())) {
        return;
      }
      launcher.cancel();
    }
    if (isReplaceable()) {
      launcher.request(variant);
      startOver(current());
    }
  }

  /// Starts over with the write-ahead log on or off, unless nothing would change.
  public void askForLog(boolean isLogged) {
    var nextBug = bug.get().appliesTo(rule.get(), isLogged) ? bug.get() : InjectedBug.NONE;
    var wanted = new RuleSetup(rule.get(), isLogged, nextBug);
    if (launcher.forbidsLog(settings(wanted))) {
      captions.showText(TEXTS.phrase("choice.log.twin", twin.otherTitle(), isLogged ? 1 : 0));
    } else {
      change(wanted);
    }
  }

  /// Asks first if the change has an effect that *Back* cannot take back.
  private void change(RuleSetup wanted) {
    var hasExternalNodes =
        running.latest().nodes().values().stream().anyMatch(NodeSnapshot::isExternal);
    if (wanted.equals(current())) {
      dismissConfirmation();
    } else if (launcher.endsWith(settings(wanted))) {
      ask(
          () -> TEXTS.get("choice.alone"),
          () -> TEXTS.get("choice.switch"),
          () -> startOver(wanted));
    } else if (hasExternalNodes && !wanted.rule().supportsExternalNodes()) {
      ask(
          () -> TEXTS.get("choice.external"),
          () -> TEXTS.get("choice.switch"),
          () -> startOver(wanted));
    } else if (isReplaceable()) {
      startOver(wanted);
    }
  }

  /// Whether a fresh cluster would lose nothing that the user has done.
  private boolean isEmpty() {
    return gate.snapshots().stream().allMatch(RunContents::isEmpty);
  }

  private void ask(Supplier<String> text, Supplier<String> yesText, Runnable whenYes) {
    if (isReplaceable()) {
      gate.confirmation().ask(text, yesText, whenYes);
    }
  }

  /// Runs a command that replaces the cluster in a way that *Back* cannot take back. Asks first,
  /// unless the cluster is empty.
  public void askToEndRun(Runnable replace) {
    if (isEmpty()) {
      replace.run();
    } else {
      gate.confirmation()
          .ask(() -> COMMANDS.get("run.end"), () -> COMMANDS.get("run.end.yes"), replace);
    }
  }

  /// Ends the comparison. Asks for confirmation first if a running cluster's history would be lost.
  public void askToEndTwin() {
    if (twin.isRunning()) {
      gate.confirmation()
          .ask(TEXTS.phrase("beside.ending"), TEXTS.phrase("beside.ending.yes"), twin::end);
    } else {
      twin.end();
    }
  }

  /// Whether the current lesson allows replacing the cluster. If not, a caption shows the reason.
  private boolean isReplaceable() {
    captions.showText(gate.refusal());
    return gate.refusal().isEmpty();
  }

  public boolean reportStart(boolean isBegun, String text) {
    if (isBegun) {
      startCaption = text;
    } else {
      captions.showText(TEXTS.phrase("choice.wait"));
    }
    return isBegun;
  }

  public RuleSetup current() {
    return new RuleSetup(rule.get(), logged.get(), bug.get());
  }

  /// Returns the current setup, or that of the latest built-in rule if a custom rule is running.
  public RuleSetup builtIn() {
    return rule.get().isCustom() ? setupOf(builtInRule) : current();
  }

  public Confirmation confirmation() {
    return gate.confirmation();
  }

  public void dismissConfirmation() {
    gate.confirmation().dismiss();
  }

  /// Starts a fresh cluster with the same settings, unless another is already starting.
  public void startOver() {
    if (isReplaceable()) {
      startOver(current());
    }
  }

  public void startOver(Rule wanted) {
    startOver(setupOf(wanted));
  }

  private void startOver(RuleSetup wanted) {
    dismissConfirmation();
    reportStart(launcher.replace(keepingMode(settings(wanted)), notices::failedToStart), "");
  }

  /// Starts a fresh cluster with changed settings, and calls `failed` if its nodes cannot be
  /// started. Returns false if a lesson forbids it or another cluster is already starting.
  public boolean startOver(Rule wanted, UnaryOperator<ClusterSettings> change, Runnable failed) {
    var setup = wanted == rule.get() ? current() : setupOf(wanted);
    Consumer<String> report = notices::failedToStart;
    return isReplaceable()
        && reportStart(
            launcher.replace(change.apply(settings(setup)), report.andThen(_ -> failed.run())), "");
  }

  /// Adds manual delivery if the running cluster has it, at a size that allows it.
  private ClusterSettings keepingMode(ClusterSettings next) {
    return gate.latest().isManual()
        ? next.withNodes(Math.min(next.nodes(), ClusterSettings.MAX_MANUAL_NODES)).withManual(true)
        : next;
  }

  /// Starts the cluster that the command line asked for, after a recording was opened instead.
  public void startFirst() {
    reportStart(running.replace(running.settings(), notices::failedToStart), "");
  }

  /// Starts a cluster with the default settings, keeping the current discovery server.
  public void startDefault() {
    start(LabSettings.DEFAULT.start().cluster());
  }

  /// Starts a cluster that uses the current discovery server. Returns false if another cluster is
  /// already starting.
  public boolean start(ClusterSettings wanted) {
    return start(wanted, false);
  }

  public boolean start(ClusterSettings wanted, boolean isManual) {
    dismissConfirmation();
    pace.setHopNanos(wanted.hopNanos());
    var settings = running.settings();
    var next =
        wanted
            .withSeed(settings.seed())
            .withDiscovery(discoveryFor(wanted.rule()))
            .withListenConfig(settings.listenConfig())
            .withManual(isManual);
    return reportStart(running.replace(next, notices::failedToStart), "");
  }

  /// Starts a cluster with a user's rule, and calls `failed` if its nodes cannot be started.
  /// Returns false if a lesson forbids it or another cluster is already starting.
  public boolean start(CustomRule code, int nodes, Topology topology, Runnable failed) {
    return startOver(rule.get(), _ -> keepingMode(settings(code, nodes, topology)), failed);
  }

  /// Ends a comparison in which both clusters run the user's rule, and differ in their network.
  public void endComparisonOfSameRule() {
    if (twin.engine().filter(other -> other.settings().rule().isCustom()).isPresent()) {
      twin.end();
    }
  }

  private ClusterSettings settings(CustomRule code, int nodes, Topology topology) {
    var settings = running.settings();
    return new ClusterSettings(nodes, Rule.PN, topology, pace.hopNanos(), settings.seed())
        .withNames(settings.names())
        .withListenConfig(settings.listenConfig())
        .withGossip(settings.gossip())
        .withRule(code);
  }

  public ClusterSettings settings(RuleSetup wanted) {
    var settings = running.settings();
    var count = nodeCount(wanted.rule());
    if (wanted.rule().isCustom()) {
      var code = Objects.requireNonNull(settings.custom());
      return settings(code, count, shape.topologyProperty().get());
    }
    return new ClusterSettings(
            count, wanted.rule(), shape.topologyProperty().get(), pace.hopNanos(), settings.seed())
        .withNames(settings.names())
        .withLog(wanted.isLogged() && wanted.rule().supportsLog())
        .withDiscovery(discoveryFor(wanted.rule()))
        .withListenConfig(settings.listenConfig())
        .withGossip(settings.gossip())
        .withBug(wanted.bug())
        .withConsistency(consistency.current());
  }

  /// Returns the size of a new cluster. After a change of data type, a built-in counter returns to
  /// the size that it last had, and any other type starts at its default size.
  private int nodeCount(Rule wanted) {

    if (wanted.family() != rule.get().family()) {
      return wanted.isStateBasedCounter() ? lastCounter.nodes() : wanted.defaultNodes();
    }
    var nodes = shape.nodesProperty().get();
    return nodes == 0 ? running.settings().nodes() : Math.min(nodes, wanted.maxNodes());
  }

  /// Returns the discovery server for a new cluster: that of the latest counter, if `wanted` can
  /// have one.
  public DiscoveryChoice discoveryFor(Rule wanted) {
    return wanted.supportsExternalNodes() ? lastCounter.discovery() : new DiscoveryChoice.None();
  }

  /// Restarts the nodes with new gossip settings, keeping their state. A restart drops in-flight
  /// messages, so it is refused while an update exists only in such messages.
  public void gossip(GossipSettings wanted) {
    if (gate.isOpenNow()) {
      gate.snapshots().stream()
          .flatMap(now -> UpdatesAtRisk.inFlight(now).stream())
          .findFirst()
          .ifPresentOrElse(
              held -> captions.showText(TEXTS.phrase("choice.gossip.wait", held)),
              () -> restart(wanted));
    }
  }

  private void restart(GossipSettings wanted) {
    var next = settings(current()).withGossip(wanted);
    var other = twin.engine().map(ClusterChoice::continuing).orElse(null);
    var isBegun =
        launcher.resume(next, continuing(running.cluster()), other, notices::failedToStart);
    reportStart(isBegun, TEXTS.get("choice.gossip"));
  }

  private static ClusterFactory continuing(Engine old) {
    return settings -> Cluster.resume(old.journal(), old.journal().end(), settings);
  }

  /// Starts nodes that continue a run from a past moment, on both sides of a comparison. Returns
  /// false if another cluster is already starting.
  public boolean resume(Run.Place from, Consumer<String> failed) {
    var moment = from.run().journal().snapshotAt(from.position());
    var base =
        settings(new RuleSetup(moment.rule(), moment.environment().isLogged(), InjectedBug.NONE))
            .withGossip(moment.environment().gossip());
    var other = twin.counterpart(from).map(ClusterChoice::continuing).orElse(null);
    return reportStart(launcher.resume(base, continuing(from), other, failed), "");
  }

  private static ClusterFactory continuing(Run.Place from) {
    var journal = from.run().journal();
    return settings -> Cluster.resume(journal, from.position(), settings);
  }

  /// Follows the state from which a step would start, so that starting over keeps the setup shown.
  public void onFrame(ClusterSnapshot snapshot) {
    if (snapshot.position() == 0) {
      return;
    }
    rule.set(snapshot.rule());
    bug.set(snapshot.environment().bug());
    logged.set(snapshot.environment().isLogged());
    gossip.set(snapshot.environment().gossip());
    shape.onFrame(snapshot);
    if (gate.isLive()) {
      lastCounter.onFrame(shape.nodesProperty().get());
    }
  }

  /// Loads the settings of a new cluster and announces it.
  public void clusterChanged() {
    var settings = running.settings();
    rule.set(settings.rule());
    builtInRule = settings.rule().isCustom() ? builtInRule : settings.rule();
    shape.clusterChanged();
    lastCounter.clusterChanged();
    logged.set(settings.isLogged());
    gossip.set(settings.gossip());
    var rules = TwinVariant.Aspect.RULE.text(settings);
    captions.showText(
        startCaption.isEmpty() && !running.isContinued()
            ? TEXTS.get("choice.fresh", rules, settings.isLogged() ? 1 : 0)
            : startCaption);
    startCaption = "";
  }

  public static String name(Rule rule) {
    return TEXTS.get("rule." + rule.keyword());
  }

  public static String name(DeliveryOrder order) {
    return TEXTS.get("order." + order.keyword());
  }

  /// Returns the name of a cluster's rule, which for a custom rule is that of its file.
  public static String name(ClusterSnapshot cluster) {
    return name(cluster.rule(), cluster.ruleName());
  }

  static String name(ClusterSettings settings) {
    return name(settings.rule(), Objects.requireNonNullElse(settings.ruleName(), ""));
  }

  static String name(Rule rule, String fileName) {
    if (fileName.isEmpty()) {
      return name(rule);
    }
    var name = Printable.line(fileName);
    int length = name.codePointCount(0, name.length());
    return length <= MAX_NAME_LENGTH
        ? name
        : "…" + name.substring(name.offsetByCodePoints(0, length - MAX_NAME_LENGTH + 1));
  }

  public static String name(Topology topology) {
    return TEXTS.get("topology." + topology.name().toLowerCase(Locale.ROOT));
  }

  /// Appends the rule to an export's title, because the rule can explain lost updates. Nothing is
  /// appended for the PN-counter.
  public static String titled(String title, ClusterSnapshot cluster) {
    return cluster.rule().isDefault() ? title : title + " · " + name(cluster);
  }
}
