package hearsay.ui.export.page;

import hearsay.base.text.Texts;
import hearsay.journal.event.FrameKey;
import hearsay.journal.landing.Landing;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.landing.SlotComparison;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.export.page.PageLandings.Moment;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.flight.GraphPainter;
import hearsay.ui.graph.flight.LandingMarks;
import hearsay.ui.graph.flight.LandingStage;
import hearsay.ui.graph.flight.Motion;
import hearsay.ui.graph.flight.Token;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.waiting.ChipPicture;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// The motions and marks of a scene's [PageLandings] in one layout.
final class LandingTracks {
  private static final Texts TEXTS = Texts.of(PageExport.class);

  /// A period in which a motion is shown, and the token for which it was made.
  private record Run(Token token, LandingStage stage, ObjectNode json) {}

  private final PageLandings landings;
  private final PageMessages messages;
  private final PagePictures pictures;
  private final LongFunction<LandingStage> stages;
  private final NavigableMap<Long, List<ChipPicture>> chips;

  /// The motions that follow their moving messages.
  private final List<ObjectNode> tokens = new ArrayList<>();

  /// The motions that follow the page's clock: those of deliveries by hand, and all aftermaths.
  private final List<ObjectNode> arrivals = new ArrayList<>();

  private final Track marks = new Track();
  private Map<FrameKey, Run> moving = Map.of();
  private List<Token> ended = List.of();

  /// How far down the marks reach.
  private double bottom;

  /// @param stages returns the layout at a time
  /// @param chips has a key for each change of the layout
  LandingTracks(
      PageLandings landings,
      PageMessages messages,
      PagePictures pictures,
      LongFunction<LandingStage> stages,
      NavigableMap<Long, List<ChipPicture>> chips) {
    this.landings = landings;
    this.messages = messages;
    this.pictures = pictures;
    this.stages = stages;
    this.chips = chips;
  }

  /// @param isInside whether the layout is one of the *Inside* stage
  void writeTo(ObjectNode layout, boolean isInside) {
    var moments = landings.moments();
    var times = new TreeSet<>(moments.keySet());
    times.addAll(chips.keySet());
    for (long millis : times) {
      var moment = moments.floorEntry(millis);
      if (moment != null && moment.getValue().press().isInside() == isInside) {
        var stage = stages.apply(millis);
        addMoving(moment.getValue(), stage, millis);
        addEnded(moment.getValue(), stage, millis);
      } else {
        marks.set(millis, PageJson.object());
      }
    }
    landings.departures().stream()
        .filter(it -> it.moment().press().isInside() == isInside)
        .forEach(this::add);
    layout
        .putPOJO("marks", marks.json())
        .put("bottom", Math.max(layout.path("height").asDouble(), Math.ceil(bottom)));
    layout.set("tokens", PageJson.table(tokens.stream()));
    layout.set("arrivals", PageJson.table(arrivals.stream()));
  }

  private void addMoving(Moment moment, LandingStage stage, long millis) {
    var before = new HashMap<>(moving);
    moving = new HashMap<>();
    var wanted = FlightTable.tokens(moment.now(), moment.landings(), moment.view(stage.plan()));
    for (var landing : moment.landings().moving()) {
      var frame = landing.frame();
      var token = wanted.get(frame);
      var id = messages.idOf(frame);
      var run = before.get(frame);
      if (run != null && run.token.equals(token) && run.stage.plan().equals(stage.plan())) {
        moving.put(frame, before.remove(frame));
      } else if (token != null && id.isPresent()) {
        for (var motion : stage.motion(token, null).stream().toList()) {
          var json = PageJson.object().put("since", millis).put("until", Long.MAX_VALUE);
          tokens.add(json.put("id", id.get()).put("motion", pictures.add(motion, 0, 1)));
          moving.put(frame, new Run(token, stage, json));
        }
      }
    }
    before.values().forEach(it -> it.json.put("until", millis));
  }

