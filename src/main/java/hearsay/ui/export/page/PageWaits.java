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
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The messages that wait for the user on a page. Sending and delivering them takes no time in the
/// run, so the page's clock holds while they travel.
final class PageWaits {
  /// The time from the sender to the place on the link.
  static final long TRAVEL_MILLIS = 600;

  private static final class Wait {
    final Link link;
    final long sinceMillis;
    long untilMillis = Long.MAX_VALUE;
    boolean isLost;

    Wait(Link link, long sinceMillis) {
      this.link = link;
      this.sinceMillis = sinceMillis;
    }
  }

  private final List<Wait> waits = new ArrayList<>();
  private final Map<FrameKey, Wait> open = new HashMap<>();

  /// The messages that wait from a time on.
  private record Moment(ClusterSnapshot snapshot, Map<FrameKey, Wait> open) {}

  private final NavigableMap<Long, Moment> moments = new TreeMap<>();
  private boolean areCutsChanged;

  /// Returns when the latest message to be sent has reached its place.
  long placedMillis() {
    return waits.isEmpty() ? 0 : waits.getLast().sinceMillis + TRAVEL_MILLIS;
  }

  /// Returns the waiting message that an event delivers, if any.
  static Optional<InFlightMessage> deliveredBy(JournalEvent event, ClusterSnapshot before) {
    return event instanceof JournalEvent.FrameDelivered delivery
        ? Optional.ofNullable(before.flights().get(delivery.frame())).filter(InFlightMessage::waits)
        : Optional.empty();
  }

  /// Returns whether an event is the loss of a waiting message.
  static boolean isLostBy(JournalEvent event, ClusterSnapshot before) {
    return event instanceof JournalEvent.FrameLost lost
        && Optional.ofNullable(before.flights().get(lost.frame()))
            .filter(InFlightMessage::waits)
            .isPresent();
  }

  /// Ends a wait before its delivery, because [PageLandings] draws the message from then on.
  void leave(FrameKey frame, long millis) {
    Objects.requireNonNull(open.get(frame)).untilMillis = millis;
  }

  void add(JournalEvent event) {
    areCutsChanged |= event instanceof JournalEvent.LinkFaultsChanged;
    var lost = event instanceof JournalEvent.FrameLost it ? open.get(it.frame()) : null;
    if (lost != null) {
      lost.isLost = true;
    }
  }

  void sample(ClusterSnapshot now, long millis) {
    var frames = now.waiting().stream().map(InFlightMessage::frame).collect(Collectors.toSet());
    if (frames.equals(open.keySet()) && (frames.isEmpty() || !areCutsChanged)) {
      return;
    }
    areCutsChanged = false;
    open.forEach((frame, wait) ->
        wait.untilMillis =
            frames.contains(frame) ? Long.MAX_VALUE : Math.min(millis, wait.untilMillis));
    open.keySet().retainAll(frames);
    for (var message : now.waiting()) {
      if (!open.containsKey(message.frame())) {
        waits.add(new Wait(message.link(), millis));
        open.put(message.frame(), waits.getLast());
      }
    }
    moments.put(millis, new Moment(now, Map.copyOf(open)));
  }

  long changedMillis() {
    return moments.isEmpty() ? 0 : moments.lastKey();
  }

  /// Returns the waiting messages in a layout, by the time from which they stand so.
  NavigableMap<Long, List<ChipPicture>> chips(
      Journal journal, NavigableMap<Long, CardPlan> plans, Box area, boolean areNamed) {
    // A message that waits while the cards change places gets a new place too.
    var times = new TreeSet<>(moments.keySet());
    times.addAll(plans.keySet());
    var chips = new TreeMap<Long, List<ChipPicture>>();
    for (long millis : times) {
      var moment = moments.floorEntry(millis);
      var plan = Track.at(plans, millis);
      chips.put(
          millis,
          moment == null
              ? List.of()
              : ChipPicture.of(
                  journal, moment.getValue().snapshot, plan, area, PagePictures.PALETTE, areNamed));
    }
    return chips;
  }

  /// Returns each wait, with the track of its place and picture among a layout's [#chips].
  List<?> json(Map<Long, List<ChipPicture>> chips, Pool<String> nodes, PagePictures pictures) {
    var places = new HashMap<Wait, Track>();
    for (var shown : chips.entrySet()) {
      for (var chip : shown.getValue()) {
        var moment = Track.at(moments, shown.getKey());
        places
            .computeIfAbsent(
                Objects.requireNonNull(moment.open.get(chip.frames().getFirst())), _ -> new Track())
            .set(
                shown.getKey(),
                PageJson.object()
                    .put("x", Math.round(chip.box().center().x()))
                    .put("y", Math.round(chip.box().center().y()))
                    .put("body", pictures.add(chip.body()))
                    .put("surroundings", pictures.add(chip.surroundings()))
                    .put("description", chip.description())
                    .put("omitted", chip.omitted()));
      }
    }
    return waits.stream()
        .map(it ->
            PageJson.object()
                .put("since", it.sinceMillis)
                .put("until", it.untilMillis)
                .put("isLost", it.isLost)
                .put("from", nodes.indexOf(it.link.from()))
                .put("to", nodes.indexOf(it.link.to()))
                .putPOJO("places", places.getOrDefault(it, new Track()).json()))
        .toList();
  }
}
