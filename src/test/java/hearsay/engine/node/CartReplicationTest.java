package hearsay.engine.node;

import static hearsay.engine.node.Nodes.address;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.Update;
import hearsay.engine.node.NodeObservation.FrameHandled;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.CartCodec;
import hearsay.engine.protocol.CartSamples;
import hearsay.engine.protocol.Message;
import hearsay.engine.rule.CartRules;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class CartReplicationTest {
  private static final Operation ADD_MILK = new Operation.Add(Item.MILK);

  private final Random random = new Random(1);

  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#CARTS")
  void updateIsNumberedReportedAndPushedToEveryPeer(Rule rule) {
    var node = Nodes.node(rule, 3);
    node.step(new Event.Apply(ADD_MILK, 5), 0);

    var effects = node.step(new Event.Apply(ADD_MILK, 7), 0);

    assertThat(Nodes.facts(NodeObservation.OperationsApplied.class, effects))
        .extracting(NodeObservation.OperationsApplied::update)
        .containsExactly(new Update(ADD_MILK, node.actor(), 2, 7));
    var push = new Message.CartPush(cart(node));
    assertThat(Nodes.sends(effects))
        .containsExactly(new Effect.Send(address(2), push), new Effect.Send(address(3), push));
    assertThat(effects).contains(new Effect.Acknowledge());
    assertThat(cart(node).items()).containsExactly(Item.MILK);
  }

  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#CARTS")
  void removingAnItemThatIsNotShownIsRefused(Rule rule) {
    var node = Nodes.node(rule, 3);
    var remove = new Operation.Remove(Item.EGGS);
    var reason = Detail.of("cart.absent", Item.EGGS.label());

    assertThat(node.step(new Event.Apply(remove, 1), 0))
        .containsExactly(
            new Effect.Publish(new NodeObservation.OperationsRefused(1, 0, reason, remove)),
            new Effect.Refuse(reason));
    assertThat(node.state()).isEqualTo(RecoveredState.empty(rule));
  }

  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#CARTS")
  void newsIsForwardedOnceAndNotToItsSender(Rule rule) {
    var node = Nodes.node(rule, 3);
    var push = new Message.CartPush(CartSamples.of(rule, 2, random));

    assertThat(Nodes.sends(receive(node, push))).containsExactly(new Effect.Send(address(3), push));
    var again = receive(node, push);
    assertThat(handled(again).reception()).isEqualTo(Reception.KNEW);
    assertThat(Nodes.sends(again)).isEmpty();
  }

  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#CARTS")
  void pullIsAnsweredWithTheMergedState(Rule rule) {
    var node = Nodes.node(rule, 2);
    node.step(new Event.Apply(ADD_MILK, 1), 0);

    var effects = receive(node, new Message.CartPull(CartSamples.of(rule, 1, random)));

    assertThat(node.state().version()).isEqualTo(2);
    assertThat(Nodes.sentTo(address(2), effects)).containsExactly(new Message.CartPush(cart(node)));
  }

  @Test
  void differentPayloadWithTheSameHistoryIsMergedButNotForwarded() {
    var node = Nodes.node(Rule.OR_SET, 3);
    var other = CartSamples.of(Rule.OR_SET, 1, random);
    var theirs = new CartState(Rule.OR_SET, PnCounter.empty(), other.payload(), other.view());

    var effects = receive(node, new Message.CartPush(theirs));

    assertThat(handled(effects).reception()).isEqualTo(Reception.CHANGED);
    assertThat(node.state()).isEqualTo(theirs);
    assertThat(Nodes.sends(effects)).isEmpty();
  }

  @Test
  void writeFromASlowClockChangesOnlyTheHistoryAndIsStillPushed() {
    var node = Nodes.node(Rule.LWW, 2);
    node.step(new Event.Apply(ADD_MILK, 100), 0);

    var effects = node.step(new Event.Apply(new Operation.Add(Item.EGGS), 90), 0);

    assertThat(cart(node).items()).containsExactly(Item.MILK);
    assertThat(node.state().version()).isEqualTo(2);
    assertThat(Nodes.sends(effects)).hasSize(1);
  }

  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#BUILT_IN")
  void messagesOfEveryOtherRuleAreIgnored(Rule rule) {
    var node = Nodes.node(rule, 3);
    for (var other : Rule.BUILT_IN) {
      if (other != rule
          && other.hasAntiEntropy()
          && !(rule.isOperationBased() && other.isOperationBased())) {
        var sender = Nodes.node(other, 2);
        var message = Nodes.sends(sender.step(new Event.RoundRequested(), 0)).getFirst().message();

        var effects = receive(node, message);

        assertThat(handled(effects).reception()).as("%s", other).isEqualTo(Reception.IGNORED);
        assertThat(Nodes.sends(effects)).isEmpty();
      }
    }
  }

  @Test
  void senderOutsideTheClusterIsIgnored() {
    var node = Nodes.node(Rule.OR_SET, 2);
    var pull = new Message.CartPull(CartSamples.of(Rule.OR_SET, 1, random));

    var effects = node.step(new Event.FrameReceived(address(9), pull), 0);

    assertThat(handled(effects).reason()).isEqualTo(Detail.of("sender.unknown"));
    assertThat(Nodes.sends(effects)).isEmpty();
    assertThat(node.state()).isEqualTo(RecoveredState.empty(Rule.OR_SET));
  }

  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#CARTS")
  void malformedPayloadOrFalseViewIsRefused(Rule rule) {
    var node = Nodes.node(rule, 3);
    var good = CartSamples.of(rule, 1, random);
    var tooLong = good.payload() + "1".repeat(CartRules.MAX_PAYLOAD_CHARS);
    var falseView = new CartView(Set.of(), good.view().basis());
    var bad =
        List.of(
            new CartState(rule, good.history(), "", good.view()),
            new CartState(rule, good.history(), good.payload() + ";", good.view()),
            new CartState(rule, good.history(), tooLong, good.view()),
            new CartState(rule, good.history(), good.payload(), falseView));

    for (var state : bad) {
      var handled = handled(receive(node, new Message.CartPush(state)));

      assertThat(handled.reception()).isEqualTo(Reception.REFUSED);
      assertThat(handled.reason()).isEqualTo(Detail.of("cart.invalid"));
      assertThat(node.state()).isEqualTo(RecoveredState.empty(rule));
    }
  }

  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#CARTS")
  @Tag("long")
  void stateStopsGrowingAtTheSizeLimit(Rule rule) {
    var node = Nodes.node(rule, 2);
    var reason = Detail.NONE;
    for (int i = 0; i < 1_000 && reason.isEmpty(); i++) {
      reason = handled(receive(node, new Message.CartPush(addBy(rule, i)))).reason();
    }

    assertThat(reason).isEqualTo(Detail.of("cart.full"));
    assertThat(CartCodec.fits(cart(node))).isTrue();
  }

  private static CartState addBy(Rule chosen, int replica) {
    var rule = CartRules.of(chosen);
    var writer = new ActorId("n".repeat(ActorId.MAX_NAME_BYTES), replica);
    var payload = rule.apply(rule.empty(), new Update(ADD_MILK, writer, 1, 0));
    var history = PnCounter.of(writer, new Tally(1, 0));
    return new CartState(chosen, history, payload, rule.value(payload));
  }

  private static List<Effect> receive(NodeCore node, Message message) {
    return node.step(new Event.FrameReceived(address(2), message), 0);
  }

  private static FrameHandled handled(List<Effect> effects) {
    return Nodes.facts(FrameHandled.class, effects).getFirst();
  }

  private static CartState cart(NodeCore node) {
    return (CartState) node.state();
  }
}