  private void add(PageLandings.Departure departure) {
    long millis = departure.millis();
    var flight = departure.flight();
    var stage = stages.apply(millis);
    var place =
        chips(millis)
            .filter(it -> it.frames().contains(flight.frame()))
            .map(it -> it.box().center())
            .findFirst();
    departure
        .moment()
        .view(stage.plan())
        .leaving(flight, departure.moment().now())
        .flatMap(token -> place.flatMap(it -> stage.motion(token, it)))
        .ifPresent(it -> addArrival(it, millis, PageLandings.DELIVERY_MILLIS, Motion.WAITED, 1));
  }

  /// Shows a motion from one of its times to another.
  private void addArrival(Motion motion, long millis, long duration, double from, double to) {
    arrivals.add(
        PageJson.object()
            .put("since", millis)
            .put("until", millis + duration)
            .put("from", from)
            .put("to", to)
            .put("motion", pictures.add(motion, from, to)));
  }

  private Stream<ChipPicture> chips(long millis) {
    return Track.at(chips, millis).stream();
  }

  private void addEnded(Moment moment, LandingStage stage, long millis) {
    var before = ended.stream().map(it -> it.landing().end()).toList();
    ended = moment.view(stage.plan()).ended(moment.now(), moment.landings());
    for (var token : ended) {
      long left = landings.arrivalMillis(token.landing()) + PageLandings.AFTERMATH_MILLIS - millis;
      if (left > 0 && !before.contains(token.landing().end())) {
        stage.motion(token, null).ifPresent(it -> addArrival(it, millis, left, 1, Motion.END));
      }
    }
    var taken = new ArrayList<>(chips(millis).map(ChipPicture::box).toList());
    if (ended.stream().anyMatch(it -> it.landing().outcome() == Outcome.LOST)) {
      taken.addAll(LinkFrames.cutMarks(moment.now(), stage.plan()));
    }
    var shown = new LandingMarks(stage, ended, taken);
    shown.boxes().forEach(it -> bottom = Math.max(bottom, it.grown(1).bottom()));
    marks.set(millis, json(shown, moment, stage));
  }

  /// What a pause holds stands still, and so has a picture beside the marks'.
  private ObjectNode json(LandingMarks shown, Moment moment, LandingStage stage) {
    var json = PageJson.object();
    var now = moment.now();
    var held = now.isPaused() ? moment.landings().moving() : List.<Landing>of();
    if (shown.boxes().isEmpty() && held.isEmpty()) {
      return json;
    }
    if (!held.isEmpty()) {
      var flights = FlightTable.of(now, moment.landings(), moment.view(stage.plan()));
      var painter = new GraphPainter(stage, /* isMotionReduced= */ true);
      json.put("held", pictures.add(it -> painter.paintTokens(it, flights, now.atNanos())));
    }
    var marked =
        ended.stream().filter(it -> !it.comparisons().isEmpty() || !it.words().isEmpty()).toList();
    var spoken =
        Stream.concat(
            marked.stream().map(it -> describe(it.landing(), result(it), now)),
            held.stream().map(it -> describe(it, TEXTS.get("waiting"), now)).distinct());
    var signs =
        Stream.concat(
            marked.stream().flatMap(LandingTracks::sign), held.stream().map(_ -> "waiting"));
    json.put("picture", pictures.add(shown::paint))
        .put("spoken", pictures.addText(spoken.collect(Collectors.joining(". "))))
        .putPOJO("signs", signs.distinct().toList());
    return marked.stream().allMatch(it -> it.landing().outcome() == Outcome.TAKEN)
        ? json
        : json.put("isRefused", true);
  }

  /// Returns the key of a mark in the [PageLegend]. Words and comparisons need none.
  private static Stream<String> sign(Token token) {
    return token.landing().outcome() == Outcome.LOST ? Stream.of("lost") : Stream.empty();
  }

  private static String describe(Landing landing, String result, ClusterSnapshot now) {
    return now.names().in(TEXTS.get("landed", landing.link().from(), landing.link().to(), result));
  }

  private static String result(Token token) {
    return token.words().isEmpty()
        ? token.comparisons().stream()
            .map(LandingTracks::describe)
            .collect(Collectors.joining(", "))
        : token.words();
  }

  private static String describe(SlotComparison comparison) {
    var replica = comparison.offered().replica() == null ? "" : comparison.offered().label() + " ";
    return replica + comparison.text();
  }
}
