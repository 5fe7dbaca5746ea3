package hearsay.ui.model.narration.custom;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.model.narration.cart.CartClaim;
import hearsay.ui.model.narration.cart.CartWhy;
import hearsay.ui.model.narration.claim.Mentions;
import hearsay.ui.model.narration.claim.RuleValue;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.narration.custom.CustomClaim.Defect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the defects of a custom rule in one snapshot. Each node is judged by the updates that it
/// has seen, so a defect shows during a partition and while updates spread, and a node that is
/// merely behind is never blamed.
final class RuleAudit {
  private static final Texts RULE = Texts.of(RuleAudit.class, "rule");

  /// A running node, with what it shows and what it should show.
  private record Reading(String node, ReplicaState state, RuleValue shown, RuleValue expected) {
    boolean isWrong() {
      return !shown.equals(expected);
    }

    boolean hasSameUpdates(Reading other) {
      return state.history().equals(other.state.history());
    }
  }

  private final ClusterSnapshot now;
  private final List<Reading> readings;

  RuleAudit(ClusterSnapshot now) {
    this.now = now;
    readings =
        now.running().stream()
            .map(node ->
                new Reading(
                    node.name(),
                    node.state(),
                    RuleValue.shown(node.state()),
                    RuleValue.expected(node.state(), now)))
            .toList();
  }

  /// Returns the standing fault, if any, followed by the clearest wrong result, if any.
  List<Defect> defects() {
    var differentValues = diverged(true);
    return Stream.of(fault(), differentValues.or(this::wrongValue).or(() -> diverged(false)))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Defect> fault() {
    var faults = now.ruleFaults();
    var nodes = NodeNames.sorted(faults.keySet());
    return nodes.stream()
        .findFirst()
        .map(faults::get)
        .map(reason ->
            new CustomClaim.Fault(
                nodes.stream().filter(it -> reason.equals(faults.get(it))).toList(), reason));
  }

  private Optional<Defect> diverged(boolean inValue) {
    for (var one : readings) {
      for (var other : readings) {
        var isEqual =
            inValue ? one.shown().equals(other.shown()) : one.state().equals(other.state());
        if (!isEqual && one.hasSameUpdates(other)) {
          return Optional.of(
              new CustomClaim.Diverged(one.node(), one.shown(), other.node(), other.shown()));
        }
      }
    }
    return Optional.empty();
  }

  /// Requires that nodes with the same updates show the same value.
  private Optional<Defect> wrongValue() {
    return readings.stream()
        .filter(Reading::isWrong)
        .findFirst()
        .map(wrong -> {
          var nodes = withSameUpdates(wrong);
          return nodes.size() > 1
                  && nodes.size() == readings.size()
                  && wrong.expected().equals(RuleValue.ofAllUpdates(now))
              ? new CustomClaim.AllWrong(wrong.shown(), wrong.expected())
              : new CustomClaim.SomeWrong(nodes, wrong.shown(), wrong.expected());
        });
  }

  private List<String> withSameUpdates(Reading reading) {
    return readings.stream().filter(reading::hasSameUpdates).map(Reading::node).toList();
  }

  /// Returns the sentences that support one of [#defects], most important first. There is at least
  /// one.
  List<String> evidence(Defect defect) {
    return switch (defect) {
      case CustomClaim.Fault(_, var reason) -> List.of(ProcessNames.verbatim(reason.text()));
      case CustomClaim.AllWrong _, CustomClaim.SomeWrong _ -> derivation(first(Reading::isWrong));
      case CustomClaim.Diverged(_, var oneShows, _, var otherShows)
          when oneShows.equals(otherShows) ->
          List.of(RULE.get("differ.hidden", oneShows.text()));
      case CustomClaim.Diverged(var one, _, var other, _) ->
          derivation(first(it -> it.isWrong() && List.of(one, other).contains(it.node())));
    };
  }

  /// Returns the nodes that have seen the same updates as a node with a wrong value, and the nodes
  /// that made those updates.
  List<String> witnesses() {
    return Mentions.all(
        readings.stream()
            .filter(Reading::isWrong)
            .flatMap(it -> Stream.of(withSameUpdates(it), Mentions.of(it.state().history()))));
  }

  /// Returns the node that [#evidence] describes for a wrong value.
  String firstWrongNode() {
    return first(Reading::isWrong).node();
  }

  private Reading first(Predicate<Reading> condition) {
    return readings.stream().filter(condition).findFirst().orElseThrow();
  }

  /// Says which updates make a node's value wrong.
  private List<String> derivation(Reading wrong) {
    var nodes = withSameUpdates(wrong);
    var names = Mentions.text(nodes);
    var history = wrong.state().history();
    if (history.isEmpty()) {
      return List.of(RULE.get("seen.nothing", names, nodes.size()));
    }
    return switch (wrong.state()) {
      case CounterState _ -> {
        var updates = PnOperations.byNode(PnOperations.missing(PnCounter.empty(), history));
        var total = wrong.expected().text();
        yield List.of(
            RULE.get("seen", names, nodes.size(), VerdictText.byNodeText(updates), total));
      }
      case CartState cart -> {
        var lines = new ArrayList<>(CartWhy.overruled(cart, now));
        for (var item : ExpectedCart.compare(now, cart).neverAdded()) {
          lines.add(RULE.get("never.added", names, nodes.size(), CartNames.item(item)));
        }
        // The journal forgets old updates, so it may be unable to name them.
        yield lines.isEmpty()
            ? List.of(new CartClaim.Expected(ExpectedCart.ofSeen(now, history)).text())
            : lines;
      }
    };
  }
}
