package hearsay.ui.model.steps;

import static hearsay.base.text.Wording.QUESTION;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.story.Cue;
import hearsay.ui.model.presentation.Prediction;
import hearsay.ui.model.presentation.Prediction.Explanation;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A student's picks among the choices of a story's questions.
class PicksTest {
  private static final String SCENE =
      """
      scene: Two likes
      rule versioned; nodes 3; manual off
      ask: What will they show?
      wrong: 2 | Nobody adds.
      right: 1 | One is lost.
      wrong: 0 | Nothing is undone.
      caption: Both click.
      together n1 +1, n2 +1
      say: They show 1.
      """;
  private static final Explanation RIGHT_ANSWER =
      new Explanation(true, QUESTION.text("pick.answer"), "B: 1", "One is lost.");

  @AutoClose
  private final Presenter user = new Presenter(ClusterSettings.of(3).withHost(new MemoryHost()));

  PicksTest() throws IOException {}

  @BeforeEach
  void showQuestion() {
    user.open(SCENE + SCENE);
    user.next();
  }

  private void pick(int choice) {
    user.act(it -> it.picks().pick(choice));
  }

  private Prediction shown() {
    return user.model.picks().shownProperty().get().orElseThrow();
  }

  private String speech() {
    return user.model.announcer().lineProperty().get();
  }

  @Test
  void aWrongPickIsExplainedWithTheRightChoiceOnlyAfterTheExperiment() {
    assertThat(speech()).contains("C: 0", QUESTION.text("pick.prompt"));
    pick(2);
    assertThat(speech()).isEqualTo(QUESTION.text("pick.made", "C"));
    assertThat(shown().explanations()).isEmpty();

    user.next();
    assertThat(shown().pick()).hasValue(2);
    assertThat(shown().explanations()).isEmpty();

    user.next();
    assertThat(shown().explanations())
        .containsExactly(
            new Explanation(false, QUESTION.text("pick.wrong"), "C: 0", "Nothing is undone."),
            RIGHT_ANSWER);
    assertThat(speech())
        .containsSubsequence(QUESTION.text("pick.wrong"), "Nothing is undone.", "One is lost.");
  }

  @ParameterizedTest
  @MethodSource("hearsay.ui.model.steps.PickCase#all")
  void aPickCountsAsOnThePage(PickCase expected) {
    user.open(PickCase.STORY);
    user.next();

    for (var move : expected.eachMove()) {
      switch (move) {
        case ">" -> user.next();
        case "<" -> user.back();
        case "1", "2" -> user.act(it -> it.steps().goToScene(Integer.parseInt(move) - 1));
        default -> pick(move.charAt(0) - 'a');
      }
    }

    var letter = shown().pick().stream().mapToObj(Cue.Choice::letter).findAny().orElse("");
    assertThat(new PickCase(expected.moves(), letter, shown().isFixed())).isEqualTo(expected);
  }

  @Test
  void aFixedPickSaysSoAndIsJudged() {
    pick(1);
    user.next();
    user.back();

    assertThat(shown().prompt()).isEqualTo(QUESTION.text("pick.fixed"));
    user.next();
    user.next();
    assertThat(shown().explanations())
        .containsExactly(
            new Explanation(true, QUESTION.text("pick.right"), "B: 1", "One is lost."));
  }

  @Test
  void outsideTheCourseAQuestionCanBePassedWithoutAPick() {
    user.next();
    user.next();

    assertThat(shown().explanations()).containsExactly(RIGHT_ANSWER);
  }

  @Test
  void aPickIsNoStepAndNoWork() {
    var journal = user.model.timeline().journal();
    long end = journal.end();
    var before = user.model.presentation().get();

    user.model.picks().pick(0);

    assertThat(shown().pick()).hasValue(0);
    assertThat(user.model.isBusy()).isFalse();
    assertThat(journal.end()).isEqualTo(end);
    user.lab.pulse();
    assertThat(user.model.presentation().get()).isEqualTo(before);
    assertThat(user.model.run().mayQuit(() -> {})).isTrue();
  }

  @Test
  void theSameQuestionInAnotherSceneOrANewlyOpenedStoryIsOpenAgain() {
    pick(0);
    user.next();

    user.act(it -> it.steps().goToScene(1));
    user.next();
    assertThat(shown().prompt()).isEqualTo(QUESTION.text("pick.prompt"));
    showQuestion();
    assertThat(shown().prompt()).isEqualTo(QUESTION.text("pick.prompt"));
  }

  @Test
  void nothingIsPickedOrExplainedWhilePresenting() {
    user.act(it -> it.appearance().projectorProperty().set(true));
    pick(0);
    user.next();
    user.next();

    assertThat(user.model.picks().shownProperty().get()).isEmpty();
    assertThat(speech()).contains(QUESTION.text("choice.right", "B: 1")).doesNotContain("is lost");
    user.act(it -> it.appearance().projectorProperty().set(false));
    assertThat(shown().pick()).isEmpty();
  }
}
