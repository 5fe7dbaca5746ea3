package hearsay.verify.conformance;

import static hearsay.verify.conformance.CaseTopic.PACKING;
import static hearsay.verify.conformance.CaseTopic.TRICKLING;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/// Conformance cases for frames that TCP splits across reads or combines in one read.
final class StreamCases {
  private static final int MANY = 200;
  private static final long LONG_PAUSE_MILLIS = 700;

  private StreamCases() {}

  static List<Case> all() {
    return List.of(
        new Case(PACKING, "two-frames", Requirement.STREAM, context -> packed(context, 2)),
        new Case(PACKING, "many-frames", Requirement.STREAM, context -> packed(context, MANY)),
        new Case(PACKING, "frame-and-a-half", Requirement.STREAM, StreamCases::oneAndAHalf),
        cut("split-after-address-length", frame -> 1),
        cut("split-in-address", frame -> 1 + frame[0] / 2),
        cut("split-after-address", frame -> 1 + frame[0]),
        cut("split-after-kind", frame -> 2 + frame[0]),
        cut("split-in-integer", frame -> 4 + frame[0]),
        new Case(TRICKLING, "byte-by-byte", Requirement.STREAM, StreamCases::byteByByte),
        new Case(TRICKLING, "delayed-rest", Requirement.STREAM, StreamCases::waitsForTheRest),
        new Case(
            TRICKLING,
            "interleaved-connections",
            Requirement.CONNECTIONS,
            StreamCases::interleaved));
  }

  private static Case cut(String id, ToIntFunction<byte[]> at) {
    return new Case(
        TRICKLING,
        id,
        Requirement.STREAM,
        context -> {
          var update = context.nextUpdate();
          var frame = update.frame();
          context.connection().sendInPieces(frame, at.applyAsInt(frame));
          context.oracle().expectApplied(update);
        });
  }

  private static void packed(CaseContext context, int count)
      throws IOException, InterruptedException {
    var oracle = count < MANY ? context.oracle() : context.patientOracle();
    var all = new TestUpdate[count];
    for (int i = 0; i < count; i++) {
      all[i] = oracle.nextUpdate(context.peer().address());
    }
    context.connection().send(Arrays.stream(all).map(TestUpdate::frame).toArray(byte[][]::new));
    oracle.expectApplied(all);
  }

  private static void oneAndAHalf(CaseContext context) throws IOException, InterruptedException {
    var first = context.nextUpdate();
    var second = context.nextUpdate();
    var half = second.frame().length / 2;
    context.connection().send(first.frame(), Arrays.copyOf(second.frame(), half));
    Thread.sleep(10);
    context.connection().send(Arrays.copyOfRange(second.frame(), half, second.frame().length));
    context.oracle().expectApplied(first, second);
  }

  private static void byteByByte(CaseContext context) throws IOException, InterruptedException {
    var update = context.nextUpdate();
    context
        .connection()
        .sendInPieces(update.frame(), IntStream.range(1, update.frame().length).toArray());
    context.oracle().expectApplied(update);
  }

  private static void waitsForTheRest(CaseContext context)
      throws IOException, InterruptedException {
    var update = context.nextUpdate();
    var half = update.frame().length / 2;
    context.connection().send(Arrays.copyOf(update.frame(), half));
    Thread.sleep(LONG_PAUSE_MILLIS);
    context.connection().send(Arrays.copyOfRange(update.frame(), half, update.frame().length));
    context.oracle().expectApplied(update);
  }

  private static void interleaved(CaseContext context) throws IOException, InterruptedException {
    var one = context.nextUpdate();
    var other = context.nextUpdate();
    var lines = List.of(context.dial(), context.dial());
    var frames = List.of(one.frame(), other.frame());
    int most = Math.max(one.frame().length, other.frame().length);
    for (int i = 0; i < most; i++) {
      for (int at = 0; at < 2; at++) {
        if (i < frames.get(at).length) {
          lines.get(at).send(Arrays.copyOfRange(frames.get(at), i, i + 1));
        }
      }
    }
    context.oracle().expectApplied(one, other);
  }
}
