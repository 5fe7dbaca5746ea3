package hearsay.journal.snapshot;

import hearsay.base.text.Detail;
import hearsay.base.text.Language;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/// The texts that describe a node's latest event on the node's card.
public final class NodeActivityText {

  public static final Detail SILENT = Detail.of("card.silent");

  private NodeActivityText() {}

  public static Detail clicked(Operation operation) {
    return Detail.of(
        "card.clicked",
        switch (operation) {
          case Operation.Increment(long amount) -> amount == 1 ? "+" : "+" + amount;
          case Operation.Decrement(long amount) -> amount == 1 ? "−" : "−" + amount;
          case Operation.OnCart edit -> CartNames.label(edit);
        });
  }

  public static Detail counted(Tally tally) {
    return Detail.of("card.counted", Language.inEnglish(() -> NodeNames.signed(tally)));
  }

  public static Detail refused(Detail reason) {
    return Detail.of("card.refused", reason);
  }

  public static Detail started(boolean isRestart, boolean isEmpty, boolean hasAmnesia) {
    if (!isRestart) {
      return Detail.NONE;
    }
    return hasAmnesia
        ? Detail.of("card.forgot")
        : isEmpty ? Detail.of("card.empty") : Detail.of("card.restarted");
  }

  /// Describes a recovery from the log. The version is prefixed with "v" so that it is not mistaken
  /// for a counter value.
  public static Detail recovered(BigInteger version, boolean isDamaged) {
    return Detail.of(isDamaged ? "card.torn" : "card.log", "v" + version);
  }

  public static Detail inDoubt(Tally tally, Detail reason) {
    return Detail.of("card.doubt", Language.inEnglish(() -> NodeNames.signed(tally)), reason);
  }

  public static Detail received(String from) {
    return Detail.of("card.heard", from);
  }

  static String sender(Detail activity) {
    return activity.hasKey("card.heard") && !activity.arguments().isEmpty()
        ? activity.arguments().getFirst().toString()
        : "";
  }

  /// Describes a rejected message in text that fits on a node card. `message` is null if unknown.
  public static Detail frameRefused(String from, @Nullable Message message) {
    var state = message == null ? null : LostUpdates.carried(message);
    return state == null
        ? Detail.of("card.refused.state", from)
        : Detail.of("card.refused.version", from, state.version());
  }
}
