package hearsay.verify.rule;

import hearsay.engine.crdt.Operation;
import java.util.List;

/// An update as the story made it, which does not depend on any rule.
///
/// @param seen the number of updates from each node that the writer had seen, including this one
record PastUpdate(int node, Operation operation, List<Integer> seen) {
  boolean hasSeen(PastUpdate other) {
    return seen.get(other.node - 1) >= other.seen.get(other.node - 1);
  }
}
