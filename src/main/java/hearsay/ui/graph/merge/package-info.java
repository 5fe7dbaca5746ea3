/// Draws the table of a merge above the graph, without JavaFX. Start with [MergePainter].
package hearsay.ui.graph.merge;
