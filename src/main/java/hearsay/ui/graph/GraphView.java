package hearsay.ui.graph;

import hearsay.base.text.Detail;
import hearsay.journal.analysis.EventText;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.file.Session;
import hearsay.journal.snapshot.Group;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.card.CardGestures;
import hearsay.ui.graph.card.CardMenu;
import hearsay.ui.graph.card.CardPane;
import hearsay.ui.graph.card.CardPopover;
import hearsay.ui.graph.card.NameTags;
import hearsay.ui.graph.card.NodeCard;
import hearsay.ui.graph.discovery.ServerPainter;
import hearsay.ui.graph.discovery.ServerView;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.flight.GraphPainter;
import hearsay.ui.graph.flight.MessageEffects;
import hearsay.ui.graph.flight.MessageHit;
import hearsay.ui.graph.flight.MessageHits;
import hearsay.ui.graph.flight.MessageLabels;
import hearsay.ui.graph.flight.MessagePainter;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.group.GroupText;
import hearsay.ui.graph.group.HullLayout;
import hearsay.ui.graph.group.HullPane;
import hearsay.ui.graph.layout.Camera;
import hearsay.ui.graph.layout.CardPositions;
import hearsay.ui.graph.link.GesturePane;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkHits;
import hearsay.ui.graph.link.LinkMenu;
import hearsay.ui.graph.model.CardMarks;
import hearsay.ui.graph.model.CardModels;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.GraphDescription;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.graph.model.LayoutChanges;
import hearsay.ui.graph.navigate.GraphFocus;
import hearsay.ui.graph.navigate.ViewportGestures;
import hearsay.ui.graph.navigate.ViewportPane;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.lesson.ShownPage;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.collections.MapChangeListener;
import javafx.css.PseudoClass;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Region;

/// The live graph of the cluster. From back to front, it shows partition outlines, links, messages
/// in flight, node cards and gesture feedback.
///
/// The drawing is derived from the current [ShownMoment], so the same point in history always looks
/// the same. Selection, highlights, hover, focus, the open popover and dragged positions are
/// independent of the time being shown. Queued updates, rejections and the first-run hint appear
/// only in the live view.
///
/// Layout, links and groups are expensive to compute, so they are recomputed only when they may
/// have changed. JavaFX thread only.
public final class GraphView extends Region {
  /// The CSS pseudo-class that turns discs without a value green after convergence.
  private static final PseudoClass AGREED = PseudoClass.getPseudoClass("agreed");

  /// The CSS pseudo-class that dims the + and − buttons. The buttons stay enabled, so that a click
  /// can show why updates are not allowed.
  private static final PseudoClass UPDATES_LOCKED = PseudoClass.getPseudoClass("updates-locked");

  private final LabViewModel model;
  private final HullPane hulls = new HullPane();
  private final PixelLayer pixels = new PixelLayer();
  private final CardMenu cardMenu;
  private final CardPane cards;
  private final CardPopover popover;
  private final AnswerPane answers;
  private final NameTags tags;
  private final MessageLabels messageLabels = new MessageLabels();
  private final GraphNotes notes;
  private final GesturePane gestures = new GesturePane();
  private final ServerView server;
  private final LinkGestures linkGestures;
  private final MessageEffects effects = new MessageEffects();
  private final MessageHits recent = new MessageHits();
  private final Camera camera;
  private final CardPositions places;
  private final ViewportPane viewportPane;
  private final BroadcastTreeDisplay treeDisplay;
  private final LinkLayer links;

  private ShownMoment now;
  private Highlights highlights = Highlights.NONE;
  private List<Group> groups = List.of();
  private CardPlan plan = CardPlan.EMPTY;
  private List<Box> groupLabels = List.of();
  private FlightTable flights = FlightTable.EMPTY;
  private GraphPainter painter = new GraphPainter(Palette.of(false), plan, false);
  private ServerPainter serverPainter = new ServerPainter(Palette.of(false), 10, 16, false);
  private boolean isFirstRun = true;
  private double paintedScale = 1;

