package hearsay.ui.graph;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.merge.ShownSides;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Lag;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.card.CardGestures;
import hearsay.ui.graph.card.CardMenu;
import hearsay.ui.graph.card.CardPane;
import hearsay.ui.graph.card.CardPopover;
import hearsay.ui.graph.card.NameTags;
import hearsay.ui.graph.card.NodeCard;
import hearsay.ui.graph.card.OpenedCards;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.layout.Camera;
import hearsay.ui.graph.link.LinkMenu;
import hearsay.ui.graph.model.CardMarks;
import hearsay.ui.graph.model.CardModels;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.HeardRounds;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.graph.waiting.MessageMenu;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.lesson.ShownPage;
import hearsay.ui.model.narration.Badge;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.DetailLevel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.collections.MapChangeListener;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/// The nodes of the graph: their cards, name tags, popover and marks for lesson answers. JavaFX
/// thread only.
final class CardLayer {
  private final LabViewModel model;
  private final CardMenu menu;
  private final BiConsumer<String, double[]> onDragged;
  final CardPane cards;
  final CardPopover popover;
  final AnswerPane answers;
  final NameTags tags;

  private @Nullable OpenedCards opened;
  private final HeardRounds heard = new HeardRounds();
  private Lag lag = Lag.NONE;
  private ClusterSnapshot lagOrigin = ClusterSnapshot.EMPTY;

  /// @param refresh calls [#show] with the current arguments
  CardLayer(
      LabViewModel model,
      LinkMenu linkMenu,
      MessageMenu messageMenu,
      Camera camera,
      PixelLayer pixels,
      BiConsumer<String, double[]> onDragged,
      Runnable refresh) {
    this.model = model;
    this.onDragged = onDragged;
    var snapshots = model.snapshotProperty();
    menu =
        new CardMenu(
            snapshots,
            model.nodes(),
            model.links(),
            model.engine(),
            model.discovery().network(),
            model.timeline(),
            model.selection(),
            model.renames(),
            linkMenu,
            messageMenu);
    popover = new CardPopover(this::createCard, model.selection());
    cards =
        new CardPane(
            this::createCard,
            model.operations(),
            model.appearance(),
            model.comparison().differingProperty(),
            node -> {
              popover.open(node);
              refresh.run();
            },
            camera,
            pixels);
    answers = new AnswerPane(model.lessons());
    tags =
        new NameTags(
            snapshots, model.status(), model.verdict(), model.selection(), cards.pointedProperty());
    model
        .lessons()
        .viewProperty()
        .map(view -> new ShownPage(view).highlightedEntries())
        .subscribe((_, _) -> refresh.run());
    model.badges().subscribe((_, _) -> refresh.run());
    model.operations().armedProperty().subscribe((_, _) -> refresh.run());
    model
        .operations()
        .refusals()
        .addListener((MapChangeListener<String, Detail>) _ -> refresh.run());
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
        onDragged,
        this::onDropped,
        model.lessons().answer(),
        model.selection(),
        model.appearance(),
        menu,
        card,
        dragArea);
    return card;
  }

  /// A drag on an island is undone when the partition ends, so it needs no offer to arrange cards.
  private void onDropped(String node) {
    if (model.positions().containsKey(node)) {
      model.onNodeMoved(node);
    }
  }

  /// Returns which nodes are behind, or [Lag#NONE] while `part` is concealed.
  @SuppressWarnings("ReferenceEquality") // equals is too slow
  Lag lag(ShownSides sides, Concealed part) {
    if (model.presentation().hides(part)) {
      return Lag.NONE;
    }
    if (lag.snapshot() != sides.now() || lagOrigin != sides.origin()) {
      lag = Lag.of(sides.now()).withSides(sides.running());
      lagOrigin = sides.origin();
    }
    return lag;
  }

  /// During a story's question, a read shows its value without a verdict on it.
  private Map<String, Badge> badges() {
    var badges = model.badges().getValue();
    if (model.presentation().hides(Concealed.VERDICTS)) {
      badges = new HashMap<>(badges);
      badges.replaceAll((_, it) -> it.asSeenByClient());
    }
    return badges;
  }

  /// Styles the cards that have changed during a layout pass, which comes after the CSS pass.
  void styleChanges() {
    allCards().filter(NodeCard::isNeedsLayout).forEach(Node::applyCss);
  }

  /// Moves the timers and replays of opened cards on, and returns whether [#show] is due.
  boolean onFrame(ShownMoment now) {
    return opened != null && opened.onFrame(now);
  }

  /// Whether an opened card is replaying its log.
  boolean isReplaying() {
    return opened != null && opened.isReplaying();
  }

  private Map<String, List<ReplicaState>> open(CardPlan plan, ShownMoment now) {
    var names = plan.metrics().isOpened() ? plan.boxes().keySet() : plan.opened().keySet();
    if (names.isEmpty()) {
      opened = null;
      return Map.of();
    }
    opened = opened == null ? new OpenedCards(model) : opened;
    return opened.open(names, now);
  }

  private Stream<NodeCard> allCards() {
    return Stream.concat(cards.getChildren().stream(), popover.getChildren().stream())
        .filter(NodeCard.class::isInstance)
        .map(NodeCard.class::cast);
  }

  void show(ShownMoment now, ShownSides sides, CardPlan plan, Highlights highlights) {
    var groups = now.snapshot().external().addToGroups(now.snapshot().groups());
    var journal = model.timeline().journal();
    var marks =
        model.presentation().hides(Concealed.STATE)
            ? CardMarks.STATE_HIDDEN
            : CardMarks.of(
                    journal,
                    now.snapshot(),
                    now.timerNanos(),
                    new ShownPage(model.lessons().viewProperty().get()).highlightedEntries())
                .withClock(journal.clockMillis(now.snapshot(), now.wallNanos() / 1_000_000))
                .withHeard(heard.at(journal, now.snapshot()))
                .withLag(lag(sides, Concealed.PROGRESS));
    var uiState =
        new CardModels.UiState(
            model.operations().armedProperty().getValue(),
            now.isLive() ? model.operations().refusals() : Map.of(),
            model.selection().selectedNodeProperty().get(),
            model.appearance().levelProperty().get() != DetailLevel.LECTURE,
            !model.gate().canAct(),
            marks.withReplays(open(plan, now)),
            badges());
    var models =
        CardModels.of(
            now.snapshot(), groups, plan.collapsed(), uiState, highlights, now.timerNanos());
    var concealed = model.presentation().get().concealed();
    models.replaceAll((_, card) -> card.without(concealed));
    cards.show(models, plan);
    answers.show(plan);
    tags.show(plan);
    popover.show(
        models,
        plan,
        TextSize.of(model.appearance()).preferred(),
        Palette.of(model.appearance().darkProperty().get()));
    var lowerParts = opened;
    if (lowerParts != null) {
      allCards().forEach(card -> lowerParts.fill(card, now));
    }
  }
}
