/// What the message bar says while the nodes gossip in rounds.
package hearsay.ui.model.narration.rounds;
