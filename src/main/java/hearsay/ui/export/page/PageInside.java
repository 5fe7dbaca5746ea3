package hearsay.ui.export.page;

import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.landing.Landings;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.discovery.Registrations;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.inside.NodePanels;
import hearsay.ui.graph.inside.Panel;
import hearsay.ui.graph.inside.ShownBytes;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.InsideSubject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// The panels of the *Inside* stage over time: the bytes of a message, the discovery server's list,
/// and the lower part of each opened card.
final class PageInside {
  private final Journal journal;
  private final InsideSubject subject;
  private final PageServer server;
  private final ShownBytes bytes = new ShownBytes();
  private final NodePanels nodePanels = new NodePanels();
  private final NavigableMap<Long, Moment> moments = new TreeMap<>();

  /// For how long each replay of a log that is under way has been shown.
  private final Map<String, Long> replayNanos = new HashMap<>();

  /// Whether a node joins or the server stops. Only then does a phone spare the room for its list.
  private boolean isServerInvolved;

  private record Panels(Optional<Panel> bytes, Optional<Panel> server, Map<String, Panel> nodes) {}

  private record Moment(Panels panels, ClusterSnapshot now) {}

  PageInside(Journal journal, boolean isStory, InsideSubject subject) {
    this.journal = journal;
    this.subject = subject;
    server = new PageServer(journal, isStory);
  }

  void beginPress() {
    server.beginPress();
  }

  void add(JournalEvent event, ClusterSnapshot before, long millis) {
    server.add(event, before, millis);
  }

  /// Returns the times at which the replay of a node's latest restart changes its card. See
  /// [NodePanels#replayTimes].
  List<Long> replayTimes(ClusterSnapshot now, String node) {
    return opened(now).contains(node) ? nodePanels.replayTimes(journal, now, node) : List.of();
  }

  void setReplay(String node, long nanos) {
    replayNanos.put(node, nanos);
  }

  /// Returns the opened nodes, each with the states that its replay has passed.
  Map<String, List<ReplicaState>> replayed(ClusterSnapshot now) {
    return opened(now).stream()
        .collect(Collectors.toMap(it -> it, it -> nodePanels.replayed(journal, now, it, time(it))));
  }

  private static Set<String> opened(ClusterSnapshot now) {
    return now.nodes().size() <= InsideArea.MAX_OPENED ? now.nodes().keySet() : Set.of();
  }

  private NodePanels.Time time(String node) {
    return new NodePanels.Time(
        OptionalLong.empty(), replayNanos.getOrDefault(node, NodePanels.Time.OVER));
  }

  void sample(ClusterSnapshot now, Landings landings, Set<Concealed> concealed, long millis) {
    var nodes = new HashMap<String, Panel>();
    opened(now).forEach(it -> nodes.put(it, nodePanels.of(journal, now, it, time(it), concealed)));
    var panels =
        new Panels(
            subject.hasBytes()
                ? Optional.of(bytes.at(journal, now, landings, null, concealed))
                : Optional.empty(),
            subject.hasServer() ? server.at(now, millis) : Optional.empty(),
            nodes);
    var last = moments.isEmpty() ? null : moments.lastEntry().getValue();
    if (last == null
        || !last.panels.equals(panels)
        || !last.now.awaitingPeers().equals(now.awaitingPeers())) {
      moments.put(millis, new Moment(panels, now));
    }
    isServerInvolved |= now.isDiscoveryDown() || !now.awaitingPeers().isEmpty();
  }

  long changedMillis() {
    return moments.isEmpty() ? 0 : moments.lastKey();
  }

  /// Returns the shapes for a slide, a phone and a low phone, or none if the stage is never shown.
  List<InsideArea> areas() {
    boolean hasServer = moments.values().stream().anyMatch(it -> it.panels.server.isPresent());
    boolean isListed = hasServer && isServerInvolved;
    return moments.isEmpty()
        ? List.of()
        : List.of(
            InsideArea.slide(subject, hasServer),
            InsideArea.phone(InsideArea.PHONE, subject.hasBytes(), isListed),
            InsideArea.phone(InsideArea.LOW_PHONE, subject.hasBytes(), isListed));
  }

  /// Adds the tracks of the panels' pictures to a layout. A card's picture starts at the origin, so
  /// that cards share their elements.
  void writeTo(
      ObjectNode layout,
      InsideArea area,
      NavigableMap<Long, CardPlan> plans,
      List<String> nodes,
      PagePictures pictures) {
    var band = area.band();
    var tops = List.of(new Track(), new Track());
    var calls = new Track();
    var parts = nodes.stream().map(_ -> new Track()).toList();
    var times = new TreeSet<>(moments.keySet());
    times.addAll(plans.tailMap(moments.firstKey()).keySet());
    for (long millis : times) {
      var moment = Track.at(moments, millis);
      var plan = Track.at(plans, millis);
      moment.panels.bytes.ifPresent(
          it -> tops.getFirst().set(millis, pictures.add(area.drawing(it, band.bytes()))));
      var list = moment.panels.server.filter(_ -> band.server().width() > 0);
      list.ifPresent(
          it -> tops.getLast().set(millis, pictures.add(area.drawing(it, band.server()))));
      var lines =
          list.isEmpty()
              ? Registrations.NONE
              : Registrations.of(moment.now, plan::find, band.server(), area.callEm());
      calls.set(millis, pictures.add(surface -> lines.paint(surface, PagePictures.PALETTE)));
      var box = new Box(0, 0, plan.metrics().width(), plan.metrics().openedHeight());
      if (plan.metrics().isOpened()) {
        moment.panels.nodes.forEach((node, panel) ->
            parts.get(nodes.indexOf(node)).set(millis, pictures.add(area.drawing(panel, box))));
      }
    }
    layout
        .put("top", Math.min(band.bytes().y(), band.server().y()) - 1)
        .putPOJO("band", tops.stream().map(Track::json).toList())
        .putPOJO("registrations", calls.json())
        .putPOJO("parts", parts.stream().map(Track::json).toList());
  }

  /// Adds the panels' texts, for screen readers.
  void writeTo(ObjectNode scene) {
    if (moments.isEmpty()) {
      return;
    }
    var texts = new Pool<String>();
    var spoken = new Track();
    moments.forEach(
        (millis, it) -> spoken.set(millis, texts(it).stream().map(texts::indexOf).toList()));
    scene.putPOJO("panelTexts", texts.values()).putPOJO("panels", spoken.json());
  }

  private static List<String> texts(Moment moment) {
    var panels = moment.panels;
    var texts = new ArrayList<String>();
    Stream.concat(panels.bytes.stream(), panels.server.stream())
        .forEach(it -> texts.add(it.text()));
    for (var node : NodeNames.sorted(panels.nodes.keySet())) {
      var name = moment.now.names().name(moment.now.displayName(node));
      texts.add(name + ": " + Objects.requireNonNull(panels.nodes.get(node)).text());
    }
    return texts;
  }
}
