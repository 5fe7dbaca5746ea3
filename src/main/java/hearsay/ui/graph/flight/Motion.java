package hearsay.ui.graph.flight;

import hearsay.journal.description.Description.Cell;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.landing.SlotComparison;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.flight.Sprite.Keyframe;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The one motion of a message that lands. Each entry lifts from its slot, travels on the link and
/// docks beside the same slot of the receiver, where the two numbers are compared. The larger takes
/// the slot, and the other falls out or bounces off.
///
/// Time runs from 0, when the message is sent, to 1, when the journal records its arrival. What
/// follows ends at [#END].
public final class Motion {
  /// The time at which a message that has waited on its link begins to move.
  public static final double WAITED = 0.35;

  /// The time of a message that is overdue, so that it waits at its slot.
  public static final double OVERDUE = 0.999;

  public static final double END = 2;

  /// The real time from the arrival to [#END].
  public static final long AFTERMATH_NANOS = 900_000_000;

  /// The latest time at which a message has left its sender's card.
  private static final double LIFTED = 0.15;

  /// The message leaves its link only once a lossy link can no longer lose it.
  static final double AT_CARD = 0.6;

  private static final double DOCKED = 0.68;

  /// When the message takes its slot or bounces off, so that both are seen before their result.
  private static final double DECIDED = 0.9;

  /// The part of a hop for which a message takes room on its receiver's card.
  static final double DOCKED_SHARE = 1 - DOCKED;

  /// The most comparisons that stand side by side with their signs. More entries, and those of
  /// several messages, each dock under their slot.
  private static final int MAX_PAIRS = 2;

  private final Token token;
  private final LandingStage stage;
  private final BadgePainter badges;
  private final Route route;
  private final Box body;
  private final List<Keyframe> travel;
  private @Nullable List<Sprite> built;

  /// @param waitedAt where the message has waited on its link, or null if it comes from its sender
  Motion(Token token, LandingStage stage, Route route, @Nullable Point waitedAt) {
    this.token = token;
    this.stage = stage;
    this.route = route;
    badges = stage.badges();
    body = badges.bounds(token.content(), new Point(0, 0));
    travel = travel(waitedAt);
  }

  /// The way of the message's centre up to [#AT_CARD].
  private List<Keyframe> travel(@Nullable Point waitedAt) {
    double inset =
        Math.min(0.4, Math.min(body.width(), body.height()) / Math.max(1, route.length()));
    double last = 1 - inset;
    double first = waitedAt == null ? inset / 2 : Math.min(last, route.nearestFraction(waitedAt));
    var way = route.part(first, last);
    var start = waitedAt != null ? waitedAt : slot(token.sender(), 0).center();
    double begin = waitedAt == null ? 0 : WAITED;
    double lift = start.distance(way.start());
    double onLink = begin + Math.min(LIFTED, (AT_CARD - begin) * lift / (lift + way.length() + 1));
    var keys =
        new ArrayList<>(
            List.of(new Keyframe(begin, start, 1), new Keyframe(onLink, way.start(), 1)));
    double passed = 0;
    for (var leg : way.legs()) {
      passed += leg.length();
      double part = way.length() == 0 ? 1 : passed / way.length();
      keys.add(new Keyframe(onLink + (AT_CARD - onLink) * part, leg.end(), 1));
    }
    return keys;
  }

  private Box slot(String node, int index) {
    var comparisons = token.comparisons();
    return stage
        .slots()
        .of(node, comparisons.isEmpty() ? null : comparisons.get(index).offered().replica());
  }

  /// Returns the bounds of the message until it leaves its link to dock.
  Optional<Box> bounds(double time) {
    var title = token.title().isEmpty() ? body : titleBounds();
    double width = Math.max(body.width(), title.width());
    double top = Math.min(body.y(), title.y());
    var whole = new Box(-width / 2, top, width, Math.max(body.bottom(), title.bottom()) - top);
    var keys = token.content().cells().isEmpty() ? onLink() : travel;
    return Sprite.at(keys, time).map(key -> whole.moved(key.at().x(), key.at().y()));
  }

  public void paint(Surface surface, double time) {
    for (var sprite : sprites()) {
      sprite.paint(surface, time);
    }
  }

