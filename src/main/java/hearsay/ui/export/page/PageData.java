package hearsay.ui.export.page;

import hearsay.base.text.Direction;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.Bookmark;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.Recording;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.merge.MergeHistory;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.merge.Recovery;
import hearsay.journal.merge.ShownSides;
import hearsay.journal.series.QuickRun;
import hearsay.journal.series.StepSize;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.verdict.Lag;
import hearsay.journal.verdict.PendingTie;
import hearsay.story.Cue;
import hearsay.ui.graph.flight.LandingStage;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.inside.NodePanels;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMarks;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.format.PointInTime;
import hearsay.ui.model.narration.Badge;
import hearsay.ui.model.presentation.Concealed;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.function.DoubleConsumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Reads a scene or a recording into the [Track]s that a page draws. Times are milliseconds on the
/// [PageClock]. Each press has a stretch of that time to itself, so the tracks already lack
/// whatever a question conceals.
final class PageData {
  /// The maximum playback duration of an idle period.
  private static final long MAX_IDLE_MILLIS = 2_000;

  /// The number of journal entries read between checks for cancellation.
  private static final int CHUNK = 512;

  /// The sampling interval, about one display frame.
  private static final long STEP_MILLIS = 15;

  /// The maximum size of a recorded cluster for which every change is sampled at its exact time.
  /// Exact times allow a URL to refer to a particular change.
  private static final int MAX_EXACT_NODES = 60;

  private final Recording recording;
  private final List<PagePress> presses;
  private final boolean isStory;
  private final PagePictures pictures;
  private final ObjectNode scene = PageJson.object();
  private final Pool<String> nodes = new Pool<>();
  private final PageCards states = new PageCards(nodes);
  private final PageGraph graph = new PageGraph();
  private final PageWaits waits = new PageWaits();
  private final PageWords words = new PageWords();
  private final ArrayNode bookmarks = scene.putArray("bookmarks");
  private final Track silences = new Track();
  private final Queue<Bookmark> unreadMarks;
  private final MergeHistory merges;
  private final PageClock time;
  private final PageMessages messages;
  private final PageLandings landings;
  private final PageCaptions captions;
  private final PageRounds rounds;
  private final PageDiagram diagram;
  private final PageInside inside;
  private final List<NavigableMap<Long, CardPlan>> graphPlans = new ArrayList<>();

  private ClusterSnapshot shown;
  private PagePress press;
  private Map<String, Badge> badges = Map.of();
  private ShownSides sides = ShownSides.of(ClusterSnapshot.EMPTY);

  /// Whether the run is held so that the values of healed sides, or a replay, can be read.
  private final Track lingers = new Track();

  private Lag lag = Lag.NONE;
  private long pressMillis;
  private long sampledMillis;

  /// Whether a card may have changed since the last sample.
  private boolean isChanged = true;

  /// @param recording one whose journal no longer grows
  /// @param first the journal position at which the page's clock begins

  PageData(
      Recording recording,
      long first,
      List<PagePress> presses,
      boolean isStory,
      PageRounds.Curves curves,
      PagePictures pictures) {
    this.recording = recording;
    this.presses = presses;
    this.isStory = isStory;
    this.pictures = pictures;
    var journal = recording.journal();
    long last = presses.getLast().position();
    long origin = journal.originMillis();
    long begin =
        journal.begin() == journal.end() ? 0 : journal.entry(first - 1).wallMillis() - origin;
    time =
        new PageClock(
            origin, begin, QuickRun.changes(journal, presses.getFirst().position(), last));
    messages = new PageMessages(nodes, time);
    landings = new PageLandings(journal);
    captions = new PageCaptions(journal);
    merges = new MergeHistory(journal);
    rounds = new PageRounds(curves, nodes, pictures);
    diagram =
        new PageDiagram(
            recording,
            presses.stream().anyMatch(PagePress::hasDiagram) ? last : journal.begin(),
            isStory,
            pictures);
    inside = new PageInside(journal, isStory, presses.getFirst().subject());
    unreadMarks = new ArrayDeque<>(recording.bookmarks());
    shown = journal.snapshotAt(first);
    press = presses.getFirst();
  }

  /// @param at the time at which the page opens, or null for its first press
  /// @param progress receives values from 0 to 1
  ObjectNode read(@Nullable PointInTime at, DoubleConsumer progress) throws InterruptedIOException {
    var journal = recording.journal();
    long first = shown.position();
    long last = presses.getLast().position();
    long start = at == null ? -1 : Math.min(at.positionIn(journal), last);
    scene.put("begin", time.millis());
    addBookmarks();
    for (var next : presses) {
      begin(next);
      while (shown.position() < next.position()) {
        if (Thread.currentThread().isInterrupted()) {
          throw new InterruptedIOException("the export was cancelled");
        }
        progress.accept((double) (shown.position() - first) / (last - first));
        for (var entry :
            journal.read(
                shown.position(), (int) Math.min(CHUNK, next.position() - shown.position()))) {
          add(entry);
          if (at != null && shown.position() == start) {
            scene.put("start", time.atOrAfter(at.wallMillisIn(journal)));
          }
        }
      }
      end();
    }
    finish();
    return scene;
  }

