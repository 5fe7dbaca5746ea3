package hearsay.ui.export.page;

import hearsay.base.text.ShortNames;
import hearsay.engine.crdt.ActorId;
import hearsay.journal.Journal;
import hearsay.journal.description.EntryStyle;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.AuthorColours;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.flight.Slots;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardContent;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMarks;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardModels;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.GossipRole;
import hearsay.ui.graph.model.HeardRounds;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.model.narration.Badge;
import hearsay.ui.model.presentation.Concealed;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// What each node's card shows over time, taken from the window's [CardModel]s.
final class PageCards {
  /// The most nodes whose cards a screen reader reads in full.
  static final int MAX_SPOKEN = 12;

  /// The least font size in a phone's layout, which is not enlarged, and in a wider one.
  static final double SMALLEST_ON_PHONE = 11;

  private static final double SMALLEST_ON_SLIDE = 7;
  private static final int GONE = -1;

  /// What is drawn, and what the page's scripts know of it.
  private record Card(CardState state, ObjectNode json) {}

  private record Title(String text, int colour) {}

  private record Face(CardDrawing.Shape shape, int card) {}

  private final Pool<String> nodes;
  private final Pool<Card> cards = new Pool<>();
  private final Pool<Title> names = new Pool<>();
  private final Pool<CardDrawing.Shape> shapes = new Pool<>();
  private final Map<String, Track> states = new HashMap<>();
  private final Map<String, Track> titles = new HashMap<>();
  private final Map<Face, CardSlots> slots = new HashMap<>();
  private final HeardRounds heard = new HeardRounds();
  private ShortNames shortNames = ShortNames.NONE;

  PageCards(Pool<String> nodes) {
    this.nodes = nodes;
  }

  /// The nodes that have had a card.
  Set<String> nodes() {
    return states.keySet();
  }

  long changedMillis() {
    return states.values().stream().mapToLong(Track::changedMillis).max().orElse(0);
  }

  /// @param shown has the opened nodes as the keys of its replays
  void sample(
      Journal journal,
      ClusterSnapshot now,
      Map<String, Badge> requests,
      Set<Concealed> concealed,
      CardMarks shown,
      long millis) {
    var badges = new HashMap<>(requests);
    badges.replaceAll((_, it) -> concealed.contains(Concealed.VERDICTS) ? it.asSeenByClient() : it);
    var marks = shown.withHeard(heard.at(journal, now));
    var models =
        CardModels.of(
            now,
            now.groups(),
            CardPlan.EMPTY.collapsed(),
            new CardModels.UiState(Map.of(), Map.of(), "", false, true, marks, badges),
            Highlights.NONE,
            PageCaptions.MUCH_LATER_NANOS);
    shortNames = now.shortNames();
    boolean hasRows = Replicas.of(now).style() != EntryStyle.DOT;
    for (var name : NodeNames.sorted(models.keySet())) {
      var model = Objects.requireNonNull(models.get(name));
      var _ = nodes.indexOf(name);
      boolean isOpened = marks.isOpened(name);
      var card = isOpened ? model.without(concealed).opened() : model.without(concealed);
      var state = state(card, isOpened, hasRows);
      track(states, name).set(millis, cards.indexOf(new Card(state, json(card, state, now))));
      var title = new Title(model.title(), model.colour());
      track(titles, name).set(millis, names.indexOf(title));
    }
    states.keySet().stream()
        .filter(name -> !models.containsKey(name))
        .forEach(name -> track(states, name).set(millis, GONE));
  }

  private static Track track(Map<String, Track> tracks, String node) {
    return tracks.computeIfAbsent(node, _ -> new Track());
  }

  private static boolean hasRequest(CardModel card) {
    return card.lineKind().isRequest() || card.lineKind() == CardModel.LineKind.EARLIER;
  }

  private static CardState state(CardModel card, boolean isOpened, boolean hasRows) {
    boolean isHarmed = !card.harmText().isEmpty();
    return new CardState(
        card.shortValue(),
        card.version(),
        hasRows ? card.content() : new CardContent(List.of(), null, "", 0, 0),
        card.fill(),
        card.isDown() && !isHarmed ? card.recoveryText() : card.badgeText(CardSize.FULL),
        hasRequest(card) ? card.line() : card.statusText(),
        card.heardRound().isEmpty() ? "" : card.gossipText(),
        card.role(),
        card.isDown() || card.isGone(),
        isHarmed,
        isOpened,
        card.emptiedText(),
        card.isErased());
  }

