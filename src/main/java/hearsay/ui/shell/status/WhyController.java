package hearsay.ui.shell.status;

import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.LinkCommands;
import hearsay.ui.model.narration.VerdictViewModel;
import hearsay.ui.model.settings.Appearance;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The controller of the "Why?" panel, which explains the status. The graph makes room for the
/// panel, whose height is fixed so that the nodes move only when it opens or closes.
public final class WhyController {
  private static final Texts TEXTS = Texts.of(WhyController.class);

  /// The minimum width at which the panel's buttons stay beside the explanation text.
  private static final int MIN_BESIDE_EM = 28;

  private static final int HEAL_EM = 12;

  private static final PseudoClass NARROW = PseudoClass.getPseudoClass("narrow");

  private final CommandGate gate;
  private final Appearance appearance;
  private final LinkCommands links;
  private final VerdictViewModel judgement;

  @FXML private HBox whyArea;
  @FXML private BorderPane whyPanel;
  @FXML private HBox whyActions;
  @FXML private VBox whyLines;
  @FXML private Button heal;
  @FXML private Button closeWhy;

  public WhyController(
      VerdictViewModel judgement, CommandGate gate, Appearance appearance, LinkCommands links) {
    this.gate = gate;
    this.appearance = appearance;
    this.links = links;
    this.judgement = judgement;
  }

  @FXML
  private void initialize() {
    whyPanel.visibleProperty().bind(judgement.whyShownProperty());
    Visibility.detachWhileHidden(whyArea.getChildren());
    var em = appearance.textSize();
    Runnable fit =
        () ->
            arrange(
                whyArea.getWidth() < (MIN_BESIDE_EM + (heal.isVisible() ? HEAL_EM : 0)) * em.get());
    Stream.of(em, whyArea.widthProperty(), heal.visibleProperty())
        .forEach(cause -> cause.subscribe(fit));
    judgement
        .whyProperty()
        .addListener((property, before, now) ->
            whyLines.getChildren().setAll(now.lines().stream().map(WhyController::line).toList()));
    heal.setMnemonicParsing(false); // a name may contain an underscore
    var verdict = judgement.verdictProperty();
    LocalizedBindings.bind(
        heal.textProperty(),
        () -> TEXTS.get("heal", judgement.names().in(NodeNames.links(verdict.get().heal()))),
        verdict);
    LocalizedBindings.bind(closeWhy.textProperty(), () -> TEXTS.get("close"));
    var obstacle = gate.obstacleProperty();
    Visibility.bind(
        heal,
        Bindings.createBooleanBinding(
            () -> !verdict.get().heal().isEmpty() && obstacle.get().isEmpty(), verdict, obstacle));
  }

  private void arrange(boolean isNarrow) {
    if (isNarrow != (whyPanel.getBottom() != null)) {
      whyPanel.setRight(null);
      whyPanel.setBottom(isNarrow ? whyActions : null);
      whyPanel.setRight(isNarrow ? null : whyActions);
      whyPanel.pseudoClassStateChanged(NARROW, isNarrow);
    }
  }

  private static Label line(String text) {
    var label = new Label(text);
    label.getStyleClass().add("notice-text");
    label.setWrapText(true);
    return label;
  }

  @FXML
  private void heal() {
    links.heal(judgement.verdictProperty().get().heal());
    closeWhy();
  }

  @FXML
  private void closeWhy() {
    judgement.whyShownProperty().set(false);
  }
}
