package hearsay.ui.inspector.content;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.NodeNames;
import java.math.BigInteger;

/// Formatting of numbers and identifiers for the inspector.
public final class InspectorFormat {
  private static final Texts TEXTS = Texts.of(InspectorFormat.class);

  /// The number of trailing hex digits shown for a replica ID's incarnation number.
  private static final int SHORT_DIGITS = 4;

  private InspectorFormat() {}

  public static String grouped(long number) {
    return number(BigInteger.valueOf(number));
  }

  public static String bytes(long bytes) {
    return grouped(bytes) + " B";
  }

  /// Formats a number with a typographic minus sign.
  public static String number(BigInteger number) {
    return NodeNames.number(number);
  }

  public static String plus(long increments) {
    return "+" + grouped(increments);
  }

  public static String minus(long decrements) {
    return "−" + grouped(decrements);
  }

  public static String tally(Tally tally) {
    return plus(tally.increments()) + " " + minus(tally.decrements());
  }

  /// Returns the last hex digits of a replica ID's incarnation number, as in "#3f2a".
  private static String incarnation(ActorId actor) {
    var digits = "%016x".formatted(actor.incarnation());
    return "#" + digits.substring(digits.length() - SHORT_DIGITS);
  }

  /// Formats a frame's sequence number and connection. A duplicate frame also gets its copy number.
  public static String frame(FrameKey key) {
    return key.copy() == 0
        ? TEXTS.get("wire.key", key.ordinal(), key.connection())
        : TEXTS.get("wire.key.copy", key.ordinal(), key.connection(), key.copy());
  }

  /// Formats a replica ID as its label on the cards and its incarnation, as in "n2′ #3f2a".
  public static String actor(ActorId actor, Replicas replicas) {
    return replicas.label(actor) + " " + incarnation(actor);
  }
}
