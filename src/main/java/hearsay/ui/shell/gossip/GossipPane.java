package hearsay.ui.shell.gossip;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.chart.SpreadChart;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.Palette;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.gossip.ShownCurve;
import hearsay.ui.model.gossip.SimulatedMeans;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.Appearance;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The Gossip panel: the settings, the curves and the simulated means. While a lesson locks the
/// settings, it has only the curves. JavaFX thread only.
public final class GossipPane extends StackPane {
  private static final Texts TEXTS = Texts.of(GossipPane.class);

  /// The widths, in ems, that the panel needs with all its controls, and for the chart alone. The
  /// text of a narrower panel shrinks.
  private static final double CONTROLS_EMS = 23;

  private static final double CHART_EMS = 15;

  private final LabViewModel lab;
  private final GossipControls controls;
  private final SpreadChart chart = new SpreadChart();
  private final Label hint = label("gossipHint", "about");
  private final Label tally = label("gossipTally", "means");
  private final Label meansTitle = label("gossipMeansTitle", "quiet");
  private final Label means = label("gossipMeans", "means");
  private final Label residue = label("gossipResidue", "means");

  public GossipPane(LabViewModel lab) {
    this.lab = lab;
    controls = new GossipControls(lab);
    setId("gossipPane");
    getStyleClass().addAll("right-pane", "gossip");
    getStylesheets().add(FormControls.styleSheet("gossip.css"));
    VBox.setVgrow(chart, Priority.ALWAYS);
    var column =
        FormControls.column(
            "gossip-body", controls, chart, hint, tally, new VBox(meansTitle, means, residue));
    column.setMinWidth(0);
    var scroll = new ScrollPane(column);
    scroll.setFitToWidth(true);
    scroll.setFitToHeight(true);
    var close =
        FormControls.closeButton(
            () -> TEXTS.get("close"), "closeGossip", () -> lab.panes().gossipProperty().set(false));
    close.getStyleClass().add("flat");
    setAlignment(close, Pos.TOP_RIGHT);
    getChildren().addAll(scroll, close);
    lab.pulses().add(this::isVisible, _ -> refresh());
    widthProperty().subscribe(_ -> refresh());
    lab.races().offeredProperty().subscribe((_, _) -> refresh());
  }

  private static Label label(String id, String style) {
    var label = FormControls.label("", style);
    label.setId(id);
    label.setMinHeight(USE_PREF_SIZE);
    Visibility.bind(label, label.textProperty().isNotEmpty());
    return label;
  }

  private void refresh() {
    var shown = lab.snapshotProperty().get();
    var isLocked =
        lab.nodes().isLocked(Control.GOSSIP) || lab.presentation().hides(Concealed.SETUP);
    double fitting =
        Math.floor(
            getWidth() / (lab.nodes().isLocked(Control.EVERYTHING) ? CHART_EMS : CONTROLS_EMS));
    double em =
        Math.min(lab.appearance().textSize().get(), Math.max(Appearance.DESK_TEXT, fitting));
    setStyle("-fx-font-size: " + em + "px;");
    var isForClass = lab.appearance().presenting().get() && lab.presentation().get().isInStory();
    Visibility.set(controls, !isLocked && !isForClass);
    controls.show(shown);

    var curves = lab.gossip().curves();
    Visibility.set(chart, shown.rounds().isOn());
    chart.show(curves, shown.nodes().size(), Palette.of(lab.appearance().darkProperty().get()), em);
    tally.setText(lab.races().tally());
    hint.setText(hint(shown.rounds(), curves, isLocked));

    var result = lab.gossip().means();
    meansTitle.setText(
        result.map(it -> TEXTS.get(it.push().stops() ? "means.endless" : "means")).orElse(""));
    means.setText(result.map(SimulatedMeans.Result::roundsText).orElse(""));
    residue.setText(result.map(SimulatedMeans.Result::residueText).orElse(""));
  }

  private String hint(GossipRounds rounds, List<ShownCurve> curves, boolean isLocked) {
    if (!rounds.isOn()) {
      return isLocked ? TEXTS.get("about.tree") : "";
    } else if (lab.presentation().hides(Concealed.TRAFFIC)) {
      return TEXTS.get("hint.hidden");
    } else if (lab.presentation().get().lesson().isPresent()
        || lab.presentation().hides(Concealed.FUTURE)) {
      return "";
    } else if (curves.stream().anyMatch(it -> it.rounds() > 0)) {
      return curves.size() == 2 && tally.getText().isEmpty() ? TEXTS.get("hint.luck") : "";
    }
    return TEXTS.get(rounds.isManual() ? "hint.manual" : "hint");
  }
}
