package hearsay.ui.graph;

import hearsay.base.text.ProcessNames;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.teach.lesson.Page.Form;
import hearsay.ui.control.MouseClicks;
import hearsay.ui.graph.flight.MessageHits;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.link.GesturePane;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkHits;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.link.LinkMenu;
import hearsay.ui.graph.link.LinkTooltips;
import hearsay.ui.graph.navigate.ViewportGestures;
import hearsay.ui.graph.waiting.MessageMenu;
import hearsay.ui.model.command.LinkCommands;
import hearsay.ui.model.lesson.LessonAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ObservableValue;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/// Mouse handling for links. A click cuts or heals a link, whatever is moving on it, and dragging a
/// line (the knife) cuts all links that it crosses. A click on a message that stands still or has
/// its name picks it. Everything else is in the context menu. Only a moving mouse raises a tooltip.
final class LinkGestures {
  interface HitTester {
    LinkFrame links();

    /// Whether a point is on the mark that heals all links between islands.
    boolean isOnHealMark(Point point);

    /// The links that a drag along `knife` would cut, including those that are not drawn.
    Set<Link> crossed(Segment knife);

    MessageHits messages();

    /// Why no link can be changed at the moment shown; empty if one can.
    String obstacle();

    boolean isPopoverOpen();

    void clickBackground();
  }

  /// The distance, in pixels, that the mouse must move for a click to become a drag.
  private static final double DRAG_THRESHOLD = 6;

  /// The same distance after a press on a link. A hurried click is often made while still moving.
  private static final double LINK_DRAG_THRESHOLD = 20;

  private final Supplier<ProcessNames> names;
  private final LinkCommands links;
  private final LessonAnswer answer;
  private final LinkMenu linkMenu;
  private final MessageMenu messageMenu;
  private final Node surface;
  private final GesturePane feedback;
  private final AnswerPane answers;
  private final HitTester hitTester;
  private final ViewportGestures viewportGestures;
  private final LastLinkClick lastClick = new LastLinkClick();
  private final ObservableValue<String> pointedCard;
  private final ReadOnlyStringWrapper pointed = new ReadOnlyStringWrapper("");
  private @Nullable Point pressed;

  /// The link that was under the mouse when the button was pressed, leaving its nearer end.
  private @Nullable Link pressedOn;

  /// The message that was under the mouse when the button was pressed, if a click picks it.
  private @Nullable FrameKey pressedMessage;

  /// Where on the screen the mouse last moved to or clicked. A tremor does not count as a move.
  private @Nullable Point resting;

  /// The mouse position over the graph's background; null while the mouse is elsewhere.
  private @Nullable Point hovering;

  private boolean isCutting;
  private @Nullable ContextMenu menu;
  private Supplier<List<MenuItem>> backgroundItems = List::of;

  LinkGestures(
      Supplier<ProcessNames> names,
      LinkCommands links,
      LessonAnswer answer,
      LinkMenu linkMenu,
      MessageMenu messageMenu,
      Node surface,
      GesturePane feedback,
      AnswerPane answers,
      HitTester hitTester,
      ObservableValue<String> pointedCard,
      ViewportGestures viewportGestures) {
    this.names = names;
    this.links = links;
    this.answer = answer;
    this.linkMenu = linkMenu;
    this.messageMenu = messageMenu;
    this.surface = surface;
    this.feedback = feedback;
    this.answers = answers;
    this.hitTester = hitTester;
    this.viewportGestures = viewportGestures;
    this.pointedCard = pointedCard;
    pointedCard.subscribe(card -> pointed.set(card.isEmpty() ? pointed.get() : card));
    // A filter, because cards consume their mouse events.
    surface.addEventFilter(MouseEvent.MOUSE_MOVED, this::moved);
    // A card may move under a stationary mouse.
    surface.addEventFilter(MouseEvent.MOUSE_ENTERED_TARGET, this::entered);
    surface.addEventHandler(
        MouseEvent.MOUSE_EXITED,
        any -> {
          lastClick.forget();
          leave();
          pointed.set("");
        });
    surface.addEventHandler(MouseEvent.MOUSE_PRESSED, this::press);
    surface.addEventHandler(MouseEvent.MOUSE_DRAGGED, this::drag);
    surface.addEventHandler(MouseEvent.MOUSE_RELEASED, this::release);
    surface.addEventHandler(ContextMenuEvent.CONTEXT_MENU_REQUESTED, this::openMenu);
    links.previewProperty().subscribe((before, cut) -> feedback.preview(hitTester.links(), cut));
  }

  private static Point at(MouseEvent event) {
    return new Point(event.getX(), event.getY());
  }

