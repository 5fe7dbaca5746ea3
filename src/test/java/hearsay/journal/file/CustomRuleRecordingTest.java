package hearsay.journal.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Rule;
import hearsay.journal.CustomJournal;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.verdict.Verdict;
import hearsay.story.FileKind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class CustomRuleRecordingTest {
  @ParameterizedTest
  @EnumSource(names = {"CUSTOM_COUNTER", "CUSTOM_CART"})
  @Tag("long")
  void runIsReadBackWithAndWithoutABaseSnapshot(Rule rule) throws Exception {
    var run = CustomJournal.sample(rule);
    var whole = run.journal();
    for (int i = 0; i < 1_500; i++) {
      run.play("n1!n2");
    }
    var shortened = SessionFixtures.journal(run.entries(), 2_000);
    assertThat(shortened.base().ruleFaults()).containsOnlyKeys("n2");

    for (var journal : List.of(whole, shortened)) {
      var lines = SessionFixtures.lines(SessionFixtures.of(journal));
      var read = SessionFixtures.read(lines).journal();

      SessionFixtures.assertSame(read, journal, journal == whole ? 1 : 501);
      assertThat(read.latest().ruleName()).isEqualTo(CustomJournal.NAME);
      assertThat(Verdict.of(read.latest()))
          .isEqualTo(new Verdict.MergeFailed(List.of("n2"), CustomJournal.FAULT));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CUSTOM_COUNTER | "CUSTOM_COUNTER"   | "PN"                          | must have a name
          CUSTOM_COUNTER | "CUSTOM_COUNTER"   | "CUSTOM_CART"                 | does not suit
          CUSTOM_COUNTER | ,"ruleName":".*py" | ''                            | must have a name
          CUSTOM_COUNTER | "ruleName"         | "command":"python3","ruleName" | command
          CUSTOM_COUNTER | "value":10         | "value":"10"                  | value
          CUSTOM_COUNTER | "value":10         | "value":1.5                   | value
          CUSTOM_COUNTER | "value":10         | "value":1DIGITS               | 100 digits
          CUSTOM_COUNTER | "text":"           | "text":"LONG                  | at most
          CUSTOM_COUNTER | "ruleName":"       | "ruleName":"LONG              | at most
          CUSTOM_COUNTER | "amount":10        | "amount":"+milk"              | does not suit
          CUSTOM_COUNTER | "state":\\{.*31m"} | "state":0                     | state
          CUSTOM_CART    | "text":"           | "text":"LONG                  | at most
          CUSTOM_CART    | "CUSTOM_CART","his | "OR_SET","his                 | does not suit
          """)
  void editedRecordingIsRefusedWithItsCause(
      Rule rule, String pattern, String replacement, String cause) throws IOException {
    var lines = SessionFixtures.lines(SessionFixtures.of(CustomJournal.sample(rule).journal()));
    var expanded =
        replacement
            .replace("DIGITS", "0".repeat(100))
            .replace("LONG", "x".repeat(StoredRules.MAX_PAYLOAD_CHARS));
    var edited = lines.stream().map(line -> line.replaceFirst(pattern, expanded)).toList();

    assertThatThrownBy(() -> SessionFixtures.read(edited))
        .isInstanceOf(RecordingException.class)
        .hasMessageContaining(cause);
  }

  @ParameterizedTest
  @CsvSource({
    "counter, tally.py, n1 n2, MergeFailed",
    "compacted, tally.py, n1 n2, MergeFailed",
    "cart, basket.py, n3, CartAnomaly"
  })
  void storedSampleShowsItsFaultAndVerdictWithoutItsRule(
      String sample, String name, String failed, String verdict) throws Exception {
    var file = Path.of("src/test/resources/hearsay/released/format-8", sample + ".hearsay");

    var end = RecordingFile.read(file, _ -> {}).journal().latest();

    assertThat(end.ruleName()).isEqualTo(name);
    assertThat(end.ruleFaults()).containsOnlyKeys(failed.split(" "));
    assertThat(end.ruleFaults().values()).allMatch(fault -> fault.text().startsWith(name));
    assertThat(Verdict.of(end).getClass().getSimpleName()).isEqualTo(verdict);
  }

  @Test
  void builtInRuleCannotFail() throws IOException {
    var story = Story.of(Rule.PN, "n1").happens(new JournalEvent.RuleFailed("n1", Detail.NONE));
    var lines = SessionFixtures.lines(SessionFixtures.of(story.spread(1)));

    assertThatThrownBy(() -> SessionFixtures.read(lines)).hasMessageContaining("does not suit");
  }

  @Test
  void repeatedLargeStateIsChargedToTheMemoryBudgetOnce() throws Exception {
    var run = CustomJournal.counter(BigInteger::max, "n1", "n2");
    for (int i = 0; i < 20; i++) {
      run.play("n1>n2");
    }
    var text =
        String.join("\n", SessionFixtures.lines(SessionFixtures.of(run.journal())))
            .replace("\"text\":\"", "\"text\":\"" + "1, ".repeat(5_000));

    var read =
        new RecordingReader(
                new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), 1_000_000)
            .read();

    assertThat(read.journal().end()).isEqualTo(run.entries().size());
  }

  @Test
  void ruleFileIsNotOpenedAsARecording(@TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("Cart.PY"), "TYPE = 'cart'\n");

    assertThat(FileKind.RECORDING.refusal(file).orElseThrow()).contains("--rule-file");
  }
}
