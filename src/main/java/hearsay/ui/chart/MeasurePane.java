package hearsay.ui.chart;

import static hearsay.ui.control.FormControls.button;
import static hearsay.ui.control.FormControls.label;
import static hearsay.ui.control.FormControls.section;
import static hearsay.ui.control.FormControls.sections;

import hearsay.base.text.Texts;
import hearsay.journal.analysis.EventText;
import hearsay.journal.event.GossipSettings;
import hearsay.ui.control.FormControls;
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
import java.util.function.Supplier;
import javafx.beans.InvalidationListener;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Spinner;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.StackPane;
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
  private final Pane chart = new Pane(pixels);
  private final Spinner<Integer> fanout = spinner("fanout", 1, GossipSettings.MAX_PEERS, 1);
  private final Spinner<Integer> interval =
      spinner(
          "syncInterval",
          GossipSettings.MIN_INTERVAL_MILLIS,
          GossipSettings.MAX_INTERVAL_MILLIS,
          100);
  private final Spinner<Integer> peers = spinner("syncPeers", 1, GossipSettings.MAX_PEERS, 1);

  private final BooleanBinding isChanged;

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
    setId("measurePane");
    getStyleClass().addAll("faults", "measure");
    choice.gossipProperty().subscribe(this::show);
    isChanged =
        Bindings.createBooleanBinding(
            () -> !enteredSettings().equals(choice.gossipProperty().get()),
            fanout.valueProperty(),
            interval.valueProperty(),
            peers.valueProperty(),
            choice.gossipProperty());
    var gossip = gossipSection();
    Visibility.bind(gossip, hasGossip);
    getChildren().add(sections(trialsSection(), gossip));
  }

  private Node gossipSection() {
    for (var number : List.of(fanout, interval, peers)) {
      number.addEventHandler(KeyEvent.KEY_PRESSED, key -> applyOnEnter(key, number));
    }
    return section(
        label(() -> TEXTS.get("gossip"), "heading"),
        row(() -> TEXTS.get("gossip.fanout"), fanout, () -> TEXTS.get("gossip.peers")),
        row(() -> TEXTS.get("gossip.every"), interval, () -> TEXTS.get("gossip.millis")),
        row(() -> TEXTS.get("gossip.asks"), peers, () -> TEXTS.get("gossip.peers")),
        label(() -> TEXTS.get("gossip.about"), "quiet"),
        applyButton("gossipApply"));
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

  private Node applyButton(String id) {
    var apply = button(() -> TEXTS.get("gossip.apply"), id, () -> choice.gossip(enteredSettings()));
    apply.getStyleClass().add("accent");
    apply.setMinWidth(USE_PREF_SIZE);
    apply
        .disableProperty()
        .bind(
            Bindings.createBooleanBinding(
                () -> !isChanged.get() || isBlocked(),
                isChanged,
                gate.obstacleProperty(),
                gate.progressProperty()));
    return apply;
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

  private Node trialsSection() {
    var start =
        button(
            () -> TEXTS.get("trials.start", Trials.RUNS),
            "runTrials",
            () -> trials.start(originNode()));
    start.disableProperty().bind(gate.obstacleProperty().isNotEmpty());
    var isRunning = trials.progressProperty().isNotEmpty();
    // Edited settings must be applied first, or the results would not match the fields.
    var first =
        new HBox(applyButton("gossipApplyFirst"), label(() -> TEXTS.get("gossip.first"), "quiet"));
    first.getStyleClass().add("field");
    Visibility.bind(first, isChanged.and(isRunning.not()));
    Visibility.bind(start, isChanged.or(isRunning).not());
    var cancel = button(() -> TEXTS.get("cancel"), "cancelTrials", trials::cancel);
    cancel.setMinWidth(USE_PREF_SIZE);
    Visibility.bind(cancel, isRunning);
    List.of(start, cancel).forEach(FormControls::ignoreSecondClick);
    var progress = label("", "quiet");
    progress.textProperty().bind(trials.progressProperty());
    var actions = new HBox(start, first, cancel, progress);
    actions.getStyleClass().add("field");
    var caption = label("", "words");
    caption.setId("trialsWords");
    LocalizedBindings.bind(
        caption.textProperty(), () -> TrialsDrawing.of(trials.runs()).text(), trials.runs());
    var earlier = label("", "quiet");
    earlier.setId("trialsBefore");
    LocalizedBindings.bind(
        earlier.textProperty(),
        () -> TEXTS.get("trials.before", TrialsDrawing.of(trials.earlier()).text()),
        trials.earlier());
    Visibility.bind(earlier, Bindings.isNotEmpty(trials.earlier()));
    chart.setMinSize(0, 0);
    InvalidationListener changed = any -> draw();
    trials.runs().addListener(changed);
    chart.widthProperty().addListener((property, before, now) -> draw());
    chart.heightProperty().addListener((property, before, now) -> draw());
    appearance.darkProperty().addListener((property, before, now) -> draw());
    appearance.textSize().addListener((property, before, now) -> draw());
    LocalizedBindings.onLanguageChange(chart, this::draw);
    return section(
        label(() -> TEXTS.get("trials"), "heading"),
        label(() -> TEXTS.get("trials.about"), "quiet"),
        actions,
        chart,
        caption,
        earlier);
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
    interval.getValueFactory().setValue(now.syncIntervalMillis());
    peers.getValueFactory().setValue(now.maxSyncPeers());
  }

  private GossipSettings enteredSettings() {
    return new GossipSettings(fanout.getValue(), interval.getValue(), peers.getValue());
  }

  private static Spinner<Integer> spinner(String id, int min, int max, int step) {
    var spinner = new Spinner<Integer>(min, max, min, step);
    spinner.setId(id);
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
    spinner.setEditable(true);
    return spinner;
  }

  /// Shows `number` in the spinner's editor. JavaFX does not refresh the editor's text if the
  /// spinner's value is unchanged.
  private static int showInEditor(Spinner<Integer> spinner, double number) {
    spinner.getEditor().setText(Integer.toString((int) number));
    return (int) number;
  }

  private static Node row(Supplier<String> name, Spinner<Integer> number, Supplier<String> unit) {
    var caption = label(name, "name");
    caption.setLabelFor(number);
    var row = new HBox(caption, number, label(unit, "unit"));
    row.getStyleClass().add("field");
    return row;
  }
}
