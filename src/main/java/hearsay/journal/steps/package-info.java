/// The steps that a journal records. [StepLog] lists them, and infers them from their effects if
/// the journal has none.
package hearsay.journal.steps;
