package hearsay.journal.snapshot;

import hearsay.crdt.Tally;
import hearsay.journal.event.KeptWords;
import hearsay.journal.event.NodeNames;
import hearsay.protocol.Message;
import hearsay.text.Language;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/// What just happened to a node, in the words of its card. A snapshot may go into a file, and equal
/// ones must be equal, so they are English; whoever shows them says them by [KeptWords].
final class HappeningWords {
  private static final String HEARD = "heard from ";

  /// How a warning begins that says what befell the log of a node that is down.
  static final String OF_ITS_LOG = "its log ";

  static final String SILENT = "has fallen silent";

  private HappeningWords() {}

  static String clicked(int amount) {
    var sign = amount >= 0 ? "+" : "−";
    int size = Math.abs(amount);
    return "clicked " + sign + (size == 1 ? "" : size);
  }

  static String counted(Tally tally) {
    return "counted " + Language.inEnglish(() -> NodeNames.signed(tally));
  }

  static String refused(String reason) {
    return "refused: " + reason;
  }

  /// @param isAgain whether the node was there before
  /// @param isForgetful whether it goes on as who it was although it lost its history
  static String started(boolean isAgain, boolean isEmpty, boolean isForgetful) {
    if (!isAgain) {
      return "";
    }
    return isForgetful ? "back, memory lost" : isEmpty ? "restarted, empty" : "restarted";
  }

  /// @param version that the node has again; a bare number would be taken for its value
  /// @param isDamaged whether the end of the log could not be read
  static String recovered(BigInteger version, boolean isDamaged) {
    return "v" + version + " from its " + (isDamaged ? "damaged log" : "log");
  }

  static String inDoubt(Tally tally, String reason) {
    return "in doubt: " + Language.inEnglish(() -> NodeNames.signed(tally)) + ", " + reason;
  }

  static String heard(String from) {
    return HEARD + from;
  }

  /// From whom, if that is what happened; else empty.
  static String teacher(String happening) {
    return happening.startsWith(HEARD) ? happening.substring(HEARD.length()) : "";
  }

  /// Short, for it must fit on a card; why is told where the frame bounced.
  ///
  /// @param message what was refused; null if its sender did not tell what it sent
  static String frameRefused(String from, @Nullable Message message) {
    return "refused "
        + from
        + "'s "
        + switch (message) {
          case Message.Push push -> "v" + push.state().version();
          case Message.Pull pull -> "v" + pull.state().version();
          case null, default -> "state";
        };
  }
}
