package hearsay.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.Update;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.FrameDecoder;
import hearsay.engine.protocol.Message;
import hearsay.engine.rule.CustomRule;
import hearsay.engine.rule.RuleFault;
import hearsay.engine.rule.TestRules;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// One node that runs a rule which the user wrote.
class CustomReplicationTest {
  private static final RuleFault EXCEPTION = TestRules.fault(RuleFault.Kind.EXCEPTION);

  @Test
  void counterUpdatesAreNumberedOneByOneWhateverTheirAmounts() {
    var seen = new ArrayList<Update>();
    var node =
        node(
            1,
            TestRules.counter(
                0L,
                (state, update) -> seen.add(update) ? 7L : state,
                Math::max,
                BigInteger::valueOf));

    apply(node, 10, 5);
    var effects = apply(node, -3, 8);

    assertThat(seen)
        .containsExactly(
            new Update(Operation.of(10), node.actor(), 1, 5),
            new Update(Operation.of(-3), node.actor(), 2, 8));
    assertThat(node.state().history().tally(node.actor())).isEqualTo(new Tally(10, 3));
    assertThat(Nodes.facts(NodeObservation.OperationsApplied.class, effects))
        .singleElement()
        .matches(applied -> applied.decrements() == 3 && applied.update() == null);
    assertThat(Nodes.sends(effects)).hasSize(2);
  }

  @Test
  void mergeThatAddsCountsARepeatedStateAgainButForwardsItOnce() {
    var rule = TestRules.oneNumber(BigInteger::add);
    var node = node(1, rule);
    var push = pushAfter(rule, 1);

    assertThat(Nodes.sends(receive(node, push))).hasSize(1);
    assertThat(Nodes.sends(receive(node, push))).isEmpty();
    assertThat(node.state().asCounter().value()).isEqualTo(2);
    assertThat(node.state().history().value()).isEqualTo(1);
  }

  @Test
  void mergeThatNeverSettlesLetsAntiEntropySlowDown() {
    var rule = TestRules.oneNumber((own, _) -> own.add(BigInteger.ONE));
    var node = node(1, rule);
    var push = Message.Whole.push((WholeState) node(2, rule).state());
    long now = 0;
    for (int round = 0; round < 8; round++) {
      now = node.nextWakeNanos();
      node.step(new Event.Tick(), now);
      node.step(new Event.FrameReceived(Nodes.address(2), push), now);
      node.step(new Event.FrameReceived(Nodes.address(3), push), now);
    }

    assertThat(node.state().asCounter().value()).isEqualTo(16);
    assertThat(node.nextWakeNanos() - now).isGreaterThan(5 * Nodes.INTERVAL);
  }

  @Test
  void mergeThatTakesTheOtherStateLosesTheValueButNotTheHistory() {
    var rule = TestRules.oneNumber((_, other) -> other);
    var node = node(1, rule);
    apply(node, 10, 1);

    receive(node, pushAfter(rule, 1));

    assertThat(node.state().asCounter().value()).isEqualTo(1);
    assertThat(node.state().history().value()).isEqualTo(11);
  }

  @Test
  void valueThatKeepsGrowingStopsAtItsLimit() {
    var reason = mergeWithItselfUntilRefused(TestRules.oneNumber(BigInteger::add));

    assertThat(reason).isEqualTo(Detail.of("custom.value_limit", "mine.py", 100));
  }

  @Test
  void stateThatKeepsGrowingStopsAtTheSizeOfAMessage() {
    var reason = mergeWithItselfUntilRefused(TestRules.appending());

    assertThat(reason).isEqualTo(Detail.of("custom.state_limit", "mine.py", 64));
  }

  @Test
  void failingMergeIsReportedOnceUntilTheStateChangesAndAPullIsStillAnswered() {
    var rule =
        TestRules.oneNumber((_, _) -> {
          throw EXCEPTION;
        });
    var node = node(1, rule);
    var before = (WholeState) node.state();
    var pull = Message.Whole.pull(pushAfter(rule, 1).state());

    assertThat(faults(receive(node, pull))).containsExactly(EXCEPTION.detail());
    var again = receive(node, pull);
    assertThat(faults(again)).isEmpty();
    assertThat(handled(again).reception()).isEqualTo(Reception.REFUSED);
    assertThat(handled(again).reason()).isEqualTo(EXCEPTION.detail());
    assertThat(Nodes.sentTo(Nodes.address(2), again)).containsExactly(Message.Whole.push(before));

    apply(node, 1, 1);
    assertThat(faults(receive(node, pull))).containsExactly(EXCEPTION.detail());
  }

