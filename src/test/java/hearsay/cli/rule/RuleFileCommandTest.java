package hearsay.cli.rule;

import static hearsay.verify.rule.check.PythonRules.PN_COUNTER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.file.Resources;
import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Approvals;
import hearsay.cli.RootCommand;
import hearsay.engine.net.http.Json;
import hearsay.journal.Bookmark;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.RecordingFile;
import hearsay.verify.rule.check.PythonRules;
import hearsay.verify.rule.program.RuleProgram;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class RuleFileCommandTest {
  private static final String TAKES_OTHER = PN_COUNTER + "def merge(a, b): return b\n";
  private static final String SHOWS_ZERO = PN_COUNTER + "def value(s): return 0\n";
  private static final String MERGE_FAILS =
      PN_COUNTER + "def merge(a, b): return a | b if not (a and b) or a == b else 1 / 0\n";
  private static final String DECREMENT_FAILS =
      PN_COUNTER
          + "def apply(s, op): return s + Counter({(op.node, op.kind): {'increment': 1}[op.kind]})";

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  private int rule(Object... arguments) {
    var words = Stream.concat(Stream.of("rule"), Stream.of(arguments).map(Object::toString));
    return RootCommand.execute(
        new PrintWriter(out, true), new PrintWriter(err, true), words.toArray(String[]::new));
  }

  private Path file(String name, String source) throws IOException {
    return PythonRules.write(directory.resolve(name), source);
  }

  /// Returns the output with paths relative to the temporary folder.
  private String output() {
    return out.toString()
        .replace(directory + File.separator, "")
        .replace(File.separatorChar, '/')
        .replace("\r\n", "\n");
  }

  private List<JsonNode> json() {
    return out.toString().lines().map(line -> Json.parse(line.getBytes(UTF_8))).toList();
  }

  @Test
  @Tag("long")
  void reportsGuideAStudent() throws IOException {
    var cart = directory.resolve("cart.py");
    assertThat(rule("new", cart, "--type", "cart")).isZero();
    for (var file :
        List.of(
            cart,
            file("zero.py", SHOWS_ZERO),
            file("apply.py", DECREMENT_FAILS),
            file("merge.py", MERGE_FAILS))) {
      out.write(System.lineSeparator());
      assertThat(rule("check", file)).isOne();
    }

    Approvals.verify("rule-file-reports", output());
  }

  @Test
  void newLeavesAnExistingFileAlone() throws IOException {
    var file = file("mine.py", "# my work");

    assertThat(rule("new", file)).isEqualTo(2);

    assertThat(file).hasContent("# my work");
  }

  @Test
  @Tag("long")
  void newWritesTheJavaExample() {
    var file = directory.resolve("Mine.java");

    assertThat(rule("new", file)).isZero();

    assertThat(file)
        .content(UTF_8)
        .isEqualTo(Resources.text(RuleProgram.class, "Counter.java.txt"));
    assertThat(out.toString()).contains("--command java");
    assertThat(rule("play", file, "n1+10 n2-1 n1>n2 n1>n2", "--json")).isZero();
    assertThat(output()).contains("{\"n1\":10,\"n2\":9}");
  }

  @Test
  void javaCartIsPlainWithoutTheOption() {
    var file = directory.resolve("Cart.java");
    var plain = directory.resolve("Plain.java");

    assertThat(rule("new", file, "--type", "cart")).isZero();
    assertThat(rule("new", plain, "--type", "cart", "--plain")).isZero();

    assertThat(file).hasSameTextualContentAs(plain);
  }

  /// Each template is wrong: the counter adds a repeated state, and the cart takes the other's.
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          counter ; n1+1 n1>n2 n1>n2      ; {"n1":1,"n2":2}
          cart    ; n1+milk n2+eggs n1>n2 ; {"n1":["milk"],"n2":["milk"]}
          """)
  @Tag("long")
  void plainJavaTemplateRunsWithoutACommand(String type, String story, String values) {
    var file = directory.resolve("my " + type + ".java");
    assertThat(rule("new", file, "--plain", "--type", type)).isZero();
    assertThat(out.toString()).doesNotContain("--command");

    rule("play", file, story, "--json");

    assertThat(output()).contains(values);
  }

  @Test
  @Tag("long")
  void verdictNamesTheInterpreter() throws IOException {
    assertThat(rule("check", file("a.py", SHOWS_ZERO), "--json")).isOne();

    assertThat(json().getFirst().path("interpreter").asString()).startsWith("Python 3.");
  }

  @Test
  void playShowsTheValuesOfAFile() throws IOException {
    assertThat(rule("play", file("a.py", TAKES_OTHER), "n1+10 n2-1 n1>n2", "--json")).isZero();

    assertThat(output().strip()).isEqualTo("{\"nodes\":{\"n1\":10,\"n2\":10}}");
  }

  @Test
  @Tag("long")
  void playGivesAFileTheTimesAndReplicaIdsAndSendsItsWholeState() throws IOException {
    var source =
        """
        TYPE = "counter"
        def empty(): return {}
        def apply(s, op): return {**s, f"{op.node} {op.number}": op.time}
        def merge(a, b): return {**a, **b}
        def value(s): return sum(s.get(it, 0) for it in ("n1 1", "n1#2 1", "n2 1"))
        """;
    var story = "n1+1@-20>m1 n1:restart n1+1@500 m1>n2 n2+1>m2 m2>n3 m2>n1 m2>n1";

    assertThat(rule("play", file("a.py", source), story, "--json")).isZero();

    assertThat(output().strip()).isEqualTo("{\"nodes\":{\"n1\":485,\"n2\":-15,\"n3\":-15}}");
  }

  @Test
  @Tag("long")
  void playRecordsAStoryUpToTheMergeThatFails() throws Exception {
    var saved = directory.resolve("story.hearsay");
    var file = file("a.py", MERGE_FAILS);

    assertThat(rule("play", file, "n1+1 n2+1 n1>n2 n1+1", "--json", "--save", saved)).isOne();

    var fault = json().getFirst().path("fault");
    assertThat(fault.path("kind").asString()).isEqualTo("exception");
    assertThat(fault.path("line").asInt()).isEqualTo(8);
    assertThat(fault.path("call").asString()).isEqualTo("merge(a, b)");
    var session = RecordingFile.read(saved, _ -> {});
    assertThat(session.bookmarks())
        .extracting(Bookmark::name)
        .containsExactly("n1+1", "n2+1", "n1>n2");
    assertThat(session.journal().read(0, (int) session.journal().end()))
        .anyMatch(entry -> entry.event() instanceof JournalEvent.RuleFailed);
  }

  @ParameterizedTest
  @CsvSource({"check, --json", "play, n1+1"})
  @Tag("long")
  void fileThatCannotBeLoadedExitsWithTwo(String command, String argument) throws IOException {
    assertThat(rule(command, file("broken.py", "TYPE = 'counter'\ndef (:"), argument)).isEqualTo(2);

    assertThat(err.toString()).contains("broken.py", "2");
  }

  @Test
  @Tag("long")
  void folderGivesARowForEachFileWhateverTheOthersDo() throws IOException {
    file("zoe/rule.py", SHOWS_ZERO);
    file("anna, b/rule.py", "def (:");
    file("anna, b/notes.zip", "");
    file("ben.py", PN_COUNTER + "import os\ndef merge(a, b): os._exit(1)");
    for (var ignored : List.of("__pycache__/a.py", "__MACOSX/a.py", ".git/a.py", "._ben.py")) {
      file(ignored, "");
    }
    file("venv/pyvenv.cfg", "");
    file("venv/lib/a.py", "");

    assertThat(rule("check", directory, "=gone.py", "lww")).isOne();

    assertThat(output().lines())
        .satisfiesExactly(
            row -> assertThat(row).isEqualTo("file,type,verdict,reason,story,message,witness"),
            row -> assertThat(row).startsWith("\"anna, b/rule.py\",,not-loaded,syntax,,"),
            row -> assertThat(row).startsWith("ben.py,counter,fault,exit,n1>n2,"),
            row -> assertThat(row).startsWith("zoe/rule.py,counter,broken,meaning,n1+1,"),
            row -> assertThat(row).startsWith("'=gone.py,,not-loaded,unreadable,,"),
            row -> assertThat(row).startsWith("lww,cart,broken,meaning,n1+milk n2+eggs n1>n2,"));
    assertThat(err.toString().lines()).hasSize(3);
    assertThat(err.toString()).contains("notes.zip", "venv", "=gone.py");
  }

  @Test
  @Tag("long")
  void severalFilesGiveALineOfJsonEach() throws IOException {
    var slow = file("slow.py", PN_COUNTER + "import time\ndef merge(a, b): time.sleep(600)");

    assertThat(rule("check", slow, "versioned", "--json", "--time-limit", "1ms")).isOne();

    assertThat(json())
        .extracting(line -> line.path("file").asString())
        .containsExactly(slow.toString(), "versioned");
    assertThat(json().getFirst().path("fault").path("kind").asString()).isEqualTo("too-slow");
  }

  @Test
  @Tag("long")
  void commandGetsTheFileAndIsKeptInTheSuggestion() throws IOException {
    var program =
        file(
            "program.py",
            """
            import json, sys
            shown = int(open(sys.argv[1]).read()) if sys.argv[1:] else 0
            for line in sys.stdin:
                print(json.dumps({"type": "counter", "state": "s", "value": shown}), flush=True)
            """);
    var python = OperatingSystem.WINDOWS.isCurrent() ? "py" : "python3";
    var command = python + " \"" + program + '"';
    var seven = file("seven.txt", "7");

    assertThat(rule("play", "--command", command, "n1+1", "n1+1", "--json")).isZero();
    assertThat(rule("play", "--command", command, seven, "n1+1", "--json")).isZero();
    assertThat(json()).extracting(it -> it.at("/nodes/n1").asInt()).containsExactly(0, 7);

    assertThat(rule("check", "--command", command, seven)).isOne();
    assertThat(out.toString())
        .contains(RuleTexts.quoted(List.of(seven.toString(), "--command", command)));
  }

  @Test
  void suggestedArgumentsAreNotMistakenForOthers() {
    var files = Stream.of("a.py", "-a.py", "pn").map(Path::of).map(RuleTexts::argument);
    assertThat(files.map(it -> it.replace(File.separatorChar, '/')))
        .containsExactly("a.py", "./-a.py", "./pn");
    OperatingSystem.LINUX.simulate(() ->
        assertThat(RuleTexts.quoted(List.of("my $cart.py", "--python", "py")))
            .isEqualTo("'my $cart.py' --python py"));
  }

  @ParameterizedTest
  @CsvSource({
    "check orset, did you mean or-set",
    "check gone.py, gone.py",
    "check DIR, DIR",
    "check DIR --open, --open",
    "check lww --python python3, ./lww",
    "check --command a --python b, --python",
    "play DIR n1+1, DIR",
    "play --command a, STORY",
    "new DIR/cart, cart.py",
    "new DIR/a.py --type set, counter",
    "new DIR/gone/a.py, a.py"
  })
  void badInputExitsWithTwo(String command, String mentioned) {
    var words = Stream.of(command.split(" ", -1)).map(it -> it.replace("DIR", directory + ""));

    assertThat(rule(words.toArray())).isEqualTo(2);

    assertThat(err.toString()).contains(mentioned.replace("DIR", directory.toString()));
    assertThat(out.toString()).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }
}
