package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.MergeRule;
import hearsay.story.Stories;
import hearsay.story.StoryException;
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
    return Subject.ofCart(rule, Meaning.CART, String::valueOf);
  }

  private static <T> Set<T> union(Set<T> one, Set<T> other) {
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

  /// A counter that keeps a set of updates, in which those with the same ID count as one.
  private static Subject<Set<List<?>>> log(Function<Update, Object> id) {
    var rule =
        new Functions<Set<List<?>>, BigInteger>(
            Set.of(),
            (state, update) -> union(state, Set.of(List.of(id.apply(update), amount(update)))),
            StorySearchTest::union,
            state -> BigInteger.valueOf(state.stream().mapToInt(it -> (int) it.get(1)).sum()));
    return Subject.ofCounter(rule, Meaning.COUNTER, String::valueOf);
  }

  private static int amount(Update update) {
    return ((Operation.OnCounter) update.operation()).signedAmount();
  }

  static Stream<Arguments> wrongRules() {
    return Stream.of(
        Arguments.of(number(Long::sum), Property.IDEMPOTENT, "n1+1 n1>n2 n1>n2"),
        Arguments.of(number((_, other) -> other), Property.COMMUTATIVE, "n1+1 n2>n1"),
        Arguments.of(
            number((a, b) -> a.equals(b) ? a : a + b + 1), Property.ASSOCIATIVE, "n1+1 n1>n2"),
        Arguments.of(number(Math::max), Property.GROWS, "n1-1 n1>n2"),
        Arguments.of(
            cart(StorySearchTest::withoutTombstones),
            Property.GROWS,
            "n1+milk n1>n2 n1-milk n1>n2"),
        Arguments.of(
            cart((state, operation) -> union(state, Set.of(operation))),
            Property.MEANING,
            "n1+milk n1-milk n1+milk"),
        Arguments.of(Subject.of(Rule.LWW), Property.MEANING, "n1+milk n2+eggs n1>n2"));
  }

  @ParameterizedTest
  @MethodSource("wrongRules")
  void findsAWitnessAndTheLawThatExplainsIt(Subject<?> subject, Property property, String story) {
    var result = StorySearch.run(subject, Property.ALL, _ -> {});

    var witness = (Counterexample) result.finding().orElseThrow();
    assertThat(witness.story()).hasToString(story);
    assertThat(result.law().orElse(witness).property()).isEqualTo(property);
  }

  @Test
  void showsTheStatesThatDiffer() {
    var law = StorySearch.run(number(Math::max), Property.ALL, _ -> {}).law().orElseThrow();

    assertThat(law.violation().rows())
        .containsExactly(
            new Violation.Row("before", "0"),
            new Violation.Row("after", "-1"),
            new Violation.Row("merge(before, after)", "0"));
  }

  @Test
  void witnessOfTheLawsAloneIsADisagreement() throws StoryException {
    var subject = number(Math::max);

    var witness =
        (Counterexample) StorySearch.run(subject, Property.LAWS, _ -> {}).finding().orElseThrow();

    assertThat(witness.property()).isEqualTo(Property.AGREEMENT);
    assertThat(witness.story()).hasToString("n1-1 n1>n2");
    var end = ModelState.play(subject, witness.story());
    assertThat(end.shown(1)).isNotEqualTo(end.shown(2));
  }

  /// Each of these IDs is unique in every short story on three nodes with exact clocks.
  static Stream<Arguments> idsThatCollideRarely() {
    return Stream.of(
        collision("@", 3, Update::timeMillis),
        collision("restart", 5, it -> List.of(it.replica().name(), it.number())),
        collision("n1[0-2]", 3, it -> List.of(it.replica().name().charAt(1), idOnNode(it))),
        collision("n1", 65, it -> List.of(it.replica(), it.number() % 64)));
  }

  private static Object idOnNode(Update update) {
    return List.of(update.replica().incarnation(), update.number());
  }

  private static Arguments collision(String feature, int steps, Function<Update, Object> id) {
    return Arguments.of(feature, steps, log(id));
  }

  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("idsThatCollideRarely")
  @Tag("long")
  void randomStoryIsShrunkToWhatTheMistakeNeeds(String feature, int steps, Subject<?> subject)
      throws StoryException {
    var story = StorySearch.run(subject, Property.ALL, _ -> {}).finding().orElseThrow().story();

    assertThat(story.toString()).containsPattern(feature);
    assertThat(story.steps()).hasSizeLessThanOrEqualTo(steps);
    var end = ModelState.play(subject, Stories.model(story.toString()));
    int node = story.steps().getLast().node();
    assertThat(end.shown(node)).isNotEqualTo(end.expected(node));
  }

  @ParameterizedTest
  @CsvSource({"LWW, true", "SIBLINGS, true", "OR_SET, false"})
  @Tag("long")
  void builtInCartsObeyTheLawsAndTheOrSetAlsoItsMeaning(Rule rule, boolean isLawsOnly) {
    var result =
        StorySearch.run(Subject.of(rule), isLawsOnly ? Property.LAWS : Property.ALL, _ -> {});

    assertThat(result.finding()).isEmpty();
    assertThat(result.law()).isEmpty();
    assertThat(result.stories()).isGreaterThan(2_000);
  }
}
