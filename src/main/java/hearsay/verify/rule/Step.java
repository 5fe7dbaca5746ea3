package hearsay.verify.rule;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.Operation;

/// One step of a story. Nodes are numbered from 1. `toString` gives the notation of stories.
public sealed interface Step {
  static String nodeName(int node) {
    return "n" + node;
  }

  /// Returns the node whose state the step may change.
  int node();

  /// An update, such as `n1+milk` or `n1-10`.
  record Apply(int node, Operation operation) implements Step {
    @Override
    public String toString() {
      return nodeName(node) + operation;
    }
  }

  /// `n1>n2`, in which n2 merges the state of n1.
  record Merge(int from, int node) implements Step {
    public Merge {
      require(from != node, "a node cannot send to itself");
    }

    @Override
    public String toString() {
      return nodeName(from) + ">" + nodeName(node);
    }
  }
}
