package hearsay.ui.export.page;

import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.waiting.ChipPicture;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The messages that wait for the user on a page. Sending and delivering them takes no time in the
/// run, so the page's clock holds while they travel.
final class PageWaits {
  /// The time from the sender to the place on the link, and from there to the receiver.
  static final long TRAVEL_MILLIS = 600;

  private static final class Wait {
    final Link link;
    final long sinceMillis;
    long untilMillis = Long.MAX_VALUE;
    String fate = "";

    Wait(Link link, long sinceMillis) {
      this.link = link;
      this.sinceMillis = sinceMillis;
    }
  }

  private final List<Wait> waits = new ArrayList<>();
  private final Map<FrameKey, Wait> open = new HashMap<>();

  /// The messages that wait from a time on.
  private record Moment(long millis, ClusterSnapshot snapshot, Map<FrameKey, Wait> open) {}

  private final List<Moment> moments = new ArrayList<>();

  /// Returns when the latest message to be sent has reached its place.
  long placedMillis() {
    return waits.isEmpty() ? 0 : waits.getLast().sinceMillis + TRAVEL_MILLIS;
  }

  static boolean isDelivery(JournalEvent event, ClusterSnapshot before) {
    return event instanceof JournalEvent.FrameDelivered delivery
        && Stream.ofNullable(before.flights().get(delivery.frame()))
            .anyMatch(InFlightMessage::waits);
  }

  void add(JournalEvent event) {
    if (event instanceof JournalEvent.FrameDelivered it) {
      setFate(it.frame(), "delivered");
    } else if (event instanceof JournalEvent.FrameLost it) {
      setFate(it.frame(), "lost");
    }
  }

  private void setFate(FrameKey frame, String fate) {
    var wait = open.get(frame);
    if (wait != null) {
      wait.fate = fate;
    }
  }

  void sample(ClusterSnapshot now, long millis) {
    var frames = now.waiting().stream().map(InFlightMessage::frame).collect(Collectors.toSet());
    if (frames.equals(open.keySet())) {
      return;
    }
    open.forEach(
        (frame, wait) -> wait.untilMillis = frames.contains(frame) ? Long.MAX_VALUE : millis);
    open.keySet().retainAll(frames);
    for (var message : now.waiting()) {
      if (!open.containsKey(message.frame())) {
        waits.add(new Wait(message.link(), millis));
        open.put(message.frame(), waits.getLast());
      }
    }
    moments.add(new Moment(millis, now, Map.copyOf(open)));
  }

  long changedMillis() {
    return moments.isEmpty() ? 0 : moments.getLast().millis;
  }

  /// Returns each wait, with the track of its place and picture in a layout.
  List<?> json(
      Journal journal,
      NavigableMap<Long, CardPlan> plans,
      Box area,
      boolean areNamed,
      Pool<String> nodes,
      PagePictures pictures) {
    var places = new HashMap<Wait, Track>();
    var byTime = new TreeMap<Long, Moment>();
    moments.forEach(moment -> byTime.put(moment.millis, moment));
    // A message that waits while the cards change places gets a new place too.
    for (var change : plans.keySet()) {
      var earlier = byTime.floorEntry(change);
      if (earlier != null) {
        byTime.put(
            change, new Moment(change, earlier.getValue().snapshot, earlier.getValue().open));
      }
    }
    for (var moment : byTime.values()) {
      var plan = Objects.requireNonNull(plans.floorEntry(moment.millis)).getValue();
      for (var chip :
          ChipPicture.of(journal, moment.snapshot, plan, area, PagePictures.PALETTE, areNamed)) {
        places
            .computeIfAbsent(
                Objects.requireNonNull(moment.open.get(chip.frame())), _ -> new Track())
            .set(
                moment.millis,
                PageJson.object()
                    .put("x", Math.round(chip.center().x()))
                    .put("y", Math.round(chip.center().y()))
                    .put("body", pictures.add(chip.body()))
                    .put("surroundings", pictures.add(chip.surroundings()))
                    .put("description", chip.description())
                    .put("omitted", chip.omitted()));
      }
    }
    return waits.stream()
        .map(
            it ->
                PageJson.object()
                    .put("since", it.sinceMillis)
                    .put("until", it.untilMillis)
                    .put("fate", it.fate)
                    .put("from", nodes.indexOf(it.link.from()))
                    .put("to", nodes.indexOf(it.link.to()))
                    .putPOJO("places", places.getOrDefault(it, new Track()).json()))
        .toList();
  }
}
