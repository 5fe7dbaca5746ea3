package hearsay.ui.graph.waiting;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.protocol.Message;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.graph.flight.GraphPainter;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides how much the waiting messages show at the places that [ChipLayout] gives them. A few
/// messages show their content where it covers nothing. Otherwise they show only their names, and
/// operations their amounts.
final class ChipPlan {
  /// If more messages wait, all are compact.
  static final int MAX_WITH_CONTENT = 8;

  private static final double SMALLEST_EM = 13;
  private static final int MAX_BRIEF_CELLS = 3;

  /// The font size at which the labels of a message's entries have 11 pixels.
  private static final double LEGIBLE_ENTRIES_EM = 15;

  /// The font size of a message relative to that of the cards, and of a crowded one to the others.
  private static final double SCALE = 0.8;

  /// The font size of named messages that lack room, relative to their usual one.
  private static final double CROWDED_SCALE = 0.7;

  /// The room that a typical named message takes along its link, in em, and its largest font size
  /// relative to that of the cards.
  private static final double NAMED_WIDTH_EMS = 11;

  private static final double MAX_NAMED_SCALE = 1.3;

  /// From this many cards, the area must be this many em high for three messages to fit on a link.
  private static final int CROWDED_CARDS = 5;

  private static final double CROWDED_HEIGHT_EMS = 29;

  /// The size of a typical message with content, in em.
  private static final Box COUNTER_EMS = new Box(0, 0, 3.4, 3.8);

  private static final Box CART_EMS = new Box(0, 0, 5.4, 3.6);

  /// The space for messages.
  ///
  /// @param areNamed whether each message is one line with its type, as on the *Inside* stage
  /// @param scale the font size relative to that of the cards, or to the usual one of a name
  /// @param entriesEm the least font size of a message that shows entries
  record Room(
      CardPlan cards,
      Box area,
      boolean isContentHidden,
      boolean areNamed,
      double scale,
      double entriesEm) {
    Room(CardPlan cards, Box area, boolean isContentHidden, boolean areNamed) {
      this(cards, area, isContentHidden, areNamed, areNamed ? 1 : SCALE, SMALLEST_EM);
    }

    /// For a picture that its reader cannot enlarge.
    Room legible() {
      return new Room(cards, area, isContentHidden, areNamed, scale, LEGIBLE_ENTRIES_EM);
    }

    Room(CardPlan cards, Box area, boolean isContentHidden) {
      this(cards, area, isContentHidden, false);
    }

    private Room scaled(boolean staysNamed, double factor) {
      return new Room(cards, area, isContentHidden, staysNamed, factor, entriesEm);
    }

    /// What follows the name of a message in its title, if messages are named.
    Optional<String> label(Message message, Replicas replicas) {
      return areNamed && !isContentHidden
          ? Optional.of(Chip.SEPARATOR + " " + MessageContent.line(message, replicas))
          : Optional.empty();
    }

    /// The font size of messages, in pixels.
    double em() {
      var em = scale * GraphPainter.linkEm(cards.metrics());
      var fitting = cards.boxes().size() < CROWDED_CARDS ? em : area.height() / CROWDED_HEIGHT_EMS;
      return Math.rint(Math.max(SMALLEST_EM, areNamed ? scale * namedEm() : Math.min(em, fitting)));
    }

    /// A name is as large as the shortest link between a few cards allows.
    private double namedEm() {
      var em = GraphPainter.linkEm(cards.metrics());
      var names = cards.boxes().keySet();
      if (names.size() >= CROWDED_CARDS) {
        return em;
      }
      var shortest = Double.MAX_VALUE;
      for (var from : names) {
        for (var to : names) {
          var link = from.equals(to) ? Optional.<Route>empty() : route(new Link(from, to));
          shortest = Math.min(shortest, link.map(Route::length).orElse(shortest));
        }
      }
      return Math.clamp(Math.floor(shortest / NAMED_WIDTH_EMS), SCALE * em, MAX_NAMED_SCALE * em);
    }

    /// The visible part of a link; empty if one of its nodes has no card.
    Optional<Route> route(Link link) {
      return Optional.ofNullable(cards.route(link));
    }
  }

  private ChipPlan() {}

