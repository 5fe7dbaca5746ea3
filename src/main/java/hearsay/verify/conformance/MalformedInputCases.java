package hearsay.verify.conformance;

import static hearsay.verify.conformance.CaseTopic.HOSTILE;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Introduction;
import hearsay.engine.protocol.MessageKind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/// Conformance cases for malformed input. After a malformed frame, a node must close the
/// connection, discard the unread bytes and keep serving other peers.
final class MalformedInputCases {
  private static final int DELTA = MessageKind.DELTA.code();
  private static final int REQUEST = MessageKind.REQUEST.code();

  private MalformedInputCases() {}

  static List<Case> common() {
    return List.of(
        badAddress("missing-address", Requirement.ADDRESS, ""),
        badAddress("missing-port", Requirement.ADDRESS, "127.0.0.1"),
        badAddress("port-zero", Requirement.ADDRESS, "127.0.0.1:0"),
        badAddress("port-too-large", Requirement.ADDRESS, "127.0.0.1:65536"),
        badAddress("invalid-address-characters", Requirement.ADDRESS, "127.0.0.1\n:7001"),
        refuses(
            "unknown-kind",
            Requirement.KIND,
            context -> new RawFrame().of(context.peer().address(), 0x03)),
        refuses(
            "http-request",
            Requirement.KIND,
            _ ->
                "GET / HTTP/1.1\r\nHost: node\r\n\r\n"
                    .repeat(9)
                    .getBytes(StandardCharsets.US_ASCII)),
        refuses("random-bytes", Requirement.KIND, _ -> random()),
        refuses(
            "other-cluster",
            Requirement.CLUSTER_NAME,
            context -> Codec.encode(new Introduction(context.peer().address(), "another"))),
        new Case(
            HOSTILE,
            "incomplete-frame",
            Requirement.COMPLETE_FRAME,
            MalformedInputCases::dropsHalfAFrame));
  }

  static List<Case> entries() {
    return List.of(
        refuses(
            "body-too-large",
            Requirement.BODY_LENGTH,
            context ->
                new RawFrame().of(context.peer().address(), DELTA, Codec.MAX_BODY_BYTES + 1)),
        refuses(
            "body-of-4-gib",
            Requirement.BODY_LENGTH,
            context -> new RawFrame().of(context.peer().address(), DELTA, -1)),
        delta("truncated-body", Requirement.BODY_END, (body, a, _) -> body.u8(1).actor(a).u8(1)),
        delta(
            "trailing-byte", Requirement.BODY_END, (body, a, _) -> body.u8(1).entry(a, 1, 0).u8(0)),
        delta(
            "count-too-large",
            Requirement.BODY_END,
            (body, a, _) -> body.varint(1L << 40).entry(a, 1, 0)),
        delta(
            "overlong-varint",
            Requirement.VARINT,
            (body, a, _) -> body.u8(1).actor(a).u8(0x81).u8(0).u8(0)),
        delta(
            "unterminated-varint",
            Requirement.VARINT,
            (body, a, _) -> body.u8(1).actor(a).bytes(filled(12, 0x81)).u8(1)),
        delta(
            "total-too-large",
            Requirement.TOTALS,
            (body, a, _) -> body.u8(1).entry(a, Tally.MAX + 1, 0)),
        delta(
            "zero-totals",
            Requirement.TOTALS,
            (body, a, b) -> body.u8(2).entry(a, 1, 0).entry(b, 0, 0)),
        delta(
            "descending-replica-ids",
            Requirement.ORDER,
            (body, a, b) -> body.u8(2).entry(b, 1, 0).entry(a, 1, 0)),
        delta(
            "duplicate-replica-id",
            Requirement.ORDER,
            (body, a, _) -> body.u8(2).entry(a, 1, 0).entry(a, 2, 0)),
        delta("empty-name", Requirement.NAME, (body, _, _) -> body.u8(1).u8(0).u64(1).u8(1).u8(0)),
        delta(
            "invalid-utf-8",
            Requirement.NAME,
            (body, a, _) -> body.u8(2).entry(a, 1, 0).name(filled(4, 0xff)).u64(1).u8(1).u8(0)),
        delta(
            "surrogate-in-name",
            Requirement.NAME,
            (body, _, _) ->
                body.u8(1).name((byte) 0xed, (byte) 0xa0, (byte) 0x80).u64(1).u8(1).u8(0)));
  }

