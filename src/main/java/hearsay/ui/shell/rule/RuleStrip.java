package hearsay.ui.shell.rule;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.rule.RuleFiles;
import hearsay.ui.model.rule.RuleStatus;
import hearsay.ui.model.rule.RuleVerdict;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The strip above the graph that shows the verdict on the open rule file, and offers to play its
/// story and to restart. It is absent without a file and while a recording is shown. JavaFX thread
/// only.
public final class RuleStrip extends VBox {
  private static final Texts TEXTS = Texts.of(RuleStrip.class);
  private static final PseudoClass GOOD = PseudoClass.getPseudoClass("good");
  private static final PseudoClass WRONG = PseudoClass.getPseudoClass("wrong");
  private static final PseudoClass UNDECIDED = PseudoClass.getPseudoClass("undecided");

  // The status bar's signs.
  private static final PseudoClass CHECK = PseudoClass.getPseudoClass("check");
  private static final PseudoClass CROSS = PseudoClass.getPseudoClass("cross");
  private static final PseudoClass PIE = PseudoClass.getPseudoClass("pie");
  private static final PseudoClass EXCLAMATION = PseudoClass.getPseudoClass("exclamation");

  private final RuleFiles rules;
  private final ObservableValue<String> recording;
  private final Region sign = new Region();
  private final Label headline = label("ruleVerdict", "rule-verdict");
  private final Label version = label("ruleVersion", "rule-version");
  private final FlowPane evidence = new FlowPane();
  private final Button play;
  private final Button restart;

  /// @param recording the title of the recording that is shown, or empty
  public RuleStrip(RuleFiles rules, ObservableValue<String> recording) {
    this.rules = rules;
    this.recording = recording;
    play = FormControls.button(() -> TEXTS.get("play"), "rulePlay", rules::askToPlay);
    restart = FormControls.button(() -> TEXTS.get("restart"), "ruleRestart", rules::restart);
    Tooltips.describe(play, () -> TEXTS.get("play.tip"));
    Tooltips.describe(restart, () -> TEXTS.get("restart.tip"));
    play.getStyleClass().add("accent");
    play.setMinWidth(USE_PREF_SIZE);
    restart.setMinWidth(USE_PREF_SIZE);
    sign.getStyleClass().add("verdict-shape");
    headline.setWrapText(true);
    version.setWrapText(true);
    evidence.setId("ruleEvidence");
    evidence.getStyleClass().add("rule-evidence");
    evidence.setMinWidth(0);
    Tooltips.install(headline, this::wholeVerdict, rules.statusProperty());
    Tooltips.install(evidence, this::wholeVerdict, rules.statusProperty());

    var words = FormControls.column("rule-words", headline, version);
    HBox.setHgrow(words, Priority.ALWAYS);
    var head = FormControls.row("rule-head", sign, words, play, restart);
    getChildren().addAll(head, evidence);
    setId("ruleStrip");
    getStyleClass().add("rule-strip");
    setMinWidth(0);
    getStylesheets().add(FormControls.styleSheet("rule.css"));
    rules.statusProperty().subscribe((_, _) -> update());
    recording.subscribe((_, _) -> update());
    LocalizedBindings.onLanguageChange(this, this::update);
  }

  private static Label label(String id, String style) {
    var label = new Label();
    label.setId(id);
    label.getStyleClass().add(style);
    label.setMinWidth(0);
    return label;
  }

  private void update() {
    var status = rules.statusProperty().get();
    Visibility.set(this, status != null && recording.getValue().isEmpty());
    if (status == null) {
      evidence.getChildren().clear();
      return;
    }
    showVerdict(status);
    version.setText(
        switch (status.running()) {
          case SAVED_VERSION -> "";
          case OLDER_VERSION -> TEXTS.get("older");
          case STOPPED -> TEXTS.get("stopped");
        });
    var needsRestart = status.running() != RuleStatus.Running.SAVED_VERSION;
    Visibility.set(version, needsRestart);
    Visibility.set(play, status.verdict().story().isPresent());
    play.setDisable(!status.canPlay());
    restart.setDisable(!status.canRestart());
    restart.getStyleClass().remove("accent");
    if (needsRestart && !play.isVisible()) {
      restart.getStyleClass().add("accent");
    }
  }

  private void showVerdict(RuleStatus status) {
    var verdict = status.verdict();
    var isChecking = verdict instanceof RuleVerdict.Checking;
    var isWrong = !isChecking && !verdict.isPassed() && !verdict.isUndecided();
    headline.setText(verdict.headline(status.name()));
    pseudoClassStateChanged(GOOD, verdict.isPassed());
    pseudoClassStateChanged(WRONG, isWrong);
    pseudoClassStateChanged(UNDECIDED, verdict.isUndecided());
    sign.pseudoClassStateChanged(EXCLAMATION, verdict.isUndecided());
    sign.pseudoClassStateChanged(CHECK, verdict.isPassed());
    sign.pseudoClassStateChanged(CROSS, isWrong);
    sign.pseudoClassStateChanged(PIE, isChecking);
    // During a check the old evidence keeps its place, so that the graph does not jump twice.
    evidence.setVisible(!isChecking);
    if (!isChecking) {
      evidence.getChildren().setAll(verdict.evidence().stream().map(this::line).toList());
      verdict.hint().map(this::hint).ifPresent(evidence.getChildren()::add);
    }
    evidence.setManaged(!evidence.getChildren().isEmpty());
  }

  private Label line(String text) {
    var label = new Label(text.strip().replaceFirst(": +", ": ").replaceAll("\\R", " "));
    if (text.startsWith(" ")) {
      label.getStyleClass().add("rule-state");
    }
    label.maxWidthProperty().bind(evidence.widthProperty());
    return label;
  }

  private Label hint(String text) {
    var label = line(text);
    label.getStyleClass().add("rule-hint");
    label.setWrapText(true);
    return label;
  }

  private String wholeVerdict() {
    var status = rules.statusProperty().get();
    return status == null
        ? ""
        : (status.verdict().headline(status.name())
                + "\n"
                + String.join("\n", status.verdict().details()))
            .strip();
  }
}
