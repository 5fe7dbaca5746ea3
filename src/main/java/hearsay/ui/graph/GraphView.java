package hearsay.ui.graph;

import hearsay.journal.event.Link;
import hearsay.journal.file.Recording;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.EventText;
import hearsay.journal.verdict.PendingTie;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.RecoveryPacer.Pace;
import hearsay.ui.graph.discovery.Registrations;
import hearsay.ui.graph.discovery.ServerControls;
import hearsay.ui.graph.flight.LandingStage;
import hearsay.ui.graph.flight.MessageHits;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.group.IslandPane;
import hearsay.ui.graph.group.SidesPicture;
import hearsay.ui.graph.layout.Arrangement;
import hearsay.ui.graph.layout.Camera;
import hearsay.ui.graph.layout.CardPositions;
import hearsay.ui.graph.link.GesturePane;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkHits;
import hearsay.ui.graph.link.LinkMenu;
import hearsay.ui.graph.link.SplitHint;
import hearsay.ui.graph.merge.MergeRoom;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.GraphDescription;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.graph.model.LayoutChanges;
import hearsay.ui.graph.navigate.GraphFocus;
import hearsay.ui.graph.navigate.ViewportGestures;
import hearsay.ui.graph.navigate.ViewportPane;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.graph.waiting.MessageMenu;
import hearsay.ui.graph.waiting.WaitingLayer;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.StageView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.collections.MapChangeListener;
import javafx.css.PseudoClass;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// The live graph of the cluster. From back to front, it shows the sides of a partition, links,
/// gossip calls, message dots, node cards, the messages that land and gesture feedback.
///
/// The drawing is derived from the current [ShownMoment], so the same point in history always looks
/// the same. Selection, highlights, hover, focus, the open popover and dragged positions are
/// independent of the time being shown. Rejections appear only in the live view, and queued updates
/// wherever the user can act.
///
/// Layout, links and groups are expensive to compute, so they are recomputed only when they may
/// have changed. JavaFX thread only.
public final class GraphView extends Region {
  /// The CSS pseudo-class that dims the + and − buttons. The buttons stay enabled, so that a click
  /// can show why updates are not allowed.
  private static final PseudoClass UPDATES_LOCKED = PseudoClass.getPseudoClass("updates-locked");

  private final LabViewModel model;

  private final IslandPane islands = new IslandPane();
  private final PixelLayer pixels = new PixelLayer();
  private final RecoveryPacer recovery = new RecoveryPacer();
  private final MergeLayer merge = new MergeLayer();
  private final PointerActivity pointer;
  private final CardLayer nodes;
  private final MessageLayer messages;
  private final WaitingLayer waiting;
  private final GraphNotes notes = new GraphNotes();
  private final GesturePane gestures = new GesturePane();
  private final Pane bandHost = new Pane();
  private final LinkGestures linkGestures;
  private final Camera camera;
  private final CardPositions places;
  private final ViewportPane viewportPane;
  private final BroadcastTreeDisplay treeDisplay;
  private final LinkLayer links;
  private final RenameLayer renames;

  /// Null unless the *Inside* stage is shown.
  private @Nullable BandLayer band;

  private ShownMoment now;
  private Highlights highlights = Highlights.NONE;
  private CardPlan plan = CardPlan.EMPTY;
  private double paintedScale = 1;

