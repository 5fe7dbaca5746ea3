package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Step;
import hearsay.run.Scene;
import hearsay.story.BundledLecture;
import hearsay.story.Press;
import hearsay.story.Story;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the class sees when *Next* returns from an improvisation, and when a lecture ends.
class InterludeTest {
  private static final Texts NOTES = Texts.of(Steps.class);
  private static final Texts WORDS = Texts.of(Presentation.class, "question");

  /// Press 4 asks, and press 6 answers and ends the first scene.
  private static final String LECTURE =
      """
      scene: The cable fails
      names Ana Ben Cem; manual off
      split Ana | Ben Cem
      Ana+1
      Ben+2
      ask: What will they show?
      wrong: 2
      right: 3
      caption: The sides merge.
      heal all
      say: They show 3.
      scene: Recap
      board: Merge each entry
      say: Goodbye.
      """;

  @AutoClose
  private final Presenter user = new Presenter(ClusterSettings.of(3).withHost(new MemoryHost()));

  InterludeTest() throws IOException {}

  private record Improvisation(List<Consumer<LabViewModel>> clicks, String announcement) {}

  static Stream<Improvisation> improvisations() {
    Consumer<LabViewModel> like = it -> it.operations().operate("n2", 1);
    Consumer<LabViewModel> crash = it -> it.gate().take(new Step.Crash("n3"));
    Consumer<LabViewModel> compare = it -> it.choice().askFor(ComparisonVariant.of(Rule.VERSIONED));
    Consumer<LabViewModel> otherType =
        it -> it.choice().start(Scene.Kind.USER, it.choice().setupWith(Rule.VERSIONED), () -> {});
    var liked = WORDS.get("undone.update", "Ben", "+1");
    return Stream.of(
        new Improvisation(List.of(like), returned(liked)),
        new Improvisation(List.of(crash), returned(WORDS.get("undone.step", "Crash Cem"))),
        new Improvisation(
            List.of(like, crash), returned(WORDS.get("undone.steps", 2, "Ben+1 · Crash Cem"))),
        new Improvisation(List.of(like, like, like, crash), returned(WORDS.get("undone.count", 4))),
        new Improvisation(List.of(otherType), returned(WORDS.get("undone.scene"))),
        new Improvisation(
            List.of(like, otherType, it -> it.run().startOver(), like),
            returned(WORDS.get("undone.scene"))),
        new Improvisation(List.of(compare, like), WORDS.get("return.compared", 1, liked)),
        new Improvisation(List.of(like, compare), WORDS.get("return.compared", 1, liked)));
  }

  private static String returned(String undone) {
    return WORDS.get("return", 1, undone);
  }

  @ParameterizedTest
  @MethodSource("improvisations")
  void theFirstNextReturnsToTheOpenQuestionAndTheSecondGoesOn(Improvisation improvisation) {
    open(LECTURE, 4);
    var pictures = user.pictures();
    var asking = shown();
    improvisation.clicks().forEach(user::act);
    assertThat(shown().question()).isEqualTo(asking.question());
    assertThat(foretold()).isEqualTo(NOTES.get("notes.return"));

    user.next();

    assertThat(words()).isEqualTo(improvisation.announcement());
    assertThat(user.pictures()).isEqualTo(pictures);
    assertThat(shown().question()).isPresent().isEqualTo(asking.question());
    assertThat(shown().concealed()).contains(Concealed.STATUS).isEqualTo(asking.concealed());
    assertThat(foretold()).startsWith("The sides merge.");

    user.next();

    assertThat(words()).isEqualTo("The sides merge.");
    assertThat(user.values()).containsOnly(3L);
  }

  @Test
  void nextReturnsToThePressThatBackHadReached() {
    open(LECTURE, 6);
    user.back();
    user.back();
    user.increment("n2");

    user.next();

    assertThat(user.values()).containsExactly(1L, 2L, 2L);
    assertThat(shown().question().orElseThrow().isRevealed()).isFalse();
    user.back();
    assertThat(words()).isEqualTo("What will they show?");
  }

  @Test
  void nextReturnsToTheLastPressOfASceneBeforeItLeavesIt() {
    open(LECTURE, 6);
    user.increment("n2");
    assertThat(shown().question()).as("3 is no longer right").isEmpty();

    user.next();
    assertThat(user.values()).containsOnly(3L);
    user.next();

    assertThat(words()).isEqualTo("Recap");
  }

  @Test
  void aClickAndTwoQuickPressesGoOnByOnePress() {
    open(LECTURE, 4);

    user.act(it -> {
      it.operations().operate("n2", 1);
      it.steps().next();
      it.steps().next();
    });

    assertThat(words()).isEqualTo("The sides merge.");
    assertThat(user.values()).containsOnly(3L);
  }

