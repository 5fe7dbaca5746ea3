package hearsay.ui.graph.card;

import hearsay.base.text.Language;
import hearsay.engine.crdt.ActorId;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardHighlight;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.CollapsedNodes;
import hearsay.ui.graph.model.GossipRole;
import hearsay.ui.graph.model.GraphDescription;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.NodeCommands;
import hearsay.ui.model.command.OperationCommands;
import hearsay.ui.model.selection.SelectionState;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// The control for one node: a [CardFace] plus the badges on its edges.
public final class NodeCard extends Region {
  /// The pseudo-class of a node with unconfirmed updates. Unlike a style class, a pseudo-class can
  /// change without making JavaFX match the CSS selectors again.
  private static final PseudoClass UNCONFIRMED = PseudoClass.getPseudoClass("unconfirmed");

  private static final PseudoClass WRONG = PseudoClass.getPseudoClass("wrong");
  private static final PseudoClass SPREADING = PseudoClass.getPseudoClass("spreading");
  private static final PseudoClass STOPPED = PseudoClass.getPseudoClass("stopped");

  private static final PseudoClass AUTHOR = PseudoClass.getPseudoClass("author");
  private static final PseudoClass HARMED = PseudoClass.getPseudoClass("harmed");

  /// The pseudo-class of a node that is harmed, or whose request has gone wrong.
  private static final PseudoClass ALARM = PseudoClass.getPseudoClass("alarm");

  private static final PseudoClass RESTART_LOCKED = PseudoClass.getPseudoClass("restart-locked");

  /// With `:focus-within`, says that the keyboard put the focus in the card, and not a click.
  private static final PseudoClass KEYBOARD = PseudoClass.getPseudoClass("keyboard");

  /// Only opened cards load this style sheet, so that it costs the others nothing.
  private static final String OPENED_SHEET = "/hearsay/assets/styles/opened.css";

  // The font sizes of the labels on the edges, in em.
  private static final double LOUD_FONT = 1.25;
  private static final double QUIET_FONT = 0.85;

  private final ObservableValue<ClusterSnapshot> snapshots;
  private final OperationCommands operations;
  private final NodeCommands nodes;
  private final SelectionState selectionState;
  private final String name;
  private final Runnable open;
  private final FillView fill;
  private final EdgeLabel line;
  private final EdgeLabel badge;
  private final Region timer = Styles.styled(new Region(), "timer");
  private final Region timeLeft = Styles.styled(new Region(), "time-left");
  private final Region highlight = Styles.styled(new Region(), "light");
  private final EdgeLabel highlightBadge;
  private @Nullable CardFace face;
  private @Nullable BufferBox buffer;
  private @Nullable OpenedPart opened;
  private @Nullable CardModel shown;
  private @Nullable CardMetrics metrics;

  /// The locale in which the card's content was built, used to detect a language change.
  private @Nullable Locale locale;

  /// Creates cards with their mouse and keyboard handlers attached.
  public interface Factory {
    /// Creates a card. `open` runs when the user clicks the card while it is tiny.
    NodeCard create(String name, Runnable open, Supplier<Box> dragArea);
  }

  public NodeCard(
      ObservableValue<ClusterSnapshot> snapshots,
      OperationCommands operations,
      NodeCommands nodes,
      SelectionState selectionState,
      String name,
      Runnable open) {
    this.snapshots = snapshots;
    this.operations = operations;
    this.nodes = nodes;
    this.selectionState = selectionState;
    this.name = name;
    this.open = open;
    setId("node-" + name);
    getStyleClass().add("card");
    setAccessibleRole(AccessibleRole.PARENT);
    Styles.keepAsBitmapInWindow(this);
    setManaged(false);
    fill = new FillView(name);
    line = new EdgeLabel("happening", "happening-" + name);
    timeLeft.setId("time-left-" + name);
    badge = new EdgeLabel("badge", "badge-" + name);
    highlightBadge = new EdgeLabel("light-badge", "light-" + name);
    for (var decoration : List.of(line, badge, timer, timeLeft, highlight, highlightBadge)) {
      decoration.setManaged(false);
      decoration.setMouseTransparent(true);
    }
    getChildren().addAll(fill, highlight, timer, timeLeft, line, badge, highlightBadge);
    Visibility.detachWhileHidden(getChildren());
    sceneProperty()
        .flatMap(Scene::focusOwnerProperty)
        .flatMap(Node::focusVisibleProperty)
        .orElse(false)
        .when(focusWithinProperty())
        .subscribe(isVisible -> pseudoClassStateChanged(KEYBOARD, isVisible));
  }

