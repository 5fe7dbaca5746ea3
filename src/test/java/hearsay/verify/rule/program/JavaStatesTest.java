package hearsay.verify.rule.program;

import static hearsay.verify.rule.program.Programs.faultOf;
import static hearsay.verify.rule.program.Programs.problem;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.RuleFault.Kind;
import hearsay.verify.rule.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// One child JVM serves these tests. The name of the updating node chooses what `apply` returns,
/// and `merge` changes the first part of its first argument.
@Tag("long")
class JavaStatesTest {
  private static final String RULE =
      """
      package course.week3;
      import java.util.*;
      import java.util.concurrent.atomic.*;
      public class AnyName {
        static final String TYPE = "cart";
        enum Action { ADD, REMOVE }
        enum Food { MILK, EGGS }
        record Op(int time, String node, Action kind) {}
        record Tag(String node, int[] counts) {}
        static class Tally {
          private final Object lock = new Object();
          private final Map<String, Integer> ups = new HashMap<>();
          Tally next;
          Tally(int ups) { this.ups.put("n1", ups); }
        }
        static class Clock extends TreeMap<String, Integer> {
          int ticks;
          Clock(int ticks) { super(Comparator.reverseOrder()); this.ticks = ticks; put("a", 1); }
        }
        record Owned(String owner, int total) {
          public boolean equals(Object other) { return other instanceof Owned it && it.total == total; }
        }
        static int calls;
        static Object empty() { return 0; }
        static Object value(Object state) {
          return state instanceof String text ? switch (text) {
            case "array" -> new String[] {"milk", "eggs", "milk"};
            case "enums" -> EnumSet.allOf(Food.class);
            case "stream" -> java.util.stream.Stream.of("eggs", "milk");
            case "tags" -> List.of(List.of("milk", 1));
            default -> text;
          } : List.of();
        }
        static Object merge(Object a, Object b) {
          switch (((List<?>) a).getFirst()) {
            case int[] it -> it[0]++;
            case Tag it -> it.counts()[0]++;
            case Tally it -> it.ups.merge("n1", 1, Integer::sum);
            case AtomicInteger it -> it.incrementAndGet();
            case Clock it -> it.put(it.firstKey() + it.ticks++, 2);
            case Map it -> it.put(Food.EGGS, 1);
            case Collection it -> it.add(Food.EGGS);
            default -> throw new IllegalArgumentException();
          }
          return a;
        }
        static Object apply(Object state, Op op) {
          System.out.println("ignored");
          var shared = new int[1];
          var ring = new Tally(1);
          ring.next = ring;
          return switch (op.node()) {
            case "op" -> op;
            case "hash" -> new HashSet<>(List.of("b", "a"));
            case "linked" -> new LinkedHashSet<>(List.of("b", "a"));
            case "other" -> Set.of("b", "c");
            case "one" -> new Tally(1);
            case "one again" -> new Tally(1);
            case "two" -> new Tally(2);
            case "mine" -> new Owned("n1", 1);
            case "yours" -> new Owned("n2", 1);
            case "more" -> new Owned("n1", 2);
            case "shared" -> List.of(shared, shared);
            case "separate" -> List.of(new int[1], new int[1]);
            case "record" -> List.of(new Tag("ş", new int[] {4}));
            case "ring" -> List.of(ring);
            case "atomic" -> List.of(new AtomicInteger(6));
            case "subclass" -> List.of(new Clock(7));
            case "enum map" -> List.of(new EnumMap<Food, Integer>(Food.class));
            case "deque" -> List.of(new ArrayDeque<>(List.of(3)));
            case "frozen" -> List.of(Map.of());
            case "clock" -> List.of(System.currentTimeMillis(), java.time.Instant.now());
            case "uuid" -> UUID.randomUUID();
            case "random" -> new Random().nextLong();
            case "math" -> Math.random();
            case "null" -> null;
            case "thread" -> List.of(Thread.currentThread());
            case "global" -> calls++;
            case "large" -> new int[20_000];
            case "unboxing" -> 1 + ring.ups.get("n2");
            case "helper" -> Helper.fail();
            default -> op.node();
          };
        }
      }
      """;

