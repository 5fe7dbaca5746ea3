package hearsay.cli.rule;

import static hearsay.verify.rule.check.PythonRules.PN_COUNTER;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.file.Zips;
import hearsay.cli.RootCommand;
import hearsay.cli.option.ProgramOptions;
import hearsay.verify.rule.check.PythonRules;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class RuleFolderTest {
  private static final String FUNCTIONS =
      "def empty(): 0|def apply(s, o): 0|def merge(a, b): 0|def value(s): 0|";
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
        + " c/CartTest.java=other"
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

  private List<String> rules(Path root) {
    var command = new CommandLine(CommandSpec.create()).setErr(new PrintWriter(err, true));
    try (var folder = new RuleFolder(command.getCommandSpec(), new ProgramOptions())) {
      return folder.rules(root.toString()).stream().map(NamedRule::name).toList();
    }
  }

  @Test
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
