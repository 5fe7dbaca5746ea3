/// Zoom and pan gestures, zoom buttons and keyboard focus.
package hearsay.ui.graph.navigate;