  @Test
  void aReturnFinishesTheGossipThatTheUserInterrupted() {
    open(LECTURE, 4);
    user.model.pace().change(500_000_000);

    user.act(it -> {
      it.steps().next();
      it.operations().operate("n2", 1);
    });
    user.next();

    assertThat(words()).isEqualTo(returned(WORDS.get("undone.update", "Ben", "+1")));
    assertThat(user.values()).containsOnly(3L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "right: 1\nwrong: 2\n"})
  void aQuestionStaysUpToItsAnswerEvenWhileTheUserImprovises(String choices) {
    open("nodes 2; manual off\nask: Well?\n" + choices + "n1+1\nsay: So\nsay: Later", 1);
    user.increment("n2");

    for (int press = 0; press < 4; press++) {
      assertThat(shown().question().map(Press.Question::text)).contains("Well?");
      assertThat(shown().isAsking()).isFalse();
      user.next();
    }

    assertThat(words()).isEqualTo("Later");
    assertThat(shown().question()).isEmpty();
  }

  @Test
  void theEndFollowsTheLastWordsAndBackReturnsToThem() {
    open(LECTURE, 8);
    assertThat(words()).isEqualTo("Goodbye.");
    assertThat(foretold()).isEqualTo(NOTES.get("notes.end"));

    user.next();
    user.next();

    assertThat(words()).isEqualTo(WORDS.get("end.story", 1));
    assertThat(shown().board().lines()).containsExactly("Merge each entry");
    user.back();
    assertThat(words()).isEqualTo("Goodbye.");
  }

  @Test
  void aStepAfterTheEndExtendsTheLecture() {
    open("nodes 2; manual off\nsay: Try it", 2);

    user.increment("n1");
    assertThat(shown().words()).isEmpty();
    user.next();

    assertThat(words()).isEqualTo(WORDS.get("end.story", 1));
    assertThat(user.values()).containsOnly(1L);
  }

  @Test
  void aFreeRunHasNoEnd() {
    user.increment("n1");

    user.next();

    assertThat(shown().words()).isEmpty();
  }

  @Test
  void aSceneFromTheCourseEndsBeforeTheLectureGoesOn() {
    user.act(it -> it.run().present(BundledLecture.REPLICAS, 1));
    user.lab.until(() -> user.model.steps().scenesProperty().get().index() == 1);
    next(user.model.timeline().run().presses().size() - 1);
    var last = words();
    assertThat(foretold()).isEqualTo(NOTES.get("notes.end.scene"));

    user.next();
    assertThat(words()).isEqualTo(WORDS.get("end.scene"));
    user.back();
    assertThat(words()).isEqualTo(last);
    next(2);

    assertThat(user.model.steps().scenesProperty().get().index()).isEqualTo(2);
    next(user.model.timeline().run().presses().size());
    assertThat(user.model.steps().scenesProperty().get().index()).isEqualTo(3);
  }

  @Test
  void backFromASceneOfTheCourseReturnsToTheUsersOwnSteps() {
    user.increment("n1");
    var own = user.model.timeline().run();
    presentScene(3);

    user.back();
    assertThat(user.model.timeline().run()).isSameAs(own);
    assertThat(user.model.timeline().script().place().taken()).isEqualTo(1);

    user.next();
    assertThat(scene()).isEqualTo(3);
  }

  @Test
  void backShowsAnEarlierSceneOnlyOnceTheUserHasChosenOne() {
    presentScene(3);

    user.back();
    assertThat(scene()).isEqualTo(3);

    user.act(it -> it.steps().goToScene(1));
    user.act(it -> it.steps().goToScene(3));
    user.back();
    assertThat(scene()).isEqualTo(2);
  }

  @Test
  @Tag("long")
  void runThatNoStoryCanHoldOutlastsALecture() throws IOException {
    var setup = ClusterSettings.of(Story.MAX_NODES + 1).withHost(new MemoryHost());
    try (var large = new Presenter(setup)) {
      large.increment("n1");
      var own = large.model.timeline().run();
      large.act(it -> it.run().present(BundledLecture.REPLICAS, 1));
      large.lab.until(() -> large.model.steps().scenesProperty().get().index() == 1);

      for (int scene : new int[] {2, 3, 4, 5, 1}) {
        large.act(it -> it.steps().goToScene(scene));
      }
      large.back();

      assertThat(large.model.timeline().run()).isSameAs(own);
    }
  }

  private void presentScene(int index) {
    user.act(it -> it.run().present(BundledLecture.REPLICAS, index));
    user.lab.until(() -> scene() == index && !user.model.isBusy());
  }

  private int scene() {
    return user.model.steps().scenesProperty().get().index();
  }

  private void open(String story, int presses) {
    user.open(story);
    next(presses);
  }

  private void next(int presses) {
    IntStream.range(0, presses).forEach(_ -> user.next());
  }

  private Presentation shown() {
    return user.model.presentation().get();
  }

  private String words() {
    return shown().words().orElseThrow().text();
  }

  private String foretold() {
    return user.model.steps().storyPage().orElseThrow().next();
  }
}
