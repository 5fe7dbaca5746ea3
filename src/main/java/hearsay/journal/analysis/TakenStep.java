package hearsay.journal.analysis;

import hearsay.journal.event.Step;

/// A step in a journal.
///
/// @param begin the position of the moment before the step
/// @param end the position after its immediate effects. Gossip may follow.
public record TakenStep(Step step, long begin, long end) {}
