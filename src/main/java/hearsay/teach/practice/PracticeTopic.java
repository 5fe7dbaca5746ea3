package hearsay.teach.practice;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.expression.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a problem is about. A keyword is part of its problems' seed, so it never changes.
public enum PracticeTopic {
  LAMPORT("lamport", Rule.PN, EventLabels.LAMPORT),
  VECTOR("vector", Rule.PN, EventLabels.VECTOR),
  MERGE("merge", Rule.PN, EventLabels.STATE),
  VERSION_VECTORS("version-vectors", Rule.SIBLINGS, EventLabels.VERSION),
  OR_SET("or-set", Rule.OR_SET, EventLabels.STATE),
  FIFO("fifo", Rule.OPERATIONS_FIFO, EventLabels.VERSION),
  CAUSAL("causal", Rule.OPERATIONS_CAUSAL, EventLabels.VERSION);

  private static final Texts TEXTS = Texts.of(PracticeTopic.class);

  private final String keyword;
  private final Rule rule;
  private final EventLabels labels;

  PracticeTopic(String keyword, Rule rule, EventLabels labels) {
    this.keyword = keyword;
    this.rule = rule;
    this.labels = labels;
  }

  /// Parses a [#keyword], ignoring case.
  public static Optional<PracticeTopic> parse(String text) {
    return Stream.of(values()).filter(it -> it.keyword.equalsIgnoreCase(text)).findFirst();
  }

  /// Returns the topic that explains these labels. Clocks are the same under every rule, and
  /// versions under every rule for carts.
  static Optional<PracticeTopic> of(EventLabels labels, Rule rule) {
    return Stream.of(values())
        .filter(it -> it.labels == labels)
        .filter(it ->
            switch (it) {
              case LAMPORT, VECTOR -> true;
              case VERSION_VECTORS -> Rule.CARTS.contains(rule);
              case FIFO -> rule.deliveryOrder().isPresent() && rule != CAUSAL.rule;
              case MERGE, OR_SET, CAUSAL -> it.rule == rule;
            })
        .findFirst();
  }

  public String keyword() {
    return keyword;
  }

  public Rule rule() {
    return rule;
  }

  public EventLabels labels() {
    return labels;
  }

  /// Returns the name in the current language.
  public String title() {
    return TEXTS.get("topic." + keyword);
  }

  /// Returns the questions that follow the boxes.
  List<Pair> pairs(List<Event> events, List<Value> answers) {
    return this == VECTOR || this == VERSION_VECTORS ? PairChoice.of(events, answers) : List.of();
  }

  /// @param played the rule of the run, which decides the order of delivery
  TopicSolver<?> solver(Vectors nodes, Rule played) {
    return switch (this) {
      case LAMPORT, VECTOR -> new ClockSolver(nodes, this == VECTOR, played.isOperationBased());
      case MERGE -> new MergeSolver(nodes);
      case VERSION_VECTORS -> new VersionSolver(nodes);
      case OR_SET -> new OrSetSolver(nodes);
      case FIFO, CAUSAL -> new BufferSolver(nodes, played.deliveryOrder().orElseThrow());
    };
  }
}
