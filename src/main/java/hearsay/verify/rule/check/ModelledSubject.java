package hearsay.verify.rule.check;

import hearsay.engine.crdt.Update;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.Call;
import hearsay.verify.rule.Meaning;
import hearsay.verify.rule.Subject;
import hearsay.verify.rule.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// A rule beside a model, which goes through the same story and says what a node should show.
final class ModelledSubject<S, M> implements Subject<ModelledSubject.Pair<S, M>> {
  record Pair<S, M>(S own, M model) {}

  private final Subject<S> rule;
  private final Subject<M> model;
  private boolean hasAcceptedUpdate;

  ModelledSubject(Subject<S> rule, Subject<M> model) {
    this.rule = rule;
    this.model = model;
  }

  boolean hasAcceptedUpdate() {
    return hasAcceptedUpdate;
  }

  @Override
  public void prefetch(List<? extends Call<Pair<S, M>>> calls) {
    model.prefetch(calls.stream().map(call -> half(call, Pair::model)).toList());
    rule.prefetch(
        calls.stream()
            .filter(call -> !leavesOut(call))
            .map(call -> half(call, Pair::own))
            .toList());
  }

  /// A model refuses an update by throwing an exception.
  @Override
  public boolean leavesOut(Call<Pair<S, M>> call) {
    if (call instanceof Call.Apply<Pair<S, M>>(var state, var update)) {
      try {
        var _ = model.apply(state.model(), update);
        hasAcceptedUpdate = true;
      } catch (RuleFault fault) {
        if (fault.kind() == RuleFault.Kind.EXCEPTION) {
          return true;
        }
      }
    }
    return false;
  }

  @Override
  public Pair<S, M> empty() {
    return new Pair<>(rule.empty(), model.empty());
  }

  @Override
  public Pair<S, M> apply(Pair<S, M> state, Update update) {
    return new Pair<>(
        rule.apply(state.own(), update), ofModel(() -> model.apply(state.model(), update)));
  }

  @Override
  public Pair<S, M> merge(Pair<S, M> own, Pair<S, M> other) {
    return new Pair<>(
        rule.merge(own.own(), other.own()), ofModel(() -> model.merge(own.model(), other.model())));
  }

  @Override
  public Value value(Pair<S, M> state) {
    return rule.value(state.own());
  }

  @Override
  public Optional<Value> expected(Pair<S, M> state) {
    return Optional.of(model.value(state.model()));
  }

  @Override
  public Meaning meaning() {
    return switch (model.meaning()) {
      case UNSIGNED_COUNTER, GROW_ONLY_CART -> model.meaning();
      case CART, COUNTER -> rule.meaning();
    };
  }

  @Override
  public String text(Pair<S, M> state) {
    return rule.text(state.own());
  }

  @Override
  public String content(Pair<S, M> state) {
    return rule.content(state.own());
  }

  @Override
  public boolean isValueInText() {
    return rule.isValueInText();
  }

  @Override
  public Object key(Pair<S, M> state) {
    return rule.key(state.own());
  }

  @Override
  public boolean areEqual(Pair<S, M> one, Pair<S, M> other) {
    return rule.areEqual(one.own(), other.own());
  }

  @Override
  public boolean isAnswering() {
    return rule.isAnswering();
  }

  /// A state that outgrows the limit ends its story, whichever rule it belongs to.
  private M ofModel(Supplier<M> call) {
    try {
      return call.get();
    } catch (RuleFault fault) {
      boolean isOutgrown = fault.kind() == RuleFault.Kind.TOO_LARGE && model.isAnswering();
      throw isOutgrown ? fault : new ModelException(fault.getLocalizedMessage());
    }
  }

  private <T> Call<T> half(Call<Pair<S, M>> call, Function<Pair<S, M>, T> half) {
    return switch (call) {
      case Call.Empty<Pair<S, M>> _ -> new Call.Empty<>();
      case Call.Apply<Pair<S, M>>(var state, var update) ->
          new Call.Apply<>(half.apply(state), update);
      case Call.Merge<Pair<S, M>>(var own, var other) ->
          new Call.Merge<>(half.apply(own), half.apply(other));
    };
  }
}