  public GraphView(LabViewModel model) {
    this.model = model;
    var snapshots = model.snapshotProperty();
    var selectionState = model.selection();
    var appearance = model.appearance();
    var operations = model.operations();
    var first = snapshots.get();
    now = new ShownMoment(first, first, List.of(), true, true, first.atNanos(), 0);
    var linkMenu =
        new LinkMenu(snapshots, model.links(), model.gate(), model.engine(), selectionState);
    var messageCommands = model.links().messages();
    var messageMenu = new MessageMenu(snapshots, messageCommands, selectionState);
    waiting = new WaitingLayer(messageCommands, messageMenu, model.animateArrivals());
    camera = new Camera(appearance);
    places = new CardPositions(model.positions(), appearance, camera);
    places.comparedProperty().bind(model.verdict().comparedProperty());
    nodes = new CardLayer(model, linkMenu, messageMenu, camera, pixels, this::drag, this::refresh);
    nodes.cards.trackMouse(this);
    bandHost.setManaged(false);
    bandHost.setPickOnBounds(false);
    new GraphFocus(
            this,
            nodes.cards,
            List.of(waiting.controls(), bandHost),
            () -> plan.boxes(),
            camera,
            this::relayout)
        .attach();
    viewportPane = new ViewportPane(camera);
    treeDisplay =
        new BroadcastTreeDisplay(
            model.timeline(), operations, selectionState, model.presentation());

    messages =
        new MessageLayer(pixels, treeDisplay, waiting, model::shownMessages, model::landings);
    links = new LinkLayer(pixels, treeDisplay);
    getStyleClass().add("graph");
    setId("graph");
    GraphDescription.describe(this, snapshots);
    getChildren().addAll(islands, gestures.hovered(), pixels, gestures.crossed());
    getChildren().addAll(bandHost, notes, merge);
    getChildren().addAll(nodes.cards, nodes.answers, nodes.tags, messages.top());
    getChildren().add(messages.labels());
    getChildren().addAll(viewportPane, waiting.controls(), gestures, nodes.popover);
    var viewportGestures = new ViewportGestures(camera, this);
    linkGestures =
        new LinkGestures(
            () -> snapshots.getValue().names(),
            model.links(),
            model.lessons().answer(),
            linkMenu,
            messageMenu,
            this,
            gestures,
            nodes.answers,
            new GraphHitTester(),
            nodes.cards.pointedProperty(),
            viewportGestures);
    renames = new RenameLayer(model.renames(), appearance.presenting(), this, nodes.cards);
    getChildren().addAll(renames, linkGestures.shield());
    pointer =
        new PointerActivity(
            this, List.of(bandHost, viewportPane), model::frameNanos, linkGestures::keyPressed);
    followRecovery();
    addListeners();
    sizeText();
    model.pulses().add(this::isVisible, this::show);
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
            appearance.allMessagesProperty(),
            model.selection().treeShownProperty(),
            model.presentation().hiding(Concealed.CONCLUSIONS),
            model.presentation().hiding(Concealed.STATUS),
            model.presentation().hiding(Concealed.FUTURE),
            model.presentation().hiding(Concealed.STATE),
            appearance.stageProperty(),
            model.timeline().speedProperty(),
            model.gate().obstacleProperty(),
            widthProperty(),
            heightProperty())
        .forEach(cause -> cause.addListener(any -> requestLayout()));
    model
        .presentation()
        .property()
        .map(it -> it.scene().subject())
        .subscribe((_, _) -> requestLayout());
    model.selection().selectedNodeProperty().addListener(any -> select());
    model.selection().selectionProperty().addListener(any -> refresh());
    model.selection().highlightProperty().addListener(any -> refresh());
    model.operations().hoveredNodeProperty().addListener(any -> previewUpdate());
    linkGestures
        .pointedProperty()
        .subscribe((_, _) -> {
          if (singleOut()) {
            planLinks();
            paintMessages();
          }
        });
    model.positions().addListener((MapChangeListener<String, double[]>) any -> requestLayout());
  }

  /// Applies the font size. Do not call this method during a layout pass, because JavaFX ignores
  /// layout requests made at that time.
  private void sizeText() {
    setStyle(Styles.fontSize(textSize().smallest()));
    notes.setStyle(Styles.fontSize(GraphNotes.FONT_EMS * textSize().notes()));

    messages.labels().clear();
    requestLayout();
  }

  /// The usual position of each node in the card area, independent of zoom.
  public Map<String, Recording.Position> places() {
    return places.of(now.snapshot().nodes().keySet());
  }

  /// The sides of a partition as they are drawn.
  public SidesPicture sides() {
    return links.sides();
  }

  /// The links as they are drawn.
  public LinkFrame links() {
    return links.frame();
  }

  /// Whether the cards are moving or changing, or will move in a moment if the user does nothing.
  public boolean areCardsMoving() {
    return places.areMoving()
        || nodes.isReplaying()
        || messages.isLanding()
        || (recovery.isLingering() && !pointer.isClickingOnCard());
  }

  /// Sets the items of the background's context menu. They are requested each time it opens.
  public void setBackgroundMenu(Supplier<List<MenuItem>> items) {
    linkGestures.setBackgroundMenu(items);
  }

  /// Lets this graph show a new user once how to split the network.
  public void addSplitHint() {
    BooleanSupplier isWanted =
        () -> model.wantsHints() && model.snapshotProperty().get().cutLinks().isEmpty();
    var hint =
        new SplitHint(
            model.hints(), model.appearance(), isWanted, this, () -> plan, this::areCardsMoving);
    getChildren().addAll(hint.nodes());
  }

  /// Cancels a link-cutting drag. If there is no such drag, closes the popover or the one opened
  /// card instead. Returns false if there was nothing to cancel or close.
  public boolean cancel() {
    return linkGestures.cancel() || nodes.popover.dismiss() || closeOpened();
  }

  private boolean closeOpened() {
    if (plan.opened().isEmpty()) {
      return false;
    }
    model.selection().selectedNodeProperty().set("");
    return true;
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
    messages.addEffects(showing);
    var areCardsDue = nodes.onFrame(showing);
    var isReleased = merge.isVacant() && !pointer.isClicking();
    var isRearranged = followRecovery();
    // The digests that open a heal bring no news, so they would move at the idle rate.
    var isCrossing =
        recovery.isExchanging()
            && messages.flights().size() > 0
            && showing.isLive()
            && !next.isPaused();
    if (isReleased || isRearranged || isCrossing) {
      model.onMotion();
    }
    var isStale =
        isRearranged
            || isReleased
            || (showing.isJump() && (band != null || LayoutChanges.differ(before, next)))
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
      messages.updateFlights(next);
      showCounts();
    }
    if (areLinksDue && !isStale) {
      drawLinks();
    } else if (!isStale
        && (before.rounds().calls() != next.rounds().calls()
            || before.rounds().curves() != next.rounds().curves()
            || (band != null
                && before.environment().discovery() != next.environment().discovery()))) {
      paintLinks();
    }
    // Countdowns and highlights on cards expire; tiny cards change only with their node.
    var isCounting =
        isLater && (plan.metrics().size() != CardSize.TINY || !nodes.popover.node().isEmpty());
    if (isStale
        || isCounting
        || areCardsDue
        || highlights != Highlights.NONE
        || cardsDiffer(before, next)) {
      refresh();
    } else if (before.position() != next.position()) {
      showLegend();
    }
    paintMessages();
  }

  @SuppressWarnings("ReferenceEquality") // as in show
  private static boolean cardsDiffer(ClusterSnapshot before, ClusterSnapshot next) {
    return before.operations().broadcasts() != next.operations().broadcasts()
        || before.nodes() != next.nodes()
        || before.rounds().uselessRounds() != next.rounds().uselessRounds()
        || before.rounds().isOpen() != next.rounds().isOpen()
        || before.requests() != next.requests()
        || PendingTie.differs(before, next);
  }

  private boolean followRecovery() {
    var pace =
        model.presentation().hides(Concealed.PROGRESS)
            ? Pace.CONCEALED
            : now.isJump() ? Pace.JUMP : pointer.isAiming() ? Pace.HELD : Pace.PLAYING;
    return recovery.update(model.timeline().journal(), now.snapshot(), pace, model.frameNanos());
  }

  private void showCounts() {
    var isTreeShown = treeDisplay.isShown(now.snapshot());
    notes.showCounts(
        links.frame(),
        treeDisplay.shown(),
        treeDisplay.newsPath(),
        messages.flights(),
        isTreeShown,
        now.snapshot());
  }

  private void showLegend() {
    notes.showLegend(
        model.timeline().journal(),
        now.snapshot(),
        model.shownMessages(),
        model.presentation().get());
  }

  @Override
  protected void layoutChildren() {
    for (var pane :
        List.of(
            bandHost,
            nodes.cards,
            nodes.tags,
            messages.labels(),
            viewportPane,
            waiting.controls(),
            gestures,
            nodes.popover,
            renames)) {
      pane.resizeRelocate(0, 0, getWidth(), getHeight());
    }
    relayout();
    nodes.styleChanges();
    paintMessages();
  }

  private void relayout() {
    updateLayout();
    refresh();
  }

  private void drag(String node, double[] position) {
    places.drag(node, position);
    requestLayout();
  }

  private void updateLayout() {
    var snapshot = now.snapshot();
    var all = new Box(0, 0, Math.max(1, getWidth()), Math.max(1, getHeight()));
    var free = reserveBand(all);
    var count = snapshot.nodes().size();
    // Named messages need no legend, and opened cards need the height.
    notes.setLegendWanted(band == null);
    places.chooseOpened(free, snapshot);
    var aboveNotes =
        band == null || places.opensOnlySelected() ? notes.reserveSpace(free, textSize()) : free;
    var area = ViewportPane.reserveSpace(free, aboveNotes, count, textSize().cards().smallest());
    camera.fit(area, count);
    var isMotionReduced = model.appearance().reducedMotionProperty().get();
    // The table would cover the cards of a zoomed graph.
    var showsMerge = model.presentation().get().showsMerge() && camera.viewport().showsAll();
    var sides = recovery.sides();
    var isHeld = pointer.isClicking() && sides.list().size() < 2 && !now.isJump();
    var needsHeight = band == null && Arrangement.needsHeight(sides.origin());
    var wanted =
        recovery
            .table()
            .map(it -> MergeRoom.of(it, area, textSize().notes(), needsHeight))
            .orElse(MergeRoom.NONE);
    var table =
        recovery
            .table()
            .filter(_ -> showsMerge && places.canLeaveFree(wanted.top(), snapshot, textSize()));
    var room = merge.reserveSpace(table, wanted, area, isHeld);
    plan = places.at(now, sides.origin(), textSize(), room, model.frameNanos());
    plan = places.withOpened(plan, model.selection().selectedNodeProperty().get());
    notes.setOpeningHint(places.opensOnlySelected() && plan.opened().isEmpty());
    merge.follow(places.progress());
    viewportPane.show(snapshot.nodes().size(), free);
    setClip(camera.clip(new Box(0, 0, getWidth(), getHeight())));

    islands.setClip(camera.clip(area));
    nodes.cards.setClip(camera.clip(area));
    nodes.cards.fade(places.opacity());
    pixels.setClip(camera.clip(area));
    gestures.avoid(plan.boxes().values());
    notes.place(free, textSize(), viewportPane.taken());
    messages.top().setClip(camera.clip(free));
    var slots = nodes.cards.slots(plan);
    var bounds = camera.viewport().showsAll() ? aboveNotes : camera.graphBounds();
    messages.plan(new LandingStage(plan, slots, bounds, palette()), isMotionReduced);
    messages.updateFlights(snapshot);
    links.plan(snapshot, plan);
    planLinks();
    waiting.plan(plan, room.rest(area), model.presentation().hides(Concealed.STATE));
  }

  /// Returns what the *Inside* stage, if it is shown, leaves of `all` for the cards.
  private Box reserveBand(Box all) {
    if (model.appearance().stageProperty().get() == StageView.INSIDE) {
      band =
          band == null
              ? new BandLayer(
                  model.timeline(),
                  model.presentation(),
                  model::landings,
                  new ServerControls(model.discovery(), model.operations()),
                  bandHost)
              : band;
      return band.reserveSpace(all, now, textSize(), outputScale());
    }
    if (band != null) {
      band.close();
      band = null;
    }
    return all;
  }

  private boolean singleOut() {
    return treeDisplay.singleOut(linkGestures.pointedProperty().get(), links.frame(), plan);
  }

  private void planLinks() {
    singleOut();
    links.invalidate();
    drawLinks();
  }

  private void drawLinks() {
    paintedScale = outputScale();
    pixels.fit(getWidth(), getHeight(), paintedScale);
    messages.top().fit(getWidth(), getHeight(), paintedScale);
    links.update(now);
    updateSides();
    paintLinks();
    showCounts();
    linkGestures.linksChanged();
    treeDisplay.refreshTooltip(gestures, plan, nodes.popover);
  }

  private boolean updateSides() {
    return links.updateSides(recovery.sides(), nodes.lag(recovery.sides(), Concealed.STATUS));
  }

  private void paintLinks() {
    islands.show(links.sides(), palette());
    links.draw(
        now,
        palette(),
        model.appearance().projectorProperty().get(),
        merge.picture(palette()),
        band == null
            ? Registrations.NONE
            : band.registrations(now.snapshot(), plan::find, textSize()));
  }

  private void previewUpdate() {
    planLinks();
    treeDisplay.showTooltip(gestures, plan, nodes.popover);
  }

  private void select() {
    if (places.opensOnlySelected()) {
      requestLayout(); // not at once, because a click on the card's button has yet to end
    }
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
    nodes.show(now, recovery.sides(), plan, highlights);
    messages.forgetPlaces();
    if (updateSides() || (band != null && !now.snapshot().awaitingPeers().isEmpty())) {
      paintLinks();
    }
    renames.show(plan, links.sides());
    notes.showHighlights(highlights);
    showLegend();
  }

  private void paintMessages() {
    var isTimePassing =
        now.isLive() || (model.timeline().playingProperty().get() && !treeDisplay.isSlowMotion());
    var isAnimated = isTimePassing && !model.appearance().reducedMotionProperty().get();
    waiting.show(now, model.timeline().journal(), model.gate().canAct(), isAnimated);
    var taken =
        Stream.of(links.sides().taken(), List.of(merge.taken()), waiting.boxes())
            .<Box>flatMap(Collection::stream)
            .toList();
    var rings =
        TimerRings.of(now, nodes.lag(recovery.sides(), Concealed.PROGRESS), model.landings(), plan);
    // Words may speak of a comparison, and the playback of a step ends in a still picture.
    var shown = model.presentation().get();
    var timeline = model.timeline();
    messages.setFading(
        (now.isLive() || (timeline.playingProperty().get() && !timeline.isPlayingStep()))
            && shown.press().isEmpty()
            && shown.lesson().isEmpty());
    messages.paint(
        now, new MessageLayer.Surroundings(links.frame(), highlights, taken, rings, isAnimated));
    nodes.cards.roll(messages.rolls());
    var isRunning = isAnimated && !now.snapshot().isPaused();
    if (isRunning && messages.flights().hasBounce()) {
      model.onMotion();
    }
    if (band != null) {
      band.show(now, highlights.frame(), palette());
    }
  }

  private double outputScale() {
    var scene = getScene();
    var window = scene == null ? null : scene.getWindow();
    return window == null ? 1 : window.getOutputScaleX();
  }

  private Palette palette() {
    return Palette.of(model.appearance().darkProperty().get());
  }

  private TextSize textSize() {
    return TextSize.of(model.appearance());
  }

  private final class GraphHitTester implements LinkGestures.HitTester {
    @Override
    public LinkFrame links() {
      return links.frame();
    }

    @Override
    public boolean isOnHealMark(Point point) {
      return links.sides().healMark().filter(mark -> mark.contains(point)).isPresent();
    }

    @Override
    public Set<Link> crossed(Segment knife) {
      return LinkHits.crossed(links.frame(), plan, knife);
    }

    @Override
    public MessageHits messages() {
      return messages.hits(links.frame(), now);
    }

    @Override
    public String obstacle() {
      return model.gate().obstacleProperty().get();
    }

    @Override
    public boolean isPopoverOpen() {
      return nodes.popover.box() != null || !plan.opened().isEmpty();
    }

    @Override
    public void clickBackground() {
      nodes.popover.close();
      model.selection().selectionProperty().set(Selection.NONE);
      model.selection().selectedNodeProperty().set("");
    }
  }
}
