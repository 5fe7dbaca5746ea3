/// The owner of a run: the order of the user's presses, the scenes and the running clusters. Start
/// with [RunController].
package hearsay.run;
