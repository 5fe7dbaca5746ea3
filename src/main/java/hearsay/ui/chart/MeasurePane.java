package hearsay.ui.chart;

import hearsay.base.text.Texts;
import hearsay.journal.analysis.EventText;
import hearsay.journal.event.GossipSettings;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.FxmlForm;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.draw.TextSize;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.experiment.Trials;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.setup.ClusterChoice;
import java.math.BigInteger;
import java.util.List;
import javafx.beans.InvalidationListener;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.value.ObservableValue;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Spinner;
import javafx.scene.control.SpinnerValueFactory.IntegerSpinnerValueFactory;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.converter.IntegerStringConverter;

/// The Measure tab, which edits gossip settings and times how long an update takes to reach all
/// nodes. JavaFX thread only.
public final class MeasurePane extends StackPane {
  private static final Texts TEXTS = Texts.of(MeasurePane.class);

  private static final double CHART_EMS = 11;

  private final ClusterChoice choice;
  private final CommandGate gate;
  private final SelectionState selectionState;
  private final Trials trials;
  private final Appearance appearance;
  private final PixelLayer pixels = new PixelLayer();
  private final BooleanBinding isChanged;

  @FXML private Button runTrials;
  @FXML private HBox applyFirst;
  @FXML private Button gossipApplyFirst;
  @FXML private Button cancelTrials;
  @FXML private Label trialsAbout;
  @FXML private Label trialsProgress;
  @FXML private VBox trialsResults;
  @FXML private Pane chart;
  @FXML private Label trialsWords;
  @FXML private Label trialsBefore;
  @FXML private VBox gossipForm;
  @FXML private Spinner<Integer> fanout;
  @FXML private Spinner<Integer> syncInterval;
  @FXML private Spinner<Integer> syncPeers;
  @FXML private Button gossipApply;

  public MeasurePane(
      ClusterChoice choice,
      ObservableValue<Boolean> hasGossip,
      CommandGate gate,
      SelectionState selectionState,
      Trials trials,
      Appearance appearance) {
    this.choice = choice;
    this.gate = gate;
    this.selectionState = selectionState;
    this.trials = trials;
    this.appearance = appearance;
    FxmlForm.load(this, "measure.fxml", TEXTS);
    configure(fanout, 1, GossipSettings.MAX_PEERS, 1);
    configure(
        syncInterval, GossipSettings.MIN_INTERVAL_MILLIS, GossipSettings.MAX_INTERVAL_MILLIS, 100);
    configure(syncPeers, 1, GossipSettings.MAX_PEERS, 1);
    choice.gossipProperty().subscribe(this::show);
    isChanged =
        Bindings.createBooleanBinding(
            () -> !enteredSettings().equals(choice.gossipProperty().get()),
            fanout.valueProperty(),
            syncInterval.valueProperty(),
            syncPeers.valueProperty(),
            choice.gossipProperty());
    Visibility.bind(gossipForm, hasGossip);
    List.of(gossipApply, gossipApplyFirst).forEach(this::bindApply);
    bindTrials();
  }

  /// Applies the spinner's value when Enter is pressed. The spinner then gives up the focus, so
  /// that the digit keys work as shortcuts again.
  private void applyOnEnter(KeyEvent key, Spinner<Integer> number) {
    if (key.getCode() == KeyCode.ENTER) {
      number.commitValue();
      if (isChanged.get() && !isBlocked()) {
        choice.gossip(enteredSettings());
      }
      requestFocus();
    }
  }

  private void bindApply(Button apply) {
    apply.setOnAction(_ -> choice.gossip(enteredSettings()));
    apply
        .disableProperty()
        .bind(
            Bindings.createBooleanBinding(
                () -> !isChanged.get() || isBlocked(),
                isChanged,
                gate.obstacleProperty(),
                gate.progressProperty()));
  }

  private String originNode() {
    var event = selectionState.selectedEvent();
    return event == null
        ? selectionState.selectedNodeProperty().get()
        : EventText.nodes(event).stream().findFirst().orElse("");
  }

  private boolean isBlocked() {
    return !gate.obstacleProperty().get().isEmpty() || !gate.progressProperty().get().isEmpty();
  }

