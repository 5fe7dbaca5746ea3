package hearsay.ui.model.narration;

import hearsay.journal.event.JournalEvent.NodeStarted;
import hearsay.journal.verdict.Verdict;
import java.util.List;
import java.util.Optional;

/// Finds the claims about the replicated data that hold at one moment. [StatusRules] chooses among
/// them.
sealed interface DataNarrator permits CounterNarrator, CartNarrator, CustomNarrator {
  static DataNarrator of(StatusInput situation) {
    var broadcasts = situation.now().broadcasts();
    if (broadcasts.isPresent()) {
      return new OperationNarrator(situation, broadcasts.get());
    }
    var rule = situation.now().rule();
    DataNarrator ofType =
        switch (rule.type()) {
          case PN, VERSIONED, CUSTOM_COUNTER -> new CounterNarrator(situation);
          case CART -> new CartNarrator(situation);
        };
    return rule.isCustom() ? new CustomNarrator(situation, ofType) : ofType;
  }

  Verdict verdict();

  VerdictText wording();

  /// The headline that states the verdict.
  Claim convergence();

  /// The details of the verdict, for when there is nothing more recent to say.
  Claim explained();

  boolean isUntouched();

  /// The headline before the first update.
  Claim invitation();

  /// The line before the first update, unless the verdict's details matter more.
  Optional<Claim> introduction();

  /// Names the rule or an injected bug, unless the cluster is the default one.
  Optional<Claim> setup();

  /// A headline for the result of a healed partition.
  default Optional<Claim> merged() {
    return Optional.empty();
  }

  /// A headline about the order of delivery, which outranks the verdict.
  default Optional<Claim> ordering() {
    return Optional.empty();
  }

  /// Whether the latest manual step matters more than a verdict that is not sound.
  default boolean isVerdictBesideThePoint() {
    return false;
  }

  /// What will happen now that a partition has been healed and its sides still differ.
  default Optional<Claim> reconnected() {
    return Optional.of(new ClusterClaim.Reconnected());
  }

  /// How the merge rule arrived at what the cards show.
  Optional<Claim> merging();

  /// What the delivery that is being explained did to its receiver.
  Optional<Claim> delivered();

  /// How the latest updates have spread, unless they took paths that may no longer exist.
  Optional<Claim> spread();

  /// The unconfirmed writes that were lost, if the node that is down held any of them.
  default Optional<Claim> unconfirmedLostWith(String down) {
    return Optional.empty();
  }

  /// A few words on the updates that were lost with their nodes, for when the headline omits them.
  Optional<Claim> loss();

  Claim restarted(NodeStarted back);

  /// What to show beside the headline, given the line under it.
  List<Claim> totals(Claim line);
}
