package hearsay.ui.graph;

import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.teach.lesson.Page.Form;
import hearsay.ui.control.MouseClicks;
import hearsay.ui.graph.flight.MessageHit;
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
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/// Mouse handling for messages and links, including dragging a line (the knife) across links to cut
/// them. At the lecture detail level, clicking a link cuts it; at other levels, a click inspects
/// the link and a scissors button cuts it. Links cannot be cut while the graph shows a past state.
final class LinkGestures {
  interface HitTester {
    LinkFrame links();

    /// The links that a drag along `knife` would cut, including those that are not drawn.
    Set<Link> crossed(Segment knife);

    /// The message that a click at this point would select, if any.
    ///
    /// @param isCutting whether a click that misses the message would cut a link; see
    ///   [hearsay.ui.graph.flight.MessageHits#near]
    Optional<MessageHit> dotNear(Point point, boolean isCutting);

    boolean isReadOnly();

    boolean isStill();

    boolean isPopoverOpen();

    void clickBackground();
  }

  private sealed interface Target {
    Target NOTHING = new Nothing();

    record Nothing() implements Target {}

    record Dot(MessageHit dot) implements Target {}

    record LinkHit(LinkLine line, ClickAction action) implements Target {}
  }

  private enum ClickAction {
    CUT,
    INSPECT,
    ANSWER
  }

  /// The distance, in pixels, that the mouse must move for a click to become a drag.
  private static final double DRAG_THRESHOLD = 6;

  private final LinkCommands links;
  private final LessonAnswer answer;
  private final SelectionState selectionState;
  private final Appearance appearance;
  private final LinkMenu linkMenu;
  private final MessageMenu messageMenu;
  private final Node surface;
  private final GesturePane feedback;
  private final AnswerPane answers;
  private final HitTester hitTester;
  private final ViewportGestures viewportGestures;
  private @Nullable Point pressed;

  /// The target under the mouse when the button was pressed. It is saved because a message may move
  /// away before the button is released.
  private Target pressedOn = Target.NOTHING;

  /// The mouse position over the graph's background; null while the mouse is elsewhere.
  private @Nullable Point hovering;

  private boolean isOnDot;
  private boolean isCutting;
  private @Nullable ContextMenu menu;
  private Supplier<List<MenuItem>> backgroundItems = List::of;

  LinkGestures(
      LinkCommands links,
      LessonAnswer answer,
      SelectionState selectionState,
      Appearance appearance,
      LinkMenu linkMenu,
      MessageMenu messageMenu,
      Node surface,
      GesturePane feedback,
      AnswerPane answers,
      HitTester hitTester,
      ViewportGestures viewportGestures) {
    this.links = links;
    this.answer = answer;
    this.selectionState = selectionState;
    this.appearance = appearance;
    this.linkMenu = linkMenu;
    this.messageMenu = messageMenu;
    this.surface = surface;
    this.feedback = feedback;
    this.answers = answers;
    this.hitTester = hitTester;
    this.viewportGestures = viewportGestures;
    // A filter, because cards consume their mouse events.
    surface.addEventFilter(MouseEvent.MOUSE_MOVED, this::moved);
    // A card may move under a stationary mouse.
    surface.addEventFilter(MouseEvent.MOUSE_ENTERED_TARGET, this::entered);
    surface.addEventHandler(MouseEvent.MOUSE_EXITED, any -> leave());
    surface.addEventHandler(MouseEvent.MOUSE_PRESSED, this::press);
    surface.addEventHandler(MouseEvent.MOUSE_DRAGGED, this::drag);
    surface.addEventHandler(MouseEvent.MOUSE_RELEASED, this::release);
    surface.addEventHandler(ContextMenuEvent.CONTEXT_MENU_REQUESTED, this::openMenu);
    links.previewProperty().subscribe((before, cut) -> feedback.preview(hitTester.links(), cut));
  }

  private static Point at(MouseEvent event) {
    return new Point(event.getX(), event.getY());
  }

  private void moved(MouseEvent event) {
    if (surface.equals(event.getTarget())) {
      hover(at(event));
    } else if (hovering != null) {
      leave();
    }
  }

  private void entered(MouseEvent event) {
    if (!surface.equals(event.getTarget()) && hovering != null) {
      leave();
    }
  }