  /// Call it after [#read].
  StillCalls calls() {
    return new StillCalls(rounds.calls(), graphPlans, shown.names());
  }

  /// A press begins just before its first entry, however long the run was idle.
  private void begin(PagePress next) {
    if (scene.has("presses")) {
      time.hold(1);
      if (shown.position() < next.position()) {
        advanceTo(recording.journal().entry(shown.position()));
      }
    }
    press = next;
    pressMillis = time.millis();
    isChanged = true;
    diagram.begin(next);
    inside.beginPress();
    sample(/* isAtRest= */ false);
  }

  private void end() {
    sample(/* isAtRest= */ false);
    long changedMillis =
        LongStream.of(
                lingers.changedMillis(),
                states.changedMillis(),
                waits.changedMillis(),
                inside.changedMillis(),
                rounds.changedMillis(),
                diagram.changedMillis())
            .reduce(pressMillis, Math::max);
    long travelMillis =
        waits.changedMillis() < pressMillis
            ? 0
            : waits.changedMillis() + PageWaits.TRAVEL_MILLIS - time.millis();
    long restMillis = isStory ? landings.restMillis() : 0;
    time.hold(Math.max(1, Math.max(travelMillis, restMillis - time.millis())));
    sample(/* isAtRest= */ isStory);
    var json = scene.withArrayProperty("presses").addObject();
    json.put("from", pressMillis)
        .put(
            "quiet",
            Math.min(time.millis(), Math.max(restMillis, changedMillis + PageWaits.TRAVEL_MILLIS)))
        .put("time", time.millis());
    json.put("step", press.step())
        .put("hasSteps", press.hasSteps())
        .put("stage", press.stage().name().toLowerCase(Locale.ROOT));
    words.add(press, json);
  }

  private void advanceTo(JournalEntry entry) {
    long before = time.millis();
    long now = time.millisOf(entry, shown);
    if (now - before > MAX_IDLE_MILLIS) {
      silences.set(before + MAX_IDLE_MILLIS / 2, now - MAX_IDLE_MILLIS / 2);
    }
    boolean isExact = !isStory && shown.nodes().size() <= MAX_EXACT_NODES;
    if (now - sampledMillis >= STEP_MILLIS || (isExact && isChanged && now > before)) {
      sample(/* isAtRest= */ false); // the changes date from the previous entry
      sampledMillis = now;
    }
    time.advanceTo(entry, now, shown);
  }

  private void add(JournalEntry entry) {
    var event = entry.event();
    advanceTo(entry);
    PageWaits.deliveredBy(event, shown).ifPresent(this::deliver);
    if (PageWaits.isLostBy(event, shown)) {
      awaitPlaces();
    }
    landings.add(entry, time.millis());
    inside.add(event, shown, time.millis());
    var before = shown;
    shown = ClusterFold.apply(shown, entry);
    captions.add(entry);
    graph.add(event);
    waits.add(event);
    if (event instanceof JournalEvent.FrameEvent frame) {
      messages.add(frame, shown);
    }
    addBookmarks();
    isChanged |=
        StepSize.STATE.stopsAt(event)
            || PendingTie.differs(before, shown)
            || shown.hasSeenExternal()
            || shown.isTraced()
            || (event instanceof JournalEvent.PeerChanged && press.isInside())
            || !(event instanceof JournalEvent.FrameEvent
                || event instanceof JournalEvent.GossipEvent
                || event instanceof JournalEvent.DiscoveryEvent);
    if (event instanceof JournalEvent.LogRecovered restart && press.isInside()) {
      replay(restart.node());
    }
  }

  /// Holds the run until each waiting message has been seen to leave its sender.
  private void awaitPlaces() {
    sample(/* isAtRest= */ false);
    time.hold(Math.max(0, waits.placedMillis() - time.millis()));
  }

  /// Holds the run while a waiting message goes into its receiver.
  private void deliver(InFlightMessage message) {
    awaitPlaces();
    waits.leave(message.frame(), time.millis());
    landings.depart(message, shown, press, time.millis());
    time.hold(PageLandings.DELIVERY_MILLIS);
  }

  /// Holds the run while a node replays its log, which really takes no visible time.
  private void replay(String node) {
    long shownNanos = 0;
    for (long nanos : inside.replayTimes(shown, node)) {
      lingers.set(time.millis(), true);
      time.hold((nanos - shownNanos) / 1_000_000);
      lingers.set(time.millis(), false);
      shownNanos = nanos;
      inside.setReplay(node, nanos);
      isChanged = true;
      sample(/* isAtRest= */ false);
    }
    inside.setReplay(node, NodePanels.Time.OVER);
  }

  private void addBookmarks() {
    while (!unreadMarks.isEmpty() && unreadMarks.element().position() <= shown.position()) {
      bookmarks
          .addObject()
          .put("at", time.millis())
          .put("text", Direction.marked(unreadMarks.remove().text()));
    }
  }

