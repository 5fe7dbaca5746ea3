/// Gossip in rounds, as the textbooks define it. Start with [Gossiper].
package hearsay.engine.node.gossip;
