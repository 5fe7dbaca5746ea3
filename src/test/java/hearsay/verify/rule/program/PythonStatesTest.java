package hearsay.verify.rule.program;

import static hearsay.verify.rule.program.Programs.applied;
import static hearsay.verify.rule.program.Programs.faultOf;
import static hearsay.verify.rule.program.Programs.increment;
import static hearsay.verify.rule.program.Programs.problem;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.RuleFault.Kind;
import hearsay.verify.rule.Value;
import java.io.IOException;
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

/// One Python process serves these tests. Its `apply` evaluates the name of the updating node.
class PythonStatesTest {
  private static final String RULE =
      """
      from __future__ import annotations
      import datetime, itertools, random, secrets, sys, time, uuid
      from collections import *
      from dataclasses import dataclass, field
      TYPE = "cart"
      def apply(state, op):
          return eval(op.node)
      def value(state):
          return eval(state) if isinstance(state, str) else []
      def merge(a, b):
          a["merged"].append(b)
          return a
      def recurse():
          return recurse()
      def remember(state):
          SHARED.clear()
          SHARED.append(state)
          return SHARED
      SHARED = []
      calls = itertools.count()
      Tag = namedtuple("Other", "node number")
      @dataclass(frozen=True)
      class Dot:
          node: str
      @dataclass
      class State:
          dots: set[Dot]
          note: int = field(default=0, compare=False)
      class Unordered:
          def __init__(self, *parts): self.parts = list(parts)
          def __eq__(self, other): return sorted(self.parts) == sorted(getattr(other, "parts", []))
      class Tall(int):
          def __repr__(self): return "a" + chr(10) + "  b" + chr(27)
      class Plain:
          def __init__(self, **named): vars(self).update(named)
      class Slots:
          __slots__ = "n",
          def __init__(self, n): self.n = n
      @dataclass
      class Bare:
          def __init__(self, n): self.n = n
      def ring(n):
          first = Plain(n=n)
          first.next = Plain(next=first)
          return first
      class Keyed:
          def __init__(self, key, note): self.key, self.note = key, note
          def __eq__(self, other): return self.key == other.key
          def __hash__(self): return 0
      @dataclass(frozen=True)
      class Noted:
          key: int
          note: int = field(compare=False)
      GONE = object()
      """;

