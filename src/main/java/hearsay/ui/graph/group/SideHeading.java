package hearsay.ui.graph.group;

import hearsay.base.text.Texts;
import hearsay.journal.description.Description;
import hearsay.journal.description.NumberText;
import hearsay.journal.event.NodeNames;
import hearsay.journal.merge.ShownSides;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.UpdateSet;
import hearsay.journal.text.SideNames;
import hearsay.journal.verdict.Lag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What an island says about its side.
///
/// @param former the value from before a heal, once a node of the side shows another; else empty
/// @param value the value that all its nodes show; empty while they differ
public record SideHeading(String name, String former, String value, List<Note> notes) {
  /// The heading of an island that is fading out.
  static final SideHeading NONE = new SideHeading("", "", "", List.of());

  private static final Texts TEXTS = Texts.of(SideHeading.class);

  /// The most nodes or sides that a note names.
  private static final int MAX_NAMED = 2;

  /// A line under the name.
  ///
  /// @param brief the text where there is little room
  public record Note(String text, String brief, boolean isWarning) {}

  /// The keys of a note about some updates, without and with their number.
  private record Wording(String uncounted, String counted) {
    static final Wording LACKS = new Wording("side.lacks", "side.lacks.count");
    static final Wording GOT = new Wording("side.got", "side.got.count");
  }

  /// Describes each side, by its index.
  ///
  /// @param lag [Lag#NONE] to hide what the sides lack, and which have a quorum
  public static Map<Integer, SideHeading> ofSides(ShownSides sides, Lag lag) {
    var now = sides.now();
    Map<Integer, SideQuorum> quorums =
        lag.snapshot().nodes().isEmpty() ? Map.of() : SideQuorum.ofSides(now);
    var headings = new HashMap<Integer, SideHeading>();
    for (var side : sides.list()) {
      var apart = sides.stillApart(side).map(it -> of(now, it, lag, quorums));
      headings.put(side.index(), apart.orElseGet(() -> joined(sides, side, lag)));
    }
    return headings;
  }

  private static SideHeading joined(ShownSides sides, Group side, Lag lag) {
    var now = sides.now();
    var running = sides.running(side);
    var former = only(values(sides.origin(), side));
    var value = only(values(now, running));
    var note =
        Optional.of(running)
            .filter(it -> !it.members().isEmpty() && !lag.snapshot().nodes().isEmpty())
            .flatMap(it ->
                lag.heldIfLacking(it)
                    .map(held -> updates(Wording.LACKS, now, held, lag.existing()))
                    .or(() -> received(sides, side)));
    return new SideHeading(
        SideNames.title(sides.origin(), side),
        value.equals(former) ? "" : former,
        value,
        note.stream().toList());
  }

  /// Says which updates all nodes of a side have got from the others since the heal.
  private static Optional<Note> received(ShownSides sides, Group side) {
    var before = sides.origin();
    var states = nodes(before, side).map(NodeSnapshot::state).toList();
    // In a tie of versions, one side's updates count as held by all, although no state has changed.
    var held = nodes(sides.now(), sides.running(side)).map(NodeSnapshot::state).distinct().toList();
    if (held.size() > 1 || states.containsAll(held)) {
      return Optional.empty();
    }
    var had = before.knowledge().applied(nodes(before, side).toList());
    var has = sides.now().knowledge().applied(nodes(sides.now(), sides.running(side)).toList());
    var authors = sides.now().knowledge().missing(had, has).keySet();
    // After an update on the side itself, the difference is not what it has got.
    return had.containsAll(has) || !Collections.disjoint(authors, side.members())
        ? Optional.empty()
        : Optional.of(updates(Wording.GOT, sides.now(), had, has));
  }

  private static SideHeading of(
      ClusterSnapshot now, Group side, Lag lag, Map<Integer, SideQuorum> quorums) {
    var notes = new ArrayList<Note>();
    var quorum = quorums.get(side.index());
    if (quorum != null) {
      var texts = quorum.titles(now, side);
      notes.add(new Note(texts.getFirst(), texts.getLast(), quorum != SideQuorum.ALL));
    }
    lag.heldIfLacking(side)
        .map(held -> updates(Wording.LACKS, now, held, lag.existing()))
        .ifPresent(notes::add);
    oneWay(now, side).ifPresent(text -> notes.add(new Note(text, text, false)));
    return new SideHeading(
        SideNames.title(now, side), "", only(values(now, side)), List.copyOf(notes));
  }

  private static Stream<NodeSnapshot> nodes(ClusterSnapshot snapshot, Group side) {
    return side.members().stream().flatMap(name -> snapshot.node(name).stream());
  }

  private static Stream<String> values(ClusterSnapshot snapshot, Group side) {
    return nodes(snapshot, side).map(node -> Description.value(node, NumberText::of));
  }

  private static String only(Stream<String> values) {
    var distinct = values.distinct().limit(2).toList();
    return distinct.size() == 1 ? distinct.getFirst() : "";
  }

  /// Counts the updates in `more` that are not in `held`, and names their authors.
  private static Note updates(
      Wording wording, ClusterSnapshot now, UpdateSet held, UpdateSet more) {
    var count = now.knowledge().countMissing(held, more);
    var brief =
        count.isEmpty()
            ? TEXTS.get(wording.uncounted())
            : TEXTS.get(wording.counted(), count.getAsInt());
    var authors = NodeNames.sorted(now.knowledge().missing(held, more).keySet());
    var text =
        authors.isEmpty() || authors.size() > MAX_NAMED
            ? brief
            : now.names().in(TEXTS.get("side.lacks.from", brief, NodeNames.joinWithAnd(authors)));
    return new Note(text, brief, false);
  }

  /// Names the sides from which `side` can receive, but to which it cannot send.
  private static Optional<String> oneWay(ClusterSnapshot now, Group side) {
    var heard = SideNames.heardBy(now, side);
    if (heard.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        heard.size() > MAX_NAMED
            ? TEXTS.get("side.hears.many", heard.size())
            : TEXTS.get("side.hears", NodeNames.joinWithAnd(heard)));
  }

  /// Returns the heading as one sentence, for tooltips and screen readers.
  public String sentence() {
    var parts =
        Stream.concat(
            Stream.of(former.isEmpty() ? value : former + " → " + (value.isEmpty() ? "…" : value)),
            notes.stream().map(Note::text));
    var text = parts.filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    return text.isEmpty() ? name : name + ": " + text;
  }
}
