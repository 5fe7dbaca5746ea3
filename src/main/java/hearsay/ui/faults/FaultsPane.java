package hearsay.ui.faults;

import static hearsay.ui.control.FormControls.button;
import static hearsay.ui.control.FormControls.column;
import static hearsay.ui.control.FormControls.label;
import static hearsay.ui.control.FormControls.section;
import static hearsay.ui.control.FormControls.sections;

import hearsay.base.text.Texts;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.Slider;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The pane for editing link faults, bound to a [FaultsViewModel]. Application thread only.
public final class FaultsPane extends StackPane {
  private static final int LIST_ROWS = 5;

  private static final double ROW_EMS = 2.2;

  private static final Texts TEXTS = Texts.of(FaultsPane.class);

  private final FaultsViewModel model;

  public FaultsPane(FaultsViewModel model) {
    this.model = model;
    setId("faultsPane");
    getStyleClass().add("faults");
    // Parts that appear during editing come last, so that nothing moves under the mouse.
    var change =
        section(scopes(), hint(), presets(), cut(), fields(), buttons(), preview(), time());
    var body = column("sections", change);
    body.disableProperty().bind(model.obstacleProperty().isNotEmpty());
    var scroll = sections(body, list());
    VBox.setVgrow(scroll, Priority.ALWAYS);
    getChildren().add(new VBox(scroll, obstacle(), frame()));
  }

  private Node obstacle() {
    var words = text(model.obstacleProperty(), "obstacle");
    words.setId("faultsObstacle");
    words.setMinHeight(USE_PREF_SIZE);
    return words;
  }

  private Node scopes() {
    var group = new ToggleGroup();
    var row = new FlowPane();
    row.getStyleClass().add("scopes");
    for (var scope : Scope.values()) {
      var button = new ToggleButton();
      button.setId("scope-" + scope);
      LocalizedBindings.bind(
          button.textProperty(),
          () -> scope.text(model.linkProperty().get()),
          model.linkProperty());
      button.setToggleGroup(group);
      if (scope != Scope.ALL) {
        button.disableProperty().bind(model.linkProperty().isNull());
      }
      button.setOnAction(
          event -> {
            model.scopeProperty().set(scope);
            button.setSelected(true);
          });
      model.scopeProperty().subscribe(chosen -> button.setSelected(chosen == scope));
      row.getChildren().add(button);
    }
    return row;
  }

  private Node hint() {
    var hint = label("", "quiet");
    LocalizedBindings.bind(
        hint.textProperty(),
        () -> TEXTS.get(model.linkProperty().get() == null ? "hint" : "hint.other"),
        model.linkProperty());
    return hint;
  }

  /// Creates the preset buttons. Presets are easy to undo, so they are applied without
  /// confirmation.
  private Node presets() {
    return row(Stream.of(FaultPreset.values()).map(this::preset).toArray(Node[]::new));
  }

  private Node preset(FaultPreset preset) {
    var button = button(preset::title, "preset-" + preset, () -> model.apply(preset));
    Tooltips.install(button, preset::tip);
    return button;
  }

  private Node cut() {
    var cut = new CheckBox();
    LocalizedBindings.bind(cut.textProperty(), () -> TEXTS.get("cut"));
    cut.setWrapText(true);
    cut.setId("faultCut");
    cut.selectedProperty().bindBidirectional(model.form().cutProperty());
    cut.indeterminateProperty().bindBidirectional(model.form().cutMixedProperty());
    return cut;
  }

  private Node fields() {
    return column(
        "fields",
        model.form().fields().stream()
            .map(field -> new FaultRow(field, model::apply))
            .toArray(Node[]::new));
  }

  private Node preview() {
    var words = text(model.previewProperty(), "preview");
    words.setId("faultsPreview");
    return words;
  }

  private Node time() {
    return text(model.timeProperty(), "quiet");
  }

  private Node buttons() {
    var apply = button(() -> TEXTS.get("apply"), "faultsApply", model::apply);
    apply.getStyleClass().add("accent");
    apply.disableProperty().bind(model.applicableProperty().not());
    var undo = button(() -> TEXTS.get("undo"), "faultsUndo", model::undo);
    var redo = button(() -> TEXTS.get("redo"), "faultsRedo", model::redo);
    explain(undo, "undo.step", model.undoableProperty());
    explain(redo, "redo.step", model.redoableProperty());
    return row(apply, button(() -> TEXTS.get("reset"), "faultsReset", model::reset), undo, redo);
  }

