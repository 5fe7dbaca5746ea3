package hearsay.verify.rule.check;

import hearsay.verify.rule.Property;
import hearsay.verify.rule.program.RuleSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Correct rules, in which tests replace a part.
final class SampleRules {
  /// A PN-counter whose class has room for more.
  static final String PYTHON_COUNTER =
      """
      import uuid
      TYPE = "counter"
      class Counter:
          def __init__(self):
              self.up, self.down = {}, {}
              # fields
          # methods
      def empty(): return Counter()
      def apply(s, op):
          # update
          side, key = s.up if op.kind == "increment" else s.down, op.node
          side[key] = side.get(key, 0) + op.amount
          return s
      def merge(a, b):
          for own, other in (a.up, b.up), (a.down, b.down):
              for key in other: own[key] = max(own.get(key, 0), other[key])
          return a
      def value(s): return sum(s.up.values()) - sum(s.down.values())
      """;

  /// An OR-Set with tombstones.
  static final String PYTHON_CART =
      """
      from dataclasses import dataclass
      TYPE = "cart"
      @dataclass(frozen=True)
      class Tag:
          item: str
          id: object
      def empty(): return set(), set()
      def apply(s, op):
          if op.kind == "add": s[0].add(Tag(op.item, (op.node, op.number)))
          else: s[1].update([tag for tag in s[0] if tag.item == op.item])
          return s
      def merge(a, b): return a[0] | b[0], a[1] | b[1]
      def value(s): return {tag.item for tag in s[0] - s[1]}
      """;

  static final String JAVA_COUNTER =
      """
      import java.util.*;
      class Rule {
        static final String TYPE = "counter";
        record Op(String kind, long amount, String node) {}
        static class State {
          Map<String, Long> up = new HashMap<>(), down = new HashMap<>();
          // fields
        }
        static State empty() { return new State(); }
        static State apply(State s, Op op) {
          (op.kind().equals("increment") ? s.up : s.down).merge(op.node(), op.amount(), Long::sum);
          return s;
        }
        static State merge(State a, State b) {
          b.up.forEach((node, n) -> a.up.merge(node, n, Math::max));
          b.down.forEach((node, n) -> a.down.merge(node, n, Math::max));
          return a;
        }
        static long sum(Collection<Long> all) { return all.stream().mapToLong(n -> n).sum(); }
        static long value(State s) { return sum(s.up.values()) - sum(s.down.values()); }
      }
      """;

  static final String JAVA_CART =
      """
      import java.util.*;
      class Rule {
        static final String TYPE = "cart";
        record Op(String kind, String item, String node, long number) {}
        record Tag(String item, String id) {}
        record State(Set<Tag> added, Set<Tag> removed) {}
        static State empty() { return new State(new HashSet<>(), new HashSet<>()); }
        static State apply(State s, Op op) {
          if (op.kind().equals("add")) s.added.add(new Tag(op.item(), op.node() + " " + op.number()));
          else s.added.stream().filter(tag -> tag.item.equals(op.item())).forEach(s.removed::add);
          return s;
        }
        static State merge(State a, State b) {
          a.added.addAll(b.added);
          a.removed.addAll(b.removed);
          return a;
        }
        static List<String> value(State s) {
          return s.added.stream().filter(it -> !s.removed.contains(it)).map(it -> it.item).toList();
        }
      }
      """;

  private SampleRules() {}

  /// Returns the source after replacing each first text of a pair with the second.
  static String with(String source, String... pairs) {
    for (int i = 0; i < pairs.length; i += 2) {
      if (!source.contains(pairs[i])) {
        throw new IllegalArgumentException("the rule does not contain " + pairs[i]);
      }
      source = source.replace(pairs[i], pairs[i + 1]);
    }
    return source;
  }

  static CheckOutcome check(Path folder, String source) throws IOException, InterruptedException {
    var file = folder.resolve(source.startsWith("import java") ? "Rule.java" : "rule.py");
    return new RuleCheck(Property.ALL, Duration.ofMinutes(10))
        .check(RuleSource.ofFile(Files.writeString(file, source), null), _ -> {});
  }
}
