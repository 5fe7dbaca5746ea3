package hearsay.cluster;

import static hearsay.cluster.RunFacts.facts;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.steps.StepLog;
import hearsay.journal.steps.TakenStep;
import hearsay.story.Lecture;
import hearsay.story.Story;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Manual runs go through the same states in memory and on TCP.
@Tag("long")
class HostAgreementTest {
  private static final int SEEDS = Integer.getInteger("agreements", 2);
  private static final int STEPS = 45;

  static List<Named<Story>> manualStories() throws Exception {
    var stories = new ArrayList<Named<Story>>();
    try (var files = Files.walk(Path.of("assets"))) {
      for (var file : files.filter(it -> it.toString().endsWith(".story")).sorted().toList()) {
        for (var story : Lecture.parse(Files.readString(file)).stories()) {
          if (isManualThroughout(story)) {
            stories.add(Named.of(file + " " + story.title(), story));
          }
        }
      }
    }
    return stories;
  }

  private static boolean isManualThroughout(Story story) {
    return story.opening().isManual()
        && story.entries().stream().noneMatch(it -> it.command().equals(new Step.SetManual(false)));
  }

  @ParameterizedTest
  @MethodSource("manualStories")
  void bundledStoryRunsAlike(Story story) throws Exception {
    var rule = story.rule();
    var settings = story.setup(ClusterSettings.of(1).withRule(rule == null ? Rule.PN : rule));

    assertRunsAlike(settings, story.entries().stream().map(Story.Entry::command).toList());
  }

  @ParameterizedTest
  @EnumSource
  void randomStoryRunsAlike(RunKind kind) throws IOException {
    for (long seed : Seeds.from(0, SEEDS).toArray()) {
      var settings = kind.settings().withSeed(seed);
      try (var author = Cluster.start(settings.withHost(new MemoryHost()))) {
        var steps = new RandomSteps(author, new SplittableRandom(seed * 37L + kind.ordinal()));
        for (int i = 0; i < STEPS; i++) {
          steps.takeOne();
        }

        assertRunsAlike(
            settings, StepLog.of(author.journal()).stream().<Command>map(TakenStep::step).toList());
      }
    }
  }

  private static void assertRunsAlike(ClusterSettings settings, List<Command> story)
      throws IOException {
    try (var tcp = Cluster.start(settings);
        var memory = Cluster.start(settings.withHost(new MemoryHost()))) {
      for (int i = 0; i < story.size(); i++) {
        assertThat(take(memory, story.get(i)))
            .as("seed %d, after %s", settings.seed(), story.subList(0, i + 1))
            .isEqualTo(take(tcp, story.get(i)));
      }
    }
  }

  private static List<Object> take(Cluster cluster, Command command) throws IOException {
    var refusal = StepRunner.perform(cluster, command);
    return List.of(refusal, facts(cluster.journal(), cluster.journal().latest()));
  }
}
