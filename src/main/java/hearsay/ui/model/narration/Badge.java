package hearsay.ui.model.narration;

import hearsay.journal.event.ClientRequest;

/// The request that is shown at a node.
///
/// @param isFaded whether the request ended so long ago that it is shown as an earlier result
public record Badge(ClientRequest request, boolean isFaded) {}