  private static Point onScreen(MouseEvent event) {
    return new Point(event.getScreenX(), event.getScreenY());
  }

  /// The node under the pointer; empty if there is none. It stays while the pointer follows one of
  /// its links, which a crowd would otherwise hide before it could be clicked.
  ReadOnlyStringProperty pointedProperty() {
    return pointed.getReadOnlyProperty();
  }

  /// See [LastLinkClick#shield].
  Node shield() {
    return lastClick.shield();
  }

  /// A key may change what is shown, so the next click means whatever is under the pointer then.
  void keyPressed() {
    lastClick.forget();
    if (hovering != null) {
      leave();
    }
  }

  private boolean isOnBackground(MouseEvent event) {
    return surface.equals(event.getTarget()) || shield().equals(event.getTarget());
  }

  private void moved(MouseEvent event) {
    var hasMoved = resting == null || resting.distance(onScreen(event)) > DRAG_THRESHOLD;
    if (hasMoved) {
      resting = onScreen(event);
    }
    if (isOnBackground(event)) {
      hover(at(event), hasMoved);
    } else {
      lastClick.forget();
      if (hovering != null) {
        leave();
      }
      pointed.set(pointedCard.getValue());
    }
  }

  private void entered(MouseEvent event) {
    if (!isOnBackground(event) && hovering != null) {
      leave();
    }
  }

  /// The link that a click at this point means, leaving its nearer end. A message's badge counts as
  /// part of its link, except where it passes over another one.
  private Optional<Link> target(Point mouse) {
    // In a large cluster, a click meant to close the popover would almost always hit a link.
    if (hitTester.isPopoverOpen() && !isLinkAskedFor()) {
      return Optional.empty();
    }
    return lastClick
        .follow(mouse, hitTester.links())
        .or(() -> lineAt(mouse).map(line -> line.leavingNearer(mouse)));
  }

  /// The message that a click at this point picks, instead of acting on what is beneath it.
  private Optional<FrameKey> messageAt(Point mouse) {
    return isLinkAskedFor() || lastClick.follow(mouse, hitTester.links()).isPresent()
        ? Optional.empty()
        : hitTester.messages().pickedAt(mouse);
  }

  private Optional<LinkLine> lineAt(Point mouse) {
    return hitTester.isOnHealMark(mouse)
        ? Optional.empty()
        : LinkHits.at(hitTester.links(), mouse).or(() -> hitTester.messages().linkOfBadge(mouse));
  }

  private boolean isLinkAskedFor() {
    return answer.isAskedFor(Form.LINK);
  }

  private void hover(Point mouse, boolean hasMoved) {
    hovering = mouse;
    var isOnMessage = messageAt(mouse).isPresent();
    var link = isOnMessage ? null : target(mouse).orElse(null);
    var line = link == null ? null : hitTester.links().line(link).orElse(null);
    var text = "";
    if (isOnMessage) {
      text = messageMenu.hasBytes() ? MessageMenu.bytesHint() : LinkTooltips.onMessage();
    } else if (link == null && heals(mouse)) {
      text = onHealMark();
    } else if (link != null && line != null) {
      text =
          isLinkAskedFor() ? NodeNames.undirected(line.pair()) : names.get().in(onCut(line, link));
    }
    surface.setCursor(text.isEmpty() ? viewportGestures.cursor() : Cursor.HAND);
    feedback.showHover(line, LinkHits.revealed(hitTester.links(), mouse));
    feedback.showTooltip(hasMoved || feedback.hasTooltip() ? text : "", mouse);
    if (link == null || !(link.from().equals(pointed.get()) || link.to().equals(pointed.get()))) {
      pointed.set(pointedCard.getValue());
    }
  }

  private boolean heals(Point mouse) {
    return hitTester.isOnHealMark(mouse) && !isLinkAskedFor();
  }

  private String onHealMark() {
    var refusal = hitTester.obstacle().isEmpty() ? links.healRefusal() : hitTester.obstacle();
    return refusal.isEmpty() ? LinkTooltips.onGap(hitTester.links().gap().size()) : refusal;
  }

  private String onCut(LinkLine line, Link direction) {
    if (!hitTester.obstacle().isEmpty()) {
      return hitTester.obstacle();
    }
    var refusal = links.cutRefusal();
    if (refusal.isEmpty()) {
      return LinkTooltips.onCut(line, direction);
    }
    var isHealed = line.isCut() && links.healRefusal().isEmpty();
    return isHealed ? LinkTooltips.onHeal(line) : refusal;
  }

