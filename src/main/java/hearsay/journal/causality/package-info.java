/// Happens-before: the past and future of an event ([Causality]), and Lamport and vector clocks
/// ([LogicalClocks]).
package hearsay.journal.causality;
