package hearsay.cli.rule;

import static hearsay.verify.rule.check.PythonRules.PN_COUNTER;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.cli.RootCommand;
import hearsay.verify.rule.check.PythonRules;
import hearsay.verify.rule.check.RuleCheck;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reports say whose work they checked and where states differ, and `rule play` agrees with them.
@Tag("long")
class RuleReportTest {
  private static final Texts HINTS = Texts.of(RuleCheck.class);

  /// Each copy's lambda still reads the first object.
  private static final String LAMBDA =
      """
      TYPE = "counter"
      class Tally:
          def __init__(self):
              self.n = 0
              self.total = lambda: self.n
      def empty(): return Tally()
      def apply(s, op):
          s.n += op.amount if op.kind == "increment" else -op.amount
          return s
      def merge(a, b):
          a.n += b.n
          return a
      def value(s): return s.total()
      """;

  private static final String JAVA_BODY =
      """
        static final String TYPE = "counter";
        record Op(long amount) {}
        static class S { long n; }
        static S empty() { return new S(); }
        static S apply(S s, Op op) { s.n += op.amount(); return s; }
        static S merge(S a, S b) { a.n += b.n; return a; }
        static long value(S s) { return s.n; }
      """;

  private String err = "";
  private int exitCode;
  @TempDir private Path directory;

  @Test
  void studentsWithoutARuleHaveARowInEveryFormat() throws IOException {
    write("class/a/counter.py", "");
    write("class/b/counter.ipynb", "{}");
    write("class/c.zip", "damaged");
    write("class/__MACOSX/a/x.py", "");
    var root = directory.resolve("class").toString();
    var excel = directory.resolve("marks.csv");

    assertThat(run("check", root, "--excel", excel.toString()).lines().skip(1))
        .satisfiesExactly(
            row -> assertThat(row).contains("counter.py,,not-loaded,missing,"),
            row ->
                assertThat(row)
                    .contains("counter.ipynb,,not-loaded,missing,", RuleTexts.get("table.type")),
            row -> assertThat(row).contains("c.zip,,not-loaded,unreadable,"));
    assertThat(exitCode).isOne();
    assertThat(excel).content(UTF_16).hasLineCount(4);
    assertThat(run("check", root, "--json")).hasLineCount(3);
    assertThat(run("check", root + "/a", root + "/b", root + "/c.zip")).hasLineCount(4);
    assertThat(run("check", root + "/b")).hasLineCount(2);
    assertThat(exitCode).isEqualTo(2);
  }

  @Test
  void javaReportNamesTheClass() throws IOException {
    var file =
        write("Counter.java", "class Counter {" + JAVA_BODY + "} class Answer {" + JAVA_BODY + "}");

    assertThat(run("check", file))
        .contains(Detail.of("rule.class.others", "Counter", "Answer").text());
  }

  @Test
  void pythonTableAndJsonNameTheClass() throws IOException {
    var file =
        write(
            "counter.py",
            """
            TYPE = "counter"
            class Lecture:
                def empty(): return 0
                def apply(s, op): return s
                def merge(a, b): return a
                def value(s): return s
            class Answer(Lecture): pass
            empty, apply, merge, value = Lecture.empty, Lecture.apply, Lecture.merge, Lecture.value
            """);

    assertThat(run("check", directory.toString()))
        .contains(Detail.of("rule.class.others", "Lecture", "Answer").text());
    assertThat(run("check", file, "--json"))
        .contains("\"class\":\"Lecture\",\"otherClasses\":[\"Answer\"]");
  }

  @Test
  void namesTheFieldOfStatesThatPrintAlike() throws IOException {
    var file =
        write(
            "counter.py",
            LAMBDA.replace("self.total = lambda: self.n", "pass").replace("s.total()", "s.n")
                + "Tally.__repr__ = lambda _: 'Tally'\n");

    assertThat(run("check", file))
        .contains(Detail.of("rule.differs", "state.n", "n1", 1, "merge(n1, n1)", 2).text());
  }

  @Test
  void namesThePlaceBeyondTheEndOfAShortenedState() throws IOException {
    var file =
        write(
            "counter.py",
            PN_COUNTER
                + "calls = iter(range(10 ** 9))\n"
                + "def apply(s, op): return [0] * 300 + [next(calls)]\n");

    assertThat(run("check", file)).contains("state[300]");
  }

  @Test
  void playShowsTheRulesOwnObjects() throws IOException {
    var file = write("counter.py", LAMBDA);

    assertThat(run("play", file, "n1+1 n1>n2 n1>n2", "--json")).contains("\"n1\":1,\"n2\":2");
    assertThat(err).contains(HINTS.get("play.own").replace('’', '\''), "value(state)");
  }

  @Test
  void playOnRealNodesSaysThatTheyUseCopies() throws IOException {
    run("play", write("counter.py", LAMBDA), "nodes 3; n1+1; crash n3");

    assertThat(err).contains(RuleTexts.get("play.copies").replace('’', '\''));
  }

  @Test
  void longStoryGetsANoteOnlyIfItsCopiesAreInDoubt() throws IOException {
    var story = "n1+1" + " n1>n2 n2>n1".repeat(40);

    assertThat(run("play", write("right.py", PN_COUNTER), story)).contains("n2: 1");
    assertThat(err).isEmpty();
    run("play", write("lambda.py", LAMBDA), story);
    assertThat(err).contains(HINTS.get("play.long").replace('’', '\''));
  }

  private String write(String name, String text) throws IOException {
    return PythonRules.write(directory.resolve(name), text).toString();
  }

  private String run(String... arguments) {
    var out = new StringWriter();
    var errors = new StringWriter();
    var words = Stream.concat(Stream.of("rule"), Stream.of(arguments)).toArray(String[]::new);
    exitCode =
        RootCommand.execute(new PrintWriter(out, true), new PrintWriter(errors, true), words);
    err = errors.toString().replace('’', '\'');
    return out.toString();
  }
}
