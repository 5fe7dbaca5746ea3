package hearsay.verify.conformance;

/// A requirement that a conformance case tests. Each text is quoted from `docs/protocol.md`, and
/// `ProtocolRulesTest` keeps the two the same.
enum Requirement {
  STREAM(
      "A connection is a stream of frames without separators. Several"
          + " frames may arrive at once, or one frame in pieces that are seconds apart."),
  CONNECTIONS(
      "A node reads all its connections concurrently, each as a separate stream. A peer may"
          + " close its connection after any frame."),
  SENDER(
      "Every frame names its sender's listening address. Replies go to that address, never"
          + " back over the incoming connection."),
  HOSTS("A node accepts senders whose host is a name, an IPv4 address or an IPv6 address."),
  OTHER_COUNTER("A node skips frames of the other counter type and continues with the next frame."),
  TREE(
      "A node may ignore PRUNE and GRAFT, but it must read them and continue with the next"
          + " frame."),
  FAULTY_PEERS(
      "A node keeps working when a peer is silent, unreachable, stops mid-frame, does not"
          + " read its replies or uses the node's own address."),
  BURST("A node applies every update, even when frames arrive faster than it can answer them."),
  HIGHER_VERSION(
      "A node adopts the state in a PULL or PUSH if its version is higher, and otherwise"
          + " keeps its own state."),
  UNSIGNED("The version and the counter are unsigned integers."),
  MERGE(
      "A node merges the entries in every DELTA, STATE and REQUEST. For each replica ID, it"
          + " keeps the larger increment total and the larger decrement total."),
  EMPTY_LIST("An empty list of entries is valid."),
  INCARNATIONS("Replica IDs that differ only in their incarnation have separate entries."),
  REQUEST_REPLY(
      "A node answers a REQUEST with a STATE of exactly those entries in the range that the"
          + " request lacks or shows with a smaller total. If there are none, it need not answer."),
  PAGES("A node splits entries that do not fit in one body across several messages."),
  SUMMARY(
      "A summary describes its sender's own state. The value is the sum of all increments"
          + " minus all decrements, and may be negative. The version is the sum of all increments"
          + " plus all decrements."),
  SAME_REPLICA_ID(
      "A node uses the same replica ID in every summary for as long as it keeps its state."),
  DIGEST_MATCHES("A node answers a DIGEST that has its own fingerprint with a DIGEST_ACK."),
  DIGEST_DIFFERS(
      "If the fingerprints differ, a node repairs both states. It answers with a REQUEST, or with"
          + " its own summary, usually after a STATE. A STATE alone is not enough, because it"
          + " repairs only the peer."),
  REGISTRATION(
      "A node registers its listening address with the discovery server, and sends"
          + " heartbeats often enough that the registration never expires."),
  GOSSIP(
      "A node regularly fetches the peer list and sends a DIGEST or PULL to the listed"
          + " peers, without waiting to hear from them. Once a second is often enough."),
  RESTART("A node that restarts at the same address accepts updates there again."),
  NEW_INCARNATION(
      "A node that restarts without its own totals takes a new incarnation, such as a"
          + " random number."),
  KIND("The kind is one that this page defines."),
  ADDRESS(
      "The address has a host and a port from 1 to 65535. A host name contains only ASCII"
          + " letters, digits, dots, hyphens and underscores. The address is omitted only if the"
          + " receiver has allowed it."),
  BODY_LENGTH(
      "The body length is unsigned and at most 1,048,576. A receiver rejects a larger"
          + " length without waiting for the body."),
  BODY_END("A body ends exactly where its last field ends."),
  COMPLETE_FRAME("The connection does not end inside a frame."),
  VARINT("A varint has 1 to 9 bytes and uses the shortest possible encoding."),
  NAME("A name is 1 to 255 bytes of valid UTF-8."),
  ORDER(
      "Replica IDs are in strictly ascending order, first by the bytes of the name and then"
          + " by incarnation. Both comparisons are unsigned."),
  TOTALS("An entry's totals are at most 2^62, and at least one of them is non-zero."),
  REQUEST_RANGE(
      "A request's flags are between 0 and 3. Its entries are within its range, and after"
          + " is less than upTo."),
  SUMMARY_VERSION("A summary's version is never negative."),
  CLUSTER_NAME(
      "A listener accepts the connection only if the names match or neither node has a" + " name."),
  INTRODUCTION_REPLY(
      "A listener that supports cluster names and refuses a connection replies with its own"
          + " introduction and closes the connection."),
  OMITTED_ADDRESS(
      "After receiving two frames on a connection, a listener may write back a single zero"
          + " byte. The sender may then omit its address by sending an address length of 0,"
          + " followed directly by the kind.");

  private final String text;

  Requirement(String text) {
    this.text = text;
  }

  String text() {
    return text;
  }
}
