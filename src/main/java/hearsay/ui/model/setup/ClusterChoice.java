package hearsay.ui.model.setup;

import hearsay.base.text.Direction;
import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.text.StepText;
import hearsay.run.Callback;
import hearsay.run.RunController;
import hearsay.run.Scene;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.PaceControl;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.settings.LabSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// The cluster's rule and durability. A change plays the steps again without asking, because *Back*
/// returns to the earlier run. Application thread only.
public final class ClusterChoice {
  private static final Texts TEXTS = Texts.of(ClusterChoice.class);

  /// The most characters of a rule's name. A longer one would shrink the whole toolbar.
  private static final int MAX_NAME_LENGTH = 22;

  private final RunController run;
  private final Comparison comparison;
  private final CommandGate gate;
  private final ClusterShape shape;
  private final ConsistencyChoice consistency;
  private final GossipChoice gossip;
  private final LastCounter lastCounter;
  private final Captions captions;
  private final Notices notices;
  private final PaceControl pace;
  private final ReadOnlyObjectWrapper<Rule> rule = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyBooleanWrapper logged = new ReadOnlyBooleanWrapper();
  private final ReadOnlyObjectWrapper<InjectedBug> bug =
      new ReadOnlyObjectWrapper<>(InjectedBug.NONE);

  /// The latest built-in rule, which stands in for a custom rule wherever a setup is kept.
  private Rule builtInRule;

  private @Nullable Author author;

  /// The owner of the story's text, whose scenes a variation must not change.
  public interface Author {
    /// Makes what the editor shows a part of the story, and then runs `vary`.
    void beforeVariation(Runnable vary);

    /// Returns the ways to take the variation shown into the text.
    List<Caption.Run> afterVariation();
  }

  public ClusterChoice(
      RunController run,
      Comparison comparison,
      CommandGate gate,
      Captions captions,
      Notices notices,
      PaceControl pace,
      Rule savedRule) {
    this.run = run;
    this.comparison = comparison;
    this.gate = gate.requiring(Control.EVERYTHING);
    shape = new ClusterShape(run, gate, captions, notices, this::askForNodes);
    gossip = new GossipChoice(run, gate, captions);
    consistency = new ConsistencyChoice(run, this.gate, captions);
    this.captions = captions;
    this.notices = notices;
    this.pace = pace;
    lastCounter = new LastCounter(run);
    var settings = run.settings();
    rule.set(settings.rule());
    builtInRule = settings.rule().isCustom() ? savedRule : settings.rule();
    logged.set(settings.isLogged());
  }

  public void setAuthor(Author owner) {
    author = owner;
  }

  public ReadOnlyObjectProperty<Rule> ruleProperty() {
    return rule.getReadOnlyProperty();
  }

