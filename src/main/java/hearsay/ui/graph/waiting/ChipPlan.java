package hearsay.ui.graph.waiting;

import hearsay.journal.description.Replicas;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The places of all waiting messages. They share the largest size at which all fit near their
/// links. A message keeps its place until that size or the room changes.
///
/// @param peak the most messages that have waited at this size
record ChipPlan(List<Chip> chips, Size size, int peak) {
  static final ChipPlan EMPTY = new ChipPlan(List.of(), Size.LARGE, 0);

  private static final double LARGEST_EM = 24;
  private static final double SMALLEST_EM = 12;
  private static final int MAX_BRIEF_CELLS = 3;
  private static final int MAX_NODES_WITH_GAPS = 5;

  enum Size {
    LARGE,
    NORMAL,
    BRIEF,
    /// Only the name and the receiver. Messages overlap only if even these do not fit.
    TITLE
  }

  /// The space for messages.
  ///
  /// @param labels what must stay uncovered, besides the cards
  /// @param em the smallest font size of ordinary text
  record Room(CardPlan cards, List<Box> labels, Box area, double em, boolean isContentHidden) {
    /// The links between the cards; empty if they are too many to avoid.
    List<Segment> links() {
      var boxes = List.copyOf(cards.boxes().values());
      var links = new ArrayList<Segment>();
      for (var i = 0; i < boxes.size() && boxes.size() <= MAX_NODES_WITH_GAPS; i++) {
        for (var other : boxes.subList(0, i)) {
          links.add(Segment.between(boxes.get(i), other));
        }
      }
      return links;
    }

    double em(Size size) {
      return Math.rint(
          switch (size) {
            case LARGE -> Math.max(em, Math.min(LARGEST_EM, cards.metrics().em()));
            case NORMAL -> em;
            case BRIEF, TITLE -> Math.max(SMALLEST_EM, 0.8 * em);
          });
    }
  }

  /// Returns the plan for the messages that wait next.
  ChipPlan next(List<InFlightMessage> waiting, Replicas replicas, Room room) {
    var old = new HashMap<Chip.Id, Chip>();
    chips.forEach(chip -> old.put(chip.id(), chip));
    // Growing moves the messages, so it waits until much room has become free.
    var mayGrow = 2 * waiting.size() <= peak;
    for (var next : Size.values()) {
      if (mayGrow || next.compareTo(size) >= 0) {
        var placed = place(waiting, replicas, room, next, next == size ? old : Map.of());
        if (placed.isPresent()) {
          var most = Math.max(waiting.size(), next == size && !mayGrow ? peak : 0);
          return new ChipPlan(placed.get(), next, most);
        }
      }
    }
    throw new IllegalStateException("titles always have a place");
  }

  private static Optional<List<Chip>> place(
      List<InFlightMessage> waiting,
      Replicas replicas,
      Room room,
      Size size,
      Map<Chip.Id, Chip> old) {
    var em = room.em(size);
    var taken = new ArrayList<>(room.cards().boxes().values());
    taken.addAll(room.labels());
    var kept = new HashMap<Chip.Id, Box>();
    var wanted = new ArrayList<Chip>();
    for (var message : waiting) {
      var from = room.cards().find(message.link().from());
      var to = room.cards().find(message.link().to());
      if (from != null && to != null) {
        var chip = centred(message, Segment.between(from, to), replicas, room, size);
        var before = old.get(chip.id());
        if (before != null && canStay(before, chip, room.area(), taken)) {
          kept.put(chip.id(), before.box());
          taken.add(before.box());
        }
        wanted.add(chip);
      }
    }
    var placed = new ArrayList<Chip>();
    for (var chip : wanted) {
      var box = kept.get(chip.id());
      if (box == null) {
        var width = chip.box().width();
        var height = chip.box().height();
        var spacing = spacing(size, em, height);
        var found =
            ChipLayout.place(chip.link(), width, height, spacing, room.area(), taken, room.links())
                .or(
                    () ->
                        room.links().isEmpty()
                            ? Optional.empty()
                            : ChipLayout.place(
                                chip.link(),
                                width,
                                height,
                                spacing,
                                room.area(),
                                taken,
                                List.of()));
        if (found.isEmpty() && size != Size.TITLE) {
          return Optional.empty();
        }
        box = found.orElse(chip.box());
        taken.add(box);
      }
      placed.add(new Chip(chip.message(), chip.content(), chip.shown(), chip.link(), em, box));
    }
    return Optional.of(placed);
  }

  private static ChipLayout.Spacing spacing(Size size, double em, double height) {
    return switch (size) {
      case LARGE -> new ChipLayout.Spacing(0.9 * em, em / 2, height + 2.5 * em);
      case NORMAL -> new ChipLayout.Spacing(0.9 * em, em / 2, height + 6 * em);
      case BRIEF -> new ChipLayout.Spacing(0.7 * em, 0.7 * em, height + 14 * em);
      case TITLE -> new ChipLayout.Spacing(0.3 * em, em, Double.MAX_VALUE);
    };
  }

  private static boolean canStay(Chip before, Chip now, Box area, List<Box> taken) {
    return before.link().equals(now.link())
        && before.em() == now.em()
        && before.shown().equals(now.shown())
        && area.contains(before.box())
        && taken.stream().noneMatch(before.box()::overlaps);
  }

  private static Chip centred(
      InFlightMessage message, Segment link, Replicas replicas, Room room, Size size) {
    var content =
        room.isContentHidden()
            ? MessageContent.NONE
            : MessageContent.of(message.message(), replicas, Replicas.MAX_ROW_ENTRIES);
    var shown =
        switch (room.isContentHidden() ? Size.TITLE : size) {
          case LARGE, NORMAL -> content;
          case BRIEF -> MessageContent.of(message.message(), replicas, MAX_BRIEF_CELLS);
          case TITLE -> MessageContent.NONE;
        };
    var em = room.em(size);
    var box = ChipPainter.bounds(Chip.Id.of(message).title(), shown, em, link.at(0.5));
    return new Chip(message, content, shown, link, em, box);
  }
}
