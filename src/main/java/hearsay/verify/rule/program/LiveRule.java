package hearsay.verify.rule.program;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.CustomRule;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.ModelStep;
import hearsay.verify.rule.Value;
import java.util.HashMap;
import java.util.Map;

/// A program as the nodes of a cluster call it. A payload is a state's ID. It may come from a
/// socket, so it reaches the program only if the program itself returned it.
final class LiveRule implements CustomRule {
  private final RuleProgram program;
  private final StateTable states;
  private final Faults faults;
  private final Map<ActorId, ActorId> aliases = new HashMap<>();
  private final Map<String, Integer> writersByName = new HashMap<>();

  LiveRule(RuleProgram program, StateTable states, Faults faults) {
    this.program = program;
    this.states = states;
    this.faults = faults;
  }

  @Override
  public String name() {
    return program.name();
  }

  @Override
  public boolean isCounter() {
    return !program.meaning().isCart();
  }

  @Override
  public String empty() {
    return program.empty().id();
  }

  @Override
  public String apply(String payload, Update update) {
    var renamed =
        new Update(
            update.operation(), alias(update.replica()), update.number(), update.timeMillis());
    return program.apply(state(payload), renamed).id();
  }

  @Override
  public String merge(String own, String other) {
    return program.merge(state(own), state(other)).id();
  }

  @Override
  public View value(String payload) {
    var state = state(payload);
    return switch (state.value()) {
      case Value.Total(var total) -> new Count(total, state.text());
      case Value.Items(var items) -> new Cart(items, state.text());
    };
  }

  @Override
  public String canonical(String payload) {
    return state(payload).key();
  }

  @Override
  public boolean knows(String payload) {
    return states.find(payload) != null;
  }

  @Override
  public CustomRule forNewCluster() {
    return new LiveRule(program, states, faults);
  }

  private ProgramState state(String payload) {
    var state = states.find(payload);
    if (state == null) {
      throw faults.of(RuleFault.Kind.UNKNOWN_STATE, Detail.of("rule.unknown_state"));
    }
    return state;
  }

  /// Replaces the random incarnation number, so that a node's replicas are `n1`, `n1#2` and so on.
  private synchronized ActorId alias(ActorId replica) {
    return aliases.computeIfAbsent(
        replica,
        _ ->
            ModelStep.replica(
                replica.name(), writersByName.merge(replica.name(), 1, Integer::sum)));
  }
}
