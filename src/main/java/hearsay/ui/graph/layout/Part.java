package hearsay.ui.graph.layout;

import hearsay.ui.graph.geometry.Box;
import java.util.List;

/// Some cards, the area that they share, and the shape in which they stand. A graph is one part,
/// and each island of a partition is one.
record Part(Box area, List<String> names, Shape shape) {}
