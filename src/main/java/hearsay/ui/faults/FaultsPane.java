package hearsay.ui.faults;

import static hearsay.ui.control.FormControls.button;
import static hearsay.ui.control.FormControls.label;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.FxmlForm;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.Slider;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The pane for editing link faults, bound to a [FaultsViewModel]. Application thread only.
public final class FaultsPane extends VBox {
  private static final Texts TEXTS = Texts.of(FaultsPane.class);

  private final FaultsViewModel model;

  @FXML private VBox faultEditor;
  @FXML private FlowPane faultScopes;
  @FXML private Label faultsHint;
  @FXML private FlowPane faultPresets;
  @FXML private CheckBox faultCut;
  @FXML private VBox faultFields;
  @FXML private Button faultsApply;
  @FXML private Button faultsReset;
  @FXML private Label faultsPreview;
  @FXML private Label faultsTime;
  @FXML private Label faultyLinksTitle;
  @FXML private ListView<FaultyLinkRow> faultyLinks;
  @FXML private Label faultsObstacle;
  @FXML private VBox pickedFrame;
  @FXML private Label pickedFrameText;
  @FXML private Button dropFrame;
  @FXML private Button duplicateFrame;

  public FaultsPane(FaultsViewModel model) {
    this.model = model;
    FxmlForm.load(this, "faults.fxml", TEXTS);
    addScopes();
    bindEditor();
    bindList();
    bindPickedFrame();
    bindOrHide(faultsObstacle, model.obstacleProperty());
  }

  private void addScopes() {
    var group = new ToggleGroup();
    for (var scope : Scope.values()) {
      var button = new ToggleButton();
      button.setMnemonicParsing(false); // a name may contain an underscore
      button.setId("scope-" + scope);
      LocalizedBindings.bind(
          button.textProperty(),
          () -> model.names().getValue().in(scope.text(model.linkProperty().get())),
          model.linkProperty(),
          model.names());
      button.setToggleGroup(group);
      if (scope != Scope.ALL) {
        button.disableProperty().bind(model.linkProperty().isNull());
      }
      button.setOnAction(event -> {
        model.scopeProperty().set(scope);
        button.setSelected(true);
      });
      model.scopeProperty().subscribe(chosen -> button.setSelected(chosen == scope));
      faultScopes.getChildren().add(button);
    }
  }

  private void bindEditor() {
    faultEditor.disableProperty().bind(model.obstacleProperty().isNotEmpty());
    LocalizedBindings.bind(
        faultsHint.textProperty(),
        () -> TEXTS.get(model.linkProperty().get() == null ? "hint" : "hint.other"),
        model.linkProperty());
    // Back takes a preset back, so it is applied without confirmation.
    for (var preset : FaultPreset.values()) {
      var button = button(preset::title, "preset-" + preset, () -> model.apply(preset));
      Tooltips.install(button, preset::tip);
      faultPresets.getChildren().add(button);
    }
    faultCut.selectedProperty().bindBidirectional(model.form().cutProperty());
    faultCut.indeterminateProperty().bindBidirectional(model.form().cutMixedProperty());
    for (var field : model.form().fields()) {
      faultFields.getChildren().add(new FaultRow(field, model::apply));
    }
    faultsApply.disableProperty().bind(model.applicableProperty().not());
    faultsApply.setOnAction(_ -> model.apply());
    faultsReset.setOnAction(_ -> model.reset());
    bindOrHide(faultsPreview, model.previewProperty());
    bindOrHide(faultsTime, model.timeProperty());
  }

  private void bindPickedFrame() {
    var frame = model.frame();
    dropFrame.setOnAction(_ -> frame.drop());
    duplicateFrame.setOnAction(_ -> frame.duplicate());
    dropFrame.disableProperty().bind(frame.inFlightProperty().not());
    duplicateFrame.disableProperty().bind(frame.inFlightProperty().not());
    pickedFrameText.textProperty().bind(frame.textProperty());
    pickedFrame.disableProperty().bind(model.obstacleProperty().isNotEmpty());
    Visibility.bind(pickedFrame, Bindings.isNotEmpty(frame.textProperty()));
  }

  private void bindList() {
    faultyLinks.setItems(model.faultyLinks());
    faultyLinks.setCellFactory(FaultyLinkCell::new);
    faultyLinks.setPlaceholder(label(() -> TEXTS.get("list.none"), "quiet"));
    faultyLinks
        .getSelectionModel()
        .selectedItemProperty()
        .subscribe(row -> {
          if (row != null) {
            model.select(row.link());
          }
        });
    LocalizedBindings.bind(
        faultyLinksTitle.textProperty(),
        () -> TEXTS.get("list", model.faultyLinks().size()),
        model.faultyLinks());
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

  /// Binds a label's text, and hides the label while the text is empty.
  private static void bindOrHide(Label label, ObservableValue<String> text) {
    label.textProperty().bind(text);
    Visibility.bind(label, label.textProperty().isNotEmpty());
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
      var line = FormControls.row("field", name, slider, text, unit);
      var error = label("", "error");
      bindOrHide(error, field.errorProperty());
      getChildren().addAll(line, error);
    }
  }
}