  public String name() {
    return name;
  }

  void show(CardModel model, CardMetrics size, Palette palette) {
    fill.show(model.fill(), model.role().corner(size.corner()), palette);
    pseudoClassStateChanged(RESTART_LOCKED, model.isDown() && nodes.isLocked(Control.CRASH));
    var closed = size.size() == CardSize.TINY ? model.withoutRounds() : model;
    var next = size.isOpened() ? model.opened() : closed;
    var language = Language.current();
    var isSameLanguage = language.equals(locale);
    if (isSameLanguage && next.equals(shown) && size.equals(metrics)) {
      return;
    }
    var current = face;
    var hadFocus = isFocusWithin();
    var isOtherType =
        shown != null && (shown.content().cart() == null) != (next.content().cart() == null);
    if (!isSameLanguage
        || isOtherType
        || (shown != null && !shown.title().equals(next.title()))
        || current == null
        || metrics == null
        || metrics.size() != size.size()
        || metrics.isOpened() != size.isOpened()
        || (shown != null && shown.isDown() != next.isDown())) {
      current = faceOf(size, next);
      replaceFace(current, size);
    }
    if (!size.equals(metrics)) {
      setStyle(Styles.fontSize(size.em()));
    }
    showBuffer(next, size, isSameLanguage && size.equals(metrics));
    shown = next;
    metrics = size;
    setViewOrder(size.isOpened() ? -1 : 0); // it may cover closed cards
    locale = language;
    current.show(next, size);
    style(next, size);
    setAccessibleText(next.accessibleText());
    requestLayout();
    if (hadFocus && !isFocusWithin()) {
      // Replacing the face removed the focused button.
      focusTarget().requestFocus();
    }
  }

  /// Describes the node's links to screen readers on demand.
  @Override
  public @Nullable Object queryAccessibleAttribute(
      AccessibleAttribute attribute, Object... parameters) {
    return attribute == AccessibleAttribute.HELP
        ? GraphDescription.links(snapshots.getValue(), name)
        : super.queryAccessibleAttribute(attribute, parameters);
  }

  @Nullable CardModel model() {
    return shown;
  }

  @Nullable CardMetrics metrics() {
    return metrics;
  }

  /// Returns the lower part of an opened card. It lasts as long as the face.
  OpenedPart openedPart(Supplier<OpenedPart> factory) {
    if (opened == null) {
      opened = factory.get();
      getChildren().add(getChildren().indexOf(Objects.requireNonNull(face).node()) + 1, opened);
    }
    return opened;
  }

  /// Puts the card in a box. The disk of an opened card reaches below the card's own bounds.
  void place(Box box) {
    var disk = metrics == null ? 0 : metrics.height() - metrics.memoryHeight();
    resizeRelocate(box.x(), box.y(), box.width(), box.height() - disk);
  }

  /// Returns the bounds of a [CardFace#slot], relative to the card.
  Box slot(@Nullable ActorId replica) {
    // A picture is painted in the same pass that has changed the card.
    if (isNeedsLayout()) {
      applyCss();
      layout();
    }
    var slot = face == null ? this : face.slot(replica);
    var bounds = sceneToLocal(slot.localToScene(slot.getLayoutBounds()));
    return new Box(bounds.getMinX(), bounds.getMinY(), bounds.getWidth(), bounds.getHeight());
  }

  /// The y of the top of the card's badge, or 0 without one.
  double ceiling() {
    return badge.isVisible() ? badge.getLayoutY() : 0;
  }

  /// The y below the card's labels. For an opened card, that is where its face ends.
  double floor() {
    if (metrics != null && metrics.isOpened()) {
      return metrics.faceHeight();
    }
    return Stream.of(line, timer, highlightBadge)
        .filter(Node::isVisible)
        .mapToDouble(it -> it.getLayoutY() + it.getHeight())
        .reduce(getHeight(), Math::max);
  }

