package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.MergeRule;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class StorySearchTest {
  private record Functions<S, V>(
      S empty, BiFunction<S, Update, S> applied, BinaryOperator<S> merged, Function<S, V> shown)
      implements MergeRule<S, V> {
    @Override
    public S apply(S state, Update update) {
      return applied.apply(state, update);
    }

    @Override
    public S merge(S own, S other) {
      return merged.apply(own, other);
    }

    @Override
    public V value(S state) {
      return shown.apply(state);
    }
  }

  /// A counter whose state is one number.
  private static Subject<Long> number(BinaryOperator<Long> merge) {
    var rule =
        new Functions<Long, BigInteger>(
            0L,
            (state, update) -> state + ((Operation.OnCounter) update.operation()).signedAmount(),
            merge,
            BigInteger::valueOf);
    return Subject.ofCounter(rule, Meaning.COUNTER, String::valueOf);
  }

  /// A cart whose state is a set of operations, and whose merge is their union.
  private static Subject<Set<Operation>> cart(
      BiFunction<Set<Operation>, Operation, Set<Operation>> apply) {
    var rule =
        new Functions<Set<Operation>, CartView>(
            Set.of(),
            (state, update) -> apply.apply(state, update.operation()),
            StorySearchTest::union,
            state ->
                new CartView(
                    Stream.of(Item.values())
                        .filter(item -> state.contains(new Operation.Add(item)))
                        .filter(item -> !state.contains(new Operation.Remove(item)))
                        .collect(Collectors.toSet()),
                    new Basis.None()));
    return Subject.ofCart(rule, String::valueOf);
  }

  private static Set<Operation> union(Set<Operation> one, Set<Operation> other) {
    return Stream.of(one, other).flatMap(Collection::stream).collect(Collectors.toSet());
  }

  private static Set<Operation> withoutTombstones(Set<Operation> state, Operation operation) {
    var next = new HashSet<>(state);
    if (operation instanceof Operation.Remove(var item)) {
      next.remove(new Operation.Add(item));
    } else {
      next.add(operation);
    }
    return next;
  }

  static Stream<Arguments> wrongRules() {
    return Stream.of(
        Arguments.of(number(Long::sum), Property.IDEMPOTENT, "n1+1"),
        Arguments.of(number((_, other) -> other), Property.COMMUTATIVE, "n1+1"),
        Arguments.of(number((a, b) -> a.equals(b) ? a : a + b + 1), Property.ASSOCIATIVE, "n1+1"),
        Arguments.of(number(Math::max), Property.GROWS, "n1-1"),
        Arguments.of(cart(StorySearchTest::withoutTombstones), Property.GROWS, "n1+milk n1-milk"),
        Arguments.of(
            cart((state, operation) -> union(state, Set.of(operation))),
            Property.MEANING,
            "n1+milk n1-milk n1+milk"),
        Arguments.of(Subject.of(Rule.LWW), Property.MEANING, "n1+milk n2+eggs n1>n2"),
        Arguments.of(
            Subject.of(Rule.SIBLINGS), Property.MEANING, "n1+milk n1>n2 n1+eggs n2-milk n1>n2"));
  }

  private static Counterexample counterexample(Subject<?> subject) {
    return StorySearch.run(subject, Property.ALL).counterexample().orElseThrow();
  }

  @ParameterizedTest
  @MethodSource("wrongRules")
  void findsAShortestStory(Subject<?> subject, Property property, String story) {
    var found = counterexample(subject);

    assertThat(found.violation().property()).isEqualTo(property);
    assertThat(found.story()).hasToString(story);
    assertThat(found.isShortest()).isTrue();
  }

  @Test
  void showsTheStatesThatDiffer() {
    assertThat(counterexample(number(Math::max)).violation().rows())
        .containsExactly(
            new Violation.Row("before", "0"),
            new Violation.Row("after", "-1"),
            new Violation.Row("merge(before, after)", "0"));
  }

  @Test
  @Tag("long")
  void shrinksAFailureThatIsTooLongForTheExhaustiveSearch() {
    var pn = new CounterRules.Pn();
    var limit = BigInteger.valueOf(50);
    var capped =
        new Functions<PnCounter, BigInteger>(
            pn.empty(), pn::apply, pn::merge, state -> state.value().min(limit));

    var found =
        StorySearch.run(
                Subject.ofCounter(capped, Meaning.COUNTER, String::valueOf),
                List.of(Property.MEANING))
            .counterexample()
            .orElseThrow();

    assertThat(found.isShortest()).isFalse();
    assertThat(found.story().steps()).filteredOn(Step.Apply.class::isInstance).hasSizeBetween(6, 7);
    assertThat(found.story().steps()).hasSizeLessThanOrEqualTo(10);
  }

  @ParameterizedTest
  @CsvSource({"LWW, true", "SIBLINGS, true", "OR_SET, false"})
  @Tag("long")
  void builtInCartsObeyTheLawsAndTheOrSetAlsoItsMeaning(Rule rule, boolean isLawsOnly) {
    var result = StorySearch.run(Subject.of(rule), isLawsOnly ? Property.LAWS : Property.ALL);

    assertThat(result.counterexample()).isEmpty();
    assertThat(result.stories()).isGreaterThan(20_000);
  }
}
