package hearsay.teach.practice;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.causality.Timestamp;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.expression.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
  private final Vectors nodes;
  private final List<String> ruleKeys = new ArrayList<>();
  private final List<Pair> pairs;
  private final List<Box> boxes;
  private final @Nullable PracticeTopic topic;
  private final Marker marker;

  private Exercise(EventLabels labels, ClusterSnapshot cluster, BoxReader run) {
    this.labels = labels;
    nodes = run.nodes();
    boxes = run.boxes();
    topic = topic(labels, cluster).orElse(null);
    var rule = cluster.rule();
    var solver =
        PracticeTopic.of(labels, rule)
            .<Solver<?>>map(it -> it.solver(nodes, rule))
            .or(() -> StorySolvers.of(labels, rule, nodes))
            .orElse(null);
    marker =
        new Marker(
            boxes.stream().map(Box::name).toList(),
            boxes.stream().map(Box::answer).toList(),
            solver == null ? null : Moves.of(solver, run.events()),
            cluster.names());
    if (solver != null) {
      solver.rules(run.events(), ruleKeys::add);
    }
    if (!run.restarts().isEmpty()) {
      ruleKeys.addAll(restartRules(run, rule));
    }
    // An entry that is a sum over a node's lives does not tell the order of two versions.
    boolean hasSums = run.events().stream().anyMatch(it -> it.life() > 0);
    pairs =
        topic == null || hasSums || boxes.size() > MAX_BOXES
            ? List.of()
            : topic.pairs(run.events(), marker.answers());
  }

  private List<String> restartRules(BoxReader run, Rule rule) {
    if (!run.forgets()) {
      return List.of(labels.isClock() ? "restart_clock" : "restart_log");
    } else if (labels == EventLabels.VERSION) {
      return List.of("restart_state", "restart_entry", "restart_sum");
    }
    return rule.isDefault() || rule.isOperationBased()
        ? List.of("restart_state", "restart_entry")
        : List.of("restart_state");
  }

  /// Reads the events before the position `end`.
  ///
  /// @return empty if there is no event, or one has no such label that could be typed
  public static Optional<Exercise> of(Journal journal, long end, EventLabels labels) {
    return BoxReader.read(journal, end, labels)
        .map(read -> new Exercise(labels, journal.snapshotAt(end), read));
  }

  /// Whether mistakes in these labels can be explained. It is much cheaper than [#of].
  public static boolean hasTopic(EventLabels labels, ClusterSnapshot cluster) {
    return topic(labels, cluster).isPresent();
  }

  /// Gossip forwards single entries of a counter, and the diagram does not show which.
  private static Optional<PracticeTopic> topic(EventLabels labels, ClusterSnapshot cluster) {
    return PracticeTopic.of(labels, cluster.rule())
        .filter(it -> cluster.isManual() || it != PracticeTopic.MERGE);
  }

  public Optional<PracticeTopic> topic() {
    return Optional.ofNullable(topic);
  }

  public EventLabels labels() {
    return labels;
  }

  /// Returns the boxes in an order in which they can be solved.
  public List<Box> boxes() {
    return boxes;
  }

  /// Returns the questions that follow the boxes, which only vector times and versions have.
  public List<Pair> pairs() {
    return pairs;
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

  /// Marks the boxes and, once they are all right, the orders chosen for the [#pairs].
  ///
  /// @param orders for each pair, the keyword of an order or an empty string
  public Marking check(List<String> typed, List<String> orders) {
    var marking = check(typed);
    return marking.isSolved() ? marker.markPairs(pairs, orders) : marking;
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

  /// States all the rules that decide the answers. Textbooks differ in them.
  public String rules() {
    return ruleKeys.stream().map(key -> TEXTS.get("rules." + key)).collect(Collectors.joining(" "));
  }

  /// Returns the answers that follow from the figure and the [#rules], or empty if there are no
  /// rules for these labels.
  Optional<List<Value>> answersByRules() {
    return Optional.ofNullable(marker.moves()).map(Moves::answers);
  }

  /// Says how to write an answer.
  public String format() {
    return marker.format();
  }
}
