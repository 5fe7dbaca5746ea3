package hearsay.verify.rule.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Small rules in Python. In a file, a later definition of a function replaces an earlier one.
public final class PythonRules {
  /// A correct counter of seven lines.
  public static final String PN_COUNTER =
      """
      from collections import Counter
      TYPE = "counter"
      def empty(): return Counter()
      def apply(s, op): return s + Counter({(op.node, op.kind): op.amount})
      def merge(a, b): return a | b
      def value(s):
          return sum(n if kind == "increment" else -n for (_, kind), n in s.items())
      """;

  /// A correct cart without tombstones: a set of (item, node, number) and a version vector.
  public static final String OR_SET =
      """
      TYPE = "cart"
      def empty(): return set(), {}
      def apply(s, op):
          dots = {dot for dot in s[0] if dot[0] != op.item}
          if op.kind == "add": dots.add((op.item, op.node, op.number))
          return dots, {**s[1], op.node: op.number}
      def seen(s, dot): return dot[2] <= s[1].get(dot[1], 0)
      def holds(s, dot): return dot in s[0]
      def merge(a, b):
          dots = {d for x, y in ((a, b), (b, a)) for d in x[0] if holds(y, d) or not seen(y, d)}
          return dots, {n: max(a[1].get(n, 0), b[1].get(n, 0)) for n in sorted({*a[1], *b[1]})}
      def value(s): return [dot[0] for dot in s[0]]
      """;

  private PythonRules() {}

  public static Path write(Path file, String source) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    return Files.writeString(file, source);
  }
}
