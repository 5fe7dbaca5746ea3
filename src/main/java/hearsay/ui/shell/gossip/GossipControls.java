package hearsay.ui.shell.gossip;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.text.FaultText;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.setup.GossipChoice;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionMenus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// The controls of the Gossip panel. They show the settings of the moment shown, so a refused
/// choice leaves them as they were. JavaFX thread only.
final class GossipControls extends VBox {
  private static final Texts TEXTS = Texts.of(GossipControls.class);

  private static final List<Integer> STOPS = List.of(0, 1, 2, 3, 4, 5, 10);
  private static final List<Integer> NODE_COUNTS = List.of(5, 10, 20, 30, 50, 100);

  /// In cluster time. The menu shows them as they pass at the current message delay.
  private static final List<Integer> INTERVALS_MILLIS =
      List.of(20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000);

  /// Everything that the controls show.
  ///
  /// @param origin the node at which the panel makes an update
  private record Settings(
      GossipMode mode,
      GossipSettings tree,
      double clockRate,
      int nodes,
      String origin,
      ProcessNames names) {
    static Settings of(ClusterSnapshot shown) {
      var origin =
          shown.nodes().values().stream()
              .filter(NodeSnapshot::isRunning)
              .map(NodeSnapshot::name)
              .min(NodeNames.ORDER)
              .orElse("n1");
      return new Settings(
          shown.rounds().mode(),
          shown.environment().gossip(),
          shown.clockRate(),
          shown.nodes().size(),
          origin,
          shown.names());
    }
  }

  private final LabViewModel lab;
  private final GossipChoice choice;
  private final ObjectProperty<Settings> settings =
      new SimpleObjectProperty<>(Settings.of(ClusterSnapshot.EMPTY));

  /// The controls that a lesson unlocks separately, and hides until then.
  private final Map<Node, Control> lockable = new HashMap<>();

  GossipControls(LabViewModel lab) {
    this.lab = lab;
    choice = lab.choice().gossip();
    getStyleClass().add("section");
    setMinHeight(USE_PREF_SIZE);
    var styles =
        new FlowPane(
            Stream.of(GossipStyle.values()).map(this::styleButton).toArray(ToggleButton[]::new));
    styles.getStyleClass().add("styles");
    var tree = treeControls();
    var rounds = roundControls();
    Visibility.bind(rounds, settings.map(it -> it.mode.hasRounds()));
    Visibility.bind(tree, rounds.visibleProperty().not());
    getChildren().addAll(styles, tree, rounds);
    disableProperty().bind(lab.gate().obstacleProperty().isNotEmpty());
  }

  void show(ClusterSnapshot shown) {
    lockable.forEach((node, control) -> Visibility.set(node, !lab.nodes().isLocked(control)));
    var now = Settings.of(shown);
    if (!now.equals(settings.get())) {
      settings.set(now);
    }
  }

  private GossipMode mode() {
    return settings.get().mode;
  }

  private ToggleButton styleButton(GossipStyle style) {
    var button = new ToggleButton();
    button.setId("gossip-" + style.keyword());
    LocalizedBindings.bind(button.textProperty(), () -> TEXTS.get("style." + style.keyword()));
    Tooltips.describe(button, () -> TEXTS.get("about." + style.keyword()));
    settings.subscribe(now -> button.setSelected(now.mode.style() == style));
    button.setOnAction(_ -> {
      button.setSelected(mode().style() == style);
      choice.changeMode(it -> it.withStyle(style));
    });
    return button;
  }

  private VBox treeControls() {
    return FormControls.column(
        "section",
        FormControls.label(() -> TEXTS.get("about.tree"), "about"),
        FormControls.label(() -> TEXTS.get("tree.others"), "about"),
        numberMenu(
            "treeFanout",
            upTo(NodeSettings.MAX_EFFECTIVE_FANOUT),
            it -> it.tree.fanout(),
            count ->
                choice.changeTree(
                    it -> new GossipSettings(count, it.syncIntervalMillis(), it.maxSyncPeers()))),
        numberMenu(
            "syncInterval",
            INTERVALS_MILLIS,
            millis -> FaultText.duration(millis * 1_000_000L, settings.get().clockRate),
            it -> it.tree.syncIntervalMillis(),
            millis ->
                choice.changeTree(
                    it -> new GossipSettings(it.fanout(), millis, it.maxSyncPeers()))),
        numberMenu(
            "syncPeers",
            upTo(GossipSettings.MAX_PEERS),
            it -> it.tree.maxSyncPeers(),
            count ->
                choice.changeTree(
                    it -> new GossipSettings(it.fanout(), it.syncIntervalMillis(), count))),
        FormControls.label(() -> TEXTS.get("tree.notes"), "quiet"));
  }

  private VBox roundControls() {
    var fanout =
        numberMenu(
            "gossipFanout", upTo(GossipMode.MAX_FANOUT), it -> it.mode.fanout(), this::setFanout);
    var stop = numberMenu("gossipStop", STOPS, it -> it.mode.stopAfter(), this::setStopAfter);
    var nodes = numberMenu("gossipNodes", NODE_COUNTS, Settings::nodes, lab.choice()::askForNodes);
    var update =
        FormControls.button(
            () -> settings.get().names.in(TEXTS.get("gossipUpdate", settings.get().origin)),
            "gossipUpdate",
            () -> lab.operations().operate(settings.get().origin, 1),
            settings);
    update.getStyleClass().add("accent");
    update.setMnemonicParsing(false); // a name may contain an underscore
    lockable.putAll(Map.of(update, Control.PLUS_MINUS, nodes, Control.EVERYTHING));
    stop.disableProperty().bind(settings.map(it -> it.mode.style() != GossipStyle.PUSH));
    Stream.of(fanout, stop, nodes, update)
        .forEach(control -> Tooltips.describe(control, () -> TEXTS.get("tip." + control.getId())));
    return FormControls.column("section", new FlowPane(fanout, stop, nodes), update);
  }

  /// An earlier press may still change the style, so this and the next method check it again.
  private void setFanout(int fanout) {
    choice.changeMode(
        it -> it.hasRounds() ? new GossipMode(it.style(), fanout, it.stopAfter()) : it);
  }

  private void setStopAfter(int rounds) {
    choice.changeMode(it ->
        it.style() == GossipStyle.PUSH ? new GossipMode(it.style(), it.fanout(), rounds) : it);
  }

  private MenuButton numberMenu(
      String id, List<Integer> values, ToIntFunction<Settings> current, IntConsumer choose) {
    return numberMenu(id, values, Integer::valueOf, current, choose);
  }

  /// Creates a drop-down whose ID is also the key of its text.
  ///
  /// @param shown turns a value into the argument of that text
  private MenuButton numberMenu(
      String id,
      List<Integer> values,
      IntFunction<Object> shown,
      ToIntFunction<Settings> current,
      IntConsumer choose) {
    var menu = new MenuButton();
    menu.setId(id);
    LocalizedBindings.bind(
        menu.textProperty(),
        () -> TEXTS.get(id, shown.apply(current.applyAsInt(settings.get()))),
        settings);
    LocalizedBindings.bindAccessibleText(menu);
    menu.setOnShowing(_ -> {
      int now = current.applyAsInt(settings.get());
      var actions =
          Action.choices(values, now, value -> TEXTS.get(id, shown.apply(value)), choose::accept);
      menu.getItems().setAll(ActionMenus.items(actions));
    });
    return menu;
  }

  private static List<Integer> upTo(int max) {
    return IntStream.rangeClosed(1, max).boxed().toList();
  }
}
