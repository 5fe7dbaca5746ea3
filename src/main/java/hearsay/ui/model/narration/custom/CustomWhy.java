package hearsay.ui.model.narration.custom;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.claim.Mentions;
import hearsay.ui.model.narration.claim.RuleValue;
import java.util.ArrayList;
import java.util.List;

/// The lines of "Why?" for a custom rule.
public final class CustomWhy {
  private static final Texts RULE = Texts.of(CustomWhy.class, "rule");

  /// The length at which a state is cut off. The inspector shows all of it.
  private static final int MAX_STATE_CHARACTERS = 200;

  private CustomWhy() {}

  /// Returns the opening lines, which support each defect; empty if there is none.
  public static List<String> defects(ClusterSnapshot now) {
    var lines = new ArrayList<String>();
    var audit = new RuleAudit(now);
    for (var defect : audit.defects()) {
      switch (defect) {
        case CustomClaim.Fault(var nodes, var reason) ->
            lines.add(
                RULE.get(
                    "why.fault",
                    Mentions.text(nodes),
                    nodes.size(),
                    ProcessNames.verbatim(reason.text())));
        case CustomClaim.AllWrong _, CustomClaim.SomeWrong _ -> {
          if (!lines.isEmpty()) { // a fault has taken the headline
            lines.add(defect.text() + ".");
          }
          lines.addAll(audit.evidence(defect));
          lines.add(state(audit.firstWrongNode(), now));
        }
        case CustomClaim.Diverged(var one, var oneShows, var other, var otherShows) -> {
          lines.addAll(List.of(RULE.get("why.differ"), state(one, now), state(other, now)));
          if (!oneShows.equals(otherShows)) {
            lines.addAll(audit.evidence(defect));
          }
        }
      }
    }
    return lines;
  }

  /// Returns the closing lines, which say what the nodes are compared with.
  public static List<String> standard(Verdict verdict, ClusterSnapshot now) {
    var lines = new ArrayList<String>();
    if (verdict instanceof Verdict.LostWithCrash || !ExpectedCart.lostUpdates(now).isEmpty()) {
      lines.add(RULE.get("why.crash"));
    }
    lines.add(
        switch (RuleValue.ofAllUpdates(now)) {
          case RuleValue.Count total -> RULE.get("why.total", total.text());
          case RuleValue.Cart _ ->
              Texts.of(CustomWhy.class, "cart")
                  .get("why.expected", CartNames.items(ExpectedCart.ofAll(now)));
        });
    lines.add(RULE.get("why.method", ProcessNames.verbatim(NodeNames.printable(now.ruleName()))));
    return lines;
  }

  private static String state(String node, ClusterSnapshot now) {
    var text = printed(now.node(node).orElseThrow().state()).replaceAll("\\s+", " ");
    if (text.codePointCount(0, text.length()) > MAX_STATE_CHARACTERS) {
      text = text.substring(0, text.offsetByCodePoints(0, MAX_STATE_CHARACTERS)) + "…";
    }
    return RULE.get("why.state", node, ProcessNames.verbatim(text));
  }

  private static String printed(ReplicaState state) {
    return switch (state) {
      case CustomCounterState counter -> counter.text();
      case CartState cart -> cart.view().basis() instanceof Basis.Printed(var text) ? text : "";
      case PnCounter _, VersionedCounter _ -> "";
    };
  }
}
