package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Step;
import hearsay.run.RunController;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.grade.LessonHash;
import hearsay.teach.lesson.play.LessonPlayer;
import hearsay.teach.lesson.play.LessonStage;
import hearsay.teach.lesson.play.Phase;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LessonRoundsTest {
  private static final long MINUTE_NANOS = 60_000_000_000L;

  private static String text(String needs, String page, String wrong) {
    return """
    format: 1
    id: rounds
    title: Rounds
    minutes: 5
    idea: Gossip reaches everybody.
    needs: {%s}
    steps:
      - {say: Watch., %s}
    claims:
      - {id: all, says: Everybody knows., holds: informed = nodes}
    wrong:
      - {%s, fails: all}
    """
        .formatted(needs, page, wrong);
  }

  private static Lesson lesson(String needs, String page) {
    return LessonFile.read(text(needs, page, "do: isolate n2"), "rounds.yaml", 0)
        .lesson()
        .orElseThrow();
  }

  /// Time stands still on this stage, so a round stays open until it is finished.
  private static LessonStage stage(Lesson lesson) throws IOException {
    var cluster = Cluster.start(lesson.setup().withHost(new MemoryHost(1)));
    return new LessonStage(RunController.headless(cluster), () -> {});
  }

  private static void assertHolds(LessonPlayer player, String condition) {
    assertThat(Expression.parse(condition).explainUnmet(player.snapshots())).isEmpty();
  }

  @Test
  void theSetupAndItsHashHoldTheGossipAndTheSeed() {
    var setup = lesson("gossip: Push–Pull fan-out 2, seed: 7", "do: round").setup();
    assertThat(setup.gossipMode()).isEqualTo(new GossipMode(GossipStyle.PUSH_PULL, 2, 0));
    assertThat(setup.seed()).isEqualTo(7);
    var hashes =
        Stream.of(
                "nodes: 5", "gossip: tree", "gossip: push", "gossip: pull", "gossip: pull, seed: 2")
            .map(needs -> LessonHash.of(lesson(needs, "do: round")))
            .toList();
    assertThat(hashes.get(1)).isEqualTo(hashes.getFirst());
    assertThat(hashes.subList(1, 5)).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gossip: pull stop after 1 | round | log: on | 6
          gossip: push, rule: lww | round | log: on | 6
          gossip: push | consistency majority | log: on | 8
          gossip: push | round at n1 | log: on | 8
          gossip: push | manual on, n1>n2 | log: on | 8
          gossip: push, rule: versioned | visit | log: on | 8
          gossip: push stop after 1 | start over with versioned | log: on | 8
          gossip: push, nodes: 13 | manual on, gossip tree | log: on | 8
          nodes: 13 | manual on, gossip push | log: on | 8
          gossip: push stop after 1 | round | rule: versioned | 12
          gossip: push, nodes: 13 | manual on | gossip: tree | 12
          nodes: 3 | consistency majority | gossip: pull | 12
          """)
  void refusesWhatRoundsRuleOutOnItsLine(String needs, String commands, String wrong, int line) {
    assertThat(LessonCheck.read(text(needs, "do: [" + commands + "]", wrong), "rounds.yaml"))
        .singleElement()
        .matches(Problem::isFatal)
        .matches(problem -> problem.place().line() == line);
  }

  @Test
  void aScriptShowsEachRoundToItsEndUnlessNextIsPressed() throws IOException {
    var lesson = lesson("gossip: push", "do: [manual on, n1+1, round, remember first, round]");
    try (var stage = stage(lesson)) {
      var player = new LessonPlayer(lesson, stage, 0);
      player.pulse(MINUTE_NANOS / 4);
      player.pulse(MINUTE_NANOS / 2);
      assertThat(stage.snapshot().rounds().round()).isOne();
      assertHolds(player, "not settled and rounds = 0 and informed = 1");

      player.pass();
      assertThat(stage.snapshot().rounds().round()).isEqualTo(2);
      assertHolds(player, "informed at first = 2 and messages at first = 1");

      player.pass();
      player.pulse(MINUTE_NANOS);
      assertHolds(player, "rounds = 2 and messages = 3 and spreading = informed and not pulling");
      assertThat(player.progress().phase()).isEqualTo(Phase.READY);
    }
  }

  @Test
  void nextPlaysTheStudentsRoundsWithoutSolvingTheTask() throws IOException {
    var lesson =
        lesson(
            "gossip: push, nodes: 13",
            "unlock: gossip, do: [manual on, n1+1], turn: {goal: pulling and rounds = 2, solution:"
                + " round}");
    try (var stage = stage(lesson)) {
      var player = new LessonPlayer(lesson, stage, 0);
      player.pulse(0);
      stage.perform(new Step.SetGossip(GossipMode.of(GossipStyle.PULL)));
      for (int press = 0; press < 4; press++) { // one begins a round, and the next ends it
        assertThat(player.offersRound()).isTrue();
        player.pass();
        player.pulse(0);
      }
      assertThat(player.offersRound()).isFalse();
      assertThat(player.progress().visits())
          .noneMatch(it -> it.isSolutionShown() || it.isSkipped());
    }
  }

  @Test
  void startingOverKeepsTheGossipManualRoundsAndTheLessonsSeed() throws IOException {
    var lesson = lesson("nodes: 13, seed: 7", "do: [gossip pull, manual on, start over]");
    try (var stage =
        LessonStage.headless(lesson, it -> Cluster.start(it.withHost(new MemoryHost(1))), 0, 99)) {
      new LessonPlayer(lesson, stage, 0).pulse(0);
      var rounds = stage.snapshot().rounds();
      assertThat(stage.failure()).isEmpty();
      assertThat(rounds.mode().style()).isEqualTo(GossipStyle.PULL);
      assertThat(rounds.isManual()).isTrue();
      assertThat(rounds.seed()).isEqualTo(7);
    }
  }

  @Test
  @Tag("long")
  void theCheckPlaysAScenarioInWhichTheRumourDies() {
    var text =
        text(
            "gossip: push, nodes: 30",
            "do: [manual on, n1+1, round, manual off, wait]",
            "gossip: push stop after 1");
    assertThat(LessonCheck.play(text, "rounds.yaml")).isEmpty();
  }
}
