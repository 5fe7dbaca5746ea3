package hearsay.engine.node.quorum;

/// Flow control and retransmission for the requests of one kind that go to one replica. Answers are
/// cumulative: an answer to a sequence number also answers all lower numbers.
final class RequestStream {
  /// After this many unanswered messages, new requests are batched until the next answer or retry.
  static final int MAX_IN_FLIGHT = 8;

  enum Kind {
    WRITE,
    READ,
    LINEARIZABLE
  }

  private long sent;
  private long answered;
  private int inFlight;
  private long sentNanos;

  long sent() {
    return sent;
  }

  long answered() {
    return answered;
  }

  boolean isUnanswered() {
    return answered < sent;
  }

  /// Whether `sequence` may have been sent and is newer than every answer so far.
  boolean expects(long sequence) {
    return answered < sequence && sequence <= sent;
  }

  /// Returns when to send `sequence`, or [Long#MAX_VALUE] if it has been answered.
  long dueNanos(long sequence, long retryNanos) {
    if (sequence <= answered) {
      return Long.MAX_VALUE;
    }
    boolean isReady = inFlight == 0 || (sequence > sent && inFlight < MAX_IN_FLIGHT);
    return isReady ? Long.MIN_VALUE : sentNanos + retryNanos;
  }

  /// Accepts answers up to `sequence` from now on.
  void expect(long sequence) {
    sent = Math.max(sent, sequence);
  }

  void onSent(long sequence, long nowNanos) {
    expect(sequence);
    inFlight = Math.min(inFlight + 1, MAX_IN_FLIGHT);
    sentNanos = nowNanos;
  }

  void onAnswer(long sequence) {
    answered = sequence;
    inFlight = isUnanswered() ? Math.max(1, inFlight - 1) : 0;
  }

  /// Treats the messages in flight as lost, so that the next one is due immediately.
  void onLinkOpened() {
    inFlight = 0;
  }
}
