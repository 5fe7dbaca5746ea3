/// Messages in flight and their outcomes. One that lands is a [Token] with a [Motion], and leaves
/// [LandingMarks]. [MessagePainter] draws the others as dots.
package hearsay.ui.graph.flight;
