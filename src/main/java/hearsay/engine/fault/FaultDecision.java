package hearsay.engine.fault;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.protocol.PeerAddress;
import java.util.SplittableRandom;

/// The randomly chosen loss, delay, duplication and reordering of one message on a faulty link.
///
/// @param delayNanos the delay in addition to the normal latency
/// @param isDuplicated whether the message arrives twice; always false for a lost message, because
///   delivering a copy would lower the effective loss rate
/// @param isReordered whether later messages may overtake this one
/// @param reorderFraction extra delay if reordered, as a fraction (0 to 1) of the transit time
public record FaultDecision(
    boolean isLost,
    long delayNanos,
    boolean isDuplicated,
    long duplicateDelayNanos,
    boolean isReordered,
    double reorderFraction) {
  public static final FaultDecision NONE = new FaultDecision(false, 0, false, 0, false, 0);

  public FaultDecision {
    require(delayNanos >= 0 && duplicateDelayNanos >= 0, "a delay must not be negative");
    require(reorderFraction >= 0 && reorderFraction <= 1, "the reorder fraction must be in 0..1");
  }

  /// Returns the deterministic decision for message number `ordinal` on a link. Random values are
  /// drawn even for disabled faults, so that changing one fault setting does not affect the rest.
  public static FaultDecision of(LinkFaults faults, long linkSeed, long ordinal) {
    if (faults.equals(LinkFaults.NONE)) {
      return NONE;
    }
    var random = new SplittableRandom(mixed(linkSeed ^ mixed(ordinal)));
    var isLost = random.nextDouble() < faults.loss();
    var delayNanos = delay(faults, random.nextDouble());
    var isDuplicated = random.nextDouble() < faults.duplication() && !isLost;
    var duplicateDelayNanos = delay(faults, random.nextDouble());
    var isReordered = random.nextDouble() < faults.reordering();
    return new FaultDecision(
        isLost, delayNanos, isDuplicated, duplicateDelayNanos, isReordered, random.nextDouble());
  }

  /// Derives the seed of one directed link from the seed of the whole run.
  public static long linkSeed(long seed, PeerAddress from, PeerAddress to) {
    return linkSeed(seed, from.toString(), to.toString());
  }

  /// Derives a link's seed from node names, for use when the nodes' ports differ between runs.
  public static long linkSeed(long seed, String from, String to) {
    return mixed(mixed(seed ^ from.hashCode()) + to.hashCode());
  }

  private static long delay(LinkFaults faults, double part) {
    var jitterNanos = (long) (part * faults.jitterNanos());
    var sum = faults.latencyNanos() + jitterNanos;
    return sum < 0 ? Long.MAX_VALUE : sum;
  }

  /// Scrambles a seed so that consecutive ordinals get unrelated random streams (the finalizer of
  /// SplitMix64, Steele et al. 2014, figure 16).
  private static long mixed(long bits) {
    var mixed = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }
}