  public GraphView(LabViewModel model) {
    this.model = model;
    var snapshots = model.snapshotProperty();
    var selectionState = model.selection();
    var appearance = model.appearance();
    var operations = model.operations();
    var first = snapshots.get();
    now = new ShownMoment(first, first, List.of(), true, true, first.atNanos(), 0);
    var linkMenu = new LinkMenu(snapshots, model.links(), model.engine(), selectionState);
    cardMenu =
        new CardMenu(
            snapshots,
            model.nodes(),
            model.links(),
            model.engine(),
            model.discovery().network(),
            model.timeline(),
            selectionState,
            linkMenu);
    popover = new CardPopover(this::createCard, selectionState);
    camera = new Camera(appearance);
    places = new CardPositions(model.positions(), appearance, camera);
    cards =
        new CardPane(
            this::createCard,
            operations,
            appearance,
            model.twin().differingProperty(),
            this::open,
            camera,
            pixels);
    cards.trackMouse(this);
    answers = new AnswerPane(model.lessons());
    server = new ServerView(model.discovery(), operations, gestures);
    var focus = new GraphFocus(this, cards, server, () -> plan.boxes(), camera, this::relayout);
    viewportPane =
        new ViewportPane(snapshots, selectionState, appearance, camera, focus::focusNode);
    treeDisplay =
        new BroadcastTreeDisplay(
            model.timeline(), operations, selectionState, model.lessons(), model.question());
    links = new LinkLayer(pixels, treeDisplay, server);
    getStyleClass().add("graph");
    setId("graph");
    GraphDescription.describe(this, snapshots);
    tags = new NameTags(snapshots, model.story(), model.verdict(), selectionState);
    notes = new GraphNotes(model.verdict().whyShownProperty());
    getChildren().addAll(hulls, pixels, gestures.crossed(), hulls.labels(), server, cards, answers);
    getChildren().addAll(tags, messageLabels, notes, viewportPane, gestures, popover);
    var viewportGestures = new ViewportGestures(camera, this);
    linkGestures =
        new LinkGestures(
            model.links(),
            model.lessons().answer(),
            selectionState,
            appearance,
            linkMenu,
            this,
            gestures,
            answers,
            new GraphHitTester(),
            viewportGestures);
    addListeners();
    sizeText();
    model.pulses().add(this::show);
  }

  private NodeCard createCard(String name, Runnable open, Supplier<Box> dragArea) {
    var card =
        new NodeCard(
            model.snapshotProperty(),
            model.operations(),
            model.nodes(),
            model.selection(),
            name,
            open);
    new CardGestures(
        model.positions(),
        model::onNodeMoved,
        model.lessons().answer(),
        model.selection(),
        model.appearance(),
        cardMenu,
        card,
        dragArea);
    return card;
  }

  private void addListeners() {
    LocalizedBindings.onLanguageChange(this, this::requestLayout);
    var appearance = model.appearance();
    Stream.of(
            appearance.levelProperty(), appearance.projectorProperty(), appearance.scaleProperty())
        .forEach(cause -> cause.addListener(any -> sizeText()));
    Stream.of(
            appearance.darkProperty(),
            appearance.reducedMotionProperty(),
            appearance.viewportProperty(),
            viewportPane.searchingProperty(),
            model.selection().treeShownProperty(),
            model.question().openProperty(),
            model.question().setupHiddenProperty(),
            model.discovery().shownProperty(),
            model.timeline().speedProperty(),
            widthProperty(),
            heightProperty())
        .forEach(cause -> cause.addListener(any -> requestLayout()));
    model.selection().selectedNodeProperty().addListener(any -> select());
    model.selection().selectionProperty().addListener(any -> refresh());
    model
        .lessons()
        .viewProperty()
        .map(view -> new ShownPage(view).highlightedEntries())
        .subscribe((_, _) -> refresh());
    model.selection().highlightProperty().addListener(any -> refresh());
    model.operations().hoveredNodeProperty().addListener(any -> previewUpdate());
    model.positions().addListener((MapChangeListener<String, double[]>) any -> requestLayout());
    model.operations().armedProperty().subscribe((_, _) -> refresh());
    model.operations().armedProperty().subscribe((_, _) -> endHint());
    model.operations().refusals().addListener((MapChangeListener<String, Detail>) any -> refresh());
  }

  /// Applies the font size. Do not call this method during a layout pass, because JavaFX ignores
  /// layout requests made at that time.
  private void sizeText() {
    setStyle(Styles.fontSize(textSize().smallest()));
    messageLabels.clear();
    requestLayout();
  }

  /// The position of each node in the card area, independent of zoom.
  public Map<String, Session.Position> places() {
    return places.of(now.snapshot().nodes().keySet());
  }

  /// Sets the items of the background's context menu. They are requested each time it opens.
  public void setBackgroundMenu(Supplier<List<MenuItem>> items) {
    linkGestures.setBackgroundMenu(items);
  }

  public void search() {
    viewportPane.search();
  }

  /// Cancels a link-cutting drag. If there is no such drag, closes the popover instead. Returns
  /// false if there was nothing to cancel or close.
  public boolean cancel() {
    return linkGestures.cancel() || popover.dismiss();
  }