  /// Returns the sprites from back to front.
  public List<Sprite> sprites() {
    if (built == null) {
      built = build();
    }
    return built;
  }

  private List<Sprite> build() {
    var sprites = new ArrayList<Sprite>();
    sprites.add(new Sprite(this::paintLabels, onLink()));
    if (token.comparisons().isEmpty()) {
      sprites.add(wholeMessage());
    } else {
      var places = badges.cells(token.content(), body);
      var pairs = pairs();
      for (int i = 0; i < pairs.size(); i++) {
        sprites.addAll(pair(i, pairs.get(i)));
      }
      for (int i = 0; i < places.size(); i++) {
        sprites.add(entry(i, places.get(i), i < pairs.size() ? pairs.get(i) : null));
      }
    }
    if (!token.replaced().isEmpty()) {
      sprites.add(replaced());
    }
    return List.copyOf(sprites);
  }

  /// The title and the arrowhead appear as the message leaves its sender, and go as it docks.
  private List<Keyframe> onLink() {
    var keys = new ArrayList<>(travel);
    keys.set(
        0,
        new Keyframe(
            travel.getFirst().time(),
            travel.getFirst().at(),
            travel.getFirst().time() > 0 ? 1 : 0));
    var isAlone = token.content().cells().isEmpty();
    keys.add(isAlone ? new Keyframe(1, route.end(), 1) : new Keyframe(DOCKED, route.end(), 0));
    return keys;
  }

  private Box titleBounds() {
    var title = badges.titleBounds(token.title(), new Point(0, 0));
    return token.content().cells().isEmpty() ? title : title.moved(0, body.y() - title.bottom());
  }

  private void paintLabels(Surface surface, Point at) {
    var isAlone = token.content().cells().isEmpty();
    if (route.length() >= 1) {
      var shape = (isAlone ? titleBounds() : body).moved(at.x(), at.y());
      badges.paintArrowhead(surface, shape, route.heading(0.5));
    }
    if (!token.title().isEmpty()) {
      badges.paintTitle(surface, token.title(), titleBounds().moved(at.x(), at.y()));
    }
  }

  /// A state or an operation docks on the card, and sinks into it or bounces off.
  private Sprite wholeMessage() {
    var keys = new ArrayList<>(travel);
    var dock =
        stage
            .inside(Box.around(slot(token.receiver(), 0).center(), body.width(), body.height()))
            .center();
    var outcome = token.landing().outcome();
    if (outcome == Outcome.HANDLED || token.landing().message().kind().isQuorum()) {
      keys.addAll(List.of(new Keyframe(1, route.end(), 1), new Keyframe(1.2, route.end(), 0)));
    } else {
      keys.addAll(List.of(new Keyframe(DOCKED, dock, 1), new Keyframe(DECIDED, dock, 1)));
      keys.addAll(
          outcome == Outcome.TAKEN
              ? List.of(new Keyframe(1, dock, 1), new Keyframe(1.3, dock, 0))
              : bounce());
    }
    return new Sprite(
        (surface, at) -> badges.paint(surface, token.content(), body.moved(at.x(), at.y())), keys);
  }

  private List<Keyframe> bounce() {
    var outside = travel.getLast().at();
    return List.of(
        new Keyframe(1, outside, 1), new Keyframe(1.4, outside, 1), new Keyframe(END, outside, 0));
  }

  /// Places each pair so that the receiver's number stands on its slot, if there is room.
  private List<Box> pairs() {
    int count = token.comparisons().size();
    var wanted =
        IntStream.range(0, token.isCrowded() || count > MAX_PAIRS ? 0 : count)
            .mapToObj(i -> {
              var tile = tile(i);
              var slot = slot(token.receiver(), i).center();
              double width = 2 * tile.width() + badges.signWidth();
              return new Box(
                  slot.x() + tile.width() / 2 - width,
                  slot.y() - tile.height() / 2,
                  width,
                  tile.height());
            })
            .toList();
    return stage.inRow(wanted, badges.signWidth() / 2);
  }

