package hearsay.ui.export.page;

import hearsay.base.text.Texts;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.description.CartText;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.file.JournalCopy;
import hearsay.journal.file.Session;
import hearsay.journal.series.QuickRun;
import hearsay.journal.series.StepSize;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.steps.RunStart;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.link.LinkDegradation;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.format.PointInTime;
import hearsay.ui.model.settings.DetailLevel;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeSet;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The JSON data of an exported page: time-ordered lists of node states, link states and messages.
/// Times are in milliseconds on the [PageClock], except that message times use the cluster clock,
/// which stops during a pause.
final class PageData {
  /// The area that cards are laid out in, in pixels.
  private static final double WIDTH = 1_000;

  private static final double HEIGHT = 560;

  /// The maximum playback duration of an idle period.
  private static final long MAX_IDLE_MILLIS = 2_000;

  /// The number of journal entries read between checks for cancellation.
  private static final int CHUNK = 512;

  /// The sampling interval, about one display frame.
  private static final long STEP_MILLIS = 15;

  /// The maximum cluster size for which every change is sampled at its exact time. Exact times
  /// allow a URL to refer to a particular change.
  private static final int MAX_EXACT_NODES = 60;

  private static final long TOLERANCE_TICKS = 5;

  private final Session session;
  private final ObjectNode page = JsonNodeFactory.instance.objectNode();
  private final Map<String, Integer> nodes = new LinkedHashMap<>();
  private final Map<Link, ArrayNode> links = new LinkedHashMap<>();

  private final Map<Link, LinkStatus> linkStates = new HashMap<>();
  private final PageEntries entries = new PageEntries();
  private final PageStates states = new PageStates(entries, this::nodeIndex);
  private final PageRequests requests = new PageRequests();

  private final PageMessages frames;
  private final PageCaptions captions;
  private final ArrayNode clock = page.putArray("clock");
  private final ArrayNode operations = page.putArray("operations");
  private final ArrayNode bookmarks = page.putArray("bookmarks");
  private final ArrayNode silences = page.putArray("silences");
  private final ArrayNode sides = page.putArray("sides");

  /// The alternating start and end times of network partitions.
  private final ArrayNode cuts = page.putArray("cuts");

  private List<Group> lastSides = List.of();
  private final Journal journal;
  private final long first;
  private final long last;
  private final PageClock time;

  private boolean areLinksDirty = true;

  private long sidesChangedMillis;

  private long longestPartitionMillis;
  private ClusterSnapshot longestPartition = ClusterSnapshot.EMPTY;

  /// Prepares to export the journal positions `from` to `to` (exclusive), clamped to the journal.
  PageData(Session session, long from, long to) {
    this.session = session;
    journal = JournalCopy.of(session.journal()); // a live journal keeps growing
    first = Math.clamp(from, journal.begin(), journal.end());
    last = Math.clamp(to, first, journal.end());
    long origin = journal.originMillis();
    long begin =
        journal.begin() == journal.end() ? 0 : journal.entry(first - 1).wallMillis() - origin;
    time =
        new PageClock(
            origin,
            begin,
            QuickRun.changes(journal, Math.max(first, RunStart.position(journal)), last));
    frames = new PageMessages(this::nodeIndex, time, entries);
    captions = new PageCaptions(journal, page.putArray("verdicts"), page.putArray("captions"));
  }

  private int nodeIndex(String node) {
    return nodes.computeIfAbsent(node, _ -> nodes.size());
  }