  private static RuleProgram program;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    program = Programs.start(Programs.write(folder, RULE));
  }

  @AfterAll
  static void stop() {
    program.close();
  }

  private static ProgramState evaluated(String expression) {
    var add = new Operation.Add(Item.MILK);
    return program.apply(program.empty(), new Update(add, new ActorId(expression, 0), 2, -3));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          [1, 0]                            ; [1.0, False]                   ; (1, 0)
          {(1, 2): 3, None: 4}              ; {None: 4, (1, 2): 3}           ; {(1, 2): 4, None: 3}
          {0, 8}                            ; frozenset([8, 0])              ; {0}
          Counter(a=1)                      ; {'a': 1}                       ; Counter(a=2)
          defaultdict(lambda: [0], b=[1])   ; {'b': [1]}                     ; {'b': [0]}
          UserDict(u=UserList([1]))         ; {'u': [1]}                     ; {'u': [2]}
          deque([1, 2])                     ; deque([1, 2], 5)               ; deque([2, 1])
          OrderedDict(x=1, y=2)             ; OrderedDict(x=1.0, y=2)        ; OrderedDict(y=2, x=1)
          Tag('n1', 1)                      ; ('n1', 1)                      ; Tag('n1', 2)
          State({Dot('n1')})                ; State({Dot('n1')}, 7)          ; State({Dot('n2')})
          {1: Plain(a=1, b=2)}              ; {1: Plain(b=2, a=1)}           ; {1: Plain(a=1, b=3)}
          {(Slots(1), 2)}                   ; {(Slots(1.0), 2)}              ; {(Slots(2), 2)}
          Bare(1)                           ; Bare(True)                     ; Bare(2)
          ring(1)                           ; ring(1.0)                      ; ring(2)
          Counter(z=1, y=0)                 ; Counter(z=1)                   ; {'z': 1, 'y': 0}
          [[5]] * 2                         ; [[5], [5]]                     ; [[5]]
          [datetime.date(1, 2, 3)]          ; [datetime.date(1, 2, 3)]       ; [datetime.date(1, 2, 4)]
          Plain(p=Unordered(1, 2))          ; Plain(p=Unordered(2, 1))       ; Plain(p=Unordered(1))
          [frozenset([n]) for n in range(60)] ; [{n} for n in range(60)]     ; [{n} for n in range(61)]
          [Unordered(1, 2)]                 ; [Unordered(2, 1)]              ; [Unordered(1, 3)]
          """)
  void statesAreEqualWhenPythonSaysSo(String one, String equal, String different) {
    assertThat(evaluated(equal).key()).isEqualTo(evaluated(one).key());
    assertThat(evaluated(different).key()).isNotEqualTo(evaluated(one).key());
  }

  @Test
  void equalStatesKeepTheirOwnText() {
    var first = evaluated("Noted(5, 'first')");
    var second = evaluated("Noted(5, 'second')");

    assertThat(second.isEqualTo(first)).isTrue();
    assertThat(second.text()).contains("second");
  }

  @Test
  void equalStatesKeepTheirOwnBehaviour() {
    var plain = evaluated("{'k': 1}");
    var lenient = evaluated("defaultdict(list, k=1)");

    assertThat(lenient.isEqualTo(plain)).isTrue();
    assertThat(program.merge(lenient, plain).text()).contains("'merged': [{'k': 1}]");
    var fault = faultOf(() -> program.merge(plain, lenient));
    assertThat(fault.line()).hasValue(11);
    assertThat(fault.getMessage()).contains("rule.py", "merge", "KeyError: 'merged'");
  }

  @Test
  void orderWithinADictionaryMakesANewStateButOrderWithinASetDoesNot() {
    assertThat(evaluated("[{0, 8, 16}]")).isEqualTo(evaluated("[set([16, 8, 0])]"));
    assertThat(evaluated("[{0: 1, 8: 1}]")).isNotEqualTo(evaluated("[{8: 1, 0: 1}]"));
  }

  /// A lambda or a marker makes the runner copy by another method.
  @ParameterizedTest
  @ValueSource(strings = {"0", "lambda: 0", "GONE"})
  void sharedPartsStayShared(String extra) {
    var shared = evaluated("{**dict.fromkeys(['merged', 'twin'], []), 1: %s}".formatted(extra));
    var separate = evaluated("{'merged': [], 'twin': [], 1: %s}".formatted(extra));

    assertThat(program.merge(shared, evaluated("7")).text()).contains("'twin': [7]");
    assertThat(program.merge(separate, evaluated("7")).text()).contains("'twin': []");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "random.random()",
        "random.Random().random()",
        "{uuid.uuid4()}",
        "{uuid.uuid1()}",
        "[secrets.token_hex()]"
      })
  void chanceDependsOnlyOnTheUpdate(String expression) {
    var add = new Operation.Add(Item.MILK);
    var next = new Update(add, new ActorId(expression, 0), 3, -3);
    var same = new Update(add, new ActorId(expression, 0), 2, -3);

    assertThat(program.apply(evaluated("7"), same)).isEqualTo(evaluated(expression));
    assertThat(program.apply(program.empty(), next).key())
        .isNotEqualTo(evaluated(expression).key());
  }

  @ParameterizedTest
  @ValueSource(strings = {"{Keyed(1, %d)}", "{(Keyed(1, %d),)}", "{Noted(1, %d): 0}"})
  void equalMembersKeepWhatTheirEqualityOverlooks(String form) {
    var one = evaluated(form.formatted(1));
    var other = evaluated(form.formatted(2));

    assertThat(other.isEqualTo(one)).isTrue();
    assertThat(other).isNotEqualTo(one);
  }

  @Test
  void functionsGetCopies() {
    var state = evaluated("{'merged': []}");
    var first = evaluated("remember(1)");
    var second = evaluated("remember(2)");

    assertThat(program.merge(state, first).text()).isEqualTo("{'merged': [[1]]}");
    assertThat(program.merge(state, second).text()).isEqualTo("{'merged': [[2]]}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          {op}                                       ; {Op(kind='add', item='milk', node='{op}', number=2, time=-3)}
          [Bare(8), Plain(s=Slots(8))]               ; [Bare(n=8), Plain(s=Slots(n=8))]
          [time.time(), time.time_ns()]              ; [-0.003, -3000000]
          [str(datetime.datetime.now())]             ; ['1969-12-31 23:59:59.997000']
          Tall(77)                                   ; a b?
          Unordered(9)                               ; Unordered(parts=[9])
          defaultdict(lambda: 0, q=7)                ; defaultdict(<function <lambda>>, {'q': 7})
          print('ş' * 99999) or 41                   ; 41
          print('x' * 99999, file=sys.stderr) or 42  ; 42
          [sys.stdin.read(), 'ş']                    ; ['', 'ş']
          [sys.flags.hash_randomization, 43]         ; [0, 43]
          """)
  void textIsWhatPythonPrints(String expression, String text) {
    assertThat(evaluated(expression).text()).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "['milk', 'eggs', 'milk']",
        "{'eggs', 'milk'}",
        "('milk', 'eggs')",
        "dict(milk=1, eggs=2)",
        "dict(milk=1, eggs=2).keys()",
        "(item for item in ['milk', 'eggs'])"
      })
  void valueMayBeAnyCollection(String value) {
    assertThat(evaluated('"' + value + '"').value())
        .isEqualTo(new Value.Items(Set.of(Item.MILK, Item.EGGS)));
  }

  /// An expression in double quotes is evaluated by `value`.
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          None                   ; RETURN_TYPE  ; 6 ; rule.none
          "None"                 ; RETURN_TYPE  ; 8 ; rule.none
          "'milk'"               ; RETURN_TYPE  ; 8 ; rule.collection
          "3"                    ; RETURN_TYPE  ; 8 ; rule.collection
          "[('milk', 1)]"        ; RETURN_TYPE  ; 8 ; rule.item
          [float('nan')]         ; RETURN_TYPE  ; 6 ; rule.nan
          {1: 2}.keys()          ; RETURN_TYPE  ; 6 ; rule.copy
          op['kind']             ; EXCEPTION    ; 7 ; rule.op
          op.amount              ; EXCEPTION    ; 7 ; rule.op
          op.count               ; EXCEPTION    ; 7 ; rule.op
          "['milk'][:time.time_ns() // 10 ** 6 % 2]" ; UNREPEATABLE ; 8 ; rule.unrepeatable
          next(calls)            ; UNREPEATABLE ; 6 ; rule.unrepeatable.apply
          [0] * 20000            ; TOO_LARGE    ; 6 ; rule.large
          10 ** 40000            ; TOO_LARGE    ; 6 ; rule.large
          """)
  void mistakeIsNamedAndLeavesTheProgramAlive(String expression, Kind kind, int line, String key) {
    var fault = faultOf(() -> evaluated(expression));

    assertThat(problem(fault).hasKey(key)).as(fault.getMessage()).isTrue();
    assertThat(fault.kind()).isEqualTo(kind);
    assertThat(fault.line()).hasValue(line);
    assertThat(program.isAlive()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"recurse(), 14, RecursionError", "input(), 7, EOFError"})
  void exceptionNamesTheInnermostLineOfTheRule(String expression, int line, String name) {
    var fault = faultOf(() -> evaluated(expression));

    assertThat(fault.line()).hasValue(line);
    assertThat(problem(fault).text()).startsWith(name);
  }

  @Test
  @Tag("long")
  void counterGetsPositiveAmountsAndMustReturnAnInteger(@TempDir Path folder) throws IOException {
    var rule =
        """
        def empty(): return None
        def apply(state, op): return (op.kind, op.amount)
        def value(state):
            return {1: True, 2: 2.0, 3: "3", 4: 10 ** 999}.get(state[1], -10 ** 30) if state else 0
        """;
    try (var counter = Programs.start(Programs.write(folder, rule))) {
      var state = counter.apply(counter.merge(counter.empty(), counter.empty()), increment(-10));

      assertThat(state.text()).isEqualTo("('decrement', 10)");
      assertThat(state.value().text()).isEqualTo("-1" + "0".repeat(30));
      assertThat(faultOf(() -> applied(counter, 1)).kind()).isEqualTo(Kind.RETURN_TYPE);
      assertThat(faultOf(() -> applied(counter, 2)).kind()).isEqualTo(Kind.RETURN_TYPE);
      assertThat(faultOf(() -> applied(counter, 3)).kind()).isEqualTo(Kind.RETURN_TYPE);
      assertThat(faultOf(() -> applied(counter, 4)).kind()).isEqualTo(Kind.TOO_LARGE);
    }
  }

  @Test
  void liveRuleNamesRestartedReplicasAndRefusesForgedStates() {
    var live = program.live();
    var add = new Operation.Add(Item.MILK);
    // Python reads the "#2" of the second name as a comment.
    var first = live.apply(live.empty(), new Update(add, new ActorId("[op.node]", 77), 1, 0));
    var second = live.apply(live.empty(), new Update(add, new ActorId("[op.node]", 55), 1, 0));

    assertThat(live.value(first).text()).isEqualTo("['[op.node]']");
    assertThat(live.value(second).text()).isEqualTo("['[op.node]#2']");
    assertThat(faultOf(() -> live.merge(first, "-1")).kind()).isEqualTo(Kind.UNKNOWN_STATE);
    assertThat(program.isAlive()).isTrue();
  }
}
