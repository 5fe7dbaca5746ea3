package hearsay.ui.chart;

import static hearsay.ui.control.FormControls.button;
import static hearsay.ui.control.FormControls.label;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.draw.TextSize;
import hearsay.ui.model.experiment.ScaleLab;
import hearsay.ui.model.settings.Appearance;
import hearsay.verify.simulation.scale.ScaleSweep;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.image.Image;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;

/// A pane that runs and plots two experiments. One measures how an update spreads in clusters of
/// ten to a million nodes. The other measures how many nodes an update reaches after a mass
/// failure. JavaFX thread only.
public final class ScalePane extends VBox {
  private static final Texts TEXTS = Texts.of(ScalePane.class);

  /// The minimum pane width in ems. In a narrower pane, the font shrinks so that the plot fits.
  private static final double WIDTH_EMS = 60;

  private static final double HEIGHT_EMS = 38;

  /// The smallest readable font size, in pixels.
  private static final double MIN_FONT_SIZE = 12;

  private final ScaleLab lab;
  private final Appearance appearance;
  private final PixelLayer pixels = new PixelLayer();
  private final Pane chart = new Pane(pixels);
  private final ChoiceBox<Integer> maxNodes = new ChoiceBox<>();
  private final ChoiceBox<Integer> clusterSize = new ChoiceBox<>();

  private final RadioButton failureOption = new RadioButton();

  private final BooleanProperty isFailureExperiment = failureOption.selectedProperty();

  /// Creates the pane. The `export` control is disabled while there are no results.
  public ScalePane(ScaleLab lab, Appearance appearance, Region export) {
    this.lab = lab;
    this.appearance = appearance;
    setId("scalePane");
    getStyleClass().add("scale");
    maxNodes.getItems().setAll(ScaleLab.sweepLimits());
    maxNodes.setValue(maxNodes.getItems().getLast());
    clusterSize.getItems().setAll(ScaleLab.FAILURE_CLUSTER_SIZES);
    clusterSize.setValue(clusterSize.getItems().getFirst());
    Stream.of(maxNodes, clusterSize)
        .forEach(sizes -> LocalizedBindings.onLanguageChange(sizes, () -> installConverter(sizes)));
    var about =
        label(
            () -> TEXTS.get(isFailureExperiment.get() ? "kill.about" : "scale.about"),
            "quiet",
            isFailureExperiment);
    var result =
        label(
            this::conclusion,
            "words",
            lab.progressProperty(),
            lab.failureProperty(),
            isFailureExperiment);
    getChildren().addAll(experimentSelector(), about, actions(export), chart, result);
    VBox.setVgrow(chart, Priority.ALWAYS);
    chart.setMinSize(0, 0);
    chart.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    var size = appearance.textSize();
    styleProperty()
        .bind(
            Bindings.createStringBinding(
                () -> "-fx-font-size: " + fitFontSize(size.get()) + "px;",
                size,
                widthProperty(),
                heightProperty()));
    for (var dependency :
        List.of(
            Bindings.createObjectBinding(() -> List.copyOf(lab.points()), lab.points()),
            Bindings.createObjectBinding(() -> List.copyOf(lab.massFailures()), lab.massFailures()),
            chart.widthProperty(),
            chart.heightProperty(),
            maxNodes.valueProperty(),
            isFailureExperiment,
            appearance.darkProperty(),
            appearance.textSize())) {
      Visibility.whileShown(this, dependency).subscribe((_, _) -> draw());
    }
    LocalizedBindings.onLanguageChange(chart, this::draw);
  }

  private double fitFontSize(double wanted) {
    var room = Math.floor(Math.min(getWidth() / WIDTH_EMS, getHeight() / HEIGHT_EMS));
    return Math.min(wanted, Math.max(MIN_FONT_SIZE, room));
  }

  private Node experimentSelector() {
    var spread = new RadioButton();
    failureOption.setId("scaleKill");
    LocalizedBindings.bind(spread.textProperty(), () -> TEXTS.get("scale.question"));
    LocalizedBindings.bind(failureOption.textProperty(), () -> TEXTS.get("kill.question"));
    var group = new ToggleGroup();
    var isRunning = lab.progressProperty().greaterThanOrEqualTo(0);
    for (var question : List.of(spread, failureOption)) {
      question.setToggleGroup(group);
      question.disableProperty().bind(isRunning.and(question.selectedProperty().not()));
    }
    spread.setSelected(true);
    var questions = new FlowPane(spread, failureOption);
    questions.getStyleClass().add("questions");
    // Radio buttons consume Enter before the default button sees it.
    questions.addEventFilter(
        KeyEvent.KEY_PRESSED,
        key -> {
          if (key.getCode() == KeyCode.ENTER && !isRunning.get()) {
            start();
          }
        });
    return questions;
  }

