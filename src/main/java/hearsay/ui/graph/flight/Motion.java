package hearsay.ui.graph.flight;

import hearsay.journal.landing.Landing.Outcome;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.graph.flight.Sprite.Keyframe;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The one motion of a message that lands. Each entry lifts from its slot, travels on the link and
/// docks outside the receiver's card, below the same slot and at its width. A larger number then
/// takes the slot, and any other bounces off. A whole state or an operation docks as one line.
///
/// Time runs from 0, when the message is sent, to 1, when the journal records its arrival. What
/// follows ends at [#END].
public final class Motion {
  /// The time at which a message that has waited on its link begins to move.
  public static final double WAITED = 0.35;

  /// The time of a message that is overdue, so that it waits in its dock.
  public static final double OVERDUE = 0.999;

  public static final double END = 2;

  /// The real time from the arrival to [#END].
  public static final long AFTERMATH_NANOS = 900_000_000;

  /// The latest time at which a message has left its sender's card.
  private static final double LIFTED = 0.15;

  /// The message leaves its link only once a lossy link can no longer lose it.
  static final double AT_CARD = 0.6;

  private static final double DOCKED = 0.68;

  /// When a message that changes nothing knocks at the card, from which it is back at time 1.
  private static final double KNOCKED = 0.9;

  /// When a message has taken its slot, and when one that has bounced off is gone.
  private static final double TAKEN = 1.2;

  private static final double BOUNCED = 1.3;

  /// The part of a hop for which a message is docked.
  static final double DOCKED_SHARE = 1 - DOCKED;

  /// The number of places on a link that are tried for a message, and the most steps to its side.
  private static final int PLACES = 24;

  private static final int SIDESTEPS = 12;

  /// The widest docked entry, in the height of its dock.
  private static final double WIDEST_ENTRY = 2.4;

  private static final String SEPARATOR = " · ";

  private final Token token;
  private final LandingStage stage;
  private final BadgePainter badges;
  private final Route route;
  private final Box body;
  private final List<Keyframe> travel;
  private @Nullable List<Sprite> built;
  private @Nullable List<Line> lines;

  /// An entry or a whole message in its dock.
  ///
  /// @param font in pixels
  /// @param slot where it goes if the receiver takes it
  private record Line(String text, double font, int argb, Box box, Point slot, boolean isTaken) {}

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
    var clear = clearWay();
    var way = waitedAt == null ? clear : clear.part(clear.nearestFraction(waitedAt), 1);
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

  /// Returns the part of the link on which the message covers neither card, so that a pause may
  /// hold it anywhere. Beside a link that is too short for it, it takes the nearest such way.
  private Route clearWay() {
    var cards = List.of(stage.plan().box(token.sender()), stage.plan().box(token.receiver()));
    var whole = whole();
    for (int step = 0; step <= SIDESTEPS && route.length() >= 1; step++) {
      double aside = Math.ceilDiv(step, 2) * (step % 2 == 0 ? -0.5 : 0.5) * whole.height();
      var lane = step == 0 ? route : route.offset(aside);
      var places =
          IntStream.rangeClosed(0, PLACES)
              .mapToDouble(it -> (double) it / PLACES)
              .filter(it -> {
                var box = whole.moved(lane.at(it).x(), lane.at(it).y());
                return box.overlapArea(cards) == 0 && (aside == 0 || stage.isFree(box));
              })
              .summaryStatistics();
      if (places.getCount() > 0) {
        return lane.part(places.getMin(), places.getMax());
      }
    }
    return route;
  }

  private Box slot(String node, int index) {
    var comparisons = token.comparisons();
    return stage
        .slots()
        .of(node, comparisons.isEmpty() ? null : comparisons.get(index).offered().replica());
  }

  /// The bounds of the message and its title, around the origin.
  private Box whole() {
    var title = token.title().isEmpty() ? body : titleBounds();
    double width = Math.max(body.width(), title.width());
    double top = Math.min(body.y(), title.y());
    return new Box(-width / 2, top, width, Math.max(body.bottom(), title.bottom()) - top);
  }

  /// Returns the bounds of the message until it leaves its link to dock.
  Optional<Box> bounds(double time) {
    return Sprite.at(travel, time)
        .filter(_ -> token.stacked() > 0)
        .map(key -> whole().moved(key.at().x(), key.at().y()));
  }