  /// @param at the time at which the page opens, or null to open it once the nodes have started
  /// @param progress receives values from 0 to 1
  ObjectNode read(@Nullable PointInTime at, DoubleConsumer progress) throws InterruptedIOException {
    var shown = journal.snapshotAt(first);
    page.put("begin", time.millis()).put("start", 0);
    sample(shown);

    long sampledMillis = time.millis();
    long start = at == null ? RunStart.position(journal) : Math.min(at.positionIn(journal), last);
    var isChanged = false;
    var marks = new ArrayDeque<>(session.bookmarks());
    addBookmarks(marks, first);
    for (long next = first; next < last; next += CHUNK) {
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("the export was cancelled");
      }
      progress.accept((double) (next - first) / (last - first));
      for (var entry : journal.read(next, (int) Math.min(CHUNK, last - next))) {
        long before = time.millis();
        long now = time.millisOf(entry, shown);
        if (now - before > MAX_IDLE_MILLIS) {
          silences.add(before + MAX_IDLE_MILLIS / 2).add(now - MAX_IDLE_MILLIS / 2);
        }
        if (now - sampledMillis >= STEP_MILLIS || (isChanged && now > before)) {
          sample(shown); // the changes date from the previous entry
          sampledMillis = now;
          isChanged = false;
        }
        time.advanceTo(entry, now, shown);
        shown = shown.with(entry);
        addEntry(entry);

        addBookmarks(marks, shown.position());
        isChanged |=
            shown.nodes().size() <= MAX_EXACT_NODES
                && (areLinksDirty
                    || entry.event() instanceof JournalEvent.RequestEvent
                    || (entry.event() instanceof JournalEvent.FrameDelivered frame
                        && frame.reception() == Reception.BUFFERED)
                    || StepSize.STATE.stopsAt(entry.event()));
        if (shown.position() == start) {
          page.put(
              "start",
              at != null
                  ? time.atOrAfter(at.wallMillisIn(journal))
                  : now + (isChanged ? 0 : STEP_MILLIS));
        }
      }
    }
    sample(shown);
    page.put("end", time.millis()).set("real", time.real());
    finish(shown);
    return page;
  }

  private void addBookmarks(Queue<Bookmark> marks, long position) {
    while (!marks.isEmpty() && marks.element().position() <= position) {
      bookmarks.addArray().add(time.millis()).add(marks.remove().text());
    }
  }

  private void addEntry(JournalEntry entry) {
    captions.add(entry);
    requests.add(entry);
    switch (entry.event()) {
      case JournalEvent.FrameEvent frame -> frames.add(frame, time.ticks(entry.atNanos()));
      case JournalEvent.OperationsApplied applied -> {
        var mark = mark(entry, applied.node());
        if (applied.note() != null) {
          mark.add(applied.note().text());
        } else if (applied.update() != null) {
          mark.add(CartNames.operation(applied.update().operation()));
        } else {
          mark.add(applied.increments() - applied.decrements());
        }
      }
      case JournalEvent.ClockChanged(var node, var offsetMillis) -> {
        var label = Texts.of(PageData.class, "cart").get("clock", CartText.clockName(offsetMillis));
        mark(entry, node).add(label).add(true);
        areLinksDirty = true;
      }
      case JournalEvent.Stepped _ -> {}
      case JournalEvent.ClusterEvent _, JournalEvent.NodeEvent _, JournalEvent.LinkEvent _ ->
          areLinksDirty = true;
      case JournalEvent.OperationEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {}
    }
  }

  /// Starts a mark in the diagram. The caller adds its label and, for a clock change, `true`.
  private ArrayNode mark(JournalEntry entry, String node) {
    return operations
        .addArray()
        .add(time.millis())
        .add(time.ticks(entry.atNanos()))
        .add(nodeIndex(node));
  }

  private void sample(ClusterSnapshot shown) {
    tick(time.ticks(shown.atNanos()));
    entries.advanceTo(shown);
    states.sample(shown, time.millis());
    frames.sample(shown);
    requests.sample(shown, time);
    if (areLinksDirty || shown.hasSeenExternal()) {
      sampleLinks(shown);
      areLinksDirty = false;
    }
    sampleSides(shown);
    captions.sample(shown, time.millis());
  }

  private void sampleSides(ClusterSnapshot shown) {
    if ((shown.groups().size() > 1) != (cuts.size() % 2 == 1)) {
      cuts.add(time.millis());
    }
    var now = shown.sides().size() > 1 ? shown.sides() : List.<Group>of();
    if (!now.isEmpty()
        && now.equals(lastSides)
        && time.millis() - sidesChangedMillis > longestPartitionMillis) {
      longestPartitionMillis = time.millis() - sidesChangedMillis;
      longestPartition = shown;
    }
    if (!now.equals(lastSides)) {
      lastSides = now;
      sidesChangedMillis = time.millis();
      var row = sides.addArray().add(time.millis()).addArray();
      for (var side : now) {
        var members = row.addArray().add(side.letter()).addArray();
        NodeNames.sorted(side.members()).forEach(node -> members.add(nodeIndex(node)));
      }
    }
  }

  /// Adds a sample of the cluster time. The previous sample is dropped if it can be interpolated.
  private void tick(long ticks) {
    int last = clock.size() - 2;
    if (last >= 2) {
      long sinceMillis = time.millis() - clock.get(last - 2).asLong();
      double pace = (double) (ticks - clock.get(last - 1).asLong()) / Math.max(1, sinceMillis);
      double even =
          clock.get(last - 1).asLong()
              + pace * (clock.get(last).asLong() - clock.get(last - 2).asLong());
      if (Math.abs(even - clock.get(last + 1).asLong()) <= TOLERANCE_TICKS) {
        clock.remove(last);
        clock.remove(last);
      }
    }
    clock.add(time.millis()).add(ticks);
  }

  /// The state of both directions of a link.
  ///
  /// @param bits flags: 1 if the forward direction exists, 2 if the backward direction exists, 4
  ///   and 8 if the respective direction is cut, and 16 if the link has other faults
  /// @param delay the delay label; empty for no delay
  private record LinkStatus(int bits, String delay) {
    static final LinkStatus NONE = new LinkStatus(0, "");

    static LinkStatus of(ClusterSnapshot shown, Link pair) {
      var forth = shown.link(pair).map(LinkSnapshot::faults);
      var back = shown.link(pair.reversed()).map(LinkSnapshot::faults);
      var degradation =
          LinkDegradation.of(shown, forth.orElse(LinkFaults.NONE), back.orElse(LinkFaults.NONE));
      return new LinkStatus(
          bits(forth) | bits(back) << 1 | (degradation.equals(LinkDegradation.NONE) ? 0 : 16),
          degradation.delay());
    }

    private static int bits(Optional<LinkFaults> status) {
      return status.map(faults -> faults.isSevered() ? 1 | 4 : 1).orElse(0);
    }
  }

  private void sampleLinks(ClusterSnapshot shown) {
    var now = new HashMap<Link, LinkStatus>();
    shown
        .links()
        .keySet()
        .forEach(
            link -> now.computeIfAbsent(link.undirected(), pair -> LinkStatus.of(shown, pair)));
    if (now.equals(linkStates)) {
      return;
    }
    var all = new TreeSet<Link>(NodeNames.LINK_ORDER);
    all.addAll(now.keySet());
    all.addAll(linkStates.keySet());
    for (var pair : all) {
      var status = now.getOrDefault(pair, LinkStatus.NONE);
      if (!status.equals(linkStates.getOrDefault(pair, LinkStatus.NONE))) {
        links
            .computeIfAbsent(pair, _ -> JsonNodeFactory.instance.arrayNode())
            .add(time.millis())
            .add(status.bits())
            .add(status.delay());
      }
    }
    linkStates.clear();
    linkStates.putAll(now);
  }

  private void finish(ClusterSnapshot end) {
    // Cards do not move on the page, so a large cluster is laid out for its longest partition.
    var layoutSnapshot =
        ClusterLayout.hasFreePlacement(end)
                && longestPartition.nodes().keySet().containsAll(end.nodes().keySet())
            ? longestPartition
            : end;

    var positions = new HashMap<String, double[]>();
    session.layout().forEach((node, at) -> positions.put(node, new double[] {at.x(), at.y()}));
    var text = TextSize.of(DetailLevel.EXPLORE, false, 1);
    var plan =
        ClusterLayout.plan(WIDTH, HEIGHT, states.nodes(), layoutSnapshot, positions, text)
            .snapped();
    page.put("card", plan.metrics().size().name().toLowerCase(Locale.ROOT));
    page.put("em", plan.metrics().em());
    var hasBuffers = CardForm.of(end) == CardForm.BUFFER && plan.metrics().size() != CardSize.DOT;
    page.put("bufferHeight", hasBuffers ? plan.metrics().bufferHeight() : 0);
    page.put("bufferLines", plan.metrics().bufferLines());
    var cards = page.putArray("nodes");
    for (var node : nodes.keySet()) {
      var box = plan.boxes().get(node);
      var card =
          cards
              .addObject()
              .put("name", end.names().name(node))
              .put("colour", "node-" + Replicas.colour(end.displayName(node)));
      if (box != null) {
        card.putArray("box").add(box.x()).add(box.y()).add(box.width()).add(box.height());
      }
      card.set("states", states.of(node));
      card.set("requests", requests.of(node));
    }
    var pairs = page.putArray("links");
    links.forEach(
        (pair, states) ->
            pairs.addArray().add(nodeIndex(pair.from())).add(nodeIndex(pair.to())).add(states));
    entries.writeTo(page);
    page.set("frames", frames.list());
    page.set("waiting", frames.waiting());
  }
}
