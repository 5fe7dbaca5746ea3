package hearsay.ui.graph.flight;

import hearsay.ui.graph.geometry.Route;

/// A label that explains why a message was lost or rejected.
///
/// @param fraction the preferred position along the link, 0 to 1
/// @param age the progress of the animation, 0 to 1
record ReasonLabel(String text, Route route, double fraction, double age) {}
