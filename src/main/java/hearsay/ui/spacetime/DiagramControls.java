package hearsay.ui.spacetime;

import hearsay.base.text.Texts;
import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.ui.control.FoldingBar;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.SelectionState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/// The legend and toolbar above the space–time diagram, in one row. Controls that do not fit move
/// to an overflow menu.
final class DiagramControls extends FoldingBar {
  private static final Texts TEXTS = Texts.of(DiagramControls.class);

  private final DiagramViewModel viewModel;
  private final SelectionState selectionState;
  private final HBox legend = new HBox();
  private final ToggleButton time = new ToggleButton();
  private final ToggleButton all = new ToggleButton();
  private final ToggleButton compressIdle = new ToggleButton();
  private final Button clearHighlight = new Button();
  private final Button hidden = new Button();
  private final Button zoomIn = new Button();
  private final Button fit = new Button();
  private final Button follow = new Button();
  private final IntegerProperty hiddenCount = new SimpleIntegerProperty();
  private List<ButtonBase> offered = List.of();
  private List<Sign> signs = List.of();
  private SelectionState.Highlight legendHighlight = SelectionState.Highlight.NONE;

  DiagramControls(
      DiagramViewModel viewModel,
      SelectionState selectionState,
      MenuButton labelMenu,
      BooleanProperty allMessages,
      Runnable zoomToMeasured) {
    this.viewModel = viewModel;
    this.selectionState = selectionState;
    getStyleClass().add("diagram-controls");
    legend.getStyleClass().add("diagram-legend");
    legend.setAlignment(Pos.CENTER_LEFT);
    legend.setMinWidth(0);
    legend.setPrefWidth(0);
    HBox.setHgrow(legend, Priority.ALWAYS);
    setAlignment(Pos.CENTER_LEFT);
    setUp(time, "diagramTime", "time", "time.tip");
    setUp(all, "diagramAll", "all", "all.tip");
    setUp(clearHighlight, "diagramLightsOff", "lights_off", "lights_off.tip");
    setUp(compressIdle, "diagramSilence", "cut", "cut.tip");
    setUp(zoomIn, "diagramZoomIn", "zoom_in", "zoom_in.tip");
    setUp(fit, "diagramFit", "fit", "fit.tip");
    setUp(follow, "diagramFollow", "follow", "follow.tip");
    setUp(hidden, "diagramHidden", "hidden", "hidden.tip");
    LocalizedBindings.bind(
        hidden.textProperty(), () -> TEXTS.get("hidden", hiddenCount.get()), hiddenCount);
    time.setOnAction(_ -> viewModel.setAxis(selectedAxis()));
    compressIdle.setSelected(true);
    compressIdle.setOnAction(time.getOnAction());
    zoomIn.setOnAction(_ -> zoomToMeasured.run());
    hidden.setOnAction(_ ->
        selectionState
            .rowOrderProperty()
            .set(selectionState.rowOrderProperty().get().showingAll()));
    all.selectedProperty().bindBidirectional(allMessages);
    fit.setOnAction(_ -> viewModel.fit());
    follow.setOnAction(_ -> viewModel.follow());
    clearHighlight.setOnAction(_ -> selectionState.clearHighlight());
    arrange(labelMenu);
    LocalizedBindings.onLanguageChange(legend, () -> updateLegend(legendHighlight));
    refresh(SelectionState.Highlight.NONE);
  }

  private void arrange(MenuButton labelMenu) {
    var more = overflowMenu(() -> TEXTS.get("more"));
    more.setId("diagramMore");
    more.setMinWidth(USE_PREF_SIZE);
    getChildren().addAll(legend, hidden, clearHighlight, zoomIn, follow, fit);
    getChildren().addAll(compressIdle, time, all, labelMenu, more);
    for (var button :
        List.of(compressIdle, time, fit, hidden, zoomIn, all, clearHighlight, follow)) {
      addFoldable(button, () -> offered.contains(button), () -> menuItem(button));
    }
  }

  private static MenuItem menuItem(ButtonBase button) {
    var item = new CheckMenuItem(button.getText());
    item.setSelected(button instanceof ToggleButton toggle && toggle.isSelected());
    item.setOnAction(_ -> button.fire());
    return item;
  }

  static MenuButton labelMenu(
      ObservableValue<EventLabels> labels, Consumer<EventLabels> choose, BooleanProperty isBlank) {
    var menu = new MenuButton();
    menu.setId("diagramLabels");
    menu.setMinWidth(Region.USE_PREF_SIZE);
    Tooltips.install(menu, () -> TEXTS.get("labels.tip"));
    LocalizedBindings.bind(
        menu.textProperty(),
        () -> labels.getValue() == EventLabels.NONE ? TEXTS.get("labels") : name(labels.getValue()),
        labels);
    var group = new ToggleGroup();
    for (var choice : EnumSet.complementOf(EnumSet.of(EventLabels.BOXES))) {
      var item = new RadioMenuItem();
      item.setToggleGroup(group);
      LocalizedBindings.bind(item.textProperty(), () -> name(choice));
      item.setOnAction(_ -> {
        var staysBlank = isBlank.get() && choice != EventLabels.NONE;
        choose.accept(choice);
        isBlank.set(staysBlank);
      });
      labels.subscribe(chosen -> item.setSelected(chosen == choice));
      menu.getItems().add(item);
    }
    var boxes = new CheckMenuItem();
    LocalizedBindings.bind(boxes.textProperty(), () -> name(EventLabels.BOXES));
    boxes.selectedProperty().bindBidirectional(isBlank);
    boxes.setOnAction(_ -> {
      if (labels.getValue() == EventLabels.NONE || labels.getValue() == EventLabels.BOXES) {
        choose.accept(isBlank.get() ? EventLabels.BOXES : EventLabels.NONE);
      }
    });
    menu.getItems().addAll(new SeparatorMenuItem(), boxes);
    return menu;
  }

