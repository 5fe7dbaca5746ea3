/// The Gossip panel beside the stage.
package hearsay.ui.shell.gossip;