  void roll(double part) {
    if (face != null) {
      face.roll(part);
    }
  }

  /// The height of the card with its disk.
  double wholeHeight() {
    return getHeight() + (metrics == null ? 0 : metrics.height() - metrics.memoryHeight());
  }

  private CardFace faceOf(CardMetrics size, CardModel model) {
    if (name.equals(CollapsedNodes.NAME)) {
      return new CollapsedFace();
    } else if (model.isDown() && size.size() != CardSize.TINY) {
      return new EmptiedFace(nodes, name, model.title(), size);
    }
    var title = model.title();
    if (model.content().cart() != null && size.size() != CardSize.TINY) {
      return new CartFace(operations, name, title, size.isOpened());
    }
    return switch (size.size()) {
      case FULL -> new FullFace(operations, nodes, name, title);
      case SMALL -> new SmallFace(operations, name, title);
      case TINY -> new TinyFace(operations, name, open);
    };
  }

  private void replaceFace(CardFace next, CardMetrics size) {
    if (face != null) {
      getChildren().remove(face.node());
    }
    if (opened != null) {
      getChildren().remove(opened);
      opened = null;
    }
    if (size.isOpened() && getStylesheets().isEmpty()) {
      getStylesheets()
          .add(Objects.requireNonNull(NodeCard.class.getResource(OPENED_SHEET)).toExternalForm());
    }
    face = next;
    getChildren().add(1, next.node());
  }

  private void showBuffer(CardModel next, CardMetrics size, boolean isSameLook) {
    var content = next.content();
    if (size.size() == CardSize.TINY || !content.has(Kind.DELIVERED)) {
      getChildren().remove(buffer);
      buffer = null;
    } else if (buffer == null || shown == null || !isSameLook || !content.equals(shown.content())) {
      if (buffer == null) {
        buffer = new BufferBox(name);
        getChildren().add(1, buffer);
      }
      buffer.show(content, next.shortNames(), size);
    }
  }

  private void style(CardModel next, CardMetrics size) {
    Styles.toggle(this, "tight", size.fit() == CardFit.TIGHT);
    Styles.toggle(this, "dense", size.fit() == CardFit.DENSE);
    Styles.toggle(this, "small", size.size() == CardSize.SMALL);
    Styles.toggle(this, "tiny", size.size() == CardSize.TINY);
    pseudoClassStateChanged(UNCONFIRMED, next.hasUnconfirmed());
    pseudoClassStateChanged(WRONG, !next.content().correction().isEmpty());
    pseudoClassStateChanged(AUTHOR, next.isAuthor());
    pseudoClassStateChanged(SPREADING, next.isSpreading());
    pseudoClassStateChanged(STOPPED, next.role() == GossipRole.STOPPED);
    pseudoClassStateChanged(HARMED, !next.harmText().isEmpty());
    pseudoClassStateChanged(
        ALARM, !next.harmText().isEmpty() || next.lineKind() == CardModel.LineKind.WARNING);
    Styles.toggle(this, "crashed", next.isDown());
    Styles.toggle(this, "failed", next.lifecycle() == NodeSnapshot.Lifecycle.FAILED);
    Styles.toggle(this, "foreign", next.isExternal());
    Styles.toggle(this, "gone", next.isGone());
    Styles.toggle(this, "paused", next.isPaused());
    setFocusTraversable((next.isExternal() || next.isReadOnly()) && size.size() != CardSize.TINY);
    Styles.toggle(this, "selected", next.isSelected());
    Styles.toggle(this, "armed", next.armed() != null);
    Styles.toggle(this, "refused", next.lineKind() == CardModel.LineKind.REFUSAL);
    StateCell.colour(this, next.colour());
    var badgeFont =
        switch (size.size()) {
          case FULL -> next.harmText().isEmpty() ? QUIET_FONT : LOUD_FONT;
          case SMALL -> QUIET_FONT;
          case TINY -> 0.75;
        };
    badge.show(next.badgeText(size.size()), badgeFont, size);
    showHighlight(next.highlight(), size);
    showLine(next, size);
  }

