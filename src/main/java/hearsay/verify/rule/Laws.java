package hearsay.verify.rule;

import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.StoryBatch.Played;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The laws of merging, as equations on the states of a story. Equations are data, so any number of
/// them is evaluated in two batches: the inner merges, then the outer ones.
final class Laws<S> {
  /// A state with its origin: a state of the story, or the merge of two terms.
  sealed interface Term<S> {
    /// Returns null for a merge that has not been made.
    @Nullable S state();

    String label();
  }

  record Named<S>(String label, S state) implements Term<S> {}

  private static final class Merged<S> implements Term<S> {
    final Term<S> own;
    final Term<S> other;
    @Nullable S state;

    Merged(Term<S> own, Term<S> other) {
      this.own = own;
      this.other = other;
    }

    @Override
    public @Nullable S state() {
      return state;
    }

    @Override
    public String label() {
      return "merge(" + own.label() + ", " + other.label() + ")";
    }
  }

  /// Two terms that `law` requires to be equal at the end of `story`.
  record Equation<S>(
      ModelStory story, Property law, List<Term<S>> inputs, Term<S> left, Term<S> right) {}

  private record Merge<S>(ModelStory story, Merged<S> term, Call.Merge<S> call) {}

  /// How many broken equations with equal values are tested for later harm.
  private static final int MAX_PROBED_EQUATIONS = 50;

  private final Subject<S> subject;

  Laws(Subject<S> subject) {
    this.subject = subject;
  }

  /// Returns every law on every combination of these states, and `grows` for the step.
  List<Equation<S>> equations(Played<S> played, List<Term<S>> states) {
    var story = played.after().story();
    var all = new ArrayList<Equation<S>>();
    for (var a : states) {
      all.add(new Equation<>(story, Property.IDEMPOTENT, List.of(), a, merge(a, a)));
      for (var b : states.subList(states.indexOf(a) + 1, states.size())) {
        all.add(
            new Equation<>(story, Property.COMMUTATIVE, List.of(a, b), merge(a, b), merge(b, a)));
      }
      for (var b : states) {
        for (var c : states) {
          var left = merge(merge(a, b), c);
          var right = merge(a, merge(b, c));
          all.add(new Equation<>(story, Property.ASSOCIATIVE, List.of(a, b, c), left, right));
        }
      }
    }
    if (played.step() instanceof ModelStep.Apply it) {
      var before = new Named<>("before", played.before().state(it.node()));
      var after = new Named<>("after", played.after().state(it.node()));
      all.add(new Equation<>(story, Property.GROWS, List.of(before), after, merge(before, after)));
    }
    all.sort(Comparator.comparing(Equation::law));
    return all;
  }

  /// Returns the different states that the nodes hold.
  List<Term<S>> statesOfNodes(ModelState<S> situation) {
    return distinct(IntStream.rangeClosed(1, situation.size()).mapToObj(n -> named(situation, n)));
  }

  /// Returns a few different states: those that the step merged, then those of the nodes that were
  /// active last.
  List<Term<S>> statesAround(Played<S> played, int count) {
    var after = played.after();
    var own = new Named<>("before", played.before().state(played.step().node()));
    Stream<Term<S>> merged =
        switch (played.step()) {
          case ModelStep.Merge(int from, _) -> Stream.of(named(after, from), own);
          case ModelStep.Deliver(int name, _) ->
              Stream.of(new Named<>(ModelStep.messageName(name), after.messageState(name)), own);
          case ModelStep.Apply _, ModelStep.Send _, ModelStep.Restart _ -> Stream.empty();
        };
    var nodes =
        IntStream.concat(
            after.story().steps().reversed().stream().mapToInt(ModelStep::node),
            IntStream.rangeClosed(1, after.size()));
    return distinct(Stream.concat(merged, nodes.distinct().mapToObj(n -> named(after, n)))).stream()
        .limit(count)
        .sorted(Comparator.comparing(Term::label))
        .toList();
  }

  /// Returns the first call that fails or, failing that, the first equation that does not hold.
  Optional<Finding> check(List<Equation<S>> equations) {
    return evaluate(equations).or(() -> broken(equations).findFirst().map(this::counterexample));
  }

