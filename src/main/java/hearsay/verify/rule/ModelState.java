package hearsay.verify.rule;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.Update;
import hearsay.engine.rule.RuleFault;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/// The nodes and the network after some steps of a story. Immutable, so keeping an earlier
/// situation undoes a step. Nodes are numbered from 1.
public final class ModelState<S> {
  /// What a node holds or a message carries: a state, and the updates that went into it. The latter
  /// mean nothing unless the subject [sends states][Subject#sendsStates].
  private record Content<S>(S state, UpdateIds seen) {
    Content<Object> map(Function<S, Object> key) {
      return new Content<>(key.apply(state), seen);
    }
  }

  /// The updates made at one node.
  ///
  /// @param updates all of them, in order, across restarts
  /// @param replica the number of the current replica, not counting those that made no update
  /// @param count how many of the updates the current replica made
  private record Writer(List<PastUpdate> updates, int replica, int count) {
    Writer then(PastUpdate update) {
      var longer = new ArrayList<>(updates);
      longer.add(update);
      return new Writer(List.copyOf(longer), replica, count + 1);
    }

    Writer restarted() {
      return count == 0 ? this : new Writer(updates, replica + 1, 0);
    }

    UpdateIds ofCurrentReplica() {
      var ids = UpdateIds.NONE;
      for (var update : updates.subList(updates.size() - count, updates.size())) {
        ids = ids.with(update.id());
      }
      return ids;
    }
  }

  private final Subject<S> subject;
  private final ModelStory story;
  private final List<Content<S>> nodes;
  private final List<Writer> writers;

  /// Every message that has been sent, by number. A delivery leaves it here, to arrive again.
  private final Map<Integer, Content<S>> network;

  private ModelState(
      Subject<S> subject,
      ModelStory story,
      List<Content<S>> nodes,
      List<Writer> writers,
      Map<Integer, Content<S>> network) {
    this.subject = subject;
    this.story = story;
    this.nodes = nodes;
    this.writers = writers;
    this.network = network;
  }

  public static <S> ModelState<S> start(Subject<S> subject, int nodes) {
    return new ModelState<>(
        subject,
        ModelStory.EMPTY,
        Collections.nCopies(nodes, new Content<>(subject.empty(), UpdateIds.NONE)),
        Collections.nCopies(nodes, new Writer(List.of(), 1, 0)),
        Map.of());
  }

  /// Returns the situation at the end of a story.
  ///
  /// @throws StoryException as [#then] does
  public static <S> ModelState<S> play(Subject<S> subject, ModelStory story) throws StoryException {
    var now = start(subject, story.nodes());
    for (var step : story.steps()) {
      now = now.then(step);
    }
    return now;
  }

  /// Plays one more step, whose nodes must exist.
  ///
  /// @throws StoryException if the step does not suit the data type, the messages so far or what
  ///   its node shows, or if the rule fails
  public ModelState<S> then(ModelStep step) throws StoryException {
    require(new ModelStory(List.of(step)).nodes() <= size(), "the step names an unknown node");
    var refusal = refusal(step);
    if (refusal.isPresent()) {
      throw refusal.get().at(story.steps().size() + 1, step.toString());
    }
    try {
      return after(step);
    } catch (RuleFault fault) {
      throw new RuleFailure(
          FailedCall.of(subject, story.then(step), call(step).orElseThrow(), fault, false));
    }
  }

  /// Returns the steps that led here.
  public ModelStory story() {
    return story;
  }

  public int size() {
    return nodes.size();
  }

  public Value shown(int node) {
    return subject.value(state(node));
  }

  /// Returns what the node should show, given the updates that it has seen.
  public Value expected(int node) {
    return subject.expected(state(node)).orElseGet(() -> meant(nodes.get(node - 1).seen()));
  }

  boolean haveSeenTheSame(int one, int other) {
    return nodes.get(one - 1).seen().equals(nodes.get(other - 1).seen());
  }

  S messageState(int name) {
    return message(name).state();
  }

  private Value meant(UpdateIds seen) {
    var updates = new ArrayList<PastUpdate>();
    for (var writer : writers) {
      for (var update : writer.updates()) {
        if (seen.contains(update.id())) {
          updates.add(update);
        }
      }
    }
    return subject.meaning().expected(updates);
  }

  public S state(int node) {
    return nodes.get(node - 1).state();
  }

