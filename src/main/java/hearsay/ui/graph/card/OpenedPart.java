package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.inside.NodePainter;
import hearsay.ui.graph.inside.NodePainter.DiskButton;
import hearsay.ui.graph.inside.NodePanel;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.NodeCommands;
import java.util.List;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// The lower part of an opened card: a [NodePanel] and its buttons. JavaFX thread only.
final class OpenedPart extends Region {
  private static final Texts NODE = Texts.of(OpenedPart.class, "node");
  private static final Texts TEXTS = Texts.of(OpenedPart.class);

  /// The font size of a button, as a fraction of its height.
  private static final double BUTTON_FONT = 0.66;

  private final PixelLayer pixels = new PixelLayer();
  private final Region words = new Region();
  private final Button crash = Styles.styled(new Button(), "opened-button", "crash");
  private final Button addLogs = Styles.styled(new Button(), "opened-button");
  private final Button erase = Styles.styled(new Button(), "opened-button");
  private @Nullable NodePanel panel;
  private Palette palette = Palette.of(false);

  /// Whether a button is there, and whether it can be pressed.
  enum Offer {
    ABSENT,
    DISABLED,
    ENABLED
  }

  OpenedPart(String node, String title, NodeCommands nodes, Runnable onAddLogs) {
    setManaged(false);
    setPickOnBounds(false); // the face of a crashed node reaches behind this part
    words.setMouseTransparent(true);
    words.setId("inside-" + node);
    words.setAccessibleRole(AccessibleRole.TEXT);
    crash.setId("crash-" + node);
    crash.setOnAction(_ -> nodes.crash(node));
    LocalizedBindings.bind(crash.textProperty(), () -> NODE.get("crash"));
    LocalizedBindings.bind(crash.accessibleTextProperty(), () -> TEXTS.get("menu.crash", title));
    Tooltips.describe(crash, () -> NODE.get("crash.tip", title));
    addLogs.setId("add-logs-" + node);
    addLogs.setOnAction(_ -> onAddLogs.run());
    LocalizedBindings.bind(addLogs.textProperty(), () -> NODE.get("offer"));
    Tooltips.describe(addLogs, () -> NODE.get("offer.tip"));
    erase.setId("erase-" + node);
    erase.setOnAction(_ -> nodes.erase(node));
    LocalizedBindings.bind(erase.textProperty(), () -> NODE.get("erase"));
    LocalizedBindings.bind(erase.accessibleTextProperty(), () -> TEXTS.get("menu.erase", title));
    Tooltips.describe(erase, () -> NODE.get("erase.tip", title));
    for (var child : List.of(words, crash, addLogs, erase)) {
      child.setManaged(false);
      child.getStyleClass().remove("button");
    }
    getChildren().addAll(pixels, words, crash, addLogs, erase);
  }

  @Nullable NodePanel panel() {
    return panel;
  }

  void place(CardMetrics metrics, Palette colours, Offer crashes, Offer addsLogs, Offer erases) {
    palette = colours;
    var box = new Box(0, 0, Math.rint(metrics.width()), metrics.openedHeight());
    resizeRelocate(0, Math.rint(metrics.faceHeight()), box.width(), box.height());
    var window = getScene() == null ? null : getScene().getWindow();
    pixels.fit(box.width(), box.height(), window == null ? 1 : window.getOutputScaleX());
    words.resize(box.width(), box.height());
    var painter = new NodePainter(box, DiskButton.NONE);
    place(crash, painter.crashButton(), crashes);
    place(addLogs, painter.logButton(), addsLogs);
    place(erase, painter.eraseButton(), erases);
  }

  private static void place(Button button, Box box, Offer offer) {
    button.setVisible(offer != Offer.ABSENT);
    button.setDisable(offer != Offer.ENABLED);
    double fitting = 0.86 * box.width() / FittedText.ems(button.getText(), true);
    button.setStyle(Styles.fontSize(Math.floor(Math.min(BUTTON_FONT * box.height(), fitting))));
    button.resizeRelocate(box.x(), box.y(), box.width(), box.height());
  }

  /// Paints a panel. This needs neither a CSS pass nor a layout pass.
  void show(NodePanel next) {
    if (!next.equals(panel)) {
      words.setAccessibleText(next.text());
    }
    panel = next;
    var box = new Box(0, 0, getWidth(), getHeight());
    var colours = palette;
    var button =
        erase.isVisible()
            ? DiskButton.ERASE
            : addLogs.isVisible() ? DiskButton.ADD_LOGS : DiskButton.NONE;
    var painter = new NodePainter(box, button);
    pixels.drawBase(
        List.of(next, colours, button), surface -> painter.paint(next, surface, colours));
    pixels.draw(_ -> {});
  }
}
