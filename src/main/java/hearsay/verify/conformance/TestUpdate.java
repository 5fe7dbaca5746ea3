package hearsay.verify.conformance;

import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;

/// A DELTA or PUSH message that carries an update that the node under test has not seen yet.
record TestUpdate(PeerAddress sender, Message message) {
  byte[] frame() {
    return Codec.encode(new Frame(sender, message));
  }
}