  private static void installConverter(ChoiceBox<Integer> sizes) {
    sizes.setConverter(
        new StringConverter<>() {
          @Override
          public String toString(Integer nodes) {
            return TEXTS.get("scale.nodes", nodes);
          }

          @Override
          public Integer fromString(String written) {
            throw new UnsupportedOperationException("the list is not editable");
          }
        });
  }

  private Node actions(Region export) {
    maxNodes.setId("scaleEnd");
    var isRunning = lab.progressProperty().greaterThanOrEqualTo(0);
    maxNodes.disableProperty().bind(isRunning);
    clusterSize.disableProperty().bind(isRunning);
    Visibility.bind(maxNodes, isFailureExperiment.not());
    Visibility.bind(clusterSize, isFailureExperiment);
    var start = button(() -> TEXTS.get("scale.start"), "scaleStart", this::start);
    start.getStyleClass().add("accent");
    start.setDefaultButton(true);
    Visibility.bind(start, isRunning.not());
    var cancel = button(() -> TEXTS.get("cancel"), "scaleCancel", lab::cancel);
    Visibility.bind(cancel, isRunning);
    var progress = label(this::progressText, "quiet", lab.progressProperty());
    progress.setId("scaleProgress");
    if (!maxNodes.getItems().contains(ScaleSweep.MAX_NODES)) {
      Tooltips.install(maxNodes, () -> TEXTS.get("scale.memory"));
    }
    HBox.setHgrow(progress, Priority.ALWAYS);
    var upTo =
        label(
            () -> TEXTS.get(isFailureExperiment.get() ? "kill.among" : "scale.up_to"),
            "name",
            isFailureExperiment);
    Stream.of(upTo, start, cancel, export).forEach(it -> it.setMinWidth(USE_PREF_SIZE));
    export
        .disableProperty()
        .bind(
            Bindings.when(isFailureExperiment)
                .then(Bindings.isEmpty(lab.massFailures()))
                .otherwise(Bindings.isEmpty(lab.points())));
    return FormControls.row("field", upTo, maxNodes, clusterSize, start, cancel, progress, export);
  }

  private String progressText() {
    double done = lab.progressProperty().get();
    return done >= 0 ? TEXTS.get("percent", Math.min(99, Math.round(100 * done))) : "";
  }

  private void start() {
    if (isFailureExperiment.get()) {
      lab.startMassFailure(clusterSize.getValue());
    } else {
      lab.start(maxNodes.getValue());
    }
  }

  private String conclusion() {
    if (!lab.failureProperty().get().isEmpty()) {
      return TEXTS.get("scale.failed", lab.failureProperty().get());
    }
    return lab.progressProperty().get() == ScaleLab.IDLE ? drawing().conclusion() : "";
  }

  private ExperimentChart drawing() {
    return isFailureExperiment.get()
        ? new FailureDrawing(List.copyOf(lab.massFailures()))
        : new ScaleDrawing(List.copyOf(lab.points()), maxNodes.getValue());
  }

  private void draw() {
    if (chart.getWidth() < 1 || chart.getHeight() < 1 || getScene() == null) {
      return;
    }
    var window = getScene().getWindow();
    pixels.fit(chart.getWidth(), chart.getHeight(), window == null ? 1 : window.getOutputScaleX());
    pixels.draw(surface -> drawing().draw(chartSurface(surface), colors()));
    chart.setAccessibleText(drawing().accessibleText());
  }

  private ChartSurface chartSurface(Surface surface) {
    double em = fitFontSize(TextSize.of(appearance).smallest());
    return new ChartSurface(surface, chart.getWidth(), chart.getHeight(), em);
  }

  private Palette colors() {
    return Palette.of(appearance.darkProperty().get());
  }

  public Image picture() {
    return snapshot(null, null);
  }

  public String svg() {
    var svg =
        new SvgSurface(
            chart.getWidth(),
            chart.getHeight(),
            TEXTS.get(isFailureExperiment.get() ? "kill.question" : "scale.question"));
    drawing().draw(chartSurface(svg), colors());
    return svg.document();
  }

  public String csv() {
    return drawing().csv();
  }
}
