package hearsay.verify.rule.check;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.RuleFault;
import hearsay.story.StoryException;
import hearsay.verify.rule.Call;
import hearsay.verify.rule.Counterexample;
import hearsay.verify.rule.ModelState;
import hearsay.verify.rule.ModelStep;
import hearsay.verify.rule.ModelStory;
import hearsay.verify.rule.Property;
import hearsay.verify.rule.Subject;
import hearsay.verify.rule.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Chooses the hint for a witness. Advice is given only after a few extra calls have shown that the
/// rule does not follow it yet, so some witnesses get no hint.
final class Hints<S> {
  /// Only this many of the last updates are compared in pairs.
  private static final int MAX_UPDATES = 12;

  private static final ActorId ONE_NODE = ModelStep.replica("n1", 1);
  private static final ActorId OTHER_NODE = ModelStep.replica("n2", 1);

  private final Subject<S> subject;
  private final ModelStory story;
  private final List<Update> updates = new ArrayList<>();
  private final ModelState<S> end;

  private Hints(Subject<S> subject, ModelStory story) throws StoryException {
    this.subject = subject;
    this.story = story;
    var now = ModelState.start(subject, story.nodes());
    for (var step : story.steps()) {
      if (now.call(step).orElse(null) instanceof Call.Apply<S>(_, var update)) {
        updates.add(update);
      }
      now = now.then(step);
    }
    end = now;
  }

  /// Returns the hint for a witness, given the property that is held against it.
  static Optional<Hint> forWitness(Subject<?> subject, ModelStory story, Property property) {
    try {
      return new Hints<>(subject, story).forProperty(property);
    } catch (StoryException | RuleFault | ModelException _) {
      return Optional.empty();
    }
  }

  /// Returns the hint for the fault that two calls of `empty` gave different states.
  static Hint forEmpty(RuleFault fault) {
    var problem = fault.detail().arguments().getLast();
    return Hint.of("cause.start")
        .at(
            Optional.of(problem)
                .filter(it -> it.hasKey("rule.where"))
                .map(it -> it.arguments().getLast()));
  }

  /// Returns the hint for a broken law that has done no harm.
  static Hint forLaw(Counterexample law) {
    var hint =
        switch (law.violation().difference().kind()) {
          case INVISIBLE -> Hint.of("cause.invisible");
          case ORDER -> Hint.of("cause.order");
          case DUPLICATES -> Hint.of("cause.duplicates");
          case EMPTY_ENTRY -> Hint.of("cause.empty");
          case CONTENT -> Hint.of("cause.content");
        };
    return hint.at(law.violation().where());
  }

  private Optional<Hint> forProperty(Property property) {
    return switch (property) {
      case IDEMPOTENT -> hint("hint.idempotent");
      case COMMUTATIVE -> hint("hint.commutative");
      case ASSOCIATIVE -> hint("hint.associative");
      case GROWS -> grows();
      case MEANING -> confusedUpdates().or(this::withoutMerge);
      case AGREEMENT -> Optional.empty();
    };
  }

  /// No merge can tell old from new if an update and its opposite lead back to an earlier state.
  private Optional<Hint> grows() {
    for (var update : updates) {
      var forward =
          switch (update.operation()) {
            case Operation.Remove(var item) -> new Operation.Add(item);
            case Operation.Decrement(long amount) -> new Operation.Increment(amount);
            case Operation.Add _, Operation.Increment _ -> null;
          };
      if (forward != null && leadsBack(forward, update.operation())) {
        return hint(subject.meaning().isCart() ? "hint.grows.cart" : "hint.grows.counter");
      }
    }
    return hint("hint.grows");
  }

  private boolean leadsBack(Operation forward, Operation back) {
    var first = after(new Update(forward, ONE_NODE, 1, 1));
    var second = subject.apply(first, new Update(back, ONE_NODE, 2, 2));
    var third = subject.apply(second, new Update(forward, ONE_NODE, 3, 3));
    return !subject.areEqual(first, second)
        && (subject.areEqual(second, subject.empty()) || subject.areEqual(third, first));
  }

  /// Looks for two updates of the witness that the state does not keep apart.
  private Optional<Hint> confusedUpdates() {
    var last = updates.subList(Math.max(0, updates.size() - MAX_UPDATES), updates.size());
    for (int i = last.size() - 1; i > 0; i--) {
      for (var earlier : last.subList(0, i)) {
        var hint = confused(earlier, last.get(i));
        if (hint.isPresent()) {
          return hint;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Hint> confused(Update one, Update other) {
    var operation = one.operation();
    boolean isCart = subject.meaning().isCart();
    if (isCart && !(operation instanceof Operation.Add && operation.equals(other.operation()))) {
      return Optional.empty();
    }
    var alike = new Update(operation, other.replica(), other.number(), other.timeMillis());
    boolean looksTheSame = subject.areEqual(after(one), after(alike));
    if (one.replica().equals(other.replica())) {
      return isCart && subject.areEqual(subject.apply(after(one), other), after(one))
          ? hint(looksTheSame ? "hint.add.number" : "hint.add.skipped")
          : Optional.empty();
    }
    // Without a merge, the updates of two replicas never meet.
    if (!looksTheSame || !story.hasMerge()) {
      return Optional.empty();
    }
    if (subject.areEqual(
        after(new Update(operation, ONE_NODE, 1, 1)),
        after(new Update(operation, OTHER_NODE, 1, 1)))) {
      return hint("hint.nodes");
    }
    var key =
        one.replica().name().equals(other.replica().name()) ? "hint.restart" : "hint.confused";
    return hint(key, ModelStep.replicaName(one.replica()), ModelStep.replicaName(other.replica()));
  }

  private Optional<Hint> withoutMerge() {
    if (story.hasMerge()) {
      return Optional.empty();
    }
    if (story.steps().getLast()
            instanceof ModelStep.Apply(int node, Operation.Remove(var item), _, _)
        && end.shown(node) instanceof Value.Items(var shown)
        && end.expected(node) instanceof Value.Items(var expected)) {
      if (shown.contains(item)) {
        return hint("hint.remove.kept", item.keyword());
      }
      if (!shown.containsAll(expected)) {
        return hint("hint.remove.other", item.keyword());
      }
    }
    return hint("hint.local");
  }

  private S after(Update update) {
    return subject.apply(subject.empty(), update);
  }

  private static Optional<Hint> hint(String key, String... arguments) {
    return Optional.of(Hint.of(key, arguments));
  }
}
