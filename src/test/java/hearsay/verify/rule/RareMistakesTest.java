package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.MergeRule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The search must find mistakes that need a rare story by design, and not by a lucky seed.
@Tag("long")
class RareMistakesTest {
  private static final int SEEDS = 2;

  enum Mistake {
    DOT_KEPT_BY_ANY_DOT_OF_ITS_ITEM,
    SEVERAL_DOTS_TAKEN_AS_SHARED,
    ONE_DOT_FOR_EACH_ITEM,
    NUMBERS_COMPARED_AS_TEXT,
    NUMBERS_WRAP_AT_100,
    VECTOR_OF_10_ENTRIES,
    VECTOR_OF_11_ENTRIES,
    ID_AND_NUMBER_RUN_TOGETHER,
    ID_WITHOUT_INCARNATION
  }

  private record Dot(Item item, String replica, long number) {}

  private record State(Set<Dot> dots, Map<String, Long> vector, Set<String> removed) {}

  /// An OR-Set with a version vector, or for one mistake with tombstones.
  private record Cart(Mistake mistake) implements MergeRule<State, CartView> {
    @Override
    public State empty() {
      return new State(Set.of(), Map.of(), Set.of());
    }

    @Override
    public State apply(State state, Update update) {
      var item = ((Operation.OnCart) update.operation()).item();
      var dots = new HashSet<>(state.dots());
      var vector = new HashMap<>(state.vector());
      var removed = new HashSet<>(state.removed());
      if (mistake == Mistake.ID_AND_NUMBER_RUN_TOGETHER) {
        if (update.operation() instanceof Operation.Remove) {
          dots.stream().filter(dot -> dot.item() == item).forEach(dot -> removed.add(tag(dot)));
        }
      } else {
        dots.removeIf(dot -> dot.item() == item);
      }
      if (update.operation() instanceof Operation.Add) {
        var replica =
            mistake == Mistake.ID_WITHOUT_INCARNATION
                ? update.replica().name()
                : ModelStep.replicaName(update.replica());
        long number = update.number() % (mistake == Mistake.NUMBERS_WRAP_AT_100 ? 100 : 1000);
        dots.add(new Dot(item, replica, number));
        vector.put(replica, number);
      }
      return new State(dots, vector, removed);
    }

    @Override
    public State merge(State a, State b) {
      var dots = new HashSet<Dot>();
      a.dots().stream().filter(dot -> survives(dot, a, b)).forEach(dots::add);
      b.dots().stream().filter(dot -> survives(dot, b, a)).forEach(dots::add);
      if (mistake == Mistake.ONE_DOT_FOR_EACH_ITEM) {
        var all = Set.copyOf(dots);
        dots.removeIf(dot ->
            all.stream()
                .anyMatch(it -> it.item() == dot.item() && tag(it).compareTo(tag(dot)) > 0));
      }
      var vector = new HashMap<>(a.vector());
      b.vector().forEach((id, n) -> vector.merge(id, n, (x, y) -> isAfter(x, y) ? x : y));
      int limit =
          switch (mistake) {
            case VECTOR_OF_10_ENTRIES -> 10;
            case VECTOR_OF_11_ENTRIES -> 11;
            default -> Integer.MAX_VALUE;
          };
      vector.keySet().stream().sorted().skip(limit).toList().forEach(vector::remove);
      var removed = new HashSet<>(a.removed());
      removed.addAll(b.removed());
      return new State(dots, vector, removed);
    }

    private boolean survives(Dot dot, State own, State other) {
      return other.dots().contains(dot)
          || isAfter(dot.number(), other.vector().getOrDefault(dot.replica(), 0L))
          || switch (mistake) {
            case DOT_KEPT_BY_ANY_DOT_OF_ITS_ITEM -> count(other, dot) > 0;
            case SEVERAL_DOTS_TAKEN_AS_SHARED -> count(own, dot) > 1 && count(other, dot) > 1;
            default -> mistake == Mistake.ID_AND_NUMBER_RUN_TOGETHER;
          };
    }

    private boolean isAfter(long one, long other) {
      return mistake == Mistake.NUMBERS_COMPARED_AS_TEXT
          ? Long.toString(one).compareTo(Long.toString(other)) > 0
          : one > other;
    }

    private static long count(State state, Dot dot) {
      return state.dots().stream().filter(it -> it.item() == dot.item()).count();
    }

    private static String tag(Dot dot) {
      return dot.item() + dot.replica() + dot.number();
    }

    @Override
    public CartView value(State state) {
      var live = state.dots().stream().filter(dot -> !state.removed().contains(tag(dot)));
      return new CartView(live.map(Dot::item).collect(Collectors.toSet()), new Basis.None());
    }
  }

  /// Even the right story rarely shows the mistake with several dots, so a broken law will do.
  @ParameterizedTest
  @EnumSource
  void isFoundWithEverySeed(Mistake mistake) {
    var subject = Subject.ofCart(new Cart(mistake), Meaning.CART, String::valueOf);
    for (long seed = 1; seed <= SEEDS; seed++) {
      var result = StorySearch.run(subject, Property.ALL, _ -> {}, seed);

      boolean lawWillDo = mistake == Mistake.SEVERAL_DOTS_TAKEN_AS_SHARED;
      assertThat(result.finding().isPresent() || (lawWillDo && result.law().isPresent()))
          .as("seed %d", seed)
          .isTrue();
    }
  }
}
