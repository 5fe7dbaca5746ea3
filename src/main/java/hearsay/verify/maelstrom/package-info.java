/// Adapter for Maelstrom (github.com/jepsen-io/maelstrom), which lets Jepsen check the production
/// node core. Messages are JSON lines, and Maelstrom acts as the network. Start with
/// [hearsay.verify.maelstrom.MaelstromNode]. Its clock is injected, so it can run in virtual time.
package hearsay.verify.maelstrom;
