package hearsay.verify.simulation;

/// An invariant violation found by a simulation.
///
/// @param atNanos the virtual time of the violation
/// @param position the journal position after the violating event, if the run was recorded
public record Violation(Invariant invariant, String text, long atNanos, long position) {}
