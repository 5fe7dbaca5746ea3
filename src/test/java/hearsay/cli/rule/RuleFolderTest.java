package hearsay.cli.rule;

import static hearsay.verify.rule.check.PythonRules.PN_COUNTER;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.file.SubmissionFolder;
import hearsay.base.file.Zips;
import hearsay.base.text.Texts;
import hearsay.cli.RootCommand;
import hearsay.cli.option.ProgramOptions;
import hearsay.verify.rule.check.PythonRules;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class RuleFolderTest {
  private static final String FUNCTIONS =
      "def empty(): 0|def apply(s, o): 0|def merge(a, b): 0|def value(s): 0|";
  private static final String JAVA_PARTS =
      "static String TYPE = \"cart\"; static T empty() {} static T apply() {} static T merge() {}"
          + " static T value() {}";
  private static final Map<String, String> TEXTS =
      Map.of(
          "rule",
          "import names|TYPE: str = 'cart'|" + FUNCTIONS,
          "functions",
          FUNCTIONS,
          "front",
          "TYPE = 'cart'|from impl import (|  empty, apply,|  merge, value)",
          "script",
          "from cart import *|merge(empty(), empty())",
          "other",
          "class Tags:|  def merge(self): 0|  def value(self): 0|  def empty(self): 0",
          "java",
          "static final String TYPE = \"cart\"; static Set<Tag> empty() {} static int[] merge(A"
              + " a) {}");

  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  /// A file is written as its path and the key of its text. A star marks those that get a row.
  @ParameterizedTest
  @CsvSource({
    "*a/cart.py=rule a/names.py=other a/tests/__init__.py=other a/tests/check.py=script",
    "*cart.py=rule names.py=other demo.py=script test_it.py=other notes.pdf=other .old.py=rule",
    "*all/anna.py=rule *all/ben.py=other",
    "*a/src/cart.py=rule a/tools/plot.py=other *b/cart.py=other",
    "*a/cart.py=rule *a/old.py=rule *b/test_cart.py=rule",
    "*a/cart.py=front a/impl.py=functions *b/impl.py=functions",
    "*a/src/main/java/edu/uni/lab/Cart.java=java a/Main.java=other *b/Cart.JAVA=other"
        + " *c/CartTest.java=other"
  })
  void everyAttemptGetsARowAndEveryOtherFileIsListed(String layout) throws IOException {
    var files = List.of(layout.split(" ", -1));
    var entries =
        files.stream()
            .map(file -> file.replace("*", "").split("=", 2))
            .flatMap(file -> Stream.of(file[0], TEXTS.getOrDefault(file[1], "").replace('|', '\n')))
            .toArray(String[]::new);
    for (int i = 0; i < entries.length; i += 2) {
      PythonRules.write(directory.resolve("class").resolve(entries[i]), entries[i + 1]);
    }
    Zips.write(directory.resolve("class.zip"), entries);

    for (var root : List.of(directory.resolve("class"), directory.resolve("class.zip"))) {
      var names = rules(root);
      for (var file : files) {
        var name =
            root + File.separator + file.replaceAll("\\*|=.*", "").replace('/', File.separatorChar);
        assertThat(names.contains(name)).as(name).isEqualTo(file.startsWith("*"));
        assertThat(err.toString().contains(name)).as(name).isEqualTo(!file.startsWith("*"));
      }
    }
  }

  /// Each line is a file and its text. A star marks those that get a row.
  static Stream<String> submissions() {
    return Stream.of(
        """
        *anna_101_9001_Counter.java: class Counter { $JAVA Tally t; }
        anna_101_9002_Tally.java: class Tally { static T empty() {} static T merge() {} static T value() {} }
        anna_101_9003_Notes.java: class Notes {}
        *ben_LATE_102_9004_counter-1.py: from tally import *|$PYTHON
        ben_LATE_102_9005_tally.py: import dots
        ben_LATE_102_9006_dots.py: x = 1
        *cem_103_9007_Tally.java: class Tally {}
        *dora_104_9008_counter.py: print(
        """,
        """
        *PnCounter.java: class PnCounter { $JAVA Pair p; }
        Pair.java: class Pair { Object up = GCounter.empty(); }
        GCounter.java: class GCounter { $JAVA }
        *pn.py: from parts import pair|$PYTHON
        parts/pair.py: from .grow import merge
        parts/grow.py: $PYTHON
        """,
        """
        *Counter.java: class Counter { $JAVA void main() { Slow.empty(); } }
        *Slow.java: class Slow { $JAVA }
        *First.java: class First { $JAVA Counter.Op op; /* Counter.empty() */ }
        *Counter (1).java: class Counter { $JAVA Counter self; }
        CounterTest.java: class CounterTest { $JAVA Object o = Counter.empty(); }
        Main.java: class Main { void main() { Counter.empty(); } }
        """,
        """
        *anna/src/shop/Counter.java: package shop; class Counter { $JAVA }
        anna/src/shop/Main.java: package shop; class Main { void main() {} }
        """,
        """
        *anna.java: class Counter { $JAVA Tally t; }
        *ben.java: class Tally {} class Counter { static T empty() {} static T apply() {} static T merge() {} static T value() {} }
        """,
        """
        *A.java: class A { $JAVA Object o = B.empty(); }
        *B.java: class B { $JAVA Object o = C.empty(); }
        *C.java: class C { $JAVA Object o = A.empty(); }
        """,
        """
        *counter.py: from collections import Counter|import random # import old|$PYTHON
        *random.py: $PYTHON
        *old.py: $PYTHON|if __name__ == "__main__":|  import counter
        *demo.py: from counter import *|value = 3
        """,
        """
        *a/Counter.java: class Counter { static String TYPE = "counter"; T merge() {} Tally t; }
        a/Tally.java: class Tally { static T empty() {} static T merge() {} static T value() {} }
        *b/Counter.java: class Counter extends Base { static String TYPE = "counter"; }
        b/Base.java: class Base { $JAVA }
        """,
        """
        *Homework 3 on replicated counters_o'neil_attempt_2026-03-01-10-30-00_Counter.java: class Counter { $JAVA Tally t; }
        Homework 3 on replicated counters_o'neil_attempt_2026-03-01-10-30-00_Tally.java: class Tally {}
        *Homework 3 on replicated counters_smith_attempt_2026-03-01-10-30-00_Tally.java: class Tally {}
        *hw3_anna.py: $PYTHON
        *hw3_ben.py: x = 1
        """);
  }

  @ParameterizedTest
  @MethodSource("submissions")
  void helpersGetNoRowAndSubmissionsKeepTheirs(String layout) throws IOException {
    var entries = new ArrayList<String>();
    for (var line : layout.lines().toList()) {
      var file = line.replaceFirst("^\\*", "").split(": ", 2);
      var text =
          file[1]
              .replace("$PYTHON", "TYPE = 'cart'|" + FUNCTIONS)
              .replace("$JAVA", JAVA_PARTS)
              .replace('|', '\n');
      entries.addAll(List.of(file[0], text));
      PythonRules.write(directory.resolve("class").resolve(file[0]), text);
    }
    Zips.write(directory.resolve("class.zip"), entries.toArray(String[]::new));

    for (var root : List.of(directory.resolve("class"), directory.resolve("class.zip"))) {
      var names = rules(root);
      for (var line : layout.lines().toList()) {
        var path = line.replaceAll("^\\*|: .*", "").replace('/', File.separatorChar);
        var name = root + File.separator + path;
        assertThat(names.contains(name)).as(name).isEqualTo(line.startsWith("*"));
        assertThat(err.toString().contains(name + ":")).as(name).isEqualTo(!line.startsWith("*"));
      }
    }
  }

  @Test
  @Tag("long")
  void namesThatCannotBeUnpackedStillTellStudentsApart() throws IOException {
    var rule = PN_COUNTER + "import shown\ndef value(s): return shown.VALUE\n";
    var zip =
        Zips.write(
            directory.resolve("all.zip"),
            "Ann O'Neil_7_assignsubmission_file_rule.py",
            rule,
            "Ann O'Neil_7_assignsubmission_file_shown.py",
            "VALUE = 0",
            "Ben O'Neil_8_assignsubmission_file_rule.py",
            rule);
    var out = new StringWriter();

    RootCommand.execute(
        new PrintWriter(out, true), new PrintWriter(err, true), "rule", "check", zip.toString());

    assertThat(out.toString().lines().skip(1))
        .satisfiesExactly(
            row -> assertThat(row).contains("_7_assignsubmission_file_rule.py,counter,broken,"),
            row -> assertThat(row).contains(",not-loaded,", "'shown'").doesNotContain("entry#"));
  }

  @Test
  void rowsAreSortedAsAClassListAndRemarkOnAnUnstatedEncoding() throws IOException {
    var names = Stream.of("Zoe.pdf", "Özil.pdf", "cem.pdf");
    var entries = names.map(it -> Zips.unstated(it, StandardCharsets.UTF_8)).toList();
    var zip = Zips.write(directory.resolve("all.zip"), entries);
    var out = new StringWriter();

    RootCommand.execute(
        new PrintWriter(out, true), new PrintWriter(err, true), "rule", "check", zip.toString());

    var remark = Texts.of(SubmissionFolder.class).get("zip.utf8", "Özil.pdf");
    assertThat(out.toString().lines().skip(1))
        .satisfiesExactly(
            row -> assertThat(row).contains("cem.pdf"),
            row -> assertThat(row).contains(remark),
            row -> assertThat(row).contains("Zoe.pdf"));
    assertThat(err.toString()).contains(remark);
  }

  private List<String> rules(Path root) {
    var command = new CommandLine(CommandSpec.create()).setErr(new PrintWriter(err, true));
    try (var folder = new RuleFolder(command.getCommandSpec(), new ProgramOptions())) {
      return folder.work(root.toString(), false).stream().map(MarkedWork::name).toList();
    }
  }

  @Test
  @Tag("long")
  void zippedRulesUseTheirOwnHelpersAndReachTheExcelTable() throws IOException {
    var rule = PN_COUNTER + "import shown\ndef value(s): return shown.VALUE\n";
    var zip =
        Zips.write(
            directory.resolve("all.zip"),
            "a/rule.py",
            rule,
            "a/shown.py",
            "VALUE = 0",
            "b?/rule.py",
            rule,
            "b?/shown.py",
            "raise ValueError('größe')");
    var excel = directory.resolve("marks.csv");
    var out = new StringWriter();

    int exitCode =
        RootCommand.execute(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            "rule",
            "check",
            zip.toString(),
            "--excel",
            excel.toString());

    assertThat(exitCode).isOne();
    assertThat(out.toString().replace(File.separatorChar, '/').lines().skip(1))
        .satisfiesExactly(
            row -> assertThat(row).contains("all.zip/a/rule.py,counter,broken,").endsWith(",n1+1"),
            row -> assertThat(row).contains("all.zip/b?/rule.py,,not-loaded,"));
    assertThat(excel).content(UTF_16).contains("\"counter\"\t\"broken\"", "größe");
  }
}
