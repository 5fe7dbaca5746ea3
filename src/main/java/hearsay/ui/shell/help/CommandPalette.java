package hearsay.ui.shell.help;

import hearsay.base.text.Texts;
import hearsay.ui.control.FxmlForm;
import hearsay.ui.control.Visibility;
import hearsay.ui.shell.action.ActionList;
import hearsay.ui.shell.action.ActionSearch;
import java.util.function.Predicate;
import javafx.application.Platform;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/// An overlay with one text field, which searches the actions and course or asks for an action's
/// argument. It is part of the scene only while it is open.
public final class CommandPalette extends StackPane {
  private static final Texts TEXTS = Texts.of(CommandPalette.class);

  /// The number of rows kept in view above the selected one.
  private static final int ROWS_ABOVE = 5;

  private final Pane window;
  private final @Nullable Node previousFocus;
  private boolean isListing;

  @FXML private TextField commandQuery;
  @FXML private Label commandHint;
  @FXML private ListView<ActionSearch.Result> commandResults;

  private CommandPalette(Scene scene, String prompt) {
    window = (Pane) scene.getRoot();
    previousFocus = scene.getFocusOwner();
    FxmlForm.load(this, "palette.fxml", TEXTS);
    commandQuery.setPromptText(prompt);
    commandQuery.setAccessibleText(prompt);
    addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
    setOnMouseClicked(click -> {
      if (equals(click.getTarget()) && click.getButton() == MouseButton.PRIMARY) {
        close();
      }
    });
    window.getChildren().add(this);
    applyCss(); // the field ignores typing until it has a skin
    commandQuery.requestFocus();
    // The palette is modal. Once it has closed, this request has no effect.
    commandQuery
        .focusedProperty()
        .subscribe((before, now) -> Platform.runLater(commandQuery::requestFocus));
  }

  public static boolean isOpen(Scene scene) {
    return scene.getRoot().getChildrenUnmodifiable().stream()
        .anyMatch(CommandPalette.class::isInstance);
  }

  public static void closeIfOpen(Scene scene) {
    scene.getRoot().getChildrenUnmodifiable().stream()
        .filter(CommandPalette.class::isInstance)
        .findFirst()
        .ifPresent(palette -> ((CommandPalette) palette).close());
  }

  public static void search(Scene scene, ActionList actions, LessonSearch course) {
    if (!isOpen(scene)) {
      var search = new ActionSearch(actions);
      var palette = new CommandPalette(scene, TEXTS.get("palette"));
      course.load(results -> {
        search.addAll(results);
        palette.listAgain(search);
      });
      palette.showResults(search);
    }
  }

  /// Asks for a value, and stays open until `accept` returns true or the user cancels.
  public static void ask(Scene scene, String prompt, Predicate<String> accept) {
    var palette = new CommandPalette(scene, prompt);
    Visibility.set(palette.commandResults, false);
    palette.commandHint.setText(prompt);
    palette.commandQuery.setOnAction(event -> {
      if (accept.test(palette.commandQuery.getText())) {
        palette.close();
      } else {
        palette.commandHint.getStyleClass().setAll("label", "refusal");
        palette.commandQuery.selectAll();
      }
    });
  }

  private void showResults(ActionSearch search) {
    commandHint.setText(TEXTS.get("palette.hint"));
    commandResults.setPlaceholder(new Label(TEXTS.get("palette.none")));
    commandResults.setCellFactory(list -> new ResultCell());
    commandQuery.setOnAction(event -> run(commandResults.getSelectionModel().getSelectedItem()));
    commandQuery.textProperty().subscribe(_ -> list(search));
    isListing = true;
  }

  /// Lists what the query finds. Enter runs a weak match only after the user has selected it.
  private void list(ActionSearch search) {
    var query = commandQuery.getText();
    var found = search.find(query);
    commandResults.getItems().setAll(found);
    commandResults.getSelectionModel().clearSelection();
    commandResults.scrollTo(0);
    commandQuery.setAccessibleHelp(null);
    if (!found.isEmpty() && ActionSearch.isGoodMatch(found.getFirst(), query)) {
      select(0);
    }
  }

  /// Adds results that were read after the list was first shown, and keeps the selection.
  private void listAgain(ActionSearch search) {
    if (isListing) {
      var selected = commandResults.getSelectionModel().getSelectedItem();
      list(search);
      if (selected != null) {
        select(commandResults.getItems().indexOf(selected));
      }
    }
  }

  private void onKey(KeyEvent key) {
    var selected = commandResults.getSelectionModel().getSelectedIndex();
    var previous = Math.max(0, selected) - 1;
    switch (key.getCode()) {
      case ESCAPE -> close();
      case UP -> select(previous);
      case DOWN -> select(selected + 1);
      case TAB -> select(key.isShiftDown() ? previous : selected + 1);
      default -> {
        return;
      }
    }
    key.consume();
  }

  private void select(int index) {
    if (!commandResults.getItems().isEmpty()) {
      var row = Math.floorMod(index, commandResults.getItems().size());
      commandResults.getSelectionModel().select(row);
      commandResults.scrollTo(Math.max(0, row - ROWS_ABOVE));
      commandQuery.setAccessibleHelp(commandResults.getItems().get(row).title());
    }
  }

  private void run(ActionSearch.@Nullable Result result) {
    if (result != null && result.action().isEnabled()) {
      close();
      result.action().run();
    }
  }

  private void close() {
    if (previousFocus != null) {
      previousFocus.requestFocus();
    }
    window.getChildren().remove(this);
    isListing = false;
  }

  private final class ResultCell extends ListCell<ActionSearch.Result> {
    private final Label menu = new Label();
    private final Label title = new Label();
    private final Label keys = new Label();
    private final HBox row = new HBox(menu, title, keys);

    ResultCell() {
      menu.getStyleClass().addAll("quiet", "command-menu");
      title.setMaxWidth(Double.MAX_VALUE);
      HBox.setHgrow(title, Priority.ALWAYS);
      keys.getStyleClass().add("help-key");
      keys.setMinWidth(USE_PREF_SIZE);
      setPrefWidth(0); // follow the list's width instead of scrolling sideways
      setOnMouseClicked(click -> run(getItem()));
    }

    @Override
    protected void updateItem(ActionSearch.@Nullable Result result, boolean isEmpty) {
      super.updateItem(result, isEmpty);
      setGraphic(result == null ? null : row);
      if (result != null) {
        menu.setText(result.menu());
        title.setText(result.title() + (result.action().isChecked() ? " ✓" : ""));
        keys.setText(result.action().shortcutText());
        row.setDisable(!result.action().isEnabled());
        setAccessibleText(result.title());
      }
    }
  }
}