  /// Returns the places that the message takes in its receiver's dock at a time before it arrives.
  List<Box> docked(double time) {
    return time < AT_CARD || token.stacked() == 0
        ? List.of()
        : lines().stream().map(Line::box).toList();
  }

  public void paint(Surface surface, double time) {
    for (var sprite : sprites()) {
      sprite.paint(surface, time);
    }
  }

  /// Returns the sprites from back to front.
  public List<Sprite> sprites() {
    if (built == null) {
      built = token.stacked() == 0 ? List.of() : build();
    }
    return built;
  }

  private List<Sprite> build() {
    var sprites = new ArrayList<Sprite>();
    var keys = new ArrayList<>(travel);
    if (lines().isEmpty()) {
      // Without a dock, the message fades on its way into the card.
      keys.add(new Keyframe(OVERDUE, stage.plan().box(token.receiver()).center(), 0));
    }
    var labelKeys = new ArrayList<>(keys);
    var first = keys.getFirst();
    labelKeys.set(0, new Keyframe(first.time(), first.at(), first.time() > 0 ? 1 : 0));
    sprites.add(new Sprite(this::paintLabels, labelKeys));
    if (token.comparisons().isEmpty()) {
      sprites.add(
          new Sprite(
              (surface, at) -> badges.paint(surface, token.content(), body.moved(at.x(), at.y())),
              keys));
    } else {
      var places = badges.cells(token.content(), body);
      for (int i = 0; i < places.size(); i++) {
        sprites.add(entry(i, places.get(i), keys));
      }
    }
    lines().forEach(it -> sprites.add(docking(it)));
    if (!token.replaced().figure().isEmpty()) {
      stage.dock(token.receiver()).map(this::replaced).ifPresent(sprites::add);
    }
    return List.copyOf(sprites);
  }

  private Box titleBounds() {
    var title = badges.titleBounds(token.title(), new Point(0, 0));
    return token.content().cells().isEmpty() ? title : title.moved(0, body.y() - title.bottom());
  }

  private void paintLabels(Surface surface, Point at) {
    var isAlone = token.content().cells().isEmpty();
    if (!isAlone) {
      var top = token.content().cells().getFirst();
      badges.paintStack(surface, top, token.stacked(), body.moved(at.x(), at.y()));
    }
    if (route.length() >= 1) {
      var shape = (isAlone ? titleBounds() : body).moved(at.x(), at.y());
      badges.paintArrowhead(surface, shape, route.heading(0.5));
    }
    if (!token.title().isEmpty()) {
      badges.paintTitle(
          surface, token.title(), stage.palette().ink(), titleBounds().moved(at.x(), at.y()));
    }
  }

  /// @param place the entry's bounds in the message
  private Sprite entry(int index, Box place, List<Keyframe> message) {
    var offset = place.center();
    var keys = new ArrayList<Keyframe>();
    for (var key : message) {
      var at = new Point(key.at().x() + offset.x(), key.at().y() + offset.y());
      keys.add(new Keyframe(key.time(), at, key.opacity()));
    }
    if (keys.getFirst().time() == 0) {
      keys.set(0, new Keyframe(0, slot(token.sender(), index).center(), 1));
    }
    var cell = token.content().cells().get(index);
    return new Sprite(
        (surface, at) ->
            badges.paintTile(surface, cell, Box.around(at, place.width(), place.height())),
        keys);
  }

  /// Returns what docks; nothing if the receiver has no dock.
  private List<Line> lines() {
    if (lines == null) {
      lines =
          stage
              .dock(token.receiver())
              .map(it -> token.comparisons().isEmpty() ? List.of(wholeLine(it)) : entryLines(it))
              .orElse(List.of());
    }
    return lines;
  }

