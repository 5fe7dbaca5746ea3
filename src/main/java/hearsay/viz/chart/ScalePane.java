package hearsay.viz.chart;

import static hearsay.viz.control.FormParts.button;
import static hearsay.viz.control.FormParts.label;

import hearsay.lab.Appearance;
import hearsay.lab.ScaleLab;
import hearsay.simulation.scale.ScaleSweep;
import hearsay.text.Texts;
import hearsay.viz.control.Presence;
import hearsay.viz.control.Said;
import hearsay.viz.draw.PixelLayer;
import hearsay.viz.draw.Surface;
import hearsay.viz.draw.SvgSurface;
import hearsay.viz.draw.TextSize;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.InvalidationListener;
import javafx.beans.binding.Bindings;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.image.Image;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;

/// How far a rumour has to go among 10 to a million nodes: counts it, and draws the points as they
/// come. Application thread only.
public final class ScalePane extends VBox {
  private static final Texts TEXTS = Texts.of(ScalePane.class);

  /// The pane is at least so many letters wide and high, or its words would leave the plot no room.
  private static final double WIDTH_EMS = 56;

  private static final double HEIGHT_EMS = 38;

  /// Pixels; smaller letters are not read.
  private static final double LEAST_EM = 12;

  private final ScaleLab lab;
  private final Appearance appearance;
  private final PixelLayer pixels = new PixelLayer();
  private final Pane chart = new Pane(pixels);
  private final ChoiceBox<Integer> end = new ChoiceBox<>();

  /// @param export what stands at the right of the buttons
  public ScalePane(ScaleLab lab, Appearance appearance, Region export) {
    this.lab = lab;
    this.appearance = appearance;
    setId("scalePane");
    getStyleClass().add("scale");
    end.getItems().setAll(ScaleLab.ends());
    end.setValue(end.getItems().getLast());
    Said.again(end, this::nameEnds);
    var words = label("", "words");
    Said.by(words.textProperty(), this::verdict, lab.progressProperty(), lab.failureProperty());
    getChildren()
        .addAll(
            label(() -> TEXTS.say("scale.question"), "heading"),
            label(() -> TEXTS.say("scale.about"), "quiet"),
            actions(export),
            chart,
            words);
    VBox.setVgrow(chart, Priority.ALWAYS);
    chart.setMinSize(0, 0);
    chart.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    var size = appearance.textSize();
    styleProperty()
        .bind(
            Bindings.createStringBinding(
                () -> "-fx-font-size: " + fitting(size.get()) + "px;",
                size,
                widthProperty(),
                heightProperty()));
    InvalidationListener changed = any -> draw();
    lab.points().addListener(changed);
    for (var sign :
        List.of(
            chart.widthProperty(),
            chart.heightProperty(),
            end.valueProperty(),
            appearance.darkProperty(),
            appearance.textSize())) {
      sign.addListener(changed);
    }
    Said.again(chart, this::draw);
  }

  /// A size of letters in pixels, or a smaller one for which there is room.
  private double fitting(double wanted) {
    var room = Math.floor(Math.min(getWidth() / WIDTH_EMS, getHeight() / HEIGHT_EMS));
    return Math.min(wanted, Math.max(LEAST_EM, room));
  }

  private void nameEnds() {
    end.setConverter(
        new StringConverter<>() {
          @Override
          public String toString(Integer nodes) {
            return TEXTS.say("scale.nodes", nodes);
          }

          @Override
          public Integer fromString(String written) {
            throw new UnsupportedOperationException("nobody writes here");
          }
        });
  }

  private Node actions(Region export) {
    end.setId("scaleEnd");
    var isRunning = lab.progressProperty().greaterThanOrEqualTo(0);
    end.disableProperty().bind(isRunning);
    var start =
        button(() -> TEXTS.say("scale.start"), "scaleStart", () -> lab.start(end.getValue()));
    start.getStyleClass().add("accent");
    start.setDefaultButton(true);
    Presence.bind(start, isRunning.not());
    var cancel = button(() -> TEXTS.say("cancel"), "scaleCancel", lab::cancel);
    Presence.bind(cancel, isRunning);
    var progress = label("", "quiet");
    Said.by(
        progress.textProperty(),
        () ->
            isRunning.get()
                ? TEXTS.say("percent", Math.min(99, Math.round(100 * lab.progressProperty().get())))
                : end.getItems().contains(ScaleSweep.MAX_NODES) ? "" : TEXTS.say("scale.memory"),
        lab.progressProperty());
    HBox.setHgrow(progress, Priority.ALWAYS);
    var upTo = label(() -> TEXTS.say("scale.up_to"), "name");
    Stream.of(upTo, start, cancel, export).forEach(it -> it.setMinWidth(USE_PREF_SIZE));
    var actions = new HBox(upTo, end, start, cancel, progress, export);
    actions.getStyleClass().add("field");
    return actions;
  }

  /// Once all is counted.
  private String verdict() {
    if (!lab.failureProperty().get().isEmpty()) {
      return TEXTS.say("scale.failed", lab.failureProperty().get());
    }
    return lab.progressProperty().get() == ScaleLab.IDLE ? drawing().verdict() : "";
  }

  private ScaleDrawing drawing() {
    return new ScaleDrawing(List.copyOf(lab.points()), end.getValue());
  }

  private void draw() {
    if (chart.getWidth() < 1 || chart.getHeight() < 1 || getScene() == null) {
      return;
    }
    var window = getScene().getWindow();
    pixels.fit(chart.getWidth(), chart.getHeight(), window == null ? 1 : window.getOutputScaleX());
    pixels.draw(surface -> drawing().draw(sheet(surface), colors()));
    chart.setAccessibleText(drawing().spoken());
  }

  private ChartSurface sheet(Surface surface) {
    double em = fitting(TextSize.of(appearance).smallest());
    return new ChartSurface(surface, chart.getWidth(), chart.getHeight(), em);
  }

  private ChartColors colors() {
    return ChartColors.of(appearance.darkProperty().get());
  }

  /// The chart as it is now.
  public Image picture() {
    return snapshot(null, null);
  }

  /// The same as a file of shapes.
  public String svg() {
    var svg = new SvgSurface(chart.getWidth(), chart.getHeight(), TEXTS.say("scale.question"));
    drawing().draw(sheet(svg), colors());
    return svg.file();
  }
}
