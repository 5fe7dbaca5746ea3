/// A run over time: the values that charts plot ([TimeSeries]), and the events at which charts and
/// animations stop ([StepSize]).
package hearsay.journal.series;