  /// Returns the broken equation that best explains a wrong value: one whose sides show different
  /// values, or else will once they are merged with one of `others`. Sides that merely differ, as
  /// in a node's own ID, explain nothing.
  Optional<Counterexample> explain(List<Equation<S>> equations, List<S> others) {
    if (evaluate(equations).isPresent()) {
      return Optional.empty();
    }
    var tried = new HashSet<List<Object>>();
    return broken(equations)
        .filter(it -> showDifferently(state(it.left()), state(it.right())))
        .findFirst()
        .or(() ->
            broken(equations)
                .filter(it -> tried.add(List.of(key(it.left()), key(it.right()))))
                .limit(MAX_PROBED_EQUATIONS)
                .filter(it -> others.stream().anyMatch(other -> tellsApart(other, it)))
                .findFirst())
        .map(this::counterexample);
  }

  private boolean tellsApart(S other, Equation<S> equation) {
    var left = state(equation.left());
    var right = state(equation.right());
    try {
      return showDifferently(subject.merge(left, other), subject.merge(right, other))
          || showDifferently(subject.merge(other, left), subject.merge(other, right));
    } catch (RuleFault _) {
      return false;
    }
  }

  private boolean showDifferently(S one, S other) {
    return !subject.value(one).equals(subject.value(other));
  }

  private Optional<Finding> evaluate(List<Equation<S>> equations) {
    for (int depth = 1; depth <= 2; depth++) {
      var merges = new ArrayList<Merge<S>>();
      for (var equation : equations) {
        addPossibleMerges(equation.story(), equation.left(), merges);
        addPossibleMerges(equation.story(), equation.right(), merges);
      }
      subject.prefetch(merges.stream().<Call<S>>map(Merge::call).toList());
      for (var it : merges) {
        try {
          it.term().state = subject.merge(it.call().own(), it.call().other());
        } catch (RuleFault fault) {
          if (FailedCall.counts(subject, it.story(), fault)) {
            return Optional.of(FailedCall.of(subject, it.story(), it.call(), fault, true));
          }
        }
      }
    }
    return Optional.empty();
  }

  private void addPossibleMerges(ModelStory story, Term<S> term, List<Merge<S>> merges) {
    if (term instanceof Merged<S> it && it.state == null) {
      var own = it.own.state();
      var other = it.other.state();
      if (own != null && other != null) {
        merges.add(new Merge<>(story, it, new Call.Merge<>(own, other)));
      } else {
        addPossibleMerges(story, it.own, merges);
        addPossibleMerges(story, it.other, merges);
      }
    }
  }

  private Stream<Equation<S>> broken(List<Equation<S>> equations) {
    return equations.stream()
        .filter(it -> it.left().state() != null && it.right().state() != null)
        .filter(it -> !subject.areEqual(state(it.left()), state(it.right())));
  }

  private Counterexample counterexample(Equation<S> it) {
    var rows =
        Stream.concat(it.inputs().stream().distinct(), Stream.of(it.left(), it.right()))
            .map(term -> new Violation.Row(term.label(), subject.text(state(term))))
            .toList();
    var left = state(it.left());
    var right = state(it.right());
    // A built-in rule's text is a sentence, which has no fields to point at.
    var contents =
        subject.isValueInText()
            ? List.<String>of()
            : List.of(subject.content(left), subject.content(right));
    return new Counterexample(it.story(), new Violation(it.law(), rows, contents));
  }

  private List<Term<S>> distinct(Stream<Term<S>> terms) {
    var keys = new HashSet<Object>();
    return terms.filter(term -> keys.add(key(term))).toList();
  }

  Object key(Term<S> term) {
    return subject.key(state(term));
  }

  private Term<S> named(ModelState<S> situation, int node) {
    return new Named<>(ModelStep.nodeName(node), situation.state(node));
  }

  private Term<S> merge(Term<S> own, Term<S> other) {
    return new Merged<>(own, other);
  }

  private S state(Term<S> term) {
    return Objects.requireNonNull(term.state());
  }
}
