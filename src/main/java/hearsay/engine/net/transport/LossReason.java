package hearsay.engine.net.transport;

import hearsay.base.text.Detail;

/// The reason why a message was not delivered.
public enum LossReason {
  /// The link was cut before the message was sent or while it was in flight.
  SEVERED(Detail.of("cut")),
  /// The message was dropped at random, according to the link's loss rate.
  INJECTED(Detail.of("lost")),
  /// The user dropped this particular message.
  DROPPED(Detail.of("dropped")),
  UNREACHABLE(Detail.of("unreachable")),
  /// The message could not be encoded, which indicates a bug in the sender.
  UNENCODABLE(Detail.of("unencodable")),
  /// The send queue for this peer, or the memory budget for all peers, was full.
  QUEUE_FULL(Detail.of("queue.full")),
  /// The receiver's `FaultyTransport` was already delaying the maximum number of frames.
  HOLD_FULL(Detail.of("hold.full")),
  MAILBOX_FULL(Detail.of("mailbox.full")),
  /// The connection closed before the receiver read the message.
  CONNECTION_CLOSED(Detail.of("closed")),
  /// The receiving node crashed or stopped.
  NODE_DOWN(Detail.of("down"));

  @SuppressWarnings("ImmutableEnumChecker") // Detail is immutable but not annotated
  private final Detail detail;

  LossReason(Detail detail) {
    this.detail = detail;
  }

  /// Returns this reason in the form that is stored in a journal.
  public Detail detail() {
    return detail;
  }
}
