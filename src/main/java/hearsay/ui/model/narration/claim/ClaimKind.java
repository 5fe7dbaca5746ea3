package hearsay.ui.model.narration.claim;

/// Everything that competes for the message bar, in order of priority. The headline and the line
/// under it each show their first topic that has something to say.
///
/// To add a claim, add its record to one of the [Claim] types and its topic here. `StatusRules`
/// then fails to compile until it says when the claim holds, or leaves that to the [DataNarrator].
public enum ClaimKind {
  // The headline. Only the last two can be green, so green means that none of the others holds.
  LESSON_HARM,
  ORDERING,
  STEP_ANOMALY,
  NEWCOMER,
  NO_QUORUM,
  UNSOUND_DATA,
  FAILED_REQUEST,
  INSIDE,
  STEP,
  SPREADING,
  WAITING_REQUEST,
  NO_PROMISE_BROKEN,
  INVITATION,
  NO_UPDATES,
  HEALED,
  VERDICT,

  // The line, while the window's controls borrow it. Exports never show these.
  BOOKMARK_EDITOR,
  PROGRESS,
  QUEUED_UPDATES,
  CAPTION,
  NOTICE,
  BOOKMARK,

  // The line, as derived from the journal.
  INSIDE_DETAILS,
  STEP_EFFECT,
  MERGE_AFTER_HEAL,
  REQUEST,
  NEWCOMER_DETAILS,
  UNCONFIRMED_LOSS,
  TOPOLOGY_LIMIT,
  LINK_CHANGE,
  MERGE,
  SPREAD,
  NODE_CHANGE,
  RECONNECTED,
  QUORUM_SIZE,
  INTRODUCTION,
  DETAILS,

  // Parts of other topics, which are not ranked.

  /// The rule or an injected bug, unless the cluster is the default one.
  SETUP,

  /// What the delivery that is being explained did to its receiver.
  DELIVERY,

  /// Why the latest manual update changed nothing at its own node.
  IGNORED_UPDATE,

  /// A few words on the updates that were lost with their nodes, for when the headline omits them.
  LOSS;

  public boolean isHeadline() {
    return compareTo(VERDICT) <= 0;
  }
}
