package hearsay.verify.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.PeerAddress;
import hearsay.verify.conformance.CaseResult.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExaminationTest {
  private static final byte[] FRAME =
      new RawFrame().u8(0).of(new PeerAddress("127.0.0.1", 7001), 0x13);

  @Test
  void showsWhatFailedWithItsBytesAndThenTheMarks() {
    var examination =
        new ConformanceReport(
            "127.0.0.1:7001",
            List.of(
                judgement(CaseTopic.FRAMING, "It counts", Outcome.PASSED, ""),
                judgement(CaseTopic.FRAMING, "It reads on", Outcome.FAILED, "It did not."),
                judgement(CaseTopic.RESTART, "It comes back", Outcome.SKIPPED, "nobody can")),
            null);

    assertThat(examination.isPassed()).isFalse();
    assertThat(examination.lines(false))
        .containsExactly(
            "✗ framing: It reads on",
            "  ID: It reads on",
            "  Rule: A rule.",
            "  It did not.",
            "      7 ms ──▶ 2 times address 127.0.0.1:7001, kind 0x13 DELTA, entries 0",
            "               0e 31 32 37 2e 30 2e 30 2e 31 3a 37 30 30 31 13 00 00 00 01 00",
            "",
            "framing      1 of   2",
            "restart      0 of   1, 1 skipped: nobody can",
            "all          1 of   3, 1 skipped: nobody can");
  }

  @Test
  void tellsProgramsTheSame() {
    var examination =
        new ConformanceReport(
            "127.0.0.1:7001",
            List.of(judgement(CaseTopic.HOSTILE, "It refuses", Outcome.FAILED, "It took it.")),
            null);

    var json = examination.json();

    assertThat(json.path("passed").asBoolean(true)).isFalse();
    assertThat(json.at("/topics/hostile/failed").asInt()).isEqualTo(1);
    assertThat(json.at("/cases/0/status").asString()).isEqualTo("failed");
    assertThat(json.at("/cases/0/exchanged/0/hex").asString()).startsWith("0e 31 32 37");
  }

  @Test
  void noTwoCasesHaveOneName() {
    for (var rule : Rule.COUNTERS) {
      assertThat(ConformanceSuite.cases(rule).stream().map(Case::id)).doesNotHaveDuplicates();
    }
  }

  private static CaseResult judgement(CaseTopic topic, String name, Outcome outcome, String words) {
    var exchanged = List.of(new TranscriptEntry(true, FRAME, 2, 7));
    return new CaseResult(topic, name, "A rule.", outcome, words, exchanged, 9);
  }
}
