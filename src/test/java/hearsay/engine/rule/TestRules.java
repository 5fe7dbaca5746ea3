package hearsay.engine.rule;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/// Custom rules that run in this process. Like a runner, each hands out numbers as payloads, so a
/// payload means nothing to another instance.
public final class TestRules {
  private TestRules() {}

  /// A correct counter.
  public static CustomRule counter() {
    return counter(
        PnCounter.empty(),
        (state, update) -> {
          var tally = update.operation().tally();
          return state.plus(update.replica(), tally.increments(), tally.decrements());
        },
        PnCounter::merge,
        PnCounter::value);
  }

  /// A counter whose state is one number, which no merge can make correct.
  public static CustomRule oneNumber(BinaryOperator<BigInteger> merge) {
    return counter(
        BigInteger.ZERO, (state, update) -> state.add(amount(update)), merge, state -> state);
  }

  /// A counter that keeps a list of amounts and merges by appending, so its state keeps growing.
  public static CustomRule appending() {
    return TestRules.<List<BigInteger>>counter(
        List.of(),
        (state, update) -> concat(state, List.of(amount(update))),
        TestRules::concat,
        state -> state.stream().reduce(BigInteger.ZERO, BigInteger::add));
  }

  public static <S> CustomRule counter(
      S empty,
      BiFunction<S, Update, S> apply,
      BinaryOperator<S> merge,
      Function<S, BigInteger> value) {
    return new Numbered<>(
        true,
        empty,
        apply,
        merge,
        state -> new CustomRule.Count(value.apply(state), state.toString()));
  }

  /// A correct cart.
  public static CustomRule cart() {
    var rule = new OrSet();
    return new Numbered<>(
        false,
        rule.empty(),
        rule::apply,
        rule::merge,
        state -> new CustomRule.Cart(rule.value(state).items(), state.toString()));
  }

  /// A cart that merges by union, so removed items come back.
  public static CustomRule unionCart() {
    return new Numbered<Set<Item>>(
        false,
        Set.of(),
        (state, update) ->
            update.operation() instanceof Operation.Add(var added)
                ? Item.setOf(concat(List.copyOf(state), List.of(added)))
                : Item.setOf(
                    state.stream()
                        .filter(item -> !update.operation().equals(new Operation.Remove(item)))
                        .toList()),
        (own, other) -> Item.setOf(concat(List.copyOf(own), List.copyOf(other))),
        state -> new CustomRule.Cart(state, state.toString()));
  }

  public static RuleFault fault(RuleFault.Kind kind) {
    return new RuleFault(kind, Detail.literal("mine.py: " + kind.keyword()), 0);
  }

  private static BigInteger amount(Update update) {
    return BigInteger.valueOf(((Operation.OnCounter) update.operation()).signedAmount());
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static final class Numbered<S> implements CustomRule {
    private final List<S> states = new ArrayList<>();
    private final boolean isCounter;
    private final BiFunction<S, Update, S> apply;
    private final BinaryOperator<S> merge;
    private final Function<S, View> value;

    Numbered(
        boolean isCounter,
        S empty,
        BiFunction<S, Update, S> apply,
        BinaryOperator<S> merge,
        Function<S, View> value) {
      this.isCounter = isCounter;
      this.apply = apply;
      this.merge = merge;
      this.value = value;
      states.add(empty);
    }

    @Override
    public String name() {
      return "mine.py";
    }

    @Override
    public boolean isCounter() {
      return isCounter;
    }

    @Override
    public String canonical(String payload) {
      return payloadOf(stateOf(payload));
    }

    @Override
    public String empty() {
      return "0";
    }

    @Override
    public String apply(String payload, Update update) {
      return payloadOf(apply.apply(stateOf(payload), update));
    }

    @Override
    public String merge(String own, String other) {
      return payloadOf(merge.apply(stateOf(own), stateOf(other)));
    }

    @Override
    public View value(String payload) {
      return value.apply(stateOf(payload));
    }

    private synchronized String payloadOf(S state) {
      if (!states.contains(state)) {
        states.add(state);
      }
      return Integer.toString(states.indexOf(state));
    }

    private synchronized S stateOf(String payload) {
      if (!payload.matches("[0-9]{1,9}") || Integer.parseInt(payload) >= states.size()) {
        throw fault(RuleFault.Kind.UNKNOWN_STATE);
      }
      return states.get(Integer.parseInt(payload));
    }
  }
}
