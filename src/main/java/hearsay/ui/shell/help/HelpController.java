package hearsay.ui.shell.help;

import static hearsay.ui.graph.style.Styles.styled;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.legend.GraphSymbol;
import hearsay.ui.model.settings.KeyChoice;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.shell.action.ActionList;
import hearsay.ui.shell.action.ActionSearch;
import java.util.Arrays;
import java.util.List;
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
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.TilePane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The controller of the help sheet, which lists symbols, gestures and shortcuts.
public final class HelpController {
  private static final Texts TEXTS = Texts.of(HelpController.class);

  private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");

  private static final double SMALLEST_TEXT = 13;
  private static final double LARGEST_TEXT = 24;

  /// The width of the help sheet and its margins.
  private static final double WIDTH_EM = 70;

  private final ActionList actions;
  private final Overlays panels;
  private final ObservableValue<Boolean> dark;
  private final ObservableValue<Rule> rule;

  @FXML private StackPane root;
  @FXML private Label title;
  @FXML private Label about;
  @FXML private Label change;
  @FXML private TextField helpQuery;
  @FXML private Button reset;
  @FXML private Button close;
  @FXML private VBox content;
  @FXML private TilePane signs;
  @FXML private HBox keys;
  @FXML private ScrollPane sheet;

  public HelpController(
      ActionList actions,
      Overlays panels,
      ObservableValue<Boolean> dark,
      ObservableValue<Rule> rule) {
    this.actions = actions;
    this.rule = rule;
    this.panels = panels;
    this.dark = dark;
  }

  @FXML
  private void initialize() {
    Visibility.bind(root, panels.helpShownProperty());
    Stream.of(root.visibleProperty(), root.widthProperty(), helpQuery.textProperty(), dark)
        .forEach(each -> each.addListener((property, before, now) -> show()));
    LocalizedBindings.bind(title.textProperty(), () -> TEXTS.get("help.title"));
    LocalizedBindings.bind(helpQuery.promptTextProperty(), () -> TEXTS.get("help.search"));
    helpQuery.accessibleTextProperty().bind(helpQuery.promptTextProperty());
    LocalizedBindings.bind(close.textProperty(), () -> TEXTS.get("help.close"));
    var message = panels.keyRebinder().messageProperty();
    LocalizedBindings.bind(
        change.textProperty(),
        () -> message.get().isEmpty() ? TEXTS.get("change.offer") : message.get(),
        message);
    LocalizedBindings.bind(reset.textProperty(), () -> TEXTS.get("change.reset"));
    reset.setOnAction(_ -> panels.keyRebinder().reset());
    close.setOnAction(_ -> panels.helpShownProperty().set(false));
    LocalizedBindings.onLanguageChange(root, this::rebuild);
    sheet.accessibleTextProperty().bind(title.textProperty());
    root.visibleProperty()
        .subscribe((before, isShown) -> {
          if (isShown) {
            helpQuery.clear();
            sheet.requestFocus();
          }
        });
  }

  private void rebuild() {
    Visibility.set(reset, !KeyChoice.current().changed().isEmpty());
    var owner = root.getScene() == null ? null : root.getScene().getFocusOwner();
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
    var query = helpQuery.getText();

    var text = Math.floor(Math.clamp(root.getWidth() / WIDTH_EM, SMALLEST_TEXT, LARGEST_TEXT));
    content.setStyle("-fx-font-size: " + text + "px");
    signs
        .getChildren()
        .setAll(
            Arrays.stream(GraphSymbol.values())
                .filter(sign -> sign.isUsedUnder(rule.getValue()))
                .filter(sign -> ActionSearch.matches(sign.meaning(), query))
                .map(sign -> legendRow(sign, text, dark.getValue(), window.getOutputScaleX()))
                .toList());
    keys.getChildren()
        .setAll(
            Stream.of(KeyHelp.gestures(rule.getValue()), KeyHelp.shortcuts(actions))
                .map(groups -> column(groups, query))
                .filter(column -> !column.getChildren().isEmpty())
                .toList());
    var isEmpty = signs.getChildren().isEmpty() && keys.getChildren().isEmpty();
    var summary =
        switch (rule.getValue().family()) {
          case STATE_COUNTER -> "help.about";
          case OPERATION_COUNTER -> "help.about.operations";
          case CUSTOM_COUNTER -> "help.about.custom";
          case CART -> "help.about.cart";
        };
    about.setText(TEXTS.get(isEmpty ? "palette.none" : summary));
    Visibility.set(about, isEmpty || query.isBlank());
    content.applyCss();
  }

  private static HBox legendRow(GraphSymbol sign, double text, boolean isDark, double scale) {
    var label = new Label(sign.meaning());
    label.setWrapText(true);
    return FormControls.row("help-sign", sign.sample(text, isDark, scale), label);
  }

  private VBox column(List<KeyHelp> groups, String query) {
    var column = FormControls.column("help-column");
    for (var group : groups) {
      var lines = group.filter(query).lines();
      if (!lines.isEmpty()) {
        column.getChildren().add(styled(new Label(group.title()), "help-group"));
        lines.forEach(line -> column.getChildren().add(row(line)));
      }
    }
    return column;
  }

  private HBox row(KeyHelp.Line line) {
    var command = line.command();
    Labeled key = command == null ? new Label(line.keys()) : new Button(line.keys());
    key.getStyleClass().add("help-key");
    key.setMinWidth(Region.USE_PREF_SIZE);
    if (command != null) {
      makeRebindable((Button) key, command);
    }
    var meaning = new Label(line.meaning());
    meaning.setWrapText(true);
    meaning.setMaxWidth(Double.MAX_VALUE);
    HBox.setHgrow(meaning, Priority.ALWAYS);
    return FormControls.row("help-row", meaning, key);
  }

  private void makeRebindable(Button key, KeyCommand command) {
    key.setId("key-" + command);
    key.getStyleClass().add("key-button");
    key.setAccessibleText(KeyRebinder.name(command) + ": " + key.getText());
    key.setOnAction(event -> panels.keyRebinder().choose(command));
    Visibility.whileShown(key, panels.keyRebinder().chosenProperty())
        .subscribe(chosen -> key.pseudoClassStateChanged(CHOSEN, chosen == command));
  }
}
