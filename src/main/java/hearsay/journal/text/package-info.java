/// Localised descriptions of events ([EventText]), steps ([StepText]) and link faults
/// ([FaultText]).
package hearsay.journal.text;
