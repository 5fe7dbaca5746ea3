package hearsay.verify.conformance;

import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;

/// A DELTA or PUSH message whose update is new to the node under test.
record TestUpdate(PeerAddress sender, Message message) {
  byte[] frame() {
    return Codec.encode(new Frame(sender, message));
  }
}