  /// Returns a value that is equal for situations that differ only in the steps that led to them.
  ///
  /// @param stateKey decides which states count as equal
  Object key(Function<S, Object> stateKey) {
    var messages = new HashMap<List<?>, Object>();
    network.forEach(
        (name, it) -> messages.put(List.of(name, story.sender(name)), it.map(stateKey)));
    return List.of(
        nodes.stream().map(it -> it.map(stateKey)).toList(), writers, Map.copyOf(messages));
  }

  boolean allows(ModelStep step) {
    return refusal(step).isEmpty();
  }

  private Optional<Refusal> refusal(ModelStep step) {
    if (step instanceof ModelStep.Apply(int node, var operation, _, _)) {
      var meaning = subject.meaning();
      if (!meaning.accepts(operation)) {
        return Refusal.ofType(meaning);
      }
      if (!meaning.allows(shown(node), operation)) {
        var key = meaning.isCart() ? "step.absent" : "step.negative";
        return Refusal.of(key, ModelStep.nodeName(node), shown(node));
      }
    }
    boolean sendsState = step instanceof ModelStep.Send || step instanceof ModelStep.Merge;
    return story.allows(step) && (subject.sendsStates() || !sendsState)
        ? Optional.empty()
        : Refusal.of("step.impossible");
  }

  /// Returns the call that a step would make.
  public Optional<Call<S>> call(ModelStep step) {
    var own = state(step.node());
    return switch (step) {
      case ModelStep.Apply apply -> Optional.of(new Call.Apply<>(own, update(apply)));
      case ModelStep.Merge(int from, _) -> Optional.of(new Call.Merge<>(own, state(from)));
      case ModelStep.Deliver(int name, _) ->
          Optional.of(new Call.Merge<>(own, message(name).state()));
      case ModelStep.Send _, ModelStep.Restart _ -> Optional.empty();
    };
  }

  /// Plays a step that this situation allows.
  ModelState<S> after(ModelStep step) {
    var own = nodes.get(step.node() - 1);
    var writer = writers.get(step.node() - 1);
    return switch (step) {
      case ModelStep.Apply apply -> applied(apply, own, writer);
      case ModelStep.Send(_, int name) -> next(step, own, writer, sending(name, own));
      case ModelStep.Deliver(int name, _) ->
          next(step, merged(own, message(name)), writer, network);
      case ModelStep.Merge(int from, _) ->
          next(step, merged(own, nodes.get(from - 1)), writer, network);
      case ModelStep.Restart _ ->
          next(step, new Content<>(subject.empty(), UpdateIds.NONE), writer.restarted(), network);
    };
  }

  private Update update(ModelStep.Apply step) {
    var writer = writers.get(step.node() - 1);
    return new Update(
        step.operation(),
        ModelStep.replica(ModelStep.nodeName(step.node()), writer.replica()),
        writer.count() + 1,
        step.timeMillisAt(story.steps().size() + 1));
  }

  private ModelState<S> applied(ModelStep.Apply step, Content<S> before, Writer writer) {
    // The ID ignores other nodes' steps, so that their order does not affect the key.
    int id = writer.updates().size() * size() + step.node() - 1;
    var update = update(step);
    var own = new Content<>(subject.apply(before.state(), update), before.seen().with(id));
    var wrote = writer.then(new PastUpdate(id, step.operation(), before.seen()));
    if (step.sent().isEmpty()) {
      return next(step, own, wrote, network);
    }
    var pushed =
        subject
            .ownEntry(own.state(), update.replica())
            .map(entry -> new Content<>(entry, wrote.ofCurrentReplica()))
            .orElse(own);
    return next(step, own, wrote, sending(step.sent().getAsInt(), pushed));
  }

  private Content<S> merged(Content<S> own, Content<S> other) {
    return new Content<>(subject.merge(own.state(), other.state()), own.seen().union(other.seen()));
  }

  private Content<S> message(int name) {
    return Objects.requireNonNull(network.get(name), "the message must have been sent");
  }

  private Map<Integer, Content<S>> sending(int name, Content<S> content) {
    var more = new HashMap<>(network);
    more.put(name, content);
    return Map.copyOf(more);
  }

  private ModelState<S> next(
      ModelStep step, Content<S> own, Writer writer, Map<Integer, Content<S>> messages) {
    int index = step.node() - 1;
    return new ModelState<>(
        subject, story.then(step), with(nodes, index, own), with(writers, index, writer), messages);
  }

  private static <T> List<T> with(List<T> list, int index, T element) {
    var copy = new ArrayList<>(list);
    copy.set(index, element);
    return List.copyOf(copy);
  }
}