  private void bindTrials() {
    LocalizedBindings.bind(runTrials.textProperty(), () -> TEXTS.get("trials.start", Trials.RUNS));
    runTrials.setOnAction(_ -> trials.start(originNode()));
    var isRefused = trials.refusalProperty().isNotEmpty();
    runTrials.disableProperty().bind(gate.obstacleProperty().isNotEmpty().or(isRefused));
    Visibility.bind(trialsAbout, isRefused.not());
    var isRunning = trials.progressProperty().isNotEmpty();
    // Edited settings must be applied first, or the results would not match the fields.
    Visibility.bind(applyFirst, isChanged.and(isRunning.not()));
    Visibility.bind(runTrials, isChanged.or(isRunning).not());
    cancelTrials.setOnAction(_ -> trials.cancel());
    Visibility.bind(cancelTrials, isRunning);
    List.of(runTrials, cancelTrials).forEach(FormControls::ignoreSecondClick);
    trialsProgress
        .textProperty()
        .bind(
            Bindings.when(isRefused)
                .then(trials.refusalProperty())
                .otherwise(trials.progressProperty()));
    LocalizedBindings.bind(
        trialsWords.textProperty(), () -> TrialsDrawing.of(trials.runs()).text(), trials.runs());
    LocalizedBindings.bind(
        trialsBefore.textProperty(),
        () -> TEXTS.get("trials.before", TrialsDrawing.of(trials.earlier()).text()),
        trials.earlier());
    Visibility.bind(trialsBefore, Bindings.isNotEmpty(trials.earlier()));
    // An empty chart would push the gossip settings out of view.
    Visibility.bind(trialsResults, Bindings.isNotEmpty(trials.runs()).or(isRunning));
    chart.getChildren().add(pixels);
    InvalidationListener changed = any -> draw();
    trials.runs().addListener(changed);
    chart.widthProperty().addListener((property, before, now) -> draw());
    chart.heightProperty().addListener((property, before, now) -> draw());
    appearance.darkProperty().addListener((property, before, now) -> draw());
    appearance.textSize().addListener((property, before, now) -> draw());
    LocalizedBindings.onLanguageChange(chart, this::draw);
  }

  private void draw() {
    var text = TextSize.of(appearance);
    chart.setPrefHeight(CHART_EMS * text.smallest());
    if (chart.getWidth() < 1 || chart.getHeight() < 1 || getScene() == null) {
      return;
    }
    var window = getScene().getWindow();
    pixels.fit(chart.getWidth(), chart.getHeight(), window == null ? 1 : window.getOutputScaleX());
    pixels.draw(
        surface ->
            TrialsDrawing.of(trials.runs())
                .draw(
                    new ChartSurface(surface, chart.getWidth(), chart.getHeight(), text.smallest()),
                    Palette.of(appearance.darkProperty().get())));
  }

  private void show(GossipSettings now) {
    fanout.getValueFactory().setValue(now.fanout());
    syncInterval.getValueFactory().setValue(now.syncIntervalMillis());
    syncPeers.getValueFactory().setValue(now.maxSyncPeers());
  }

  private GossipSettings enteredSettings() {
    return new GossipSettings(fanout.getValue(), syncInterval.getValue(), syncPeers.getValue());
  }

  private void configure(Spinner<Integer> spinner, int min, int max, int step) {
    spinner.addEventHandler(KeyEvent.KEY_PRESSED, key -> applyOnEnter(key, spinner));
    spinner.setValueFactory(new IntegerSpinnerValueFactory(min, max, min, step));
    spinner
        .getValueFactory()
        .setConverter(
            new IntegerStringConverter() {
              @Override
              public Integer fromString(String written) {
                try {
                  var number = new BigInteger(written.strip());
                  return showInEditor(spinner, Math.clamp(number.doubleValue(), min, max));
                } catch (NumberFormatException e) {
                  return showInEditor(spinner, spinner.getValue());
                }
              }
            });
  }

  /// Shows `number` in the spinner's editor. JavaFX does not refresh the editor's text if the
  /// spinner's value is unchanged.
  private static int showInEditor(Spinner<Integer> spinner, double number) {
    spinner.getEditor().setText(Integer.toString((int) number));
    return (int) number;
  }
}