  /// After their exchange, the sides of a heal stay apart for a moment, as in the window. A
  /// recording keeps its own time.
  private void sample(boolean isAtRest) {
    var recovery = merges.at(shown);
    var before = sides;
    if (isStory && recovery.apart().isEmpty() && !before.joinedIn().isEmpty()) {
      ShownSides.joined(before.origin(), shown)
          .ifPresent(agreed -> {
            sample(agreed, Optional.empty(), /* isAtRest= */ false);
            lingers.set(time.millis(), true);
            time.hold(Recovery.LINGER.toMillis());
            lingers.set(time.millis(), false);
          });
    }
    var apart = recovery.apart().flatMap(origin -> ShownSides.joined(origin, shown));
    sample(apart.orElseGet(() -> ShownSides.of(shown)), recovery.table(), isAtRest);
  }

  private void sample(ShownSides shownSides, Optional<MergeTable> table, boolean isAtRest) {
    long millis = time.millis();
    isChanged |= !shownSides.joinedIn().equals(sides.joinedIn());
    sides = shownSides;
    time.sample(shown.atNanos());
    long nanos = isAtRest && !shown.isPaused() ? PageCaptions.MUCH_LATER_NANOS : shown.atNanos();
    var landed = landings.at(shown, press, nanos);
    var event = diagram.sample(shown, press, millis);
    var status = captions.follow(shown, press, landed, event, nanos, millis);
    if (press.words().isEmpty()) {
      captions.show(status, millis, pressMillis);
    }
    boolean areCardsNew = isChanged || isAtRest || !status.badges().equals(badges);
    if (areCardsNew) {
      badges = status.badges();
      lag = Lag.of(shown).withSides(sides.running());
      var opened = press.isInside() ? inside.replayed(shown) : Map.<String, List<ReplicaState>>of();
      var marks = CardMarks.NONE.withLag(lag).withReplays(opened);
      states.sample(recording.journal(), shown, badges, press.concealed(), marks, millis);
      isChanged = false;
    }
    landings.sample(new PageLandings.Moment(shown, landed, press), areCardsNew, millis);
    messages.sample(shown, landed);
    waits.sample(shown, millis);
    boolean hasStatus = !press.concealed().contains(Concealed.STATUS);
    var merge = table.filter(_ -> hasStatus && !press.isInside());
    graph.sample(sides, hasStatus ? lag : Lag.NONE, merge, millis);
    if (press.isInside()) {
      inside.sample(shown, landed, press.concealed(), millis);
    }
    rounds.sample(shown, millis);
  }

  private void finish() {
    scene
        .put("end", time.millis())
        .put("isSlowed", time.isSlowed())
        .put("canSwitch", press.canSwitch())
        .putPOJO("lingers", lingers.json())
        .putPOJO("silences", silences.json());
    scene.set("real", time.real()).set("clock", time.samples());
    messages.writeTo(scene);
    words.writeTo(scene);
    captions.writeTo(scene);
    rounds.writeTo(scene);
    diagram.writeTo(scene);
    graph.writeTo(scene);
    inside.writeTo(scene);
    var layouts = scene.putArray("layouts");
    if (!presses.stream().allMatch(PagePress::isInside)) {
      boolean hasBoth = presses.stream().anyMatch(it -> it.stage() == Cue.Stage.BOTH);
      var byArea = graph.plans(states.nodes(), recording, shown, hasBoth);
      byArea.forEach((area, plans) -> layouts.add(layout(area, plans, /* isInside= */ false)));
      graphPlans.addAll(byArea.values());
    }
    for (var area : inside.areas()) {
      var plans = graph.plans(states.nodes(), area);
      var layout = layout(area.cards(), plans, /* isInside= */ true);
      inside.writeTo(layout, area, plans, nodes.values(), pictures);
      scene.withArrayProperty("insides").add(layout);
    }
    states.writeTo(scene, shown, pictures);
  }

  private ObjectNode layout(Box area, NavigableMap<Long, CardPlan> plans, boolean isInside) {
    var form = CardForm.of(shown);
    var layout = graph.json(area, plans, nodes.values(), pictures);
    var written = layout.withArrayProperty("plans").iterator();
    plans.values().stream()
        .distinct()
        .forEach(it -> ((ObjectNode) written.next()).put("shape", states.shapeOf(it, area, form)));
    var chips = waits.chips(recording.journal(), plans, area, isInside);
    // The picture grows downwards, so that the marks of its lowest cards cover nothing.
    var room = new Box(area.x(), area.y(), area.width(), 2 * area.height());
    LongFunction<LandingStage> stages =
        millis -> {
          var plan = Track.at(plans, millis);
          var slots = states.slots(plan, area, form, millis);
          return new LandingStage(plan, slots, room, PagePictures.PALETTE);
        };
    new LandingTracks(landings, messages, pictures, stages, chips).writeTo(layout, isInside);
    return layout.putPOJO("waits", waits.json(chips, nodes, pictures));
  }
}
