package hearsay.viz.graph;

import hearsay.lab.Selection;

/// A moving dot that the mouse means.
///
/// @param at where it is now, @param radius of a ring around it
record PointedDot(Selection.Frame frame, Point at, double radius) {}
