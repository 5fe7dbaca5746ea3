package hearsay.journal.spacetime;

/// The scale of the diagram's horizontal axis.
public enum Axis {
  /// Cluster time in nanoseconds, which stops while the cluster is paused.
  TIME,
  /// Cluster time with long idle periods compressed (see [IdlePeriods]).
  BUSY_TIME,
  /// An axis that spaces events evenly in journal order, however close together they are in time.
  ORDER
}
