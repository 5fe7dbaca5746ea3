/// Charts of the journal's history and of experiments. Only the panes use JavaFX controls; axes,
/// rates and drawings are pure. Time charts get their data from
/// [hearsay.journal.series.TimeSeries].
///
/// The charts are painted directly, because JavaFX's `LineChart` needs about a second for a hundred
/// step lines, compared with a few milliseconds here.
package hearsay.ui.chart;
