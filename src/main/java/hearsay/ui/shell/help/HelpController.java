package hearsay.ui.shell.help;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CounterRule;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.legend.GraphSymbol;
import hearsay.ui.model.settings.KeyChoice;
import hearsay.ui.model.settings.KeyCommand;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.TilePane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The controller of the help sheet, which lists symbols, gestures and shortcuts. The help sheet
/// uses the largest font at which all of its content fits in the window.
public final class HelpController {
  private static final Texts TEXTS = Texts.of(HelpController.class);

  private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");

  private static final double SMALLEST_TEXT = 11;
  private static final double LARGEST_TEXT = 24;

  /// The approximate height of the help sheet, in ems.
  private static final double HEIGHT = 41;

  private final Overlays panels;
  private final ObservableValue<Boolean> dark;
  private final ObservableValue<CounterRule> rule;

  @FXML private StackPane root;
  @FXML private Label title;
  @FXML private Label about;
  @FXML private Label change;
  @FXML private Button reset;
  @FXML private Button close;
  @FXML private VBox content;
  @FXML private TilePane signs;
  @FXML private HBox keys;
  @FXML private ScrollPane sheet;

  public HelpController(
      Overlays panels, ObservableValue<Boolean> dark, ObservableValue<CounterRule> rule) {
    this.rule = rule;
    this.panels = panels;
    this.dark = dark;
  }

  @FXML
  private void initialize() {
    Visibility.bind(root, panels.helpShownProperty());
    Stream.of(root.visibleProperty(), root.widthProperty(), root.heightProperty(), dark)
        .forEach(each -> each.addListener((property, before, now) -> show()));
    LocalizedBindings.bind(title.textProperty(), () -> TEXTS.get("help.title"));
    LocalizedBindings.bind(about.textProperty(), () -> TEXTS.get("help.about"));
    LocalizedBindings.bind(close.textProperty(), () -> TEXTS.get("help.close"));
    var message = panels.keyRebinder().messageProperty();
    LocalizedBindings.bind(
        change.textProperty(),
        () -> message.get().isEmpty() ? TEXTS.get("change.offer") : message.get(),
        message);
    LocalizedBindings.bind(reset.textProperty(), () -> TEXTS.get("change.reset"));
    LocalizedBindings.onLanguageChange(root, this::rebuild);
    sheet.accessibleTextProperty().bind(title.textProperty());
    root.visibleProperty()
        .subscribe(
            (before, isShown) -> {
              if (isShown) {
                sheet.requestFocus();
              }
            });
  }

  private void rebuild() {
    Visibility.set(reset, !KeyChoice.current().changed().isEmpty());
    var owner = root.getScene() == null ? null : root.getScene().getFocusOwner();
    keys.getChildren().clear();
    show();
    if (owner != null && isKeyButton(owner)) {
      Optional.ofNullable(keys.lookup("#" + owner.getId())).ifPresent(Node::requestFocus);
    }
  }

  /// Whether the node is a button that rebinds a shortcut.
  public static boolean isKeyButton(@Nullable Node node) {
    return node != null && node.getStyleClass().contains("key-button");
  }

  private void show() {
    var window = root.getScene() == null ? null : root.getScene().getWindow();
    if (!root.isVisible() || root.getWidth() == 0 || window == null || !window.isShowing()) {
      return; // a closed window can still receive language changes
    }
    if (keys.getChildren().isEmpty()) {
      // Build the list lazily to keep startup fast.
      keys.getChildren().setAll(KeyHelp.columns().stream().map(this::column).toList());
    }
    var text =
        Math.floor(
            Math.clamp(
                Math.min(root.getWidth() / widthInEms(), root.getHeight() / HEIGHT),
                SMALLEST_TEXT,
                LARGEST_TEXT));
    applyFontSize(text, window.getOutputScaleX());
    while (text > SMALLEST_TEXT && content.prefHeight(content.prefWidth(-1)) > root.getHeight()) {
      text--;
      applyFontSize(text, window.getOutputScaleX());
    }
  }

  private void applyFontSize(double text, double scale) {
    content.setStyle("-fx-font-size: " + text + "px");
    signs
        .getChildren()
        .setAll(
            Arrays.stream(GraphSymbol.values())
                .filter(sign -> sign.isUsedUnder(rule.getValue()))
                .map(sign -> legendRow(sign, text, dark.getValue(), scale))
                .toList());
    content.applyCss();
  }

  private double widthInEms() {
    content.applyCss();
    var margins = content.getInsets();
    var width = keys.prefWidth(-1) + margins.getLeft() + margins.getRight();
    return width / close.getFont().getSize();
  }

  private static HBox legendRow(GraphSymbol sign, double text, boolean isDark, double scale) {
    var label = new Label(sign.meaning());
    label.setWrapText(true);
    var row = new HBox(sign.sample(text, isDark, scale), label);
    row.getStyleClass().add("help-sign");
    return row;
  }

  private VBox column(List<KeyHelp> groups) {
    var column = new VBox();
    column.getStyleClass().add("help-column");
    for (var group : groups) {
      var title = new Label(group.title());
      title.getStyleClass().add("help-group");
      column.getChildren().addAll(title, rows(group));
    }
    return column;
  }

  private GridPane rows(KeyHelp group) {
    var rows = new GridPane();
    rows.getStyleClass().add("help-keys");
    for (var line : group.lines()) {
      var parts = new HBox();
      line.parts().stream().map(this::key).forEach(parts.getChildren()::add);
      parts.setMinWidth(HBox.USE_PREF_SIZE);
      var meaning = new Label(KeyChoice.expandKeys(line.meaning()));
      meaning.setWrapText(true);
      meaning.setMinHeight(Label.USE_PREF_SIZE);
      rows.addRow(rows.getRowCount(), parts, meaning);
    }
    return rows;
  }

  private Labeled key(String part) {
    var command =
        Stream.of(KeyCommand.values())
            .filter(each -> part.equals("{" + each.name().toLowerCase(Locale.ROOT) + "}"))
            .findFirst();
    var key = command.isPresent() ? new Button() : new Label();
    key.setText(KeyChoice.expandKeys(part));
    key.getStyleClass().add("help-key");
    command.ifPresent(changed -> makeRebindable((Button) key, changed));
    return key;
  }

  private void makeRebindable(Button key, KeyCommand command) {
    key.setId("key-" + command);
    key.getStyleClass().add("key-button");
    key.setAccessibleText(KeyRebinder.name(command) + ": " + key.getText());
    key.setOnAction(event -> panels.keyRebinder().choose(command));
    panels
        .keyRebinder()
        .chosenProperty()
        .when(key.sceneProperty().isNotNull())
        .subscribe(chosen -> key.pseudoClassStateChanged(CHOSEN, chosen == command));
  }

  @FXML
  private void reset() {
    panels.keyRebinder().reset();
  }

  @FXML
  private void close() {
    panels.helpShownProperty().set(false);
  }
}
