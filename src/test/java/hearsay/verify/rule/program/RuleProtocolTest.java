package hearsay.verify.rule.program;

import static hearsay.verify.rule.program.Programs.applied;
import static hearsay.verify.rule.program.Programs.faultOf;
import static hearsay.verify.rule.program.Programs.increment;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.file.Resources;
import hearsay.base.platform.OperatingSystem;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.RuleFault.Kind;
import hearsay.verify.rule.Call;
import hearsay.verify.rule.Meaning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Programs that `--command` starts.
class RuleProtocolTest {
  private static final String HELLO = "read r; echo '{\"type\":\"counter\"}'; ";

  @TempDir Path folder;

  private RuleSource script(String code) throws IOException {
    return RuleSource.ofCommand("sh", Files.writeString(folder.resolve("my rule.sh"), code));
  }

  @Test
  @Tag("long")
  void javaProgramWithoutACommandNamesTheOption() throws IOException {
    var file = Files.writeString(folder.resolve("Mine.java"), "class Mine { void main() {} }");

    assertThat(faultOf(() -> Programs.start(file)).getMessage()).contains("--command java");
  }

  @Test
  @Tag("long")
  void javaExampleIsAPnCounterThatReportsItsErrors() throws IOException {
    var trap = "if (op.amount() == 13) throw new IllegalStateException(\"a \\\"b\\\"\"); ";
    var marker = "var totals =";
    var code = Resources.text(RuleProgram.class, "Counter.java.txt").replace(marker, trap + marker);
    var file = Files.writeString(folder.resolve("Mine.java"), code);
    var java = Path.of(System.getProperty("java.home"), "bin", "java");
    var source = RuleSource.ofCommand("'" + java + "'", file);

    try (var program = RuleProgram.start(source, Programs.GENEROUS)) {
      var one = applied(program, 10);
      var other =
          program.apply(program.empty(), new Update(Operation.of(-3), new ActorId("n2", 2), 1, 2));
      var both = program.merge(one, other);
      var fault = faultOf(() -> applied(program, 13));

      assertThat(program.meaning()).isEqualTo(Meaning.COUNTER);
      assertThat(both.value().text()).isEqualTo("7");
      assertThat(both.text()).isEqualTo("State[plus={n1=10}, minus={n2#2=3}]");
      assertThat(program.merge(other, both)).isEqualTo(both);
      assertThat(fault.getMessage()).contains("Mine.java", "IllegalStateException: a \"b\"");
      assertThat(code.lines().toList().get(fault.line().orElseThrow() - 1)).contains(trap);
    }
  }

  @ParameterizedTest
  @DisabledOnOs(OS.WINDOWS)
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          yes                                              | PROTOCOL     | ‘y’
          yes '{"state":1,"value":1}'                      | PROTOCOL     | "state"
          yes '{"state":"a","value":1.5}'                  | PROTOCOL     | "value"
          yes '{"state":"a","value":1,"equals":"b"}'       | PROTOCOL     | "equals"
          yes '{"state":"a","value":1} {}'                 | PROTOCOL     | {}
          yes '{"error":"no \\u001b[2J","line":4}'         | EXCEPTION    | no ?[2J
          seq -f '{"state":"%g","value":1}' 2; exec cat    | UNREPEATABLE | 2
          seq -f '{"state":"a","value":%g}' 2; exec cat    | UNREPEATABLE | 2
          exec cat /dev/zero                               | TOO_LARGE    | 1048576
          echo 'an Error' >&2; echo '  at x' >&2; exit 3   | EXIT         | 3: an Error
          """)
  void misbehaviourIsNamed(String code, Kind kind, String cause) throws IOException {
    try (var program = RuleProgram.start(script(HELLO + code), Programs.GENEROUS)) {
      var fault = faultOf(program::empty);

      assertThat(fault.kind()).isEqualTo(kind);
      assertThat(fault.getMessage()).startsWith("my rule.sh").contains(cause);
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void silentProgramIsStopped() throws IOException {
    var source = script("exec sleep 600");

    var fault = faultOf(() -> RuleProgram.start(source, Duration.ofMillis(50)));

    assertThat(fault.kind()).isEqualTo(Kind.TIMEOUT);
  }

  @Test
  @Tag("long")
  void batchLargerThanThePipesIsAnsweredInOrder() throws IOException {
    try (var program = Programs.start(Programs.write(folder, ""))) {
      var empty = program.empty();

      program.prefetch(
          IntStream.rangeClosed(1, 5000)
              .mapToObj(i -> new Call.Apply<>(empty, increment(i)))
              .toList());
      program.close(); // from here on, only cached results are available

      assertThat(IntStream.rangeClosed(1, 5000))
          .allMatch(i -> applied(program, i).text().equals(i.toString()));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          LINUX   ; java  -cp 'a b' "c 'd'"e ''    ; java|-cp|a b|c 'd'e|
          LINUX   ; a\\ b "c\\"d" 'e\\' $HOME *    ; a b|c"d|e\\|$HOME|*
          LINUX   ; C:\\jdk\\java.exe Rule.java    ; C:\\jdk\\java.exe|Rule.java
          WINDOWS ; "C:\\My Files\\" \\\\host\\x   ; C:\\My Files\\|\\\\host\\x
          """)
  void commandIsSplitWithoutAShell(OperatingSystem system, String command, String words) {
    system.simulate(
        () -> assertThat(String.join("|", CommandWords.split(command))).isEqualTo(words));
  }

  @Test
  void unusableCommandIsALoadFailure() {
    var absent = RuleSource.ofCommand("'" + folder.resolve("absent") + "' --fast", null);

    assertThat(absent.name()).isEqualTo("absent");
    assertThat(faultOf(() -> RuleProgram.start(absent)).kind()).isEqualTo(Kind.UNREADABLE);
    assertThat(faultOf(() -> RuleSource.ofCommand(" ", null)).kind()).isEqualTo(Kind.UNREADABLE);
    assertThat(faultOf(() -> RuleSource.ofCommand("java 'x", null)).kind())
        .isEqualTo(Kind.UNREADABLE);
  }
}
