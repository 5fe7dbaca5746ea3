package hearsay.engine.node.peer;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Message;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/// A limit on the counter entries sent in reply to requests. The limit prevents amplification
/// attacks, in which a small request with a spoofed sender triggers a large reply.
///
/// An unconfirmed peer is sent no entries. A self-announced peer must echo a few random entries
/// before it is sent the remaining entries. A configured or discovered peer gets at most one full
/// state per sync interval. A self-announced peer gets one full state per [#CLAIMED_INTERVALS] sync
/// intervals, because one host can listen on many addresses.
public final class ReplyBudget {
  /// The maximum number of counter entries (about 2 KB) sent to a self-announced peer before the
  /// peer proves that it received them. Because of this check, a state with more entries than this
  /// takes about two extra anti-entropy rounds to reach a new node.
  static final int CHALLENGE_ENTRIES = 64;

  static final int CLAIMED_INTERVALS = 16;

  /// The rate limit for replies (about 5 MB/s with long node names). It applies to each peer
  /// separately. It also applies to the total of all large replies to self-announced peers.
  static final long ENTRIES_PER_SECOND = 20_000;

  private static final class Account {
    long sinceNanos = Peer.NEVER;
    int sentEntries;

    boolean isSpent;

    boolean isVerified;
    PnCounter challenge = PnCounter.empty();

    /// Stays valid, because on a slow link each echo arrives after the next challenge has left.
    PnCounter firstChallenge = PnCounter.empty();
  }

  private final long syncIntervalNanos;
  private final RandomGenerator random;

  /// The budget that each peer has spent. This map cannot grow larger than the peer table.
  private final Map<Peer, Account> accounts = new HashMap<>();

  private long nextLargeReplyNanos = Peer.NEVER;

  public ReplyBudget(long syncIntervalNanos, RandomGenerator random) {
    this.syncIntervalNanos = syncIntervalNanos;
    this.random = random;
  }

  /// Returns as many of the requester's missing entries as its budget allows. Once the budget is
  /// spent, requests are refused without scanning the state.
  public PnCounter grant(Peer peer, Message.Request request, PnCounter state, long nowNanos) {
    if (!peer.isReachable) {
      return PnCounter.empty();
    }
    var account = accounts.computeIfAbsent(peer, _ -> new Account());
    int intervals = account.isVerified && !peer.isKnown() ? CLAIMED_INTERVALS : 1;
    long pauseNanos = Math.max(intervals * syncIntervalNanos, nanosFor(account.sentEntries));
    if (account.sinceNanos == Peer.NEVER || nowNanos - account.sinceNanos >= pauseNanos) {
      account.sinceNanos = nowNanos;
      account.sentEntries = 0;
      account.isSpent = false;
    }
    if (!account.isVerified
        && (peer.isKnown()
            || provesReceipt(request, account.challenge)
            || provesReceipt(request, account.firstChallenge))) {
      account.isVerified = true;
      account.isSpent = false;
    }
    if (account.isSpent) {
      return PnCounter.empty();
    }
    var asked = state.between(request.after(), request.upTo());
    boolean isSmall = asked.size() - request.entries().size() <= CHALLENGE_ENTRIES;
    if (!peer.isKnown() && !isSmall && nowNanos < nextLargeReplyNanos) {
      return PnCounter.empty();
    }
    var missing = asked.deltaSince(request.entries());
    var granted = account.isVerified ? missing : randomChallenge(missing);
    int limit =
        account.isVerified ? Math.max(state.size(), Codec.MAX_ENTRIES_PER_PAGE) : CHALLENGE_ENTRIES;
    if (account.sentEntries + granted.size() > limit) {
      account.isSpent = true;
      return PnCounter.empty();
    }
    if (!granted.isEmpty()) {
      account.sentEntries += granted.size();
      account.challenge = account.isVerified ? PnCounter.empty() : granted;
      if (account.isVerified || account.firstChallenge.isEmpty()) {
        account.firstChallenge = account.challenge;
      }
      if (!peer.isKnown() && !isSmall) {
        nextLargeReplyNanos = nowNanos + nanosFor(granted.size());
      }
    }
    return granted;
  }

  private static long nanosFor(int entries) {
    return entries * 1_000_000_000L / ENTRIES_PER_SECOND;
  }

  public void peerForgotten(Peer peer) {
    accounts.remove(peer);
  }

  private static boolean provesReceipt(Message.Request request, PnCounter sample) {
    var asked = sample.between(request.after(), request.upTo());
    return !asked.isEmpty() && request.entries().covers(asked);
  }

  private PnCounter randomChallenge(PnCounter missing) {
    if (missing.size() <= CHALLENGE_ENTRIES) {
      return missing;
    }
    int last = random.nextInt(CHALLENGE_ENTRIES, missing.size());
    return missing.between(missing.actorAt(last - CHALLENGE_ENTRIES), missing.actorAt(last));
  }
}
