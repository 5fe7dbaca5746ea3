package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.rule.TestRules;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.steps.StepLog;
import hearsay.run.StoryRecorder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoryWriterTest {
  private static StoryWriter.Text copy(Journal journal) throws StoryException {
    return StoryWriter.of(journal, journal.end());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '/',
      textBlock =
          """
          rule pn; n1+1>m1 m1>n2 m1>n2 n2>n3 n1:restart                                  / false
          rule lww; nodes 4; topology ring; n1+milk@9>m1 n2+eggs; keep m1 to n2           / false
          rule pn; nodes 6; topology random; seed 7; bug sums; n1+1>m1; keep m1           / false
          rule pn; n1+1>m1; keep m1; manual off; manual on; n2+1>m1 m1>n1                          / false
          rule pn; manual off; n1+1; split n1 n2 | n3 n4 n5; n1+1 n3+1 n3+1; heal everything / false
          rule versioned; manual off; isolate n1; n1+1 n2+1 n2+1; heal everything         / false
          rule versioned; nodes 3; manual off; n1+1; together n1 +1, n2 -1                / true
          rule pn; manual off; n1+1; after 0 arrivals crash n1; n2+1                             / true
          rule pn; manual off; n1+1; after 0 arrivals hold n1->n2; m1>n2                                   / true
          rule pn; nodes 2; manual off; lose 5 % everywhere; n1+1                         / true
          """)
  void playedStoryIsCopiedAsItWasWritten(String text, boolean dependsOnTiming) throws Exception {
    var journal = Stories.record(Story.parse(text).rule(), text).journal();

    var copy = copy(journal);

    assertThat(copy.line().replace("meanwhile m1", "m1")).isEqualTo(text);
    assertThat(copy.dependsOnTiming()).isEqualTo(dependsOnTiming);
  }

  @Test
  void clicksInManualModeKeepTheirNodesPartitionAndWaitingMessages() throws Exception {
    try (var cluster = Cluster.start(ClusterSettings.of(5))) {
      for (var click : List.of("manual on", "add 1 at n1", "split n1 n2 | n3", "add 1 at n2")) {
        StepRunner.perform(cluster, CommandParser.parse(click));
      }
      var journal = cluster.journal();

      assertThat(copy(journal).file().lines())
          .containsExactly(
              "rule pn", "nodes 5", "n1+1>m1", "split n1 n2 | n3", "n2+1>m2", "keep m1 m2");
      assertThat(StoryWriter.of(journal, StepLog.of(journal).get(2).begin()).line())
          .isEqualTo("rule pn; nodes 5; n1+1>m1; keep m1");
    }
  }

  @Test
  void continuationNeedsNoStep() throws Exception {
    var past = Stories.record(Rule.PN, "n1+1>m1 m1>n2 m1>n3").journal();

    try (var cluster =
        Cluster.resume(past, StepLog.of(past).get(1).begin(), ClusterSettings.of(1))) {
      StepRunner.perform(cluster, new Step.Deliver("m1", "n3"));

      assertThat(copy(cluster.journal()).line()).isEqualTo("rule pn; n1+1>m1 m1>n3; keep m1");
      assertThat(copy(cluster.journal()).dependsOnTiming()).isFalse();
    }
  }

  @Test
  void continuationThatLosesAMessageDependsOnTiming() throws Exception {
    var story = Story.parse("manual off; nodes 2; n1+1");
    var settings = StoryRecorder.WATCHABLE.withRule(Rule.OPERATIONS_ARRIVAL);
    var past = StoryRecorder.record(story, settings).journal();
    long arrival =
        past.read(0, Integer.MAX_VALUE).stream()
            .filter(entry ->
                entry.event() instanceof JournalEvent.FrameDelivered it
                    && !it.handlings().isEmpty())
            .findFirst()
            .orElseThrow()
            .position();

    try (var cluster = Cluster.resume(past, arrival, settings)) {
      assertThat(copy(past).dependsOnTiming()).isFalse();
      assertThat(copy(cluster.journal()).dependsOnTiming()).isTrue();
    }
  }

  @Test
  void customRuleIsNotNamed() throws Exception {
    var settings = ClusterSettings.of(1).withRule(TestRules.counter());

    var session = StoryRecorder.record(Story.parse("n1+1 n1>n2"), settings);

    assertThat(copy(session.journal()).line()).isEqualTo("n1+1 n1>n2");
  }

  @Test
  void runOverTheLimitsIsRefusedWithTheAdviceToRecordIt() throws Exception {
    try (var cluster = Cluster.start(ClusterSettings.of(1).withManual(true))) {
      for (int i = 0; i < Story.MAX_STEPS; i++) {
        StepRunner.perform(cluster, new Step.Operate("n1", 1));
      }
      assertThat(Story.parse(copy(cluster.journal()).file()).entries()).hasSize(Story.MAX_STEPS);
      StepRunner.perform(cluster, new Step.Operate("n1", 1));
      assertThatThrownBy(() -> copy(cluster.journal())).hasMessageContaining("recording");
    }
    try (var cluster = Cluster.start(ClusterSettings.of(Story.MAX_NODES + 1))) {
      assertThatThrownBy(() -> copy(cluster.journal())).hasMessageContaining("recording");
    }
  }

  @Test
  void runWithoutItsStartIsRefused() throws Exception {
    var whole = Stories.record(Rule.PN, "n1+1 n1>n2").journal();
    long middle = StepLog.of(whole).getLast().begin();

    var rest = Journal.recorded(whole.snapshotAt(middle), whole.read(middle, Integer.MAX_VALUE));

    assertThatThrownBy(() -> copy(rest)).hasMessage(StoryException.of("run.earlier").getMessage());
  }
}
