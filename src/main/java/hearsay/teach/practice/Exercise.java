package hearsay.teach.practice;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.analysis.EventLabels;
import hearsay.journal.analysis.Timestamp;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.RunEvents;
import hearsay.teach.lesson.expression.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A run whose labels are boxes to fill in. The answers are what the diagram's labels show.
public final class Exercise {
  private static final Texts TEXTS = Texts.of(Exercise.class);

  /// The most boxes of a [Handout]. More would not fit on a screen or a page.
  static final int MAX_BOXES = 40;

  /// An event whose label is to be filled in.
  ///
  /// @param position the journal position at which the event begins
  /// @param name the event's name or, if it has none, its place on its line
  /// @param description what happens at the event, for those who cannot see the diagram
  public record Box(
      DiagramEvent.Key key, long position, String name, String description, Value answer) {}

  private final EventLabels labels;
  private final Rule rule;
  private final Vectors nodes;
  private final boolean hasCrash;
  private final List<Event> events;
  private final List<Box> boxes;
  private final @Nullable Topic topic;
  private final Marker marker;

  private Exercise(EventLabels labels, ClusterSnapshot cluster, BoxReader run) {
    this.labels = labels;
    rule = cluster.rule();
    nodes = run.nodes();
    hasCrash = run.hasCrash();
    events = run.events();
    boxes = run.boxes();
    topic = topic(labels, cluster).orElse(null);
    marker =
        new Marker(
            boxes.stream().map(Box::name).toList(),
            boxes.stream().map(Box::answer).toList(),
            topic == null ? null : Moves.of(topic.solver(nodes, rule), events),
            cluster.names());
  }

  /// Reads the events before the position `end`.
  ///
  /// @return empty if there is no event, or one has no such label that could be typed
  public static Optional<Exercise> of(Journal journal, long end, EventLabels labels) {
    return BoxReader.read(RunEvents.of(journal, end), labels)
        .map(read -> new Exercise(labels, journal.snapshotAt(end), read));
  }

  /// Whether mistakes in these labels can be explained. It is much cheaper than [#of].
  public static boolean hasTopic(EventLabels labels, ClusterSnapshot cluster) {
    return topic(labels, cluster).isPresent();
  }

  /// Gossip forwards single entries of a counter, and the diagram does not show which.
  private static Optional<Topic> topic(EventLabels labels, ClusterSnapshot cluster) {
    return Topic.of(labels, cluster.rule()).filter(it -> cluster.isManual() || it != Topic.MERGE);
  }

  public Optional<Topic> topic() {
    return Optional.ofNullable(topic);
  }

  public EventLabels labels() {
    return labels;
  }

  /// Returns the boxes in an order in which they can be solved.
  public List<Box> boxes() {
    return boxes;
  }

  /// Returns the questions that follow the boxes, which only vector times and versions have. After
  /// a crash, an entry of a version is a sum over the node's lives, and no longer tells the order.
  public List<Pair> pairs() {
    return topic == null || (hasCrash && !labels.isClock())
        ? List.of()
        : topic.pairs(events, marker.answers());
  }

  /// Says what to do with the [#pairs].
  public String pairTask() {
    return TEXTS.get(labels.isClock() ? "task.pairs.events" : "task.pairs.versions");
  }

  /// Returns the index of the box of a node's last event.
  public OptionalInt lastBox(String node) {
    return IntStream.range(0, boxes.size())
        .filter(box -> boxes.get(box).key().node().equals(node))
        .max();
  }

  /// Marks the text of each box, which may be empty.
  public Marking check(List<String> typed) {
    require(typed.size() == boxes.size(), "each box needs a text");
    return marker.mark(typed);
  }

  /// Whether a text is an answer of the right kind.
  public boolean canRead(String typed) {
    return marker.parse(typed).isPresent();
  }

  /// Says what belongs in the boxes.
  public String task() {
    var answer = boxes.getFirst().answer();
    var kind = answer instanceof Value.Cart ? "items" : labels.name().toLowerCase(Locale.ROOT);
    return TEXTS.get("task." + kind, Timestamp.text(nodes.titles()));
  }

  /// States the counting rules, which differ between textbooks.
  public String rules() {
    boolean sendsUpdates = events.stream().anyMatch(it -> it.update() != null && it.sends());
    var keys =
        switch (topic) {
          case null -> List.of("named");
          case LAMPORT, VECTOR ->
              List.of(topic.keyword(), rule.deliveryOrder().isPresent() ? "deliveries" : "events");
          case MERGE -> List.of("merge", sendsUpdates ? "merge_own" : "merge_all");
          case VERSION_VECTORS, OR_SET -> List.of(topic.keyword());
          case FIFO, CAUSAL -> List.of("buffer", rule.deliveryOrder().orElseThrow().keyword());
        };
    var restart = labels.isClock() ? "restart_clock" : "restart_state";
    return Stream.concat(keys.stream(), Stream.of(restart).filter(_ -> hasCrash))
        .map(key -> TEXTS.get("rules." + key, rule.notation()))
        .collect(Collectors.joining(" "));
  }

  /// Says how to write an answer.
  public String format() {
    return marker.format();
  }
}
