package hearsay.teach.vote;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The thread-safe tally of one voting round. Each phone's choice is kept until the round closes,
/// so that voters can change their vote.
final class BallotBox {
  /// The maximum number of phones per voting round, enough for a large lecture hall.
  static final int MAX_PHONES = 500;

  /// The maximum number of phones that may vote from one IP address, to limit ballot stuffing.
  static final int MAX_PHONES_PER_ADDRESS = 4;

  enum Reply {
    COUNTED,
    CLOSED,
    FULL,
    ADDRESS_LIMIT
  }

  private final int[] votes;
  private final Map<String, Integer> choices = new HashMap<>();
  private final Map<InetAddress, Integer> phonesByAddress = new HashMap<>();
  private int refused;
  private boolean isClosed;

  BallotBox(int options) {
    votes = new int[options];
  }

  /// Records a phone's vote, replacing any earlier one. `option` must be a valid zero-based index.
  synchronized Reply cast(String phone, InetAddress from, int option) {
    if (isClosed) {
      return Reply.CLOSED;
    }
    var before = choices.get(phone);
    if (before == null) {
      if (choices.size() == MAX_PHONES) {
        return Reply.FULL;
      }
      if (phonesByAddress.getOrDefault(from, 0) == MAX_PHONES_PER_ADDRESS) {
        refused++;
        return Reply.ADDRESS_LIMIT;
      }
      phonesByAddress.merge(from, 1, Integer::sum);
    } else {
      votes[before]--;
    }
    choices.put(phone, option);
    votes[option]++;
    return Reply.COUNTED;
  }

  /// Stops accepting votes and discards everything but the counts.
  synchronized void close() {
    isClosed = true;
    choices.clear();
    phonesByAddress.clear();
  }

  synchronized boolean isOpen() {
    return !isClosed;
  }

  synchronized List<Integer> votes() {
    return Arrays.stream(votes).boxed().toList();
  }

  /// Returns the number of votes rejected by the per-address limit.
  synchronized int refused() {
    return refused;
  }
}
