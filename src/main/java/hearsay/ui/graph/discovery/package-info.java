/// The discovery server on the *Inside* stage. Start with [ServerList].
package hearsay.ui.graph.discovery;
