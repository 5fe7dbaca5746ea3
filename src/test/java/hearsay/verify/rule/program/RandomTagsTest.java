package hearsay.verify.rule.program;

import static hearsay.verify.rule.program.Programs.faultOf;
import static hearsay.verify.rule.program.Programs.problem;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.RuleFault.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Random numbers and clocks in `apply`. The name of the updating node chooses the source. The
/// runners repeat each call, so a result proves that the source is repeatable.
@Tag("long")
class RandomTagsTest {
  private static final String JAVA =
      """
      import java.security.SecureRandom;
      import java.time.*;
      import java.util.*;
      import java.util.concurrent.ThreadLocalRandom;
      class Tags {
        static final String TYPE = "counter";
        static final Random RANDOM = new Random();
        static final Random SEEDED = new Random(42);
        static final Random SECURE = new SecureRandom();
        static final Clock CLOCK = Clock.systemUTC();
        static class Lazy { static final Random RANDOM = new Random(); }
        static class Dice extends Random {}
        record Op(String node) {}
        static Object empty() { return 0; }
        static Object merge(Object a, Object b) { return RANDOM.nextLong(); }
        static int value(Object state) { return 0; }
        static Object apply(Object state, Op op) {
          return switch (op.node()) {
            case "static" -> RANDOM.nextLong();
            case "lazy" -> Lazy.RANDOM.nextDouble();
            case "local" -> ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
            case "stream" -> ThreadLocalRandom.current().ints(3).boxed().toList();
            case "secure" -> SECURE.nextLong();
            case "default" -> java.util.random.RandomGenerator.getDefault().nextLong();
            case "date" -> new Date().getTime();
            case "nano" -> System.nanoTime();
            case "zoned" -> ZonedDateTime.now();
            case "clock" -> CLOCK.millis();
            case "reseeded" -> {
              var random = new Random();
              random.setSeed(42);
              yield random.nextLong() == new Random(42).nextLong();
            }
            case "seeded" -> SEEDED.nextLong();
            case "subclass" -> new Dice().nextLong();
            default -> List.of(new Object());
          };
        }
      }
      """;
  private static final String PYTHON =
      """
      import random
      OWN, SEEDED, RESEEDED = random.Random(), random.Random(42), random.Random()
      RESEEDED.seed(42)
      class Hidden:
          def __init__(self): self.id = SEEDED.random()
          def __repr__(self): return "Hidden"
      def apply(state, op): return eval(op.node)
      def merge(a, b): return OWN.random()
      """;

  private static RuleProgram java;
  private static RuleProgram python;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    java = Programs.start(Files.writeString(folder.resolve("Tags.java"), JAVA));
    python = Programs.start(Programs.write(folder, PYTHON));
  }

  @AfterAll
  static void stop() {
    java.close();
    python.close();
  }

  private static ProgramState tag(String language, String source, int number) {
    var program = language.equals("java") ? java : python;
    var update = new Update(Operation.of(1), new ActorId(source, 0), number, number);
    return program.apply(program.empty(), update);
  }

  @ParameterizedTest
  @CsvSource({
    "java, static",
    "java, lazy",
    "java, local",
    "java, stream",
    "java, secure",
    "java, default",
    "java, subclass",
    "java, date",
    "java, zoned",
    "java, clock",
    "python, OWN.random()"
  })
  void eachUpdateGetsItsOwnTag(String language, String source) {
    assertThat(tag(language, source, 1).key()).isNotEqualTo(tag(language, source, 2).key());
  }

  @Test
  void updatesInOneMillisecondGetDifferentNanoseconds() {
    var replica = new ActorId("nano", 0);

    var first = java.apply(java.empty(), new Update(Operation.of(1), replica, 1, 7));
    var second = java.apply(java.empty(), new Update(Operation.of(1), replica, 2, 7));

    assertThat(second.key()).isNotEqualTo(first.key());
  }

  @Test
  void seedThatTheRuleSetsIsKept() {
    assertThat(tag("java", "reseeded", 1).text()).isEqualTo("true");
  }

  @ParameterizedTest
  @CsvSource({
    "java, seeded, rule.unrepeatable.apply",
    "java, object, rule.marker.apply",
    "python, SEEDED.random(), rule.unrepeatable.apply",
    "python, RESEEDED.random(), rule.unrepeatable.apply",
    "python, {object()}, rule.marker.apply",
    "python, Hidden(), rule.unseen.apply"
  })
  void refusedTagGetsItsCauseAndAdvice(String language, String source, String key) {
    var fault = faultOf(() -> tag(language, source, 1));

    assertThat(fault.kind()).isEqualTo(Kind.UNREPEATABLE);
    assertThat(problem(fault).hasKey(key)).as(fault.getMessage()).isTrue();
    assertThat(fault.getMessage()).contains("op.node", "op.number");
  }

  @Test
  void mergeMayNotDrawNumbers() {
    for (var program : new RuleProgram[] {java, python}) {
      var fault = faultOf(() -> program.merge(program.empty(), program.empty()));

      assertThat(problem(fault).hasKey("rule.unrepeatable")).as(fault.getMessage()).isTrue();
    }
  }
}