  /// Repeats the hit test after the links have changed under a stationary mouse.
  void linksChanged() {
    if (hovering == null) {
      pointed.set(pointedCard.getValue());
    } else if (!isCutting && !viewportGestures.isPanning()) {
      hover(hovering, false);
    }
  }

  private void leave() {
    hovering = null;
    if (!isCutting) {
      feedback.clear();
    }
  }

  private void press(MouseEvent event) {
    if (menu != null) {
      menu.hide();
    }
    if (MouseClicks.isPrimary(event) || event.getButton() == MouseButton.MIDDLE) {
      pressed = at(event);
      pressedOn = target(at(event)).orElse(null);
      pressedMessage = messageAt(at(event)).orElse(null);
      isCutting = false;
      surface.requestFocus();
    }
  }

  private void drag(MouseEvent event) {
    var from = pressed;
    if (from == null) {
      return;
    }
    var mouse = at(event);
    var isDrag = from.distance(mouse) > (pressedOn == null ? DRAG_THRESHOLD : LINK_DRAG_THRESHOLD);
    var isMiddle = event.getButton() == MouseButton.MIDDLE;
    if (!isMiddle && answers.isLassoing(isDrag)) {
      feedback.clear();
      answers.extendLasso(from, mouse);
      return;
    }
    if ((isDrag || viewportGestures.isPanning())
        && !isCutting
        && viewportGestures.handleDrag(event, from)) {
      feedback.clear();
      return;
    }
    // An accidental drag must not cut a link while the user is choosing one as an answer.
    isCutting = isCutting || (isDrag && !isLinkAskedFor());
    if (isCutting) {
      var stroke = new Segment(from, mouse);
      feedback.showKnife(stroke, hitTester.links(), hitTester.crossed(stroke));
      surface.setCursor(Cursor.CROSSHAIR);
    }
  }

  private void release(MouseEvent event) {
    var from = pressed;
    pressed = null;
    if (from == null) {
      return;
    }
    if (answers.endLasso()
        || viewportGestures.endPan()
        || event.getButton() == MouseButton.MIDDLE) {
      surface.setCursor(viewportGestures.cursor());
      return;
    }
    if (isCutting) {
      var crossed = hitTester.crossed(new Segment(from, at(event)));
      if (!crossed.isEmpty()) {
        links.cut(crossed);
      }
    } else if (pressedMessage != null) {
      messageMenu.pick(pressedMessage);
    } else {
      click(pressedOn, from, event.isShiftDown());
    }
    isCutting = false;
    resting = onScreen(event);
    feedback.clear();
    if (hovering != null) {
      hover(at(event), false);
    }
  }

  private void click(@Nullable Link link, Point mouse, boolean isShiftDown) {
    if (link == null && heals(mouse)) {
      links.healPartition(hitTester.links().gap());
    } else if (link == null) {
      hitTester.clickBackground();
    } else if (isLinkAskedFor()) {
      answer.choose(link.undirected());
    } else {
      lastClick.remember(link, mouse, hitTester.links());
      hovering = mouse;
      if (isShiftDown) {
        links.toggleDirection(link);
      } else {
        links.toggle(link.undirected());
      }
    }
  }

  /// Cancels a link-cutting drag and returns whether one was in progress.
  boolean cancel() {
    var wasCutting = isCutting;
    if (wasCutting) {
      pressed = null;
      isCutting = false;
      feedback.clear();
      surface.setCursor(Cursor.DEFAULT);
    }
    return wasCutting;
  }

  void setBackgroundMenu(Supplier<List<MenuItem>> items) {
    backgroundItems = items;
  }

  private void openMenu(ContextMenuEvent event) {
    if (menu != null) {
      menu.hide();
    }
    var mouse = new Point(event.getX(), event.getY());
    var items = new ArrayList<MenuItem>();
    hitTester.messages().near(mouse).map(messageMenu::items).ifPresent(items::addAll);
    var isOnMessage = !items.isEmpty();
    // A passing message must not take away the menu that the user aimed for.
    var others =
        LinkHits.at(hitTester.links(), mouse)
            .map(line -> linkMenu.items(line.leavingNearer(mouse)))
            .orElseGet(backgroundItems);
    if (isOnMessage && !others.isEmpty()) {
      items.add(new SeparatorMenuItem());
    }
    items.addAll(others);
    if (!items.isEmpty()) {
      menu = new ContextMenu(items.toArray(MenuItem[]::new));
      if (isOnMessage) {
        var resume = messageMenu.freeze();
        menu.setOnHidden(_ -> resume.run());
      }
      menu.show(surface, event.getScreenX(), event.getScreenY());
      event.consume();
    }
  }
}