  /// Updates the view. Called once per JavaFX pulse.
  @SuppressWarnings("ReferenceEquality") // snapshots share unchanged parts; equals is too slow
  void show(ShownMoment showing) {
    var before = now.snapshot();
    var wasLive = now.isLive();
    var isLater = now.second() != showing.second();
    var next = showing.snapshot();
    var fresh = showing.fresh();
    now = showing;
    pseudoClassStateChanged(UPDATES_LOCKED, model.operations().isLocked());
    if (showing.isJump()) {
      effects.clear();
    }
    if (isFirstRun
        && showing.isLive()
        && fresh.stream()
            .anyMatch(entry -> entry.event() instanceof JournalEvent.OperationClicked)) {
      endHint();
    }
    effects.add(showing.before(), fresh);
    var isServerChanged = server.onFrame(showing);
    var isStale =
        // A jump may also change the discovery registrations.
        (showing.isJump() && (server.isVisible() || LayoutChanges.differ(before, next)))
            || wasLive != showing.isLive()
            || before.isPaused() != next.isPaused()
            || places.areMoving()
            || LayoutChanges.differImplicitly(before, next)
            || fresh.stream().anyMatch(entry -> LayoutChanges.affectsLayout(entry.event()))
            || outputScale() != paintedScale;
    var areLinksDue = links.isDue(showing);
    if (isStale) {
      updateLayout();
    } else if (before.flights() != next.flights()) {
      flights = treeDisplay.flights(next, plan);
      notes.showCounts(links.frame(), treeDisplay.shown(), flights);
    }
    if ((isServerChanged || areLinksDue) && !isStale) {
      drawLinks();
    }
    // Countdowns and highlights on cards expire; discs change only with their node.
    var isCounting =
        isLater && (plan.metrics().size() != CardSize.DOT || !popover.node().isEmpty());
    if (isStale
        || isCounting
        || highlights != Highlights.NONE
        || before.nodes() != next.nodes()
        || before.requests() != next.requests()) {
      refresh();
    }
    paintMessages();
  }

  private void endHint() {
    isFirstRun = false;
    notes.hideHint();
    notes.showCounts(links.frame(), treeDisplay.shown(), flights);
  }

  @Override
  protected void layoutChildren() {
    for (var pane :
        List.of(
            hulls,
            hulls.labels(),
            server,
            cards,
            tags,
            messageLabels,
            notes,
            viewportPane,
            gestures,
            popover)) {
      pane.resizeRelocate(0, 0, getWidth(), getHeight());
    }
    relayout();
    paintMessages();
  }

  private void relayout() {
    updateLayout();
    refresh();
  }

  private void updateLayout() {
    var snapshot = now.snapshot();
    var all = new Box(0, 0, Math.max(1, getWidth()), Math.max(1, getHeight()));
    var free = server.reserveSpace(all, snapshot, textSize());
    var count = snapshot.nodes().size();
    var area =
        ViewportPane.reserveSpace(
            free,
            notes.reserveSpace(free, treeDisplay.isShown(snapshot), textSize()),
            count,
            textSize().smallest());
    camera.fit(area, count);
    var isMotionReduced = model.appearance().reducedMotionProperty().get();
    plan = places.at(now, textSize());
    viewportPane.show(snapshot, plan, places.whole(), free, palette(), outputScale());
    setClip(camera.clip(new Box(0, 0, getWidth(), getHeight())));
    cards.setClip(camera.clip(area));
    cards.fade(places.opacity());
    // The lines to the discovery server leave the card area.
    pixels.setClip(server.isVisible() ? null : camera.clip(area));
    server.connect(plan);
    gestures.avoid(plan.boxes().values());
    groups = List.copyOf(snapshot.external().addToGroups(snapshot.sides()));
    painter = new GraphPainter(palette(), plan, isMotionReduced);
    serverPainter =
        new ServerPainter(palette(), painter.dotRadius(), textSize().smallest(), isMotionReduced);
    flights = treeDisplay.flights(snapshot, plan);
    links.plan(snapshot, plan);
    planLinks();
    var label = GroupText.labelSize(groups, textSize().smallest());
    var isHinting = isFirstRun && now.isLive() && !model.lessons().isPlaying();
    var isInWindow = getScene() != null && getScene().getWindow() != null;
    notes.setBannerShown(isInWindow && (snapshot.isPaused() || !now.isLive()));
    notes.setCounterTypeHidden(model.question().isSetupHidden());
    notes.show(groups, level(), isHinting, server.isVisible(), snapshot);
    notes.place(area, plan, viewportPane.taken());
    notes.showCounts(links.frame(), treeDisplay.shown(), flights);
    var around =
        new HullLayout.Surroundings(plan, links.frame(), area, label, notes.taken())
            .withRequestLabels(snapshot);
    var isAsking = model.question().isOpen();
    var found = HullLayout.hulls(groups, side -> GroupText.title(snapshot, side, isAsking), around);
    groupLabels =
        found.stream().flatMap(hull -> hull.labelBounds(label.width(), label.height())).toList();
    notes.avoid(
        groupLabels,
        area,
        Stream.concat(plan.boxes().values().stream(), Stream.of(viewportPane.taken())).toList());
    hulls.setRightEdge(area.right());
    hulls.show(found, now.isJump());
  }