  /// Returns one chip for each place, oldest first. Named messages that would leave their links or
  /// cover each other shrink. If they still cover each other, they do without their types.
  static List<Chip> of(ClusterSnapshot snapshot, List<WaitHistory.Change> history, Room room) {
    if (history.isEmpty()) {
      return List.of();
    }
    var cutMarks = LinkFrames.cutMarks(snapshot, room.cards());
    var chips = placed(snapshot, history, room, cutMarks);
    if (!room.areNamed() || (areApart(chips) && chips.stream().allMatch(ChipPlan::isOnLink))) {
      return chips;
    }
    chips = placed(snapshot, history, room.scaled(true, CROWDED_SCALE), cutMarks);
    return areApart(chips) ? chips : placed(snapshot, history, room.scaled(false, SCALE), cutMarks);
  }

  private static boolean isOnLink(Chip chip) {
    return chip.link().distance(chip.center()) < 1;
  }

  private static boolean areApart(List<Chip> chips) {
    var boxes = chips.stream().map(Chip::box).toList();
    return IntStream.range(0, boxes.size())
        .allMatch(i -> ChipLayout.isFree(boxes.get(i), boxes.subList(0, i)));
  }

  private static List<Chip> placed(
      ClusterSnapshot snapshot, List<WaitHistory.Change> history, Room room, Set<Box> cutMarks) {
    var obstacles = new ArrayList<>(room.cards().boxes().values());
    obstacles.addAll(room.cards().badges());
    var ems = snapshot.rule().type().isCounter() ? COUNTER_EMS : CART_EMS;
    var em = Math.max(room.em(), room.entriesEm());
    var usual = new Box(0, 0, ems.width() * em, ems.height() * em);
    var waiting = new LinkedHashMap<Chip.Id, InFlightMessage>();
    snapshot.waiting().forEach(message -> waiting.put(Chip.Id.of(message), message));
    var replicas = Replicas.of(snapshot);
    var stacks = new LinkedHashMap<Point, Chip>();
    ChipLayout.centers(history, room, obstacles, cutMarks, usual, replicas)
        .forEach((id, center) -> {
          var message = waiting.get(id);
          if (message != null) {
            stacks.merge(center, compact(message, center, replicas, room), Chip::before);
          }
        });
    obstacles.addAll(cutMarks);
    var chips = new ArrayList<>(stacks.values());
    for (var i = 0; i < chips.size() && waiting.size() <= MAX_WITH_CONTENT; i++) {
      var chip = chips.remove(i);
      chips.add(i, largest(chip, chips, obstacles, replicas, room));
    }
    return List.copyOf(chips);
  }

  private static Chip compact(InFlightMessage message, Point center, Replicas replicas, Room room) {
    // Judged against an empty state, the colour does not tell whether the message brings news.
    int colour =
        room.isContentHidden() ? Cell.NEUTRAL : replicas.colour(message, PnCounter.empty());
    var content =
        room.isContentHidden()
            ? MessageContent.NONE
            : MessageContent.of(message.message(), replicas, Replicas.MAX_ROW_ENTRIES)
                .coloured(colour);
    var link = room.route(message.link()).orElseThrow();
    return new Chip(
        message,
        replicas.names(),
        room.label(message.message(), replicas).orElse(""),
        colour,
        content,
        MessageContent.NONE,
        link,
        room.em(),
        center,
        List.of());
  }

  private static Chip largest(
      Chip compact, List<Chip> others, List<Box> obstacles, Replicas replicas, Room room) {
    if (room.isContentHidden() || room.areNamed() || !compact.behind().isEmpty()) {
      return compact;
    }
    var taken = new ArrayList<>(obstacles);
    others.forEach(other -> taken.addAll(other.covered()));
    var brief =
        MessageContent.of(compact.message().message(), replicas, MAX_BRIEF_CELLS)
            .coloured(compact.colour());
    var least = brief.form() == MessageContent.Form.LINES ? SMALLEST_EM : room.entriesEm();
    var smaller = Math.rint(Math.max(least, SCALE * room.em()));
    return Stream.of(
            compact.showing(compact.content(), Math.max(least, room.em())),
            compact.showing(compact.content(), smaller),
            compact.showing(brief, smaller),
            compact.showing(brief, Math.rint(Math.max(least, SCALE * smaller))))
        .filter(chip -> room.area().contains(chip.box()))
        .filter(chip -> ChipLayout.isFree(chip.footprint(), taken))
        .findFirst()
        .orElse(compact);
  }
}