  private static String name(EventLabels labels) {
    return TEXTS.get("labels.choice." + labels.name().toLowerCase(Locale.ROOT));
  }

  void refresh(SelectionState.Highlight light) {
    time.setSelected(viewModel.viewport().axis() != Axis.ORDER);
    var nodes = viewModel.nodes();
    hiddenCount.set(nodes.size() - selectionState.rowOrderProperty().get().shown(nodes).size());
    var useful = usefulButtons(light);
    if (!useful.equals(offered)) {
      offered = useful;
      requestLayout();
    }
    if (!light.equals(legendHighlight) || !signs.equals(viewModel.legend())) {
      signs = viewModel.legend();
      legendHighlight = light;
      updateLegend(light);
    }
  }

  private List<ButtonBase> usefulButtons(SelectionState.Highlight light) {
    var buttons = new ArrayList<ButtonBase>(List.of(fit, time, all));
    if (time.isSelected() && viewModel.hasIdlePeriods()) {
      buttons.add(compressIdle);
    }
    if (hiddenCount.get() > 0) {
      buttons.add(hidden);
    }
    if (viewModel.isBehind()) {
      buttons.add(follow);
    }
    // There is no button that clears the measurement; any click clears it.
    if (!(selectionState.measureProperty().get() instanceof Measure.None)) {
      buttons.add(zoomIn);
    }
    if (!(light instanceof SelectionState.Highlight.None)) {
      buttons.add(clearHighlight);
    }
    return buttons;
  }

  private void updateLegend(SelectionState.Highlight light) {
    var entries = legend.getChildren();
    switch (light) {
      case SelectionState.Highlight.None _ -> {
        entries.setAll(signs.stream().map(Sign::label).toList());
        entries.forEach(sign -> hideIfClipped((Region) sign));
      }
      case SelectionState.Highlight.Cone _ ->
          entries.setAll(
              legendEntry(TEXTS.get("legend.past"), "news"),
              legendEntry(TEXTS.get("legend.future"), "news"),
              legendEntry(TEXTS.get("legend.concurrent"), "quiet"));
      case SelectionState.Highlight.Trace(var rumour) ->
          entries.setAll(
              legendEntry(TEXTS.get("legend.heard", rumour.text()), "news"),
              legendEntry(TEXTS.get("legend.else"), "quiet"));
    }
  }

  /// An entry of the legend.
  record Sign(String key, String styleClass) {
    Label label() {
      return legendEntry(TEXTS.get(key), styleClass);
    }
  }

  /// Returns the legend of a diagram without a highlight.
  static List<Sign> signs(FrameFilter filter, DiagramIndex index) {
    var signs = new ArrayList<Sign>();
    var automatic = index.hasQuorums() ? "legend.request" : "legend.taught";
    var arrow = index.isManual() ? "legend.message" : automatic;
    signs.add(new Sign(arrow, "news"));
    if (!index.waits().isEmpty()) {
      signs.add(new Sign("legend.buffered", "news"));
      signs.add(new Sign("legend.released", "news"));
    }
    if (index.hasQuorums()) {
      signs.add(new Sign("legend.reply", "reply"));
    }
    if ((filter == FrameFilter.ALL || index.hasRounds()) && !index.isManual()) {
      signs.add(new Sign("legend.old", "quiet"));
    }
    signs.add(new Sign("legend.ignored", "quiet"));
    signs.add(new Sign("legend.lost", "cut"));
    return signs;
  }

  private static Label legendEntry(String text, String styleClass) {
    var label = new Label(text);
    label.getStyleClass().addAll("diagram-sign", styleClass);
    label.setMinWidth(0);
    return label;
  }

  private Axis selectedAxis() {
    if (!time.isSelected()) {
      return Axis.ORDER;
    }
    return compressIdle.isSelected() ? Axis.BUSY_TIME : Axis.TIME;
  }

  private static void setUp(ButtonBase button, String id, String textKey, String tipKey) {
    button.setId(id);
    LocalizedBindings.bind(button.textProperty(), () -> TEXTS.get(textKey));
    Tooltips.install(button, () -> TEXTS.get(tipKey));
    button.setMinWidth(Region.USE_PREF_SIZE);
  }

  private void hideIfClipped(Region sign) {
    sign.setMinWidth(USE_PREF_SIZE);
    sign.visibleProperty()
        .bind(
            sign.layoutXProperty()
                .add(sign.widthProperty())
                .lessThanOrEqualTo(legend.widthProperty()));
  }
}
