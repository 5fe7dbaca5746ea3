/// Draws the table of a merge beside or above the graph, without JavaFX. Start with [MergePainter].
package hearsay.ui.graph.merge;