  private static RuleProgram program;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("Helper.java"),
        "package course.week3;\nclass Helper { static int fail() { return (new int[0])[0]; } }");
    Files.writeString(folder.resolve("Unrelated.java"), "does not compile");
    program = Programs.start(Files.writeString(folder.resolve("my rule (1).JAVA"), RULE));
  }

  @AfterAll
  static void stop() {
    program.close();
  }

  private static ProgramState state(String name, int number) {
    var add = new Operation.Add(Item.MILK);
    return program.apply(program.empty(), new Update(add, new ActorId(name, 0), number, -3));
  }

  private static ProgramState state(String name) {
    return state(name, 1);
  }

  @ParameterizedTest
  @CsvSource({
    "hash, linked, other",
    "one, one again, two",
    "mine, yours, more",
    "shared, separate, one"
  })
  void statesAreComparedByContent(String one, String equal, String different) {
    assertThat(state(equal).key()).isEqualTo(state(one).key());
    assertThat(state(different).key()).isNotEqualTo(state(one).key());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          shared   ; [[1], [1]]
          separate ; [[1], [0]]
          record   ; [Tag[node="ş", counts=[5]]]
          ring     ; [Tally[ups={"n1"=2}, next=...]]
          atomic   ; [7]
          subclass ; [{"a"=1, "a7"=2}[ticks=8]]
          enum map ; [{EGGS=1}]
          deque    ; [[3, EGGS]]
          """)
  void eachCallGetsAFaithfulCopy(String name, String changed) {
    assertThat(program.merge(state(name), state("one")).text()).isEqualTo(changed);
    assertThat(program.merge(state(name), state("two")).text()).isEqualTo(changed);
  }

  @Test
  void copyOfAnImmutableMapIsImmutable() {
    assertThat(faultOf(() -> program.merge(state("frozen"), state("one"))))
        .hasMessageContaining("UnsupportedOperationException");
  }

  @Test
  void updateFillsTheDeclaredComponentsAndSetsTheClock() {
    assertThat(state("op").text()).isEqualTo("Op[time=-3, node=\"op\", kind=ADD]");
    assertThat(state("clock").text()).isEqualTo("[-3, 1969-12-31T23:59:59.997Z]");
    assertThat(program.interpreter().orElseThrow()).startsWith("Java ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"uuid", "random", "math"})
  void chanceDependsOnTheUpdate(String name) {
    assertThat(state(name, 1).key()).isNotEqualTo(state(name, 2).key());
  }

  @ParameterizedTest
  @ValueSource(strings = {"array", "enums", "stream"})
  void valueMayBeAnyCollection(String name) {
    assertThat(state(name).value()).isEqualTo(new Value.Items(Set.of(Item.MILK, Item.EGGS)));
  }

  @ParameterizedTest
  @CsvSource({
    "null, RETURN_TYPE, 48, rule.java.null",
    "thread, RETURN_TYPE, 48, rule.java.copy",
    "global, UNREPEATABLE, 48, rule.unrepeatable.apply",
    "large, TOO_LARGE, 48, rule.large",
    "tags, RETURN_TYPE, 26, rule.item",
    "text, RETURN_TYPE, 26, rule.collection"
  })
  void mistakeIsNamedAndLeavesTheProgramAlive(String name, Kind kind, int line, String key) {
    var fault = faultOf(() -> state(name));

    assertThat(problem(fault).hasKey(key)).as(fault.getMessage()).isTrue();
    assertThat(fault.kind()).isEqualTo(kind);
    assertThat(fault.line()).hasValue(line);
    assertThat(program.isAlive()).isTrue();
  }

  @Test
  void exceptionNamesItsLineItsSymbolAndAHelperFile() {
    assertThat(faultOf(() -> state("unboxing")).getMessage())
        .containsSubsequence("my rule (1).JAVA", "80", "apply", "NullPointerException", "Map.get");
    assertThat(faultOf(() -> state("helper")).getMessage())
        .containsSubsequence("81", "apply", "Helper.java", "2", "fail", "ArrayIndexOutOfBounds");
  }
}
