package hearsay.verify.conformance;

import static hearsay.base.text.Wording.CONFORMANCE;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.verify.conformance.CaseResult.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class MarkTest {
  @ParameterizedTest
  @CsvSource({
    "applies-update, none",
    "digest-ack, pass",
    "heartbeats, good",
    "new-incarnation, good",
    "random-bytes, very_good",
    "omitted-address, excellent"
  })
  void oneSkippedCaseCostsAsMuchAsOneFailure(String id, String mark) {
    for (var outcome : List.of(Outcome.SKIPPED, Outcome.FAILED)) {
      var report = report(results(Rule.PN, id, outcome));

      assertThat(report.json().path("mark").asString()).as("%s", outcome).isEqualTo(mark);
    }
  }

  @Test
  void reportNamesWhatTheNextMarkNeeds() {
    var report = report(results(Rule.PN, "new-incarnation", Outcome.SKIPPED));

    assertThat(report.lines(false))
        .endsWith(
            CONFORMANCE.text("mark", CONFORMANCE.text("mark.good")),
            CONFORMANCE.text("next_mark", CONFORMANCE.text("mark.very_good"), "restart"));
  }

  @Test
  void skippedCaseKeepsTheExitStatusAndIsListedInJson() {
    var report = report(results(Rule.PN, "applies-update", Outcome.SKIPPED));
    var json = report.json();

    assertThat(report.isPassed()).isTrue();
    assertThat(json.at("/topics/framing/skipped").asInt()).isOne();
    assertThat(List.of("id", "status", "message"))
        .map(field -> json.at("/cases/0/" + field).asString())
        .containsExactly("applies-update", "skipped", "why");
  }

  @Test
  void partialRunAndVersionedCounterGetNoMark() {
    var all = results(Rule.PN, "", Outcome.PASSED);

    assertThat(Mark.of(all)).contains(Mark.EXCELLENT);
    assertThat(Mark.of(all.subList(1, all.size()))).isEmpty();
    assertThat(Mark.of(results(Rule.VERSIONED, "", Outcome.PASSED))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void assignmentListsTheSameTopics(Mark mark) throws IOException {
    var topics =
        mark.topics().stream()
            .map(topic -> "`" + topic.title() + "`")
            .collect(Collectors.joining(", "));

    assertThat(Files.readString(Path.of("docs/assignment.md")))
        .contains("| %s | %s |".formatted(CONFORMANCE.text("mark." + mark.code()), topics));
  }

  private static ConformanceReport report(List<CaseResult> results) {
    return new ConformanceReport("127.0.0.1:7001", results, null);
  }

  /// Returns a full run in which every case passed, except that the case `id` has `outcome`.
  private static List<CaseResult> results(Rule rule, String id, Outcome outcome) {
    return ConformanceSuite.cases(rule).stream()
        .map(each -> result(each, each.id().equals(id) ? outcome : Outcome.PASSED))
        .toList();
  }

  private static CaseResult result(Case each, Outcome outcome) {
    return new CaseResult(
        each.topic(), each.id(), each.rule().text(), outcome, "why", List.of(), 0);
  }
}
