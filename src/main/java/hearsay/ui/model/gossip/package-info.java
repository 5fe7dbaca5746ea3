/// The view models of the Gossip panel: its settings, curves and simulated means.
package hearsay.ui.model.gossip;