  private void showLine(CardModel next, CardMetrics card) {
    var size = card.size();
    var isTiny = size == CardSize.TINY;
    var kind = next.lineKind();
    var hasLine =
        switch (kind) {
          case CHANGE -> false;
          case EVENT, ROUND ->
              size == CardSize.FULL && !(face instanceof CollapsedFace) && !next.isDown();
          case REFUSAL -> !isTiny && !next.isDown();
          case WAITING, CONFIRMED, WARNING, EARLIER -> !isTiny;
        };
    Styles.toggle(line, "request", kind.isRequest());
    Styles.toggle(line, "request-confirmed", kind == CardModel.LineKind.CONFIRMED);
    Styles.toggle(line, "request-warning", kind == CardModel.LineKind.WARNING);
    var font = kind == CardModel.LineKind.WARNING ? LOUD_FONT : kind.isRequest() ? 1 : 0.9;
    var text = hasLine ? next.line() : "";
    var showsRole = text.isEmpty() && !isTiny && !next.gossipText().isEmpty();
    Styles.toggle(line, "role", showsRole);
    line.show(
        highlightBadge.isVisible() ? "" : showsRole ? next.gossipText() : text,
        size == CardSize.FULL ? font : QUIET_FONT,
        card);
    timer.setVisible(line.isVisible() && next.timeLeft() > 0);
    timeLeft.setVisible(timer.isVisible());
  }

  private void showHighlight(CardHighlight lit, CardMetrics card) {
    var hasReceived = lit.kind() == CardHighlight.Kind.RECEIVED;
    for (var hop = 0; hop <= CardHighlight.LAST_HOP_COLOUR; hop++) {
      Styles.toggle(this, "hop-" + hop, hasReceived && lit.hopColour() == hop);
    }
    Styles.toggle(this, "aside", lit.kind() == CardHighlight.Kind.DIMMED);
    Styles.toggle(this, "unheard", lit.kind() == CardHighlight.Kind.NOT_RECEIVED);
    highlight.setVisible(hasReceived || lit.kind() == CardHighlight.Kind.INVOLVED);
    highlightBadge.show(card.size() == CardSize.TINY ? "" : lit.text(), 1, card);
  }

  /// Selects the node and focuses its main button, or the card itself if there is no button.
  void focus() {
    focusTarget().requestFocus();
    selectionState.selectedNodeProperty().set(name);
  }

  private Node focusTarget() {
    return Stream.of(".plus", ".tiny-body", ".restart")
        .flatMap(kind -> lookupAll(kind).stream())
        .filter(control -> control.isVisible() && control.getParent().isVisible())
        .filter(control -> !control.isDisabled() && control.isFocusTraversable())
        .findFirst()
        .orElse(this);
  }

  @Override
  protected void layoutChildren() {
    if (face == null || shown == null || metrics == null) {
      return;
    }
    var em = metrics.em();
    var below = buffer == null ? 0 : Math.rint(metrics.bufferHeight());
    var bottom = wholeHeight();
    var height = shown.isDown() ? getHeight() : bottom - metrics.openedHeight() - below;
    fill.resize(getWidth(), getHeight());
    face.node().resizeRelocate(0, 0, getWidth(), height);
    badge.center(getWidth(), 0, 0.72);
    line.center(getWidth(), bottom, metrics.isOpened() ? 0 : 0.2);
    if (line.isVisible()) {
      layOutTimer(shown.timeLeft(), em);
    }
    var edge = 0.28 * em;
    highlight.resizeRelocate(-edge, -edge, getWidth() + 2 * edge, getHeight() + 2 * edge);
    highlightBadge.center(getWidth(), bottom, 0.2);
  }

  /// Places the bar of a waiting request just below its line.
  private void layOutTimer(double fraction, double em) {
    var x = line.getLayoutX() + Math.rint(0.5 * em);
    var y = line.getLayoutY() + line.getHeight() + 1;
    var width = line.getWidth() - Math.rint(em);
    var height = Math.rint(0.5 * em);
    timer.resizeRelocate(x, y, width, height);
    timeLeft.resizeRelocate(x, y, Math.rint(fraction * width), height);
  }
}
