package hearsay.engine.fault;

import static hearsay.base.contract.Contract.require;

/// The faults injected into one direction of a link.
///
/// @param isSevered whether the link is cut, in which case it has no socket
/// @param latencyNanos delay added to every message
/// @param jitterNanos maximum further delay, uniformly distributed; it does not reorder messages
/// @param loss probability that a message is lost
/// @param duplication probability that a delivered message arrives twice
/// @param reordering probability that later messages may overtake a message
public record LinkFaults(
    boolean isSevered,
    long latencyNanos,
    long jitterNanos,
    double loss,
    double duplication,
    double reordering) {
  public static final LinkFaults NONE = new LinkFaults(false, 0, 0, 0, 0, 0);
  public static final LinkFaults SEVERED = new LinkFaults(true, 0, 0, 0, 0, 0);

  public LinkFaults {
    require(latencyNanos >= 0, "latency must not be negative");
    require(jitterNanos >= 0, "jitter must not be negative");
    require(loss >= 0 && loss <= 1, "loss must be a probability from 0 to 1");
    require(duplication >= 0 && duplication <= 1, "duplication must be a probability from 0 to 1");
    require(reordering >= 0 && reordering <= 1, "reordering must be a probability from 0 to 1");
  }

  /// Whether the link is not cut and its loss rate is below 100%.
  public boolean isPassable() {
    return !isSevered && loss < 1;
  }

  public LinkFaults withSevered(boolean severed) {
    return new LinkFaults(severed, latencyNanos, jitterNanos, loss, duplication, reordering);
  }

  public LinkFaults withLoss(double probability) {
    return new LinkFaults(
        isSevered, latencyNanos, jitterNanos, probability, duplication, reordering);
  }
}
