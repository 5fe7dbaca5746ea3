package hearsay.verify.rule.program;

import static hearsay.verify.rule.program.Programs.applied;
import static hearsay.verify.rule.program.Programs.faultOf;
import static hearsay.verify.rule.program.Programs.problem;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.rule.RuleFault.Kind;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleFileTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"UTF-8, true", "UTF-16LE, true"})
  @Tag("long")
  void fileLoadsAsPeopleSaveIt(String encoding, boolean hasMark) throws IOException {
    var code =
        """
        import json, helper
        def apply(state, op):
        \treturn json.dumps(helper.WORD) + "größer"
        if __name__ == "__main__":
        \traise SystemExit
        """;
    var text = Files.readString(Programs.write(folder, code)).replace("\n", "\r\n");
    var own = Files.createDirectory(folder.resolve("my rules"));
    var file = own.resolve("json.py");
    Files.writeString(file, (hasMark ? "\uFEFF" : "") + text, Charset.forName(encoding));
    var helper = Files.writeString(own.resolve("helper.py"), "WORD = 7");

    try (var program = Programs.start(file)) {
      assertThat(program.name()).isEqualTo("json.py");
      assertThat(applied(program, 1).text()).isEqualTo("'7größer'");
    }
    assertThat(own.toFile().listFiles()).containsOnly(file.toFile(), helper.toFile());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          def merge(a, b)           ; SYNTAX    ; 2 ; SyntaxError
          TYPE = “cart”             ; SYNTAX    ; 2 ; U+201C
          TYPE = "set"              ; MISSING   ; 0 ; TYPE
          merge = None              ; MISSING   ; 0 ; def merge(a, b):
          def apply(state): pass    ; MISSING   ; 2 ; def apply(state, op):
          import no_such_module     ; EXCEPTION ; 2 ; ModuleNotFoundError
          exit()                    ; EXIT      ; 2 ; exit
          """)
  @Tag("long")
  void loadFailureNamesItsCause(String code, Kind kind, int line, String cause) throws IOException {
    var file = Programs.write(folder, "# The first line\n" + code);

    var fault = faultOf(() -> Programs.start(file));

    assertThat(fault.kind()).isEqualTo(kind);
    assertThat(fault.line().orElse(0)).isEqualTo(line);
    assertThat(fault.getMessage()).startsWith("rule.py").contains(cause);
  }

  @Test
  @Tag("long")
  void onlyCommentsMayHaveBytesThatAreNotUtf8() throws IOException {
    var file = Programs.write(folder, "");
    var code = Files.readString(file);
    var latin = Charset.forName("ISO-8859-1");

    Files.writeString(file, "WORD = 7  # Größe\n" + code, latin);
    Programs.start(file).close();

    Files.writeString(file, "# Größe\nWORD = '# Größe'\n" + code, latin);
    assertThat(faultOf(() -> Programs.start(file))).hasMessageContainingAll("line 2", "UTF-8");
  }

  @Test
  void emptyWithoutReturnIsNotTakenForTheStateNone() throws IOException {
    try (var program = Programs.start(Programs.write(folder, "def empty(): set()"))) {
      assertThat(problem(faultOf(program::empty)).hasKey("rule.none")).isTrue();
    }
  }

  @Test
  void missingFileAndMissingPythonAreToldApart() throws IOException {
    var absent = folder.resolve("absent");
    var source = RuleSource.ofFile(Programs.write(folder, ""), absent.toString());

    assertThat(faultOf(() -> Programs.start(absent)).kind()).isEqualTo(Kind.UNREADABLE);
    assertThat(faultOf(() -> RuleProgram.start(source)).kind()).isEqualTo(Kind.NO_PYTHON);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  @Tag("long")
  void searchSkipsProgramsThatAreNotPython() throws InterruptedException {
    var absent = folder.resolve("absent").toString();

    assertThat(PythonLauncher.startFirst(List.of(absent, "false", "echo"), _ -> {})).isEmpty();
    var started = PythonLauncher.startFirst(List.of(absent, "false", "python3"), _ -> {});
    try (var child = started.orElseThrow().child()) {
      assertThat(child.isAlive()).isTrue();
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  @Tag("long")
  void wrapperMayPrintBeforePythonStartsAndItsComplaintIsQuoted() throws IOException {
    var file = Programs.write(folder, "");
    var wrapper = folder.resolve("wrapper");
    var source = RuleSource.ofFile(file, wrapper.toString());
    Files.writeString(wrapper, "#!/bin/sh\nprintf 'Installing\\nDone'; exec python3 \"$@\"");
    assertThat(wrapper.toFile().setExecutable(true)).isTrue();

    try (var program = RuleProgram.start(source)) {
      assertThat(program.interpreter().orElseThrow()).matches("Python 3\\.\\d+\\.\\d+");
    }
    Files.writeString(wrapper, "#!/bin/sh\necho 'no such version' >&2");
    assertThat(faultOf(() -> RuleProgram.start(source))).hasMessageContaining("no such version");
  }

  @Test
  @Tag("long")
  void helperModulePrintsItsAttributesAndIsNamedInErrors() throws IOException {
    Files.writeString(
        folder.resolve("tally.py"),
        "class Tally:\n  def __init__(self): self.ups = {}\ndef larger(): return maximum()");
    var code = "from tally import *\nempty = Tally\ndef merge(a, b): return larger()";

    try (var program = Programs.start(Programs.write(folder, code))) {
      var fault = faultOf(() -> program.merge(program.empty(), program.empty()));

      assertThat(program.empty().text()).isEqualTo("Tally(ups={})");
      assertThat(fault.getMessage())
          .containsSubsequence("rule.py", "merge", "tally.py", "3", "larger", "NameError");
    }
  }
}
