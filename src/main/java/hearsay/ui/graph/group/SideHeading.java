package hearsay.ui.graph.group;

import hearsay.base.text.Texts;
import hearsay.journal.description.Description;
import hearsay.journal.description.NumberText;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.journal.snapshot.UpdateSet;
import hearsay.journal.text.SideNames;
import hearsay.journal.verdict.Lag;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What an island says about its side.
///
/// @param value the value that all its nodes show; empty while they differ
public record SideHeading(String name, String value, List<Note> notes) {
  private static final Texts TEXTS = Texts.of(SideHeading.class);

  /// The most nodes or sides that a note names.
  private static final int MAX_NAMED = 2;

  /// A line under the name.
  ///
  /// @param brief the text where there is little room
  public record Note(String text, String brief, boolean isWarning) {}

  /// Describes each side, by its index.
  ///
  /// @param lag [Lag#NONE] to hide what the sides lack, and which have a quorum
  public static Map<Integer, SideHeading> ofSides(ClusterSnapshot now, Lag lag) {
    Map<Integer, SideQuorum> quorums =
        lag.snapshot().nodes().isEmpty() ? Map.of() : SideQuorum.ofSides(now);
    return now.groups().stream()
        .collect(Collectors.toMap(Group::index, side -> of(now, side, lag, quorums)));
  }

  private static SideHeading of(
      ClusterSnapshot now, Group side, Lag lag, Map<Integer, SideQuorum> quorums) {
    var notes = new ArrayList<Note>();
    var quorum = quorums.get(side.index());
    if (quorum != null) {
      var texts = quorum.titles(now, side);
      notes.add(new Note(texts.getFirst(), texts.getLast(), quorum != SideQuorum.ALL));
    }
    lag.heldIfBehind(side).map(held -> lacks(now, held, lag.available())).ifPresent(notes::add);
    oneWay(now, side).ifPresent(text -> notes.add(new Note(text, text, false)));
    return new SideHeading(SideNames.title(now, side), value(now, side), List.copyOf(notes));
  }

  private static String value(ClusterSnapshot now, Group side) {
    var nodes = side.members().stream().flatMap(name -> now.node(name).stream()).toList();
    var values = nodes.stream().map(node -> Description.value(node, NumberText::of));
    return values.distinct().limit(2).count() == 1
        ? Description.value(nodes.getFirst(), NumberText::of)
        : "";
  }

  private static Note lacks(ClusterSnapshot now, UpdateSet held, UpdateSet available) {
    var count = now.knowledge().countMissing(held, available);
    var brief =
        count.isEmpty() ? TEXTS.get("side.lacks") : TEXTS.get("side.lacks.count", count.getAsInt());
    var authors = NodeNames.sorted(now.knowledge().missing(held, available).keySet());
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
    var parts = Stream.concat(Stream.of(value), notes.stream().map(Note::text));
    var text = parts.filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    return text.isEmpty() ? name : name + ": " + text;
  }
}
