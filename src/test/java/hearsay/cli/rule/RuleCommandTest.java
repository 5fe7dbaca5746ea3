package hearsay.cli.rule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Approvals;
import hearsay.cli.RootCommand;
import hearsay.engine.net.http.Json;
import hearsay.journal.Bookmark;
import hearsay.journal.file.RecordingFile;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class RuleCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  private int run(String... arguments) {
    return RootCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
  }

  private JsonNode json() {
    return Json.parse(out.toString().getBytes(UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lww    | n1+milk n1>n2 n1-milk    | {"nodes":{"n1":[],"n2":["milk"]}}
          or-set | n2+milk n2+eggs n2+bread | {"nodes":{"n1":[],"n2":["bread","eggs","milk"]}}
          pn     | n1-10 n2+1 n1>n2         | {"nodes":{"n1":-10,"n2":-9}}
          pn     | A+1 > m1 A:restart m1>B  | {"nodes":{"n1":0,"n2":1}}
          """)
  void playPrintsEveryNodeAsJson(String rule, String story, String expected) {
    assertThat(run("rule", "play", rule, story, "--json")).isZero();
    assertThat(out.toString().strip()).isEqualTo(expected);
  }

  @Test
  void onlyAnUnquotedStoryGetsAdviceOnQuotes() {
    var advice = RuleTexts.get("story.unquoted", "").substring(0, 20);

    assertThat(run("rule", "play", "pn", "n1+1 m1")).isEqualTo(2);
    assertThat(err.toString()).contains("m1>n2").doesNotContain(advice);
    assertThat(run("rule", "play", "pn", "n1+1", "m1")).isEqualTo(2);
    assertThat(err.toString()).contains(advice);
  }

  @Test
  @Tag("long")
  void reportsAreReadable() {
    assertThat(run("rule", "play", "lww", "n1+milk n1>n2 n1-milk n2+eggs n2>n1 n3>n1")).isZero();
    for (var rule : new String[] {"lww", "siblings", "versioned"}) {
      out.write(System.lineSeparator());
      assertThat(run("rule", "check", rule)).isOne();
    }
    out.write(System.lineSeparator());
    assertThat(run("rule", "check", "or-set")).isZero();

    Approvals.verify("rule-reports", out.toString().replace(System.lineSeparator(), "\n"));
  }

  @Test
  void failedCheckNamesThePropertyAndRecordsItsStory() throws Exception {
    var file = directory.resolve("story.hearsay");

    assertThat(run("rule", "check", "lww", "--json", "--save", file.toString())).isOne();

    assertThat(out.toString())
        .startsWith(
            "{\"passed\":false,\"broken\":\"meaning\",\"story\":[\"n1+milk\",\"n2+eggs\",\"n1>n2\"],");
    assertThat(json().path("verdict").asString()).isEqualTo("broken");
    assertThat(json().path("witness")).isEqualTo(json().path("story"));
    assertThat(json().path("stories").asInt()).isPositive();
    assertThat(RecordingFile.read(file, _ -> {}).bookmarks())
        .extracting(Bookmark::name)
        .containsExactly("n1+milk", "n2+eggs", "n1>n2");
  }

  @Test
  @Tag("long")
  void lawsOnlyLeavesOutMeaning() {
    var file = directory.resolve("none.hearsay");

    assertThat(run("rule", "check", "siblings", "--laws-only", "--json", "--save=" + file))
        .isZero();

    assertThat(out.toString()).startsWith("{\"passed\":true,\"broken\":null,\"story\":[],");
    assertThat(out.toString()).contains("\"verdict\":\"passed\",\"witness\":null");
    assertThat(err.toString()).isNotBlank();
    assertThat(file).doesNotExist();
  }

  @Test
  @Tag("long")
  void builtInRuleCanBeTheModel() {
    assertThat(run("rule", "check", "lww", "--like", "lww")).isZero();
    assertThat(run("rule", "check", "or-set", "--like", "lww")).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "rule, --help",
    "rule check, RULE",
    "rule check crdt, or-set",
    "rule check lww --save run.png, .hearsay",
    "rule check lww --save no/such/run.hearsay, run.hearsay",
    "rule check lww --like orset, or-set",
    "rule check lww --like pn, pn",
    "rule play lww, STORY",
    "rule play lww n1+milk n1 n1-milk, '>'",
    "rule play pn n1+1 m1>n2, n1>m1",
    "rule play lww n1-milk, n1-milk"
  })
  void badInputExitsWithTwo(String command, String mentioned) {
    assertThat(run(command.split(" ", -1))).isEqualTo(2);
    assertThat(err.toString()).contains(mentioned);
    assertThat(out.toString()).isEmpty();
  }
}
