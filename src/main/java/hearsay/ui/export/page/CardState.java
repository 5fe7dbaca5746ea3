package hearsay.ui.export.page;

import hearsay.ui.graph.model.CardContent;
import hearsay.ui.graph.model.Fill;
import hearsay.ui.graph.model.GossipRole;

/// What a page's card shows at one time, apart from its name. A text is empty if it is not shown.
///
/// @param above the badge
/// @param below the outcome of a request, or the node's status
/// @param heard the round in which the node heard a rumour
/// @param isOpened whether the card is the node's memory, on the *Inside* stage
/// @param emptied what the card of a node that is down says instead of a state
record CardState(
    String value,
    String version,
    CardContent content,
    Fill fill,
    String above,
    String below,
    String heard,
    GossipRole role,
    boolean isDown,
    boolean isHarmed,
    boolean isOpened,
    String emptied,
    boolean isErased) {}
