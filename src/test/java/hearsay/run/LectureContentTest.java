package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import hearsay.story.Cue;
import hearsay.story.Lecture;
import hearsay.story.Press;
import hearsay.story.StoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Plays the bundled lectures, and compares their words, boards, choices and notes with what
/// happens. A number or a question without a check fails the test.
class LectureContentTest {
  private static final Path LECTURES = Path.of("assets/lectures");

  static List<String> lectures() throws IOException {
    try (var files = Files.list(LECTURES)) {
      return files.map(it -> it.getFileName().toString()).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void everySceneHasASettingAQuestionAndAConclusion(String file)
      throws IOException, StoryException {
    var lecture = Lecture.parse(Files.readString(LECTURES.resolve(file)));
    var scenes = lecture.scenes();
    assertThat(List.of(scenes.getFirst(), scenes.getLast()))
        .as("an opening and a recap")
        .allMatch(it -> it.presses().getFirst().board().isAlone());
    assertThat(scenes.stream().mapToInt(it -> it.minutes().orElseThrow()).sum())
        .isEqualTo(file.equals("inside.story") ? 30 : 45);
    for (var scene :
        scenes.stream().filter(it -> !it.presses().getFirst().board().isAlone()).toList()) {
      var story = lecture.stories().get(scene.story());
      var presses = scene.presses();
      assertThat(scene.title()).hasSizeBetween(1, 32);
      assertThat(story.rule()).as(scene.title()).isNotNull();
      assertThat(presses)
          .map(Press::kind)
          .as(scene.title())
          .startsWith(Press.Kind.SCENE, Press.Kind.SAY)
          .containsSubsequence(Press.Kind.ASK, Press.Kind.STEP, Press.Kind.SAY);
      // Otherwise, no words would explain the right choice.
      assertThat(presses.stream().map(Press::kind).filter(it -> it != Press.Kind.STEP).toList())
          .as(scene.title())
          .doesNotContainSequence(Press.Kind.ASK, Press.Kind.ASK);
      // New words at each press also mean that each changes something that the class can see.
      assertThat(presses)
          .map(Press::text)
          .doesNotHaveDuplicates()
          .allSatisfy(it -> assertThat(it).hasSizeBetween(1, 120));
      assertThat(presses)
          .filteredOn(it -> it.kind() == Press.Kind.ASK)
          .flatMap(it -> it.question().choices())
          .noneMatch(it -> it.why().isEmpty());
      if (story.prose().text().contains("; gossip ")) {
        assertThat(story.seed()).as(scene.title()).isNotNull();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void neitherLetterNorLengthGivesTheRightChoiceAway(String file)
      throws IOException, StoryException {
    var questions =
        Lecture.parse(Files.readString(LECTURES.resolve(file))).scenes().stream()
            .flatMap(it -> it.presses().stream())
            .filter(it -> it.kind() == Press.Kind.ASK)
            .map(it -> it.question().choices())
            .toList();
    var letters = new StringBuilder();
    int longest = 0;
    for (var choices : questions) {
      var right = choices.stream().filter(Cue.Choice::isRight).findFirst().orElseThrow();
      letters.append((char) ('A' + choices.indexOf(right)));
      if (choices.stream()
          .allMatch(it -> it.isRight() || it.text().length() < right.text().length())) {
        longest++;
      }
    }

    assertThat(letters).doesNotContainPattern("(.)\\1");
    for (char letter : "ABC".toCharArray()) {
      assertThat((double) letters.chars().filter(it -> it == letter).count())
          .as("%s in %s", letter, letters)
          .isCloseTo(questions.size() / 3.0, within(1.0));
    }
    assertThat(longest).as("the right choice is the longest").isLessThan(questions.size() / 2);
  }

  @ParameterizedTest
  @MethodSource("lectures")
  @Tag("long")
  void everyStatedNumberAndRightChoiceMatchesTheRun(String file)
      throws IOException, StoryException {
    var scenes = PlayedScene.playAll(Files.readString(LECTURES.resolve(file)));
    switch (file) {
      case "replicas.story" -> new ReplicasClaims(scenes).check();
      case "gossip.story" -> new GossipClaims(scenes).check();
      case "time.story" -> new TimeClaims(scenes).check();
      case "inside.story" -> new InsideClaims(scenes).check();
      default -> throw new AssertionError(file + " has no checks");
    }
    assertThat(scenes.values()).flatMap(PlayedScene::unchecked).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"It shows 2.", "€3", "the 4th", "Seven", "twenty", "twice", "a third"})
  void numberWithoutACheckIsReported(String added) {
    var numbers = new StatedNumbers("It shows 2 at n1.\n" + added);
    numbers.check("It shows #", 2);
    assertThat(numbers.uncheckedLines()).containsExactly(added);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3", "−2", "12", "2.1", "2,000", "three"})
  void changedNumberFailsItsCheck(String changed) {
    var numbers = new StatedNumbers(changed + " likes");
    assertThatThrownBy(() -> numbers.check("# likes", 2)).isInstanceOf(AssertionError.class);
  }
}
