package hearsay.verify.rule;

import hearsay.base.text.Texts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The check of each [Property] on the states that the nodes hold.
final class PropertyChecker<S> {
  private static final Texts TEXTS = Texts.of(PropertyChecker.class);

  /// A state with its origin: a node's own state, or the merge of two terms.
  private sealed interface Term<S> {
    S state();

    String label();
  }

  private record Named<S>(String label, S state) implements Term<S> {}

  private record Merged<S>(Term<S> own, Term<S> other, S state) implements Term<S> {
    @Override
    public String label() {
      return "merge(" + own.label() + ", " + other.label() + ")";
    }
  }

  private final Subject<S> subject;
  private final List<Property> properties;

  /// The combinations of keys on which the laws of merging have held. Many stories share one.
  private final Set<List<Object>> lawful = new HashSet<>();

  PropertyChecker(Subject<S> subject, List<Property> properties) {
    this.subject = subject;
    this.properties = List.copyOf(properties);
  }

  /// Returns the first property that is broken in `after`, or by the step that led to it.
  Optional<Violation> check(Situation<S> before, Step step, Situation<S> after) {
    var distinct = distinctStates(after);
    var terms = unchecked(distinct);
    for (var property : properties) {
      var violation =
          switch (property) {
            case IDEMPOTENT -> idempotent(terms);
            case COMMUTATIVE -> commutative(terms);
            case ASSOCIATIVE -> associative(terms);
            case GROWS -> grows(before, step, after);
            case MEANING -> meaning(after);
          };
      if (violation.isPresent()) {
        return violation;
      }
    }
    lawful.add(List.copyOf(distinct.keySet()));
    return Optional.empty();
  }

  /// Returns the merges of nodes' states that [#check] will ask for.
  Stream<Call<S>> innerMerges(Situation<S> before, Step step, Situation<S> after) {
    var calls = Stream.<Call<S>>builder();
    var states = uncheckedStates(after);
    for (var a : states) {
      states.forEach(b -> calls.add(new Call.Merge<>(a, b)));
    }
    if (step instanceof Step.Apply) {
      calls.add(new Call.Merge<>(before.state(step.node()), after.state(step.node())));
    }
    return calls.build();
  }

  /// Returns the other merges that [#check] will ask for, which take a result of [#innerMerges].
  Stream<Call<S>> outerMerges(Situation<S> after) {
    var calls = Stream.<Call<S>>builder();
    var states = uncheckedStates(after);
    for (var a : states) {
      for (var b : states) {
        var ab = subject.merge(a, b);
        states.forEach(c -> calls.add(new Call.Merge<>(ab, c)).add(new Call.Merge<>(c, ab)));
      }
    }
    return calls.build();
  }

  private List<S> uncheckedStates(Situation<S> situation) {
    return unchecked(distinctStates(situation)).stream().map(Term::state).toList();
  }

  private List<Term<S>> unchecked(Map<Object, Term<S>> terms) {
    return lawful.contains(List.copyOf(terms.keySet())) ? List.of() : List.copyOf(terms.values());
  }

  private Map<Object, Term<S>> distinctStates(Situation<S> situation) {
    var terms = new LinkedHashMap<Object, Term<S>>();
    for (int node = 1; node <= situation.size(); node++) {
      var state = situation.state(node);
      terms.putIfAbsent(subject.key(state), new Named<>(Step.nodeName(node), state));
    }
    return terms;
  }

  private Optional<Violation> idempotent(List<Term<S>> terms) {
    for (var a : terms) {
      var twice = merge(a, a);
      if (differ(a, twice)) {
        return broken(Property.IDEMPOTENT, List.of(), a, twice);
      }
    }
    return Optional.empty();
  }

  private Optional<Violation> commutative(List<Term<S>> terms) {
    for (var a : terms) {
      for (var b : terms) {
        if (differ(merge(a, b), merge(b, a))) {
          return broken(Property.COMMUTATIVE, List.of(a, b), merge(a, b), merge(b, a));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Violation> associative(List<Term<S>> terms) {
    for (var a : terms) {
      for (var b : terms) {
        var ab = merge(a, b);
        for (var c : terms) {
          var left = merge(ab, c);
          var right = merge(a, merge(b, c));
          if (differ(left, right)) {
            return broken(Property.ASSOCIATIVE, List.of(a, b, c), left, right);
          }
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Violation> grows(Situation<S> before, Step step, Situation<S> after) {
    if (!(step instanceof Step.Apply)) {
      return Optional.empty();
    }
    var old = new Named<>("before", before.state(step.node()));
    var updated = new Named<>("after", after.state(step.node()));
    var merged = merge(old, updated);
    return differ(updated, merged)
        ? broken(Property.GROWS, List.of(old), updated, merged)
        : Optional.empty();
  }

  private Optional<Violation> meaning(Situation<S> situation) {
    for (int node = 1; node <= situation.size(); node++) {
      var expected = situation.expected(node);
      if (!situation.shown(node).equals(expected)) {
        var name = Step.nodeName(node);
        var rows = new ArrayList<>(List.of(row(new Named<>(name, situation.state(node)))));
        if (!subject.isValueInText()) {
          rows.add(new Violation.Row("value(" + name + ")", situation.shown(node).text()));
        }
        rows.add(new Violation.Row(TEXTS.get("state.expected"), expected.text()));
        return Optional.of(new Violation(Property.MEANING, rows));
      }
    }
    return Optional.empty();
  }

  private Term<S> merge(Term<S> own, Term<S> other) {
    return new Merged<>(own, other, subject.merge(own.state(), other.state()));
  }

  private boolean differ(Term<S> one, Term<S> other) {
    return !subject.key(one.state()).equals(subject.key(other.state()));
  }

  private Optional<Violation> broken(
      Property property, List<Term<S>> inputs, Term<S> one, Term<S> other) {
    var rows = new ArrayList<Violation.Row>();
    Stream.concat(inputs.stream().distinct(), Stream.of(one, other))
        .forEach(term -> rows.add(row(term)));
    return Optional.of(new Violation(property, rows));
  }

  private Violation.Row row(Term<S> term) {
    return new Violation.Row(term.label(), subject.text(term.state()));
  }
}
