package hearsay.teach.practice;

import java.util.Locale;

/// A wrong rule that students often follow.
public enum Slip {
  NO_INCREMENT,
  MESSAGE_IGNORED,
  OWN_TIME_IGNORED,
  ADDED,
  WRONG_ENTRY,
  SEND_NOT_COUNTED,
  STARTED_AT_ZERO,
  SENDER_ONLY,
  DUPLICATE_COUNTED,
  OUTDATED_BELIEVED,
  LARGER_TOTAL,
  RECEIVE_COUNTED,
  SEND_COUNTED,
  EVERY_EVENT_COUNTED,
  REPLACED,
  REMOVE_WINS,
  PLAIN_UNION,
  UPDATE_ONLY,
  TOO_EARLY,
  HELD,
  VECTOR_MERGED,
  BUFFER_NOT_SEARCHED;

  /// Returns the last part of the keys of its texts.
  String key() {
    return name().toLowerCase(Locale.ROOT);
  }
}