  private static void explain(Button button, String key, ObservableValue<String> step) {
    var tip = new Tooltip();
    LocalizedBindings.bind(tip.textProperty(), () -> TEXTS.get(key, step.getValue()), step);
    button.setTooltip(tip);
    button.disableProperty().bind(step.map(String::isEmpty));
  }

  private Node frame() {
    var frame = model.frame();
    var drop = button(() -> TEXTS.get("frame.drop"), "dropFrame", frame::drop);
    var duplicate = button(() -> TEXTS.get("frame.duplicate"), "duplicateFrame", frame::duplicate);
    drop.disableProperty().bind(frame.inFlightProperty().not());
    duplicate.disableProperty().bind(frame.inFlightProperty().not());
    var section =
        section(
            label(() -> TEXTS.get("frame"), "heading"),
            text(frame.textProperty(), "words"),
            row(drop, duplicate));
    section.getStyleClass().add("picked-frame");
    section.disableProperty().bind(model.obstacleProperty().isNotEmpty());
    Visibility.bind(section, Bindings.isNotEmpty(frame.textProperty()));
    return section;
  }

  private Node list() {
    var list = new ListView<>(model.faultyLinks());
    list.setId("faultyLinks");
    list.setCellFactory(FaultyLinkCell::new);
    list.setPlaceholder(label(() -> TEXTS.get("list.none"), "quiet"));
    list.setStyle("-fx-pref-height: " + LIST_ROWS * ROW_EMS + "em;");
    list.getSelectionModel()
        .selectedItemProperty()
        .subscribe(
            row -> {
              if (row != null) {
                model.select(row.link());
              }
            });
    var heading = label("", "heading");
    LocalizedBindings.bind(
        heading.textProperty(),
        () -> TEXTS.get("list", model.faultyLinks().size()),
        model.faultyLinks());
    list.accessibleTextProperty().bind(heading.textProperty());
    return section(heading, list);
  }

  private static final class FaultyLinkCell extends ListCell<FaultyLinkRow> {
    private static final double SCROLL_BAR_WIDTH = 24;

    FaultyLinkCell(ListView<FaultyLinkRow> list) {
      setWrapText(true);
      prefWidthProperty().bind(list.widthProperty().subtract(SCROLL_BAR_WIDTH));
    }

    @Override
    protected void updateItem(FaultyLinkRow row, boolean isEmpty) {
      super.updateItem(row, isEmpty);
      setText(isEmpty || row == null ? "" : row.title() + "  " + row.text());
    }
  }

  private static Label text(ObservableValue<String> words, String style) {
    var label = label("", style);
    label.textProperty().bind(words);
    Visibility.bind(label, words.map(text -> !text.isEmpty()));
    return label;
  }

  private static Node row(Node... buttons) {
    var row = new FlowPane(buttons);
    row.getStyleClass().add("buttons");
    return row;
  }

  private static final class FaultRow extends VBox {
    private static final double MIN_SLIDER_WIDTH = 48;

    FaultRow(FaultField field, Runnable onEnter) {
      var text = new TextField();
      text.setId("fault" + field.id());
      LocalizedBindings.bind(text.promptTextProperty(), () -> TEXTS.get("field.differs"));
      text.textProperty().bindBidirectional(field.textProperty());
      text.setOnAction(event -> onEnter.run());
      LocalizedBindings.bind(
          text.accessibleTextProperty(),
          () -> TEXTS.get("field.unit", field.name(), field.unit().name()));
      var slider = new Slider(0, field.unit().sliderMax(), 0);
      slider.setId("slider" + field.id());
      slider.setBlockIncrement(field.unit().step());
      slider.valueProperty().bindBidirectional(field.sliderProperty());
      LocalizedBindings.bind(slider.accessibleTextProperty(), field::name);
      HBox.setHgrow(slider, Priority.ALWAYS);
      slider.setPrefWidth(0); // takes the remaining width
      // Hide the slider if large text leaves no space for it. The value can still be typed.
      slider.visibleProperty().bind(slider.widthProperty().greaterThan(MIN_SLIDER_WIDTH));
      var name = new Label();
      LocalizedBindings.bind(name.textProperty(), field::name);
      name.getStyleClass().add("name");
      name.setLabelFor(text);
      var unit = new Label(field.unit().name());
      unit.getStyleClass().add("unit");
      var line = new HBox(name, slider, text, unit);
      line.getStyleClass().add("field");
      getChildren().addAll(line, text(field.errorProperty(), "error"));
    }
  }
}
