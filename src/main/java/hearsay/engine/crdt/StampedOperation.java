package hearsay.engine.crdt;

import static hearsay.base.contract.Contract.require;

/// An update of the operation-based counter, as its author broadcasts it.
///
/// @param amount the change in the counter's value, which is not 0
/// @param vector how many operations of each replica the author had delivered, including this one.
///   It is stored as a counter without decrements.
public record StampedOperation(ActorId author, int amount, PnCounter vector) {
  /// A node that has delivered this many operations refuses further updates of its own.
  public static final int MAX_OPERATIONS = 1_000;

  public StampedOperation {
    require(amount != 0, "an operation must change the value");
    require(vector.tally(author).increments() > 0, "a vector must count its own operation");
  }

  /// Returns the operation's position among its author's operations, starting at 1.
  public long number() {
    return vector.tally(author).increments();
  }

  /// Whether both have the same author and number, whoever sent them.
  public boolean isSameAs(StampedOperation other) {
    return author.equals(other.author) && number() == other.number();
  }

  public Tally tally() {
    return Operation.of(amount).tally();
  }

  /// Returns `entries` with the amount added to the author's entry.
  public PnCounter applyTo(PnCounter entries) {
    var tally = tally();
    return entries.plus(author, tally.increments(), tally.decrements());
  }
}
