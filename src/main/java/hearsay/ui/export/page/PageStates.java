package hearsay.ui.export.page;

import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.model.CardMarks;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardModels;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.GossipRole;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.graph.model.Shade;
import hearsay.ui.graph.model.Shades;
import hearsay.ui.model.narration.Badge;
import hearsay.ui.model.presentation.Concealed;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// What each node's card shows over time, taken from the window's [CardModel]s.
final class PageStates {
  /// The most nodes whose cards a screen reader reads in full.
  static final int MAX_SPOKEN = 12;

  private static final Texts NODE = Texts.of(CardModel.class, "node");
  private static final int GONE = -1;

  private final PageEntries entries;
  private final Pool<String> nodes;
  private final Pool<ObjectNode> cards = new Pool<>();
  private final Map<String, Track> states = new HashMap<>();
  private final Map<String, Track> titles = new HashMap<>();
  private final Shades shades = new Shades();

  PageStates(PageEntries entries, Pool<String> nodes) {
    this.entries = entries;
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
    var marks = shown.withShades(shades.at(journal, now));
    var models =
        CardModels.of(
            now,
            now.groups(),
            CardPlan.EMPTY.collapsed(),
            new CardModels.UiState(Map.of(), Map.of(), "", false, true, marks, badges),
            Highlights.NONE,
            PageCaptions.MUCH_LATER_NANOS);
    for (var name : NodeNames.sorted(models.keySet())) {
      var model = Objects.requireNonNull(models.get(name));
      var _ = nodes.indexOf(name);
      var card =
          marks.replays().containsKey(name)
              ? opened(model.without(concealed).opened(), now)
              : json(model.without(concealed), now);
      track(states, name).set(millis, cards.indexOf(card));
      track(titles, name).set(millis, model.title());
    }
    states.keySet().stream()
        .filter(name -> !models.containsKey(name))
        .forEach(name -> track(states, name).set(millis, GONE));
  }

  private static Track track(Map<String, Track> tracks, String node) {
    return tracks.computeIfAbsent(node, _ -> new Track());
  }

  /// The card is the node's memory. A version that is part of the state stands beside the value.
  private ObjectNode opened(CardModel card, ClusterSnapshot now) {
    var json = json(card, now).put("memory", NODE.get("memory"));
    if (card.isEmptied()) {
      json.put("emptied", card.emptiedText());
    } else if (!card.version().isEmpty() && card.content().has(Kind.VERSION)) {
      var pair = json.putArray("pair");
      pair.addObject().put("figure", card.shortValue()).put("label", NODE.get("counter"));
      pair.addObject().put("figure", card.version().substring(1)).put("label", NODE.get("version"));
    }
    return json;
  }

  private ObjectNode json(CardModel card, ClusterSnapshot now) {
    var node = now.node(card.name()).orElseThrow();
    boolean isDown = card.isDown() || card.isGone();
    boolean isPlotted = now.rule().type().isCounter() && node.hasKnownValue() && !isDown;
    boolean hasRequest =
        card.lineKind().isRequest() || card.lineKind() == CardModel.LineKind.EARLIER;
    var shade = card.shade();
    var classes =
        Stream.of(
            isDown ? "down" : "",
            card.isBehind() ? "behind" : "",
            card.harmText().isEmpty() ? "" : "harmed",
            card.role() == GossipRole.NONE ? "" : card.role().name(),
            shade == null ? "" : "heard by-" + shade.style().keyword(),
            shade != null && shade.isStrong() ? "strong" : "",
            hasRequest ? "request-" + card.lineKind() : "");
    var json =
        PageJson.object()
            .put("value", card.shortValue())
            .put("version", card.version())
            .put("row", entries.row(card.content()))
            .put(
                "style",
                classes
                    .filter(it -> !it.isEmpty())
                    .collect(Collectors.joining(" "))
                    .toLowerCase(Locale.ROOT))
            .put(
                "above",
                card.isDown() && card.harmText().isEmpty()
                    ? card.recoveryText()
                    : card.badgeText(CardSize.FULL))
            .put("below", hasRequest ? card.line() : card.statusText())
            .put("spoken", now.nodes().size() <= MAX_SPOKEN ? card.accessibleText() : "");
    if (isPlotted) {
      json.putPOJO("number", node.shownValue());
    }
    if (shade != null) {
      json.put("strength", Math.round(100 * shade.strength())).put("heard", shade.shortText());
      json.put("disc", Shade.discText(card));
    }
    return json;
  }

  void writeTo(ObjectNode scene, ClusterSnapshot end) {
    scene.putPOJO("cards", cards.values());
    var list = scene.putArray("nodes");
    for (var node : nodes.values()) {
      list.addObject()
          .put("name", end.names().name(node))
          .put("colour", "node-" + Replicas.colour(end.displayName(node)))
          .putPOJO("titles", titles.getOrDefault(node, new Track()).json())
          .putPOJO("states", states.getOrDefault(node, new Track()).json());
    }
  }
}
