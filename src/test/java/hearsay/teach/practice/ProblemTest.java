package hearsay.teach.practice;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks the generated problems against a [Textbook], real nodes and stored samples.
class ProblemTest {
  private static Stream<Problem> problems(PracticeTopic topic, Difficulty difficulty, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(n -> Problem.of(topic, difficulty, "" + n));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void thousandSeedsGiveDifferentProblemsAboutTheirTopic(PracticeTopic topic) {
    var problems = problems(topic, Difficulty.MEDIUM, 1_000).toList();

    assertThat(problems.stream().map(Problem::text).distinct().count()).isGreaterThanOrEqualTo(900);
    problems.forEach(ProblemTest::assertIsAboutItsTopic);
  }

  @ParameterizedTest
  @CsvSource({"EASY, 6, 7", "HARD, 15, 16"})
  @Tag("long")
  void otherDifficultiesChangeOnlyTheSize(Difficulty difficulty, int least, int most) {
    for (var topic : PracticeTopic.values()) {
      problems(topic, difficulty, 50)
          .forEach(problem -> {
            assertThat(problem.steps()).hasSizeBetween(least, most);
            assertIsAboutItsTopic(problem);
          });
    }
  }

  private static void assertIsAboutItsTopic(Problem problem) {
    var textbook = new Textbook(problem);
    assertThat(problem.answers()).as(problem.id()).isEqualTo(textbook.answers);
    var features = assertThat(textbook.features).as(problem.id());
    switch (problem.topic()) {
      case LAMPORT -> features.contains("ahead", "behind");
      case VECTOR -> features.contains("both sides");
      case MERGE -> features.containsAnyOf("duplicate", "behind");
      case VERSION_VECTORS -> features.contains("both sides").doesNotContain("behind", "equal");
      case OR_SET -> features.contains("add wins").doesNotContain("behind", "equal");
      case FIFO -> features.contains("released");
      case CAUSAL -> features.contains("released by its cause");
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void answersEqualWhatRealNodesShow(PracticeTopic topic) throws IOException {
    for (var difficulty : Difficulty.values()) {
      for (var problem : problems(topic, difficulty, 2).toList()) {
        var exercise = Handout.of(problem).exercise();

        assertThat(exercise.boxes().stream().map(Exercise.Box::answer))
            .as(problem.id())
            .containsExactlyElementsOf(problem.answers());
        assertThat(exercise.topic()).contains(topic);
      }
    }
  }

  /// Teachers rely on these. A difference is a fault in the code, never in the file.
  @Test
  @Tag("long")
  void seedsGiveTheStoredProblems() throws IOException {
    var lines = new ArrayList<String>();
    for (var topic : PracticeTopic.values()) {
      for (var difficulty : Difficulty.values()) {
        var named = Problem.of(topic, difficulty, "Ayşe Müller");
        var checksum = new CRC32();
        problems(topic, difficulty, 40).forEach(it -> checksum.update(it.text().getBytes(UTF_8)));
        lines.add("%s | %s | %x".formatted(named.id(), named.text(), checksum.getValue()));
      }
    }

    try (var stored = Objects.requireNonNull(getClass().getResourceAsStream("problems.txt"))) {
      assertThat(lines).isEqualTo(new String(stored.readAllBytes(), UTF_8).lines().toList());
    }
  }

  @Test
  void seedIsTextWhoseSpacesAndEncodingDoNotMatter() {
    Function<String, Problem> of =
        seed -> Problem.of(PracticeTopic.VECTOR, Difficulty.MEDIUM, seed);

    assertThat(of.apply(" Mu\u0308ller ")).isEqualTo(of.apply("Müller"));
    assertThat(of.apply("007").seed()).isEqualTo("007");
    assertThat(of.apply("007").steps()).isNotEqualTo(of.apply("7").steps());
  }

  @Test
  void seriesRepeatsNoStoryAndEachSeedGivesItsProblemAgain() {
    var series = Problem.series(PracticeTopic.CAUSAL, Difficulty.EASY, "7", 60).toList();

    assertThat(series).hasSize(60).extracting(Problem::text).doesNotHaveDuplicates();
    assertThat(series).extracting(Problem::seed).startsWith("7", "7-2");
    assertThat(series)
        .allMatch(it -> it.equals(Problem.of(it.topic(), it.difficulty(), it.seed())));
  }
}
