package hearsay.journal.snapshot;

/// What has become of one call in a gossip round, and of its reply.
public record GossipCall(Progress call, Progress reply) {
  public static final GossipCall NONE = new GossipCall(Progress.NONE, Progress.NONE);

  /// A message only advances in this order, so a duplicate cannot undo what its original did.
  public enum Progress {
    /// No such message has been sent.
    NONE,
    MOVING,
    /// It was lost on the way, or its link was cut or its receiver down.
    LOST,
    /// It arrived and changed nothing.
    ARRIVED,
    /// It changed its receiver's state, or the receiver's feedback says that it was new.
    USEFUL
  }

  /// Whether either node has learned something.
  public boolean isUseful() {
    return call == Progress.USEFUL || reply == Progress.USEFUL;
  }

  public boolean hasReplyArrived() {
    return reply == Progress.ARRIVED || reply == Progress.USEFUL;
  }

  /// Counts the call and its reply, even if they were lost.
  public int messages() {
    return reply == Progress.NONE ? 1 : 2;
  }

  /// Returns this call after it, or its reply, has got at least as far as `next`.
  public GossipCall advanced(boolean isReply, Progress next) {
    return isReply
        ? new GossipCall(call, later(reply, next))
        : new GossipCall(later(call, next), reply);
  }

  private static Progress later(Progress one, Progress other) {
    return one.compareTo(other) >= 0 ? one : other;
  }
}
