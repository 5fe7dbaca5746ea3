package hearsay.journal.snapshot;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.PnCounter;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// The failures of a custom rule on running nodes, by node name.
///
/// @param latest each node's latest fault since its state last changed
/// @param refusals each node's latest refusal of a state with updates that it lacked. It explains
///   why the node is behind for as long as the node lacks one of those updates.
public record RuleFaults(PMap<String, Detail> latest, PMap<String, Refusal> refusals) {
  public static final RuleFaults NONE = new RuleFaults(HashTreePMap.empty(), HashTreePMap.empty());

  /// The history of a state that a node could not merge, and the reason.
  public record Refusal(PnCounter history, Detail reason) {}

  public RuleFaults failed(String node, Detail reason) {
    return new RuleFaults(latest.plus(node, reason), refusals);
  }

  public RuleFaults refused(String node, Refusal refusal) {
    return new RuleFaults(latest, refusals.plus(node, refusal));
  }

  public RuleFaults changed(String node) {
    return new RuleFaults(latest.minus(node), refusals);
  }

  public RuleFaults stopped(String node) {
    return new RuleFaults(latest.minus(node), refusals.minus(node));
  }
}