  static List<Case> queries() {
    return List.of(
        request(
            "unknown-flags",
            Requirement.REQUEST_RANGE,
            (body, a, _) -> body.u8(4).u8(1).entry(a, 1, 0)),
        request(
            "reversed-bounds",
            Requirement.REQUEST_RANGE,
            (body, a, b) -> body.u8(3).actor(b).actor(a).u8(0)),
        request(
            "entry-at-lower-bound",
            Requirement.REQUEST_RANGE,
            (body, a, _) -> body.u8(1).actor(a).u8(1).entry(a, 1, 0)),
        request(
            "entry-above-upper-bound",
            Requirement.REQUEST_RANGE,
            (body, a, b) -> body.u8(2).actor(a).u8(1).entry(b, 1, 0)),
        malformed(
            "negative-version",
            Requirement.SUMMARY_VERSION,
            MessageKind.DIGEST.code(),
            (body, a, _) ->
                body.actor(a).bytes(new byte[16]).bytes(filled(16, 0xff)).bytes(new byte[16])),
        malformed(
            "missing-fingerprint",
            Requirement.BODY_END,
            MessageKind.DIGEST.code(),
            (body, a, _) -> body.actor(a).bytes(new byte[32])));
  }

  @FunctionalInterface
  private interface Bytes {
    byte[] of(CaseContext context) throws IOException, InterruptedException;
  }

  @FunctionalInterface
  private interface Body {
    /// Writes a malformed body using two unused replica IDs, where `a` sorts before `b`.
    RawFrame of(RawFrame body, ActorId a, ActorId b);
  }

  private static Case badAddress(String id, Requirement rule, String sender) {
    return refuses(
        id,
        rule,
        context -> {
          var frame = context.nextUpdate().frame();
          var own = RawFrame.head(sender, frame[1 + frame[0]]);
          var rest = Arrays.copyOfRange(frame, 2 + frame[0], frame.length);
          return ByteBuffer.allocate(own.length + rest.length).put(own).put(rest).array();
        });
  }

  private static Case delta(String id, Requirement rule, Body body) {
    return malformed(id, rule, DELTA, body);
  }

  private static Case request(String id, Requirement rule, Body body) {
    return malformed(id, rule, REQUEST, body);
  }

  private static Case malformed(String id, Requirement rule, int kind, Body body) {
    return refuses(
        id,
        rule,
        context ->
            body.of(new RawFrame(), context.pn().actor(), context.pn().actor())
                .of(context.peer().address(), kind));
  }

  /// Creates a case in which the node must reject `bytes` and ignore the valid frame that follows.
  private static Case refuses(String id, Requirement rule, Bytes bytes) {
    return new Case(
        HOSTILE,
        id,
        rule,
        context -> {
          var malformed = bytes.of(context);
          var following = context.nextUpdate();
          var connection = context.dial();
          connection.send(malformed, following.frame());
          connection.expectClosed();
          context.oracle().expectIgnored(following);
        });
  }

  private static void dropsHalfAFrame(CaseContext context)
      throws IOException, InterruptedException {
    var update = context.nextUpdate();
    var connection = context.dial();
    connection.send(Arrays.copyOf(update.frame(), update.frame().length - 1));
    connection.shutdownOutput();
    connection.expectClosed();
    context.oracle().expectIgnored(update);
  }

  private static byte[] random() {
    var bytes = new byte[2_000];
    new SplittableRandom(1).nextBytes(bytes);
    return bytes;
  }

  private static byte[] filled(int length, int value) {
    var bytes = new byte[length];
    Arrays.fill(bytes, (byte) value);
    return bytes;
  }
}
