/// The space–time diagram (Lamport, "Time, clocks, and the ordering of events in a distributed
/// system", 1978, figure 1), with time running from left to right.
///
/// [hearsay.journal.spacetime.DiagramIndex] indexes the journal,
/// [hearsay.ui.spacetime.layout.DiagramLayout] turns the visible part into shapes, and
/// [DiagramPainter] draws them. [SpaceTimeView] shows the diagram in the JavaFX scene.
package hearsay.ui.spacetime;