  private Target target(Point mouse) {
    if (isLinkAskedFor()) {
      return linkTarget(mouse, ClickAction.ANSWER);
    }
    // In a large cluster, a click meant to close the popover would almost always hit a link.
    if (hitTester.isPopoverOpen()) {
      return Target.NOTHING;
    }
    var handled = feedback.handle().at(mouse);
    // The handle lies on the path of messages, so a click aimed at a message can land on it.
    var dot = hitTester.dotNear(mouse, isLecture() || handled != null);
    if (dot.isPresent()) {
      return new Target.Dot(dot.get());
    }
    if (handled != null) {
      // The link may have been cut since the handle appeared.
      var same =
          hitTester.links().lines().stream().filter(line -> line.pair().equals(handled.pair()));
      return new Target.LinkHit(same.findAny().orElse(handled), ClickAction.CUT);
    }
    return linkTarget(
        mouse, isLecture() && !hitTester.isReadOnly() ? ClickAction.CUT : ClickAction.INSPECT);
  }

  private Target linkTarget(Point mouse, ClickAction action) {
    return LinkHits.at(hitTester.links(), mouse)
        .<Target>map(line -> new Target.LinkHit(line, action))
        .orElse(Target.NOTHING);
  }

  private boolean isLinkAskedFor() {
    return answer.isAskedFor(Form.LINK);
  }

  private boolean isLecture() {
    return appearance.levelProperty().get() == DetailLevel.LECTURE;
  }

  private void hover(Point mouse) {
    hovering = mouse;
    var target = target(mouse);
    isOnDot = target instanceof Target.Dot;
    surface.setCursor(target instanceof Target.Nothing ? viewportGestures.cursor() : Cursor.HAND);
    switch (target) {
      case Target.Nothing _ -> feedback.clear();
      case Target.Dot(var dot) ->
          feedback.showHover(
              dot.at(), dot.radius(), LinkTooltips.onMessage(dot.frame().link()), mouse);
      case Target.LinkHit(var line, var action) -> {
        var direction = line.leavingNearer(mouse);
        var text =
            switch (action) {
              case CUT -> onCut(line, direction);
              case INSPECT -> LinkTooltips.onInspect(direction);
              case ANSWER -> NodeNames.undirected(line.pair());
            };
        var hasHandle = action != ClickAction.ANSWER && !isLecture() && !hitTester.isReadOnly();
        feedback.showHover(line, hasHandle, text, mouse);
      }
    }
  }

  private String onCut(LinkLine line, Link direction) {
    var refusal = links.cutRefusal();
    if (refusal.isEmpty()) {
      return LinkTooltips.onCut(line, direction);
    }
    var isHealed = line.isCut() && links.healRefusal().isEmpty();
    return isHealed ? LinkTooltips.onHeal(line) : refusal;
  }

  /// Repeats the hit test after the links have changed under a stationary mouse.
  void linksChanged() {
    if (hovering != null && !isCutting && !viewportGestures.isPanning()) {
      hover(hovering);
    }
  }

  /// Repeats the hit test after messages have moved under a stationary mouse.
  void dotsMoved() {
    if (hovering != null
        && !isCutting
        && !viewportGestures.isPanning()
        && (isOnDot || hitTester.dotNear(hovering, isLecture()).isPresent())) {
      hover(hovering);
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
      pressedOn = target(at(event));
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
    var isDrag = from.distance(mouse) > DRAG_THRESHOLD;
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
    } else {
      click(pressedOn, from, event.isShiftDown());
    }
    isCutting = false;
    if (hovering == null) {
      feedback.clear();
    } else {
      hover(at(event));
    }
  }

  private void click(Target target, Point mouse, boolean isShiftDown) {
    switch (target) {
      case Target.Nothing _ -> hitTester.clickBackground();
      case Target.Dot(var dot) -> selectionState.showDetails(dot.frame());
      case Target.LinkHit(var line, var action) -> {
        var direction = line.leavingNearer(mouse);
        if (action == ClickAction.ANSWER) {
          answer.choose(line.pair());
        } else if (isShiftDown && !hitTester.isReadOnly()) {
          links.toggleDirection(direction);
        } else if (action == ClickAction.CUT) {
          links.toggle(line.pair());
        } else {
          selectionState.showDetails(new Selection.Direction(direction));
        }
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
    // Routine messages pass all the time, so they have a menu only while they stand still.
    hitTester
        .dotNear(mouse, !hitTester.isStill())
        .ifPresent(dot -> items.addAll(messageMenu.items(dot.frame().key())));
    var isOnMessage = !items.isEmpty();
    // A passing message must not take away the menu that the user aimed for.
    var others =
        LinkHits.at(hitTester.links(), mouse)
            .map(line -> linkMenu.items(line.pair()))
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