  private static ObjectNode json(CardModel card, CardState state, ClusterSnapshot now) {
    var node = now.node(card.name()).orElseThrow();
    var classes =
        Stream.of(
            state.isDown() ? "down" : "",
            card.isBehind() ? "behind" : "",
            card.fill().isBlank() ? "" : "filled",
            state.isHarmed() ? "harmed" : "",
            card.role() == GossipRole.NONE ? "" : card.role().name(),
            card.isAuthor() ? "author" : "",
            hasRequest(card) ? "request-" + card.lineKind() : "");
    var json =
        PageJson.object()
            .put("value", card.shortValue())
            .put(
                "style",
                classes
                    .filter(it -> !it.isEmpty())
                    .collect(Collectors.joining(" "))
                    .toLowerCase(Locale.ROOT))
            .put("below", state.below())
            .put("spoken", now.nodes().size() <= MAX_SPOKEN ? card.accessibleText() : "");
    if (now.rule().type().isCounter() && node.hasKnownValue() && !state.isDown()) {
      json.putPOJO("number", node.shownValue());
    }
    return json;
  }

  /// Returns the index of the pictures that a plan's cards use.
  int shapeOf(CardPlan plan, Box area, CardForm form) {
    return shapes.indexOf(shape(plan, area, form));
  }

  private static CardDrawing.Shape shape(CardPlan plan, Box area, CardForm form) {
    var metrics = plan.metrics();
    return new CardDrawing.Shape(
        metrics,
        form == CardForm.BUFFER && metrics.size() != CardSize.TINY,
        PageGraph.isPhone(area) ? SMALLEST_ON_PHONE : SMALLEST_ON_SLIDE);
  }

  private CardDrawing drawing(CardDrawing.Shape shape) {
    return new CardDrawing(shape, names.values().stream().map(Title::text).toList(), shortNames);
  }

  /// Returns the slots of a plan's cards at a time. Call it after the last sample.
  Slots slots(CardPlan plan, Box area, CardForm form, long millis) {
    var shape = shape(plan, area, form);
    return new Slots() {
      @Override
      public Box of(String node, @Nullable ActorId replica) {
        var box = plan.box(node);
        return at(node).map(it -> it.of(replica).moved(box.x(), box.y())).orElse(box);
      }

      @Override
      public double floor(String node) {
        var box = plan.box(node);
        return box.y() + at(node).map(CardSlots::floor).orElse(box.height());
      }

      @Override
      public double ceiling(String node, double top) {
        return top + at(node).map(CardSlots::ceiling).orElse(0.0);
      }

      private Optional<CardSlots> at(String node) {
        return Optional.ofNullable(states.get(node))
            .flatMap(it -> it.at(millis))
            .map(Integer.class::cast)
            .filter(it -> it != GONE)
            .map(it -> slots.computeIfAbsent(new Face(shape, it), PageCards.this::slots));
      }
    };
  }

  private CardSlots slots(Face face) {
    return drawing(face.shape).slots(cards.get(face.card).state);
  }

  /// Call it once all shapes are known.
  void writeTo(ObjectNode scene, ClusterSnapshot end, PagePictures pictures) {
    var texts = names.values().stream().map(Title::text).toList();
    scene
        .putPOJO("cards", cards.values().stream().map(Card::json).toList())
        .putPOJO("titles", texts);
    var drawn = scene.putArray("shapes");
    for (var shape : shapes.values()) {
      var drawing = drawing(shape);
      var json = drawn.addObject();
      var faces = json.putArray("faces");
      cards.values().forEach(it -> faces.add(pictures.add(drawing.face(it.state))));
      var chips = json.putArray("names");
      names.values().forEach(it -> chips.add(pictures.add(drawing.name(it.text, it.colour))));
    }
    var list = scene.putArray("nodes");
    for (var node : nodes.values()) {
      list.addObject()
          .put("name", end.names().name(node))
          .put("colour", "node-" + AuthorColours.usual(end.displayName(node)))
          .putPOJO("titles", titles.getOrDefault(node, new Track()).json())
          .putPOJO("states", states.getOrDefault(node, new Track()).json());
    }
  }
}
