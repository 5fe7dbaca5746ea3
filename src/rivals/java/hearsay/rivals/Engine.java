package hearsay.rivals;

/// One node of a replicated counter, as a program that uses it holds it. Any thread may count and
/// read. Nothing stops it but the end of its process.
interface Engine {
  /// Starts one more node.
  interface Factory {
    /// Returns when the node serves; where nodes know of a membership, when all are members.
    Engine start(Place place) throws Exception;
  }

  /// Counts one, and returns when that is acknowledged.
  void add() throws Exception;

  /// Adds one with a majority write, or the engine's nearest equivalent, and waits for the result.
  default void addToMajority() throws Exception {
    throw new UnsupportedOperationException("this engine has no majority writes");
  }

  /// Returns a value that contains every majority write confirmed, and every value read, before.
  default long readLinearizably() throws Exception {
    throw new UnsupportedOperationException("this engine has no linearizable reads");
  }

  /// What the node shows whoever asks it now.
  long read() throws Exception;
}