  /// The size that both numbers of a comparison fit into.
  private Box tile(int index) {
    var comparison = token.comparisons().get(index);
    var held = badges.tileBounds(MessageContent.shortened(comparison.held(), token.names()));
    var offered = badges.cells(token.content(), body).get(index);
    return new Box(0, 0, Math.max(held.width(), offered.width()), offered.height());
  }

  /// Returns the plate with the sign, and the receiver's number.
  private List<Sprite> pair(int index, Box pair) {
    var comparison = token.comparisons().get(index);
    var tile = tile(index);
    var slot = slot(token.receiver(), index).center();
    var place = new Point(pair.right() - tile.width() / 2, pair.center().y());
    var sign = token.hasSigns() ? comparison.sign() : "?";
    var isTie = token.hasSigns() && token.landing().outcome() == Outcome.TIED;
    var center = pair.center();
    var plate =
        new Sprite(
            (surface, at) ->
                badges.paintPlate(
                    surface, sign, isTie, Box.around(at, pair.width(), pair.height())),
            List.of(
                new Keyframe(DOCKED - 0.02, center, 0),
                new Keyframe(DOCKED, center, 1),
                new Keyframe(DECIDED, center, 1),
                new Keyframe(DECIDED + 0.02, center, 0)));
    var keys =
        new ArrayList<>(
            List.of(
                new Keyframe(DOCKED - 0.04, slot, 1),
                new Keyframe(DOCKED, place, 1),
                new Keyframe(DECIDED, place, 1)));
    var below = new Point(slot.x(), stage.slots().floor(token.receiver()) + tile.height() / 2);
    keys.addAll(
        isTaken(comparison)
            ? List.of(
                new Keyframe(1, new Point(slot.x(), slot.y() + tile.height() / 2), 1),
                new Keyframe(1.4, below, 0))
            : List.of(new Keyframe(1, slot, 0)));
    return List.of(plate, new Sprite(tile(comparison.held(), false, tile), keys));
  }

  private boolean isTaken(SlotComparison comparison) {
    return comparison.order() > 0 && token.landing().outcome() == Outcome.TAKEN;
  }

  /// @param place the entry's bounds in the message
  private Sprite entry(int index, Box place, @Nullable Box pair) {
    var comparison = token.comparisons().get(index);
    var offset = place.center();
    var keys = new ArrayList<Keyframe>();
    travel.forEach(it ->
        keys.add(
            new Keyframe(
                it.time(), new Point(it.at().x() + offset.x(), it.at().y() + offset.y()), 1)));
    if (keys.getFirst().time() == 0) {
      keys.set(0, new Keyframe(0, slot(token.sender(), index).center(), 1));
    }
    var own = slot(token.receiver(), index);
    var slot = own.center();
    var under = new Point(slot.x(), own.bottom() + place.height() / 2);
    var dock =
        pair == null
            ? stage.inside(Box.around(under, place.width(), place.height())).center()
            : new Point(pair.x() + tile(index).width() / 2, pair.center().y());
    keys.addAll(List.of(new Keyframe(DOCKED, dock, 1), new Keyframe(DECIDED, dock, 1)));
    keys.addAll(isTaken(comparison) ? List.of(new Keyframe(1, slot, 1)) : bounce());
    return new Sprite(tile(comparison.offered(), true, place), keys);
  }

  private BiConsumer<Surface, Point> tile(Cell cell, boolean isFilled, Box size) {
    return (surface, at) ->
        badges.paintTile(
            surface,
            MessageContent.shortened(cell, token.names()),
            isFilled,
            Box.around(at, size.width(), size.height()));
  }

  /// The updates that a higher version has replaced fall out of the card.
  private Sprite replaced() {
    var card = stage.plan().box(token.receiver());
    var from = new Point(card.center().x(), card.y() + Math.min(card.height(), card.width()) / 2);
    var to = new Point(card.right() - card.width() / 8, stage.slots().floor(token.receiver()));
    return new Sprite(
        (surface, at) -> badges.paintLoss(surface, token.replaced(), at),
        List.of(
            new Keyframe(1, from, 1),
            new Keyframe(1.7, to, 1),
            new Keyframe(END, new Point(to.x(), to.y() + body.height() / 2), 0)));
  }
}
