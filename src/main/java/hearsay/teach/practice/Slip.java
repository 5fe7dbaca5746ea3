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
  DUPLICATE_COUNTED,
  OUTDATED_BELIEVED,
  RECEIVE_COUNTED,
  REPLACED,
  REMOVE_WINS,
  PLAIN_UNION,
  TOO_EARLY,
  HELD,
  BUFFER_NOT_SEARCHED;

  /// Returns the last part of the keys of its texts.
  String key() {
    return name().toLowerCase(Locale.ROOT);
  }
}
