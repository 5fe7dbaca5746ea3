package hearsay.ui.shell.menu;

import hearsay.base.text.Texts;
import hearsay.cluster.link.Partitions.Cut;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.ComparisonViewModel;
import hearsay.ui.model.command.LinkCommands;
import hearsay.ui.model.command.PartitionOffer;
import hearsay.ui.model.command.PartitionOffers;
import hearsay.ui.shell.help.Overlays;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// The controller of the Partition menu. Hovering over or focusing a menu item previews the links
/// that the item would cut.
public final class PartitionController {
  private static final Texts TEXTS = Texts.of(PartitionController.class);

  private static final double MARGIN = 8;

  /// The width at which the row of node buttons wraps.
  private static final double ROW_EM = 16;

  private final LinkCommands links;
  private final ComparisonViewModel comparison;
  private final PartitionOffers partitions;
  private final ObservableValue<Boolean> supportsOneWay;
  private final Overlays panels;

  @FXML private VBox root;
  @FXML private VBox offers;
  @FXML private Button pick;
  @FXML private Button halves;
  @FXML private Button oneWay;
  @FXML private Button random;
  @FXML private Label isolate;
  @FXML private Label knife;
  @FXML private FlowPane isolations;

  public PartitionController(
      LinkCommands links,
      ComparisonViewModel comparison,
      PartitionOffers partitions,
      ObservableValue<Boolean> supportsOneWay,
      Overlays panels) {
    this.supportsOneWay = supportsOneWay;
    this.links = links;
    this.comparison = comparison;
    this.partitions = partitions;
    this.panels = panels;
  }

  @FXML
  private void initialize() {
    List.of(halves, oneWay, random, pick).forEach(this::installHandlers);
    pick.setOnAction(event -> showPicker());
    LocalizedBindings.bind(pick.textProperty(), () -> TEXTS.get("partition.pick"));
    LocalizedBindings.bind(isolate.textProperty(), () -> TEXTS.get("isolate"));
    LocalizedBindings.bind(knife.textProperty(), () -> TEXTS.get("partition.knife"));
    Visibility.bind(oneWay, supportsOneWay);
    offers.addEventFilter(KeyEvent.KEY_PRESSED, this::navigate);
    var shown = panels.partitionShownProperty();
    Visibility.bind(root, shown);
    root.layoutBoundsProperty().subscribe((_, _) -> place());
    panels.partitionCornerProperty().addListener(changed -> place());
    shown.addListener((property, before, now) -> opened(now));
  }

  /// Cycles through the items. JavaFX would move to the nearest control, even one behind the menu.
  private void navigate(KeyEvent key) {
    int step =
        switch (key.getCode()) {
          case DOWN, RIGHT -> 1;
          case UP, LEFT -> -1;
          case TAB -> key.isShiftDown() ? -1 : 1;
          default -> 0;
        };
    if (step != 0) {
      var items =
          Stream.concat(Stream.of(halves, oneWay, random, pick), isolations.getChildren().stream())
              .filter(Node::isVisible)
              .toList();
      int focused = items.indexOf(root.getScene().getFocusOwner());
      items.get(Math.floorMod(focused + step, items.size())).requestFocus();
      key.consume();
    }
  }

  private void place() {
    var corner = panels.partitionCornerProperty().get();
    var room = root.getScene().getRoot().getLayoutBounds().getWidth() - root.getWidth() - MARGIN;
    // A lesson's instruction must stay readable.
    var pane = root.getScene().lookup("#lessonPane");
    var paneEnd = pane == null ? 0 : pane.localToScene(pane.getLayoutBounds()).getMaxX() + MARGIN;
    root.setTranslateX(Math.max(MARGIN, Math.min(Math.max(corner.getX(), paneEnd), room)));
    // While presenting, the button is at the bottom of the window, and the menu opens upwards.
    var button = root.getScene().lookup("#partition").getLayoutBounds();
    var above = corner.getY() - button.getHeight() - root.getHeight() - MARGIN / 2;
    root.setTranslateY(
        corner.getY() > root.getScene().getHeight() / 2
            ? Math.max(0, above)
            : corner.getY() + MARGIN / 2);
  }

  private void opened(boolean isOpen) {
    clearPreview();
    root.getChildren().setAll(offers);
    if (isOpen) {
      offer(halves, partitions.halves());
      offer(oneWay, partitions.oneWay());
      offer(random, partitions.random());
      isolations.getChildren().setAll(isolationButtons(partitions));
      fitIsolations();
      halves.requestFocus();
    }
  }

  private void showPicker() {
    var picker =
        new SidePicker(
            partitions.choice(),
            choice -> preview(choice.cut()),
            choice -> {
              panels.partitionShownProperty().set(false);
              links.makeSide(choice.side());
            });
    // The focus must move first, because the menu closes when it loses the focus.
    root.getChildren().add(picker);
    picker.open();
    root.getChildren().remove(offers);
  }

  /// Shrinks the row of node buttons to its content, because a `FlowPane` is otherwise as wide as
  /// its wrap length.
  private void fitIsolations() {
    isolations.applyCss();
    var children = isolations.getChildren();
    var inOneRow =
        children.stream().mapToDouble(child -> Math.ceil(child.prefWidth(-1))).sum()
            + Math.max(0, children.size() - 1) * isolations.getHgap();
    isolations.setPrefWrapLength(Math.min(inOneRow, ROW_EM * halves.getFont().getSize()));
  }

  private List<Node> isolationButtons(PartitionOffers partitions) {
    var buttons = new ArrayList<Node>();
    for (var offer : partitions.isolations()) {
      var button = new Button();
      button.getStyleClass().add("isolate");
      button.setId("isolate-" + offer.name());
      button.setMnemonicParsing(false); // a name may contain an underscore
      button.setAccessibleText(TEXTS.get("isolate.node", offer.name()));
      installHandlers(button);
      offer(button, offer);
      buttons.add(button);
    }
    return buttons;
  }

  private static void offer(Button button, PartitionOffer offer) {
    button.setText(offer.name());
    button.setUserData(offer);
  }

  private void installHandlers(Button button) {
    // Move the focus too, so that only the item that Enter would choose is highlighted.
    button.setOnMouseEntered(event -> {
      button.requestFocus();
      preview(button);
    });
    button.setOnMouseExited(event -> clearPreview());
    button.setOnAction(event -> choose(button));
    button
        .focusedProperty()
        .addListener((property, before, isFocused) -> {
          if (isFocused) {
            preview(button);
          }
        });
  }

  private void preview(Button button) {
    if (button.getUserData() instanceof PartitionOffer offer) {
      preview(offer.cut());
    } else {
      clearPreview();
    }
  }

  private void preview(Cut cut) {
    links.showPreview(cut);
    comparison.preview(cut);
  }

  private void clearPreview() {
    links.clearPreview();
    comparison.preview(null);
  }

  private void choose(Button button) {
    panels.partitionShownProperty().set(false);
    if (button.getUserData() instanceof PartitionOffer offer) {
      links.apply(offer.cut());
    }
  }
}