  /// The name of the running custom rule; empty for a built-in one.
  public String fileName() {
    return Objects.requireNonNullElse(run.settings().ruleName(), "");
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

  public GossipChoice gossip() {
    return gossip;
  }

  public DiscoveryChoice discovery() {
    return run.settings().discovery();
  }

  /// Changes the rule, and removes any injected bug.
  public void askFor(Rule wanted) {
    ifReplaceable(() -> {
      if (gossip.allows(wanted)) {
        var fresh = setupWith(wanted); // it has the logs that another rule may have turned off
        vary(fresh, it -> it.withBug(InjectedBug.NONE).withRule(wanted).withLog(fresh.isLogged()));
      }
    });
  }

  /// Changes to the PN-counter with a bug injected.
  public void askFor(InjectedBug nextBug) {
    ifReplaceable(() -> {
      if (gossip.allows(Rule.PN, nextBug)) {
        vary(
            setupWith(Rule.PN).withLog(run.setup().isLogged()).withBug(nextBug),
            it -> it.withBug(InjectedBug.NONE).withRule(Rule.PN).withBug(nextBug));
      }
    });
  }

  /// Starts over with another number of nodes. Unlike [ClusterShape#setNodes(int)], it leaves no
  /// earlier update for the new nodes to catch up on.
  public void askForNodes(int count) {
    ifReplaceable(() -> {
      var now = run.setup();
      int most = now.hasManualDelivery() ? ClusterSettings.MAX_MANUAL_NODES : shape.maxNodes();
      if (count > most) {
        captions.showText(TEXTS.phrase("nodes.most", "" + most));
      } else {
        var wanted = now.withNodes(count).withTopology(now.topology().grownTo(count));
        confirm(wanted, () -> begin(wanted));
      }
    });
  }

  /// Plays the scene again with a comparison cluster beside the main cluster.
  public void askFor(ComparisonVariant variant) {
    ifReplaceable(() -> run.compare(variant));
  }

  /// Starts over with two clusters that gossip in rounds, or says why this setup cannot.
  public void askForRace(GossipMode own, GossipStyle other) {
    ifReplaceable(() -> {
      if (gossip.canChangeTo(own)) {
        run.compare(run.setup().withGossipMode(own), ComparisonVariant.of(other));
      }
    });
  }

  /// Turns the write-ahead log on or off.
  public void askForLog(boolean isLogged) {
    ifReplaceable(() -> {
      UnaryOperator<ClusterSettings> change =
          it ->
              (it.bug().appliesTo(it.rule(), isLogged) ? it : it.withBug(InjectedBug.NONE))
                  .withLog(isLogged && it.rule().supportsLog());
      var wanted = change.apply(run.setup());
      if (run.comparison()
          .filter(it -> it.mainSettings(wanted).isLogged() != wanted.isLogged())
          .isPresent()) {
        captions.showText(
            TEXTS.phrase("choice.log.twin", comparison.otherTitle(), isLogged ? 1 : 0));
      } else {
        vary(wanted, change);
      }
    });
  }

  /// Plays the scene's steps again with a changed setup. If they do not suit it, it says why and
  /// starts over with `fresh`.
  private void vary(ClusterSettings fresh, UnaryOperator<ClusterSettings> change) {
    var owner = Objects.requireNonNull(author);
    Runnable vary =
        () -> {
          var before = run.setup();
          var shown = run.script().place().run();
          boolean hasSteps = !shown.steps().isEmpty() || !shown.scene().steps().isEmpty();
          run.vary(
              it -> hasSteps ? new SetupChange(it, change.apply(it)).checked() : change.apply(it),
              () -> announce(new SetupChange(before, run.setup()), owner.afterVariation()),
              reason -> begin(fresh, () -> explain(reason)));
        };
    confirm(fresh, () -> owner.beforeVariation(vary));
  }

  private void announce(SetupChange change, List<Caption.Run> forAuthor) {
    var offers = new ArrayList<>(forAuthor);
    change
        .comparison()
        .filter(_ -> run.comparison().isEmpty())
        .ifPresent(
            it -> offers.add(new Caption.Run(TEXTS.phrase("choice.compare"), () -> askFor(it))));
    captions.offer(change.description(), Caption.anyOf(offers));
    if (run.script().outline().isAside()) { // nothing else tells the class whose rule it sees
      captions.hold();
    }
  }

  private void explain(String reason) {
    if (!reason.isEmpty()) {
      captions.showText(TEXTS.phrase("choice.unsuited", name(run.settings()), reason));
    }
  }

  /// Starts a cluster unless nothing would change. Asks first if that ends a comparison or
  /// disconnects external nodes.
  private void confirm(ClusterSettings wanted, Runnable start) {
    if (wanted.equals(run.setup())) {
      return;
    }
    if (run.endsComparison(wanted)) {
      confirmation()
          .ask(
              TEXTS.phrase("choice.alone"), TEXTS.phrase("choice.switch"), () -> gate.press(start));
    } else {
      askIfDisconnecting(wanted.rule(), start);
    }
  }

  /// Runs a press that starts a cluster under a rule. Asks first if the rule does not support the
  /// external nodes that are connected.
  public void askIfDisconnecting(Rule wanted, Runnable start) {
    if (!wanted.supportsExternalNodes()
        && run.latest().nodes().values().stream().anyMatch(NodeSnapshot::isExternal)) {
      confirmation()
          .ask(
              TEXTS.phrase("choice.external"),
              TEXTS.phrase("choice.switch"),
              () -> gate.press(start));
    } else {
      start.run();
    }
  }

  private void begin(ClusterSettings setup) {
    begin(setup, () -> {});
  }

  /// Begins a scene with exactly this setup. A comparison goes on if it suits the setup.
  public void begin(ClusterSettings setup, Runnable done) {
    gate.press(
        () -> run.begin(Scene.of(setup), Callback.of(_ -> done.run(), notices::failedToStart)));
  }

  /// Ends the comparison. Asks for confirmation first if a running cluster's history would be lost.
  public void askToEndComparison() {
    if (comparison.isRunning()) {
      gate.confirmation()
          .ask(TEXTS.phrase("beside.ending"), TEXTS.phrase("beside.ending.yes"), comparison::end);
    } else {
      comparison.end();
    }
  }

  /// Runs a command in its turn, unless a lesson then forbids replacing the cluster.
  public void ifReplaceable(Runnable replace) {
    gate.press(() -> {
      captions.showText(gate.refusal());
      if (gate.refusal().isEmpty()) {
        dismissConfirmation();
        replace.run();
      }
    });
  }

  /// The current setup, as a new cluster would get it.
  public ClusterSettings setup() {
    return prepare(run.setup());
  }

  /// Returns the current setup, or that of the latest built-in rule if a custom rule is running.
  public ClusterSettings builtIn() {
    return run.setup().rule().isCustom() ? prepare(setupWith(builtInRule)) : setup();
  }

  /// Returns the current setup under a rule, without a bug. After a change of data type, a built-in
  /// counter returns to the size and storage that it last had.
  public ClusterSettings setupWith(Rule wanted) {
    var now = run.setup();
    var next = now.withBug(InjectedBug.NONE).switchedTo(wanted);
    if (wanted.isStateBasedCounter() && !now.rule().isStateBasedCounter()) {
      var last = lastCounter.setup();
      int most = now.isManual() ? ClusterSettings.MAX_MANUAL_NODES : wanted.maxNodes();
      return next.withNodes(Math.min(last.nodes(), most)).withLog(last.isLogged());
    }
    return next;
  }

  /// Gives a setup the window's message delay and addresses, and the latest counter's discovery
  /// server if it can have one.
  public ClusterSettings prepare(ClusterSettings setup) {
    var discovery = lastCounter.setup().discovery();
    return setup
        .withHopNanos(pace.hopNanos())
        .withDiscovery(
            setup.rule().supportsExternalNodes() ? discovery : new DiscoveryChoice.None())
        .withListenConfig(run.settings().listenConfig())
        .withHost(run.settings().host());
  }

  public Confirmation confirmation() {
    return gate.confirmation();
  }

  public void dismissConfirmation() {
    gate.confirmation().dismiss();
  }

  /// See [RunController#startOver].
  public void startOver() {
    ifReplaceable(run::startOver);
  }

  public void startOver(Rule wanted) {
    gate.press(() -> begin(setupWith(wanted)));
  }

  /// Begins a new story with the cluster of the first screen.
  public void startDefault() {
    var first = LabSettings.DEFAULT.start().cluster();
    gate.press(
        () -> start(Scene.Kind.USER, first.withSeed(run.settings().seed()), run::beginStory));
  }

  /// Begins a scene with the window's seed.
  public void start(ClusterSettings wanted) {
    gate.press(() -> start(Scene.Kind.USER, wanted.withSeed(run.settings().seed()), () -> {}));
  }

  /// Begins a scene with an earlier setup, unless the cluster has that setup and no faults.
  public void returnTo(ClusterSettings earlier) {
    gate.press(() -> {
      var now = run.latest();
      boolean isSame =
          prepare(earlier).withHopNanos(earlier.hopNanos()).equals(setup())
              && !now.isPaused()
              && !now.waitsForUser()
              && now.down().isEmpty()
              && now.links().values().stream().allMatch(it -> it.faults().equals(LinkFaults.NONE));
      if (!isSame) {
        start(Scene.Kind.USER, earlier, () -> captions.showText(TEXTS.phrase("lesson.restored")));
      }
    });
  }

  /// Begins a scene with the message delay and the seed of its setup, without a comparison.
  public void start(Scene.Kind kind, ClusterSettings wanted, Runnable done) {
    gate.press(() -> {
      dismissConfirmation();
      pace.change(wanted.hopNanos());
      var scene = new Scene(kind, wanted, List.of());
      run.beginAlone(scene, Callback.of(_ -> done.run(), notices::failedToStart));
    });
  }

  /// Ends a comparison in which both clusters run the user's rule, and differ in their network.
  public void endComparisonOfSameRule() {
    if (comparison.engine().filter(other -> other.settings().rule().isCustom()).isPresent()) {
      comparison.end();
    }
  }

  /// Follows the state from which a step would start.
  public void onFrame(ClusterSnapshot snapshot) {
    if (snapshot.position() == 0) {
      return;
    }
    rule.set(snapshot.rule());
    bug.set(snapshot.environment().bug());
    logged.set(snapshot.environment().isLogged());
    shape.onFrame(snapshot);
  }

  /// Announces a new cluster, unless it continues a run or belongs to a lesson.
  public void clusterChanged(boolean isContinued) {
    var settings = run.settings();
    onFrame(run.latest());
    builtInRule = settings.rule().isCustom() ? builtInRule : settings.rule();
    if (isContinued) {
      return;
    }
    captions.clear();
    if (run.script().live().scene().kind() != Scene.Kind.LESSON) {
      var rules = ComparisonVariant.Aspect.RULE.text(settings);
      if (settings.gossipMode().hasRounds()) {
        rules += " · " + StepText.of(new Step.SetGossip(settings.gossipMode()));
      }
      captions.showText(
          TEXTS.phrase(
              run.script().live().steps().isEmpty() ? "choice.fresh" : "choice.replayed",
              rules,
              settings.isLogged() ? 1 : 0));
    }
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

  public static String name(ClusterSettings settings) {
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
    return cluster.rule().isDefault() ? title : Direction.isolated(title) + " · " + name(cluster);
  }
}
