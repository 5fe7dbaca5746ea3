package hearsay.ui.shell.pane;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.Capability;
import hearsay.journal.analysis.EventLabels;
import hearsay.ui.chart.TrafficChart;
import hearsay.ui.chart.ValuesChart;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.PaneTabs;
import hearsay.ui.control.PaneTabs.Tab;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.faults.FaultsPane;
import hearsay.ui.faults.FaultsViewModel;
import hearsay.ui.faults.GossipForm;
import hearsay.ui.inspector.view.InspectorPane;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.PaneChoice.Maximized;
import hearsay.ui.shell.menu.FileMenu;
import hearsay.ui.spacetime.SpaceTimeView;
import hearsay.ui.timeline.EventList;
import hearsay.ui.timeline.TimelinePane;
import java.util.List;
import java.util.function.Supplier;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// A factory for the tabbed panes around the graph. JavaFX thread only.
public record PaneFactory(LabViewModel model, FileMenu files) {
  private static final Texts TEXTS = Texts.of(PaneFactory.class);

  public Region around(Region middle) {
    var frame = new PaneContainer(middle, this::right, this::bottom, model.panes());
    model.appearance().textSize().subscribe(size -> frame.fit(size.doubleValue()));
    var twin = model.twin();
    frame.twinnedProperty().bind(twin.shownProperty().isNotNull().and(twin.visibleProperty()));
    frame.projectorProperty().bind(model.appearance().projectorProperty());
    frame.predictingProperty().bind(model.question().historyHiddenProperty());
    // Prompts and notices appear below the graph, where a maximized pane would hide them.
    var question = model.gate().confirmation().questionProperty();
    question.subscribe(text -> restoreIf(!text.isEmpty()));
    model.notices().shown().subscribe(() -> restoreIf(!model.notices().shown().isEmpty()));
    return frame;
  }

  private void restoreIf(boolean isNeeded) {
    if (isNeeded && model.panes().maximizedProperty().get() != Maximized.BESIDE) {
      model.panes().restoreLayout();
    }
  }

  private Region bottom() {
    var timeline =
        new TimelinePane(
            model.timeline(), model.appearance(), model.pulses(), bottomTabs(), files::momentItems);
    model.appearance().textSize().subscribe(size -> timeline.fit(size.doubleValue()));
    return timeline;
  }

  private PaneTabs bottomTabs() {
    var tabs = bottomViews();
    tabs.header()
        .getChildren()
        .addAll(layoutButton(Maximized.BOTTOM, "whole"), layoutButton(Maximized.BESIDE, "beside"));
    // Choosing a tab of the collapsed pane makes room for it.
    tabs.header()
        .addEventHandler(
            ActionEvent.ACTION,
            event -> {
              if (!tabs.content().isVisible()
                  && model.panes().maximizedProperty().get() == Maximized.NONE) {
                model.panes().showBottomTab(model.panes().bottomTabProperty().get());
              }
            });
    return tabs;
  }

  private ToggleButton layoutButton(Maximized layout, String key) {
    var button = new ToggleButton();
    button.setGraphic(FormControls.icon(key + "-icon"));
    button.setId(key + "Pane");
    button.getStyleClass().add("flat");
    var tip = layout == Maximized.BOTTOM ? "whole.tip" : key;
    LocalizedBindings.bind(button.accessibleTextProperty(), () -> TEXTS.get(key));
    Tooltips.install(button, () -> TEXTS.get(tip));
    var panes = model.panes();
    panes.maximizedProperty().subscribe(part -> button.setSelected(part == layout));
    button.setOnAction(event -> panes.toggleMaximized(layout));
    return button;
  }

  /// Creates the diagram, which moves beside the graph if its labels would not fit below it.
  private SpaceTimeView diagram() {
    var panes = model.panes();
    var labels = panes.diagramLabelsProperty();
    var view =
        new SpaceTimeView(
            model.selection(),
            model.timeline(),
            model.pulses(),
            model.appearance(),
            labels,
            model.question());
    labels.subscribe(
        (_, chosen) -> {
          if (chosen != EventLabels.NONE
              && view.visibleRange() != null
              && view.isCramped()
              && panes.maximizedProperty().get() == Maximized.NONE) {
            panes.toggleMaximized(Maximized.BESIDE);
          }
        });
    return view;
  }

  private PaneTabs bottomViews() {
    var timeline = model.timeline();
    var selection = model.selection();
    var pulses = model.pulses();
    var appearance = model.appearance();
    return new PaneTabs(
        List.of(
            tab(() -> TEXTS.get("tab.space_time"), "spaceTime", this::diagram),
            tab(
                () -> TEXTS.get("tab.values"),
                "values",
                () -> new ValuesChart(pulses, timeline, appearance, selection)),
            tab(
                () -> TEXTS.get("tab.traffic"),
                "traffic",
                () -> new TrafficChart(pulses, timeline, appearance, selection)),
            tab(
                () -> TEXTS.get("tab.events"),
                "events",
                () -> new EventList(timeline, selection, appearance, model.panes(), pulses))),
        model.panes().bottomTabProperty());
  }

  private static Tab tab(Supplier<String> name, String id, Supplier<Node> view) {
    return new Tab(name, id, view, new SimpleBooleanProperty(true));
  }

  private static Region inspector(LabViewModel side) {
    return new InspectorPane(
        side.nodes(), side.links(), side.selection(), side.timeline(), side.twin(), side.pulses());
  }

  private Region right() {
    var hasFaults = model.engine().offers(Capability.FAULTS);
    var tabs =
        new PaneTabs(
            List.of(
                tab(
                    () -> TEXTS.get("tab.inspector"),
                    "inspector",
                    () -> new SelectedClusterPane(model, "inspectedSide", PaneFactory::inspector)),
                new Tab(
                    () -> TEXTS.get("tab.faults"),
                    "faults",
                    () -> new SelectedClusterPane(model, "faultySide", this::faults),
                    hasFaults)),
            model.panes().rightTabProperty());
    // Let the tabs wrap in a narrow pane.
    var header = new FlowPane(tabs.header().getChildren().toArray(Node[]::new));
    header.getStyleClass().setAll(tabs.header().getStyleClass());
    var isPredicting = model.question().openProperty();
    var placeholder = new Label();
    placeholder.getStyleClass().addAll("quiet", "pane-hidden");
    LocalizedBindings.bind(placeholder.textProperty(), () -> TEXTS.get("pane.hidden"));
    Visibility.bind(placeholder, isPredicting);
    var pane = new VBox(header, placeholder, tabs.content());
    VBox.setVgrow(tabs.content(), Priority.ALWAYS);
    pane.setId("rightPane");
    pane.getStyleClass().add("right-pane");
    tabs.content().setVisible(false);
    tabs.content().visibleProperty().bind(pane.visibleProperty().and(isPredicting.not()));
    return pane;
  }

  private Region faults(LabViewModel side) {
    // Gossip settings belong to the main cluster, which passes them on to a compared one.
    var gossip = new GossipForm(model.choice(), model.gate());
    Visibility.bind(
        gossip,
        BooleanExpression.booleanExpression(model.engine().offers(Capability.GOSSIP))
            .and(model.sessions().recordingProperty().isEmpty()));
    return new FaultsPane(
        new FaultsViewModel(
            side.links(),
            side.partitions(),
            side.gate(),
            side.selection(),
            side.snapshotProperty(),
            side.pulses()),
        gossip);
  }
}
