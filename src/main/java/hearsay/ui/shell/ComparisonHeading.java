package hearsay.ui.shell;

import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.gossip.ShownCurve;
import hearsay.ui.model.race.RaceResult;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/// The heading of one side of a comparison. It names the setting that differs and, after a race,
/// the side's result. In rounds it always has the height of a result, so that the nodes do not move
/// when the race ends. JavaFX thread only.
final class ComparisonHeading extends HBox {
  private static final PseudoClass RACE = PseudoClass.getPseudoClass("race");
  private static final PseudoClass WON = PseudoClass.getPseudoClass("won");

  /// The winner's font size in ems of the message bar, and the other sizes as multiples of that.
  private static final double WINNER_EM = 2.1;

  private static final double OTHER_FONT = 0.75;
  private static final double HEIGHT = 1.3;

  private final LabViewModel main;
  private final Supplier<String> title;
  private final Function<RaceResult, RaceResult.Side> side;
  private final Label label = new Label();

  /// @param buttons stand after the text
  ComparisonHeading(
      String id,
      LabViewModel main,
      Supplier<String> title,
      Function<RaceResult, RaceResult.Side> side,
      Node... buttons) {
    this.main = main;
    this.title = title;
    this.side = side;
    label.setId(id);
    label.getStyleClass().add("twin-name");
    setHgrow(label, Priority.ALWAYS);
    getStyleClass().add("twin-head");
    getChildren().add(label);
    getChildren().addAll(buttons);
  }

  void refresh() {
    var race = main.races().resultProperty().get();
    var isRace = main.comparison().isRunning() && main.snapshotProperty().get().rounds().isOn();
    var hasWon = race.filter(it -> it.hasWon(side.apply(it))).isPresent();
    label.setText(race.map(it -> it.heading(side.apply(it))).orElseGet(title));
    pseudoClassStateChanged(RACE, isRace);
    pseudoClassStateChanged(WON, hasWon);

    double largest = WINNER_EM * main.appearance().barTextSize().get();
    setMinHeight(isRace ? Math.ceil(HEIGHT * largest) : USE_COMPUTED_SIZE);
    setMaxHeight(getMinHeight());
    setPrefHeight(getMinHeight());
    double wanted = hasWon ? largest : OTHER_FONT * largest;
    double room = label.getWidth() > 0 ? label.getWidth() : Double.MAX_VALUE;
    double size = TextWidth.fittingSize(label.getText(), wanted, room);
    label.setStyle(isRace ? "-fx-font-size: " + size + "px;" : "");
    var palette = Palette.of(main.appearance().darkProperty().get());
    setStyle(
        race.map(it -> palette.gossip(ShownCurve.colour(side.apply(it).finish().mode().style())))
            .map(colour -> "-race-colour: " + Argb.css(colour) + ";")
            .orElse(""));
  }
}
