package hearsay.ui.shell.pane;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.Capability;
import hearsay.ui.chart.TrafficChart;
import hearsay.ui.chart.ValuesChart;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.PaneTabs;
import hearsay.ui.control.PaneTabs.Tab;
import hearsay.ui.control.Visibility;
import hearsay.ui.faults.FaultsPane;
import hearsay.ui.faults.FaultsViewModel;
import hearsay.ui.inspector.view.InspectorPane;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.shell.gossip.GossipPane;
import hearsay.ui.shell.menu.FileMenu;
import hearsay.ui.timeline.EventList;
import hearsay.ui.timeline.TimelinePane;
import java.util.List;
import java.util.function.Supplier;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// A factory for the panes around the stage. JavaFX thread only.
public record PaneFactory(LabViewModel model, FileMenu files) {
  private static final Texts TEXTS = Texts.of(PaneFactory.class);

  public Region around(Region middle) {
    var comparison = model.comparison();
    var stage =
        new PaneContainer.StageState(
            comparison.shownProperty().isNotNull().and(comparison.visibleProperty()),
            model.appearance().projectorProperty(),
            model.presentation().hiding(Concealed.CONCLUSIONS),
            model.presentation().pressShown());
    var frame =
        new PaneContainer(
            middle, this::right, this::bottom, () -> new GossipPane(model), model.panes(), stage);
    model.appearance().textSize().subscribe(size -> frame.fit(size.doubleValue()));
    return frame;
  }

  private Region bottom() {
    return new TimelinePane(
        model.timeline(), model.appearance(), model.pulses(), bottomTabs(), files::momentItems);
  }

  private PaneTabs bottomTabs() {
    var timeline = model.timeline();
    var selection = model.selection();
    var pulses = model.pulses();
    var appearance = model.appearance();
    return PaneTabs.closable(
        List.of(
            tab("values", () -> new ValuesChart(pulses, timeline, appearance, selection)),
            tab("traffic", () -> new TrafficChart(pulses, timeline, appearance, selection)),
            tab(
                "events",
                () -> new EventList(timeline, selection, appearance, model.panes(), pulses))),
        model.panes().bottomTabProperty());
  }

  private static Tab tab(String id, Supplier<Node> view) {
    return new Tab(() -> TEXTS.get("tab." + id), id, view, new SimpleBooleanProperty(true));
  }

  private static Region inspector(LabViewModel side) {
    return new InspectorPane(
        side.nodes(),
        side.links(),
        side.selection(),
        side.timeline(),
        side.comparison(),
        side.pulses());
  }

  private Region right() {
    var hasFaults = model.engine().offers(Capability.FAULTS);
    var tabs =
        PaneTabs.of(
            List.of(
                tab(
                    "inspector",
                    () -> new SelectedClusterPane(model, "inspectedSide", PaneFactory::inspector)),
                new Tab(
                    () -> TEXTS.get("tab.faults"),
                    "faults",
                    () -> new SelectedClusterPane(model, "faultySide", PaneFactory::faults),
                    hasFaults)),
            model.panes().rightTabProperty());
    // Let the tabs wrap in a narrow pane.
    var header = new FlowPane(tabs.header().getChildren().toArray(Node[]::new));
    header.getStyleClass().setAll(tabs.header().getStyleClass());
    var isPredicting = model.presentation().hiding(Concealed.CONCLUSIONS);
    var placeholder = new Label();
    placeholder.getStyleClass().addAll("quiet", "pane-hidden");
    LocalizedBindings.bind(placeholder.textProperty(), () -> TEXTS.get("pane.hidden"));
    Visibility.bind(placeholder, isPredicting);
    HBox.setHgrow(header, Priority.ALWAYS);
    var close =
        FormControls.closeButton(
            () -> TEXTS.get("pane.close"), "closeInspector", model.inspector()::close);
    var top = FormControls.row("pane-head", header, close);
    var pane = new VBox(top, placeholder, tabs.content());
    VBox.setVgrow(tabs.content(), Priority.ALWAYS);
    pane.setId("rightPane");
    pane.getStyleClass().add("right-pane");
    tabs.content().setVisible(false);
    tabs.content().visibleProperty().bind(pane.visibleProperty().and(isPredicting.not()));
    return pane;
  }

  private static Region faults(LabViewModel side) {
    return new FaultsPane(
        new FaultsViewModel(
            side.links(),
            side.partitions(),
            side.gate(),
            side.selection(),
            side.snapshotProperty(),
            side.pulses()));
  }
}