  private void planLinks() {
    links.invalidate();
    drawLinks();
  }

  private void drawLinks() {
    paintedScale = outputScale();
    pixels.fit(getWidth(), getHeight(), paintedScale);
    links.draw(now, palette(), serverPainter, model.appearance().projectorProperty().get());
    notes.showCounts(links.frame(), treeDisplay.shown(), flights);
    linkGestures.linksChanged();
    treeDisplay.refreshTooltip(gestures, plan, popover);
  }

  private void previewUpdate() {
    planLinks();
    treeDisplay.showTooltip(gestures, plan, popover);
  }

  private void select() {
    planLinks();
    refresh();
  }

  private void refresh() {
    var selectionState = model.selection();
    highlights =
        Highlights.of(
            now.snapshot(),
            selectionState.selectionProperty().get(),
            Optional.ofNullable(selectionState.selectedEvent())
                .map(EventText::nodes)
                .orElse(List.of()),
            selectionState.highlightProperty().get(),
            model.timeline().times()::preciseText);
    var uiState =
        new CardModels.UiState(
            model.operations().armed(),
            model.operations().refusals(),
            model.selection().selectedNodeProperty().get(),
            level() != DetailLevel.LECTURE,
            !now.isLive(),
            model.question().isSetupHidden()
                ? CardMarks.STATE_HIDDEN
                : CardMarks.of(
                    model.timeline().journal(),
                    now.snapshot(),
                    now.timerNanos(),
                    new ShownPage(model.lessons().viewProperty().get()).highlightedEntries()));
    var models =
        CardModels.of(
            now.snapshot(), groups, plan.collapsed(), uiState, highlights, now.timerNanos());
    var isPredicting = model.question().isOpen();
    if (isPredicting) {
      models.replaceAll((_, card) -> card.withoutConclusions());
    }
    var isAgreed = !isPredicting && CardModels.isConverged(now.snapshot());
    cards.show(models, plan, isAgreed);
    answers.show(plan);
    tags.show(plan);
    popover.show(models, plan, textSize().preferred());
    hulls.updateLabels(now.snapshot(), groups, isPredicting);
    pseudoClassStateChanged(AGREED, isAgreed);
    notes.showHighlights(highlights, camera.area(), plan.boxes().values());
  }

  private void paintMessages() {
    var clusterNanos = now.clusterNanos();
    var wallNanos = now.wallNanos();
    var visibleEffects =
        treeDisplay.visibleEffects(effects.visible(now.snapshot().position(), wallNanos), flights);
    var showsActiveLinks =
        links.frame().isThinned() && flights.size() <= MessagePainter.MAX_ACTIVE_LINKS;
    pixels.draw(
        surface -> {
          server.paintExchanges(surface, serverPainter, wallNanos);
          painter.paint(
              surface,
              flights,
              visibleEffects,
              showsActiveLinks,
              highlights,
              clusterNanos,
              wallNanos);
        });
    recent.show(flights, now);
    linkGestures.dotsMoved();
    server.updateCaption(wallNanos);
    messageLabels.show(
        flights,
        visibleEffects,
        links.frame().walls(),
        Stream.of(groupLabels, server.taken(), notes.taken()).flatMap(List::stream).toList(),
        plan,
        painter.dotRadius(),
        clusterNanos,
        wallNanos);
  }

  private double outputScale() {
    var scene = getScene();
    var window = scene == null ? null : scene.getWindow();
    return window == null ? 1 : window.getOutputScaleX();
  }

  private Palette palette() {
    return Palette.of(model.appearance().darkProperty().get());
  }

  private DetailLevel level() {
    return model.appearance().levelProperty().get();
  }

  private TextSize textSize() {
    return TextSize.of(model.appearance());
  }

  private void open(String node) {
    popover.open(node);
    refresh();
  }

  private final class GraphHitTester implements LinkGestures.HitTester {
    @Override
    public LinkFrame links() {
      return links.frame();
    }

    @Override
    public Set<Link> crossed(Segment knife) {
      return LinkHits.crossed(links.frame(), plan, knife);
    }

    @Override
    public Optional<MessageHit> dotNear(Point point, boolean isCutting) {
      return recent.near(point, links.frame(), painter, now, isCutting);
    }

    @Override
    public boolean isPast() {
      return !now.isLive();
    }

    @Override
    public boolean isPopoverOpen() {
      return popover.box() != null;
    }

    @Override
    public void clickBackground() {
      popover.close();
      model.selection().selectionProperty().set(Selection.NONE);
      model.selection().selectedNodeProperty().set("");
    }
  }
}
