/// An adapter that lets Jepsen check the production node core through Maelstrom
/// (github.com/jepsen-io/maelstrom). Messages are JSON lines, and Maelstrom acts as the network.
/// Start with [hearsay.verify.maelstrom.MaelstromNode]. That class takes an injected clock, so it
/// can run in virtual time.
package hearsay.verify.maelstrom;
