package hearsay.verify.rule;

import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// How two unequal states differ, judged from their printed forms, so that it works for a rule in
/// any language. It chooses a hint and never a verdict.
///
/// @param mismatch where they differ, unless that is not printed
public record Difference(Kind kind, Optional<Mismatch> mismatch) {
  public enum Kind {
    /// The states print alike.
    INVISIBLE,
    ORDER,
    DUPLICATES,
    /// One state has an entry of zero or an empty collection, where the other has none.
    EMPTY_ENTRY,
    CONTENT
  }

  private static final Pattern EMPTY_ENTRY =
      Pattern.compile(".*[:=] ?(0|\\w*[(\\[{][0, ]*[)\\]}])");

  /// Of two long values, only this many characters are shown before the first that differs.
  private static final int MAX_COMMON_CHARACTERS = 60;

  public static Difference between(String one, String other) {
    var a = PrintedState.parse(one);
    var b = PrintedState.parse(other);
    UnaryOperator<List<String>> sorted = it -> it.stream().sorted().toList();
    UnaryOperator<List<String>> once = it -> it.stream().sorted().distinct().toList();
    UnaryOperator<List<String>> filled =
        it -> it.stream().sorted().filter(EMPTY_ENTRY.asMatchPredicate().negate()).toList();
    Kind kind;
    if (one.equals(other)) {
      kind = Kind.INVISIBLE;
    } else if (a.print(sorted).equals(b.print(sorted))) {
      kind = Kind.ORDER;
    } else if (a.print(once).equals(b.print(once))) {
      kind = Kind.DUPLICATES;
    } else {
      kind = a.print(filled).equals(b.print(filled)) ? Kind.EMPTY_ENTRY : Kind.CONTENT;
    }
    return new Difference(kind, Mismatch.between("", a, b));
  }

  /// Returns the difference between the states' [contents][Subject#content] if that says more than
  /// this one, as it does when a class prints only some of its fields.
  public Difference orBetween(String oneContent, String otherContent) {
    var inside = between(oneContent, otherContent);
    if (inside.mismatch.isEmpty() || (inside.kind == kind && inside.path().equals(path()))) {
      return this;
    }
    return kind == Kind.INVISIBLE ? new Difference(kind, inside.mismatch) : inside;
  }

  private String path() {
    return mismatch.map(Mismatch::path).orElse("");
  }

  /// Returns a sentence with the place and both values, unless the two texts that the reader
  /// already sees are just those values.
  public Optional<Detail> where(
      Detail oneName, String oneText, Detail otherName, String otherText) {
    return mismatch.flatMap(it -> {
      int common = Arrays.mismatch(it.one().toCharArray(), it.other().toCharArray());
      int from = Math.max(0, common - MAX_COMMON_CHARACTERS);
      if (from == 0 && it.one().equals(oneText) && it.other().equals(otherText)) {
        return Optional.empty();
      }
      return Optional.of(
          Detail.of(
              "rule.differs",
              Printable.shortened("state" + it.path()),
              oneName,
              excerpt(it.one(), from),
              otherName,
              excerpt(it.other(), from)));
    });
  }

  private static Detail excerpt(String value, int from) {
    return value.isEmpty()
        ? Detail.of("rule.differs.nothing")
        : Detail.literal(Printable.shortened((from > 0 ? "…" : "") + value.substring(from)));
  }
}
