package hearsay.ui.shell.menu;

import static hearsay.ui.shell.action.MenuEntry.SEARCH_ONLY;
import static hearsay.ui.shell.action.MenuEntry.SEPARATOR;

import hearsay.cluster.settings.Capability;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.command.PartitionOffer;
import hearsay.ui.model.format.PaceScale;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.model.settings.PaneChoice;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.help.Overlays;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.stage.Stage;

/// The actions of the Network menu: message delivery, partitions, links, topology and gossip.
record NetworkMenu(
    LabViewModel lab, ClusterMenus cluster, PaneActions panes, Overlays overlays, Stage stage) {
  /// The most links that the search lists for one command, which is a full mesh of ten nodes.
  private static final int MAX_LINKS = 45;

  private static final List<Long> DELAYS_NANOS =
      List.of(
          PaceScale.REAL_TIME_NANOS,
          PaceScale.LIVELY_NANOS,
          PaceScale.LECTURE_NANOS,
          PaceScale.SLOWEST_NANOS);

  ActionGroup menu() {
    var pace = lab.pace();
    var links = lab.links();
    var otherHasCuts = lab.comparison().somethingToHeal();
    var partitions = cluster.allows(Control.PARTITION);
    var faultsTab = panes.rightTab("network.faults", PaneChoice.FAULTS_TAB);
    return ActionGroup.of(
        "menu.network",
        Action.of("partition.choose", this::togglePartitionPanel).enabledIf(partitions),
        Action.of("name.healAll", links::healAll)
            .enabledIf(cluster.allows(Control.HEAL))
            .enabledIf(() -> links.somethingToHealProperty().get() || otherHasCuts.get()),
        faultsTab.enabledIf(() -> cluster.can(Capability.FAULTS)),
        Action.of("delivery.manual", lab.delivery()::toggle)
            .checkedIf(() -> lab.snapshotProperty().get().waitsForUser())
            .enabledIf(() -> lab.delivery().refusal().isEmpty()),
        SEPARATOR,
        ActionGroup.dynamic("name.topology", this::topologies)
            .enabledIf(
                () -> cluster.can(Capability.TOPOLOGY) && cluster.isUnlocked(Control.EVERYTHING)),
        Action.of("network.gossip", () -> lab.panes().gossipProperty().set(true))
            .enabledIf(() -> lab.engine().can(Capability.GOSSIP)),
        SEARCH_ONLY,
        Action.of(KeyCommand.PAUSE, this::togglePause).checkedIf(pace.pausedProperty()::get),
        ActionGroup.dynamic(
                "name.pace",
                () ->
                    Action.choices(
                        DELAYS_NANOS, pace.hopNanos(), PaceScale::text, pace::setHopNanos))
            .enabledIf(cluster::canSetDelay),
        ActionGroup.dynamic("name.partition", this::partitions).enabledIf(partitions),
        cluster.perNode("isolate", node -> true, links::isolate).enabledIf(partitions),
        linkGroup(),
        sockets());
  }

  private Action sockets() {
    return Action.of("sockets", () -> connectedNode().ifPresent(lab.selection()::inspect))
        .enabledIf(() -> !lab.presentation().hides(Concealed.SETUP) && connectedNode().isPresent());
  }

  private Optional<Selection> connectedNode() {
    return lab.snapshotProperty().get().links().values().stream()
        .filter(it -> it.openSockets() > 0)
        .map(it -> it.link().from())
        .min(NodeNames.ORDER)
        .map(Selection.Node::new);
  }

  private ActionGroup linkGroup() {
    var links = lab.links();
    BooleanSupplier blocks =
        () -> cluster.can(Capability.FAULTS) && cluster.isUnlocked(Control.PARTITION);
    return ActionGroup.of(
        "links",
        perLink("link.cut", false, link -> links.cut(Set.of(link, link.reversed()))),
        ActionGroup.dynamic(
                "link.cut.direction", () -> linkActions(false, true, links::toggleDirection))
            .enabledIf(() -> cluster.can(Capability.FAULTS) && cluster.isUnlocked(Control.CUT)),
        perLink("link.heal", true, link -> links.heal(Set.of(link, link.reversed()))),
        cluster.perNode("node.mute", NodeSnapshot::isRunning, links::mute).enabledIf(blocks),
        cluster.perNode("node.deafen", NodeSnapshot::isRunning, links::deafen).enabledIf(blocks));
  }

  private void togglePause() {
    if (lab.timeline().isLive()) {
      lab.pace().togglePause();
    } else {
      lab.timeline().togglePlaying();
    }
  }

  private void togglePartitionPanel() {
    var button = stage.getScene().lookup("#partition");
    overlays.togglePartition(button.localToScene(0, button.getLayoutBounds().getHeight()));
  }

  private List<Action> partitions() {
    var offers = lab.partitions();
    return List.of(
        partition(offers.halves()),
        partition(offers.oneWay()).enabledIf(() -> cluster.can(Capability.FAULTS)),
        partition(offers.random()));
  }

  private Action partition(PartitionOffer offer) {
    return Action.named(offer.name(), () -> lab.links().apply(offer.cut()));
  }

  private ActionGroup perLink(String key, boolean isCut, Consumer<Link> handler) {
    return ActionGroup.dynamic(key, () -> linkActions(isCut, false, handler))
        .enabledIf(cluster.allows(isCut ? Control.HEAL : Control.CUT));
  }

  /// Lists the cut or the intact links, starting with those of the selected node. The list is empty
  /// while a lesson asks the user to find a faulty link.
  private List<Action> linkActions(boolean isCut, boolean isDirected, Consumer<Link> handler) {
    if (lab.presentation().hides(Concealed.SETUP)) {
      return List.of();
    }
    var selected = cluster.selectedNode();
    var order =
        Comparator.comparing(
                (Link link) -> !link.from().equals(selected) && !link.to().equals(selected))
            .thenComparing(Link::from, NodeNames.ORDER)
            .thenComparing(Link::to, NodeNames.ORDER);
    var actions =
        lab.snapshotProperty().get().links().values().stream()
            .filter(state -> state.faults().isSevered() == isCut)
            .map(state -> state.link())
            .map(link ->
                isDirected || NodeNames.ORDER.compare(link.from(), link.to()) < 0
                    ? link
                    : link.reversed())
            .distinct()
            .sorted(order)
            .limit(MAX_LINKS + 1)
            .map(link ->
                Action.named(
                    cluster
                        .names()
                        .in(
                            isDirected
                                ? NodeNames.printable(link.from())
                                    + " → "
                                    + NodeNames.printable(link.to())
                                : NodeNames.undirected(link)),
                    () -> handler.accept(link)))
            .collect(Collectors.toCollection(ArrayList::new));
    if (actions.size() > MAX_LINKS) {
      actions.set(MAX_LINKS, Action.of("link.more", () -> {}).enabledIf(() -> false));
    }
    return List.copyOf(actions);
  }

  private List<Action> topologies() {
    var shape = lab.choice().shape();
    return Action.choices(
        List.of(Topology.values()),
        shape.topologyProperty().get(),
        ClusterChoice::name,
        shape::setTopology);
  }
}
