package hearsay.ui.graph.discovery;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.link.GesturePane;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.OperationCommands;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.setup.DiscoveryControl;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.scene.control.Label;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// The view of the discovery server, its registrations and its requests. The view is hidden when
/// switched off or when the cluster uses no discovery server. JavaFX thread only.
public final class ServerView extends Pane {
  /// The maximum number of nodes for which lines to the discovery server are drawn.
  static final int MAX_ROUTES = 60;

  private static final double TWO_LINES_EM = 2.6;

  /// The minimum caption font size, in pixels. A caption that does not fit at this size is hidden.
  private static final double MIN_CAPTION_SIZE = 12;

  /// The width, in ems, at which a caption such as "connection refused" fits on two lines.
  private static final double LINE_EM = 7.5;

  private final DiscoveryControl discovery;
  private final GesturePane gestures;
  private final ServerCard card;
  private final Label caption = Styles.styled(new Label(), "server-news");
  private final ExchangeLog log = new ExchangeLog();
  private ServerLayout.@Nullable Place place;
  private @Nullable ServerPlan plan;
  private @Nullable DiscoverySnapshot seen;
  private @Nullable LayoutKey placedFor;

  /// The mouse position while it is over the server; otherwise null.
  private @Nullable Point mouse;

  /// The inputs that determine the server card's position, used as a cache key.
  private record LayoutKey(Box area, Set<String> nodes, String topology, TextSize text) {
    ServerLayout.Place place() {
      return ServerLayout.place(area, nodes, topology, text);
    }
  }

  public ServerView(
      DiscoveryControl discovery, OperationCommands operations, GesturePane gestures) {
    this.discovery = discovery;
    this.gestures = gestures;
    card = new ServerCard(discovery, operations);
    caption.setId("discovery-news");
    caption.setManaged(false);
    caption.setMouseTransparent(true);
    caption.setWrapText(true);
    setManaged(false);
    setPickOnBounds(false);
    card.addEventHandler(MouseEvent.MOUSE_MOVED, this::hover);
    card.addEventHandler(MouseEvent.MOUSE_EXITED, any -> leave());
    setVisible(false);
  }

  private void hover(MouseEvent event) {
    var at = card.localToParent(event.getX(), event.getY());
    mouse = new Point(at.getX(), at.getY());
    showTooltip();
  }

  private void showTooltip() {
    var shown = card.shown();
    if (shown != null && mouse != null) {
      gestures.showTooltipOnly(shown.clickHint(), mouse);
    }
  }

  private void leave() {
    if (mouse != null) {
      mouse = null;
      gestures.clear();
    }
  }

  /// Positions the server, if it is shown, and returns the area that remains for node cards.
  public Box reserveSpace(Box area, ClusterSnapshot snapshot, TextSize text) {
    var server = discovery.shownProperty().get() ? snapshot.environment().discovery() : null;
    seen = server;
    show(server != null);
    if (server == null) {
      place = null;
      plan = null;
      leave();
      return area;
    }
    var wanted = new LayoutKey(area, snapshot.nodes().keySet(), snapshot.topology(), text);
    var taken = place;
    if (taken == null || !wanted.equals(placedFor)) {
      taken = wanted.place();
      place = taken;
      placedFor = wanted;
    }
    card.show(ServerModel.of(server), taken.isUpright());
    var box = taken.server();
    card.resizeRelocate(box.x(), box.y(), box.width(), box.height());
    var em = taken.em();
    setStyle(Styles.fontSize(em));
    if (taken.isUpright()) {
      // Stay clear of the captions below the area.
      var room = Math.clamp(area.bottom() - box.bottom() - em / 2, 0, 5 * em);
      caption.resizeRelocate(box.x(), box.bottom() + em / 2, box.width(), room);
    } else {
      var room = Math.max(0, area.right() - box.right() - 2 * em);
      caption.resizeRelocate(box.right() + em, box.y(), room, box.height());
    }
    fitCaption(em);
    return taken.cards();
  }

  private void fitCaption(double em) {
    var fitting = Math.min(em, Math.floor(caption.getHeight() / TWO_LINES_EM));
    fitting = Math.min(fitting, Math.floor(caption.getWidth() / LINE_EM));
    var style = Styles.fontSize(Math.max(fitting, MIN_CAPTION_SIZE));
    caption.setVisible(fitting >= Math.min(em, MIN_CAPTION_SIZE));
    if (!style.equals(caption.getStyle())) {
      caption.setStyle(style);
      applyCss(); // during layout, JavaFX's own CSS pass is already over
    }
  }

  /// Shows or hides the server card. A hidden card's controls are removed from the scene graph.
  private void show(boolean isShown) {
    if (isShown != isVisible()) {
      setVisible(isShown);
      getChildren().setAll(isShown ? List.of(card, caption) : List.of());
      // During layout, JavaFX's own CSS pass is already over.
      applyCss();
    }
  }

  public void connect(CardPlan cards) {
    var taken = place;
    plan =
        taken == null
            ? null
            : ServerLayout.connect(
                taken, cards.boxes().size() > MAX_ROUTES ? Map.of() : cards.boxes());
  }

  /// Processes new journal entries and returns whether the node-to-server lines need a redraw.
  public boolean onFrame(ShownMoment showing) {
    if (showing.isJump()) {
      log.clear();
    }
    // Record even while hidden, so that the view is correct as soon as it is switched on.
    log.add(showing.fresh());
    var discovery = showing.snapshot().environment().discovery();
    if (place == null || discovery == null || discovery.equals(seen)) {
      return false;
    }
    seen = discovery;
    var before = card.shown();
    var shown = ServerModel.of(discovery);
    card.show(shown, place.isUpright());
    showTooltip();
    return before == null || !shown.registered().equals(before.registered());
  }

  public void paintRoutes(Surface surface, ServerPainter painter) {
    var shown = card.shown();
    if (plan != null && shown != null) {
      painter.paintRegistered(surface, plan, shown);
    }
  }

  public void paintExchanges(Surface surface, ServerPainter painter, long wallNanos) {
    if (plan != null) {
      painter.paint(surface, plan, log.visible(wallNanos), wallNanos);
    }
  }

  public void updateCaption(long wallNanos) {
    var text = place == null ? "" : log.caption(wallNanos);
    if (!text.equals(caption.getText())) {
      caption.setText(text);
      Styles.toggle(caption, "bad", log.isCaptionError());
    }
  }

  public boolean holdsFocus() {
    return card.isFocused();
  }

  public void focus() {
    card.requestFocus();
  }

  /// Adds the server to the targets of arrow key navigation.
  public Map<String, Box> withServer(Map<String, Box> cards) {
    if (place == null) {
      return cards;
    }
    var all = new LinkedHashMap<>(cards);
    all.put(card.getId(), place.server());
    return all;
  }

  public String serverName() {
    return card.getId();
  }

  /// The bounds of the server card, which labels must not cover.
  public List<Box> taken() {
    return place == null ? List.of() : List.of(place.server());
  }
}