  @Test
  void everyFailingUpdateIsReportedAndChangesNothing() {
    var node =
        node(
            1,
            TestRules.counter(
                0L,
                (_, _) -> {
                  throw EXCEPTION;
                },
                Math::max,
                BigInteger::valueOf));
    var reason = EXCEPTION.detail();

    for (int click = 0; click < 2; click++) {
      assertThat(apply(node, -10, 1))
          .containsExactly(
              new Effect.Publish(new NodeObservation.RuleFailed(reason)),
              new Effect.Publish(new NodeObservation.OperationsRefused(0, 10, reason, null)),
              new Effect.Refuse(reason));
    }
    assertThat(node.state().version()).isZero();
  }

  @Test
  void stateThatTheRuleDidNotMakeIsRefusedWithoutBlamingTheRule() {
    var rule = TestRules.counter();
    var node = node(1, rule);
    var good = (CustomCounterState) pushAfter(rule, 1).state();
    var unknown =
        new CustomCounterState(good.history(), good.updates(), "99", good.value(), good.text());
    var falseValue =
        new CustomCounterState(
            good.history(), good.updates(), good.payload(), BigInteger.TEN, good.text());

    for (var state : List.of(unknown, falseValue)) {
      var effects = receive(node, Message.Whole.push(state));

      assertThat(handled(effects).reason()).isEqualTo(Detail.of("state.invalid"));
      assertThat(faults(effects)).isEmpty();
    }
    assertThat(node.state().version()).isZero();
  }

  @Test
  void nodePublishesTheCanonicalPayloadButContinuesFromItsOwn() {
    var node = node(1, new Padding());

    apply(node, 1, 1);
    assertThat(((WholeState) node.state()).payload()).isEmpty();
    apply(node, 1, 2);
    assertThat(((WholeState) node.state()).payload()).isEqualTo("twice");
  }

  /// A rule whose first update makes a state that equals the empty one but behaves differently.
  private static final class Padding implements CustomRule {
    @Override
    public String name() {
      return "padding";
    }

    @Override
    public boolean isCounter() {
      return true;
    }

    @Override
    public String canonical(String payload) {
      return payload.strip();
    }

    @Override
    public String empty() {
      return "";
    }

    @Override
    public String apply(String payload, Update update) {
      return payload.isEmpty() ? " " : "twice";
    }

    @Override
    public String merge(String own, String other) {
      return own;
    }

    @Override
    public View value(String payload) {
      return new Count(BigInteger.ZERO, payload);
    }
  }

  private static Detail mergeWithItselfUntilRefused(CustomRule rule) {
    var node = node(1, rule);
    apply(node, 1, 1);
    var reported = new ArrayList<Detail>();
    for (int i = 0; i < 1_000 && reported.isEmpty(); i++) {
      var push = Message.Whole.push((WholeState) node.state());
      var bytes = Codec.encode(new Frame(Nodes.address(2), push));
      new FrameDecoder()
          .feed(
              bytes,
              0,
              bytes.length,
              frame -> reported.addAll(faults(receive(node, frame.message()))));
    }
    assertThat(reported).hasSize(1);
    return reported.getFirst();
  }

  /// Returns one of three nodes.
  private static NodeCore node(int number, CustomRule rule) {
    var empty =
        new RecoveredState(RecoveredState.empty(rule.rule(), rule), RecoveredState.Kind.NONE);
    var settings =
        new NodeSettings(
            Nodes.actor(number),
            Nodes.address(number),
            rule.rule(),
            Nodes.INTERVAL,
            3,
            2,
            empty,
            InjectedBug.NONE,
            rule);
    var node = new NodeCore(settings, new Random(1), 0);
    node.step(new Event.PeersLearned(Nodes.addresses(1, 3)), 0);
    return node;
  }

  private static Message.Whole pushAfter(CustomRule rule, int amount) {
    var other = node(2, rule);
    apply(other, amount, 1);
    return Message.Whole.push((WholeState) other.state());
  }

  private static List<Effect> apply(NodeCore node, int amount, long timeMillis) {
    return node.step(new Event.Apply(Operation.of(amount), timeMillis), 0);
  }

  private static List<Effect> receive(NodeCore node, Message message) {
    return node.step(new Event.FrameReceived(Nodes.address(2), message), 0);
  }

  private static NodeObservation.FrameHandled handled(List<Effect> effects) {
    return Nodes.facts(NodeObservation.FrameHandled.class, effects).getFirst();
  }

  private static List<Detail> faults(List<Effect> effects) {
    return Nodes.facts(NodeObservation.RuleFailed.class, effects).stream()
        .map(NodeObservation.RuleFailed::reason)
        .toList();
  }
}
