/// What the *Inside* stage adds to the graph: opened cards, the bytes of a message and the list of
/// the discovery server. Each is a [Panel].
package hearsay.ui.graph.inside;
