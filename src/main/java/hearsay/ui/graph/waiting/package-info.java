/// Messages that wait on their links for the user: their places, drawing and controls.
package hearsay.ui.graph.waiting;
