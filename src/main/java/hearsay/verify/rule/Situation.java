package hearsay.verify.rule;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Update;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The nodes after some steps of a story: their states, and the updates that each has seen.
/// Immutable. Nodes are numbered from 1.
public record Situation<S>(Subject<S> subject, List<Node<S>> nodes) {
  /// One node.
  ///
  /// @param seen the number of updates seen from each node
  /// @param own the updates made at this node, in order
  record Node<S>(S state, List<Integer> seen, List<PastUpdate> own) {}

  static <S> Situation<S> start(Subject<S> subject, int nodes) {
    var empty = new Node<>(subject.empty(), Collections.nCopies(nodes, 0), List.of());
    return new Situation<>(subject, Collections.nCopies(nodes, empty));
  }

  /// Returns the situation at the end of a story.
  ///
  /// @throws StoryException if a step does not suit the data type, or what its node shows, or if
  ///   the rule fails
  public static <S> Situation<S> play(Subject<S> subject, Story story) throws StoryException {
    var now = start(subject, story.nodes());
    int position = 0;
    for (var step : story.steps()) {
      position++;
      boolean isCart = subject.meaning().isCart();
      if (step instanceof Step.Apply(_, var operation) && !subject.meaning().accepts(operation)) {
        throw new StoryException(isCart ? "step.cart" : "step.counter", position, step.toString());
      }
      if (!now.allows(step)) {
        throw new StoryException(
            isCart ? "step.absent" : "step.negative",
            position,
            step.toString(),
            Step.nodeName(step.node()),
            now.shown(step.node()).text());
      }
      var failure = subject.prepare(Stream.of(now.call(step, position)));
      if (failure.isPresent()) {
        var played = new Story(story.steps().subList(0, position));
        throw new StoryException(FailedCall.of(subject, played, failure.get(), false, false));
      }
      now = now.after(step, position);
    }
    return now;
  }

  public int size() {
    return nodes.size();
  }

  public Value shown(int node) {
    return subject.value(state(node));
  }

  /// Returns what the node should show, given the updates that it has seen.
  public Value expected(int node) {
    var updates = new ArrayList<PastUpdate>();
    for (int writer = 0; writer < size(); writer++) {
      updates.addAll(nodes.get(writer).own().subList(0, nodes.get(node - 1).seen().get(writer)));
    }
    return subject.meaning().expected(updates);
  }

  S state(int node) {
    return nodes.get(node - 1).state();
  }

  /// Returns the nodes with each state replaced by its [Subject#key].
  List<Node<Object>> keys() {
    return nodes.stream().map(it -> new Node<>(subject.key(it.state), it.seen, it.own)).toList();
  }

  boolean allows(Step step) {
    return switch (step) {
      case Step.Apply(int node, var operation) -> subject.meaning().allows(shown(node), operation);
      case Step.Merge _ -> true;
    };
  }

  /// Returns the call that [#after] would make.
  Call<S> call(Step step, int position) {
    return switch (step) {
      case Step.Apply apply -> new Call.Apply<>(state(step.node()), update(apply, position));
      case Step.Merge(int from, int node) -> new Call.Merge<>(state(node), state(from));
    };
  }

  /// Plays a step that this situation allows. `position` is its place in the story, from 1.
  Situation<S> after(Step step, int position) {
    var before = nodes.get(step.node() - 1);
    var changed =
        switch (step) {
          case Step.Apply apply -> applied(before, apply, position);
          case Step.Merge(int from, _) -> merged(before, nodes.get(from - 1));
        };
    return new Situation<>(subject, with(nodes, step.node() - 1, changed));
  }

  private Update update(Step.Apply step, int position) {
    var replica = new ActorId(Step.nodeName(step.node()), 0);
    int number = nodes.get(step.node() - 1).own().size() + 1;
    return new Update(step.operation(), replica, number, position);
  }

  private Node<S> applied(Node<S> node, Step.Apply step, int position) {
    var update = update(step, position);
    var seen = with(node.seen(), step.node() - 1, node.own().size() + 1);
    var own = new ArrayList<>(node.own());
    own.add(new PastUpdate(step.node(), step.operation(), seen));
    return new Node<>(subject.apply(node.state(), update), seen, List.copyOf(own));
  }

  private Node<S> merged(Node<S> node, Node<S> sender) {
    var seen =
        IntStream.range(0, size())
            .mapToObj(i -> Math.max(node.seen().get(i), sender.seen().get(i)))
            .toList();
    return new Node<>(subject.merge(node.state(), sender.state()), seen, node.own());
  }

  private static <T> List<T> with(List<T> list, int index, T element) {
    var copy = new ArrayList<>(list);
    copy.set(index, element);
    return List.copyOf(copy);
  }
}