  /// An entry that has no slot yet docks below the row that will get one.
  private List<Line> entryLines(Box dock) {
    var comparisons = token.comparisons();
    double widest = Math.min(WIDEST_ENTRY * dock.height(), dock.width() / comparisons.size() - 1);
    var wanted = new ArrayList<Line>();
    for (int i = 0; i < comparisons.size(); i++) {
      var comparison = comparisons.get(i);
      var text = (comparison.isDecrements() ? "−" : "") + comparison.offered().figure();
      var slot = slot(token.receiver(), i);
      double width = Math.min(slot.width(), widest);
      double font = LandingStage.font(TextWidth.of(text, 1) + 0.2, dock, width);
      var at = new Point(slot.center().x(), dock.center().y());
      var box = Box.around(at, Math.max(width, TextWidth.of(text, font)), dock.height());
      int argb = BadgePainter.argb(token.content().cells().get(i), stage.palette());
      wanted.add(
          new Line(text, font, argb, box, slot.center(), isTaken() && comparison.order() > 0));
    }
    wanted.sort(Comparator.comparingDouble(it -> it.slot.x()));
    var row = LandingStage.inRow(wanted.stream().map(Line::box).toList(), 1, dock);
    return IntStream.range(0, row.size())
        .mapToObj(i -> {
          var it = wanted.get(i);
          return new Line(it.text, it.font, it.argb, row.get(i), it.slot, it.isTaken);
        })
        .toList();
  }

  /// The line has as many of the message's cells as fit, or else its title.
  private Line wholeLine(Box dock) {
    var room = stage.widened(dock);
    var cells = token.content().cells();
    var parts = new ArrayList<>(token.content().texts());
    if (parts.isEmpty()) {
      parts.add(
          token.title().isEmpty()
              ? MessageContent.name(token.landing().message().kind())
              : token.title());
    }
    double least = Math.max(LandingStage.MIN_FONT, 0.5 * dock.height());
    while (parts.size() > 1 && least * ems(parts) > room.width()) {
      parts.removeLast();
    }
    double font = LandingStage.font(ems(parts), dock, room.width());
    var text = TextWidth.shortened(String.join(SEPARATOR, parts), font, room.width());
    var wanted =
        Box.around(dock.center(), Math.min(room.width(), font * ems(parts)), dock.height());
    var box = LandingStage.inRow(List.of(wanted), 0, room).getFirst();
    int argb =
        cells.isEmpty()
            ? stage.palette().ink()
            : BadgePainter.argb(cells.getFirst(), stage.palette());
    return new Line(text, font, argb, box, slot(token.receiver(), 0).center(), isTaken());
  }

  private static double ems(List<String> parts) {
    return TextWidth.of(String.join(SEPARATOR, parts), 1) + 0.6;
  }

  private boolean isTaken() {
    var outcome = token.landing().outcome();
    return outcome == Outcome.TAKEN || outcome == Outcome.HANDLED;
  }

  /// A message is in its dock when it arrives, so that a pause at that time shows it there.
  private Sprite docking(Line line) {
    var box = line.box;
    var dock = box.center();
    double inward = Math.signum(line.slot.y() - dock.y()) * box.height() / 2;
    var keys =
        new ArrayList<>(
            List.of(
                new Keyframe(AT_CARD, travel.getLast().at(), 1), new Keyframe(DOCKED, dock, 1)));
    if (line.isTaken) {
      keys.add(new Keyframe(1, dock, 1));
      keys.add(new Keyframe((1 + TAKEN) / 2, dock.toward(line.slot, 0.7), 1));
      keys.add(new Keyframe(TAKEN, line.slot, 0));
    } else {
      keys.add(new Keyframe(KNOCKED, dock, 1));
      keys.add(new Keyframe((KNOCKED + 1) / 2, new Point(dock.x(), dock.y() + inward / 2), 1));
      keys.add(new Keyframe(1, dock, 1));
      keys.add(new Keyframe(BOUNCED, new Point(dock.x(), dock.y() - 2 * inward), 0));
    }
    return new Sprite(
        (surface, at) ->
            badges.paintLine(
                surface,
                line.text,
                line.font,
                line.argb,
                true,
                Box.around(at, box.width(), box.height())),
        keys);
  }

  /// The updates that a higher version has replaced fall out of the card, into the end of its dock.
  private Sprite replaced(Box dock) {
    var painter = BadgePainter.ofTitles(stage.palette(), dock.height() - 3);
    double width = painter.titleBounds(token.replaced().figure(), dock.center()).width();
    var to = new Point(dock.right() - width / 2, dock.center().y());
    return new Sprite(
        (surface, at) -> painter.paintReplaced(surface, token.replaced(), at),
        List.of(
            new Keyframe(1, stage.plan().box(token.receiver()).center(), 1),
            new Keyframe(BOUNCED, to, 1),
            new Keyframe(1.8, to, 1),
            new Keyframe(END, to, 0)));
  }
}
