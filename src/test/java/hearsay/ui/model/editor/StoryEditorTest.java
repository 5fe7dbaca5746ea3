package hearsay.ui.model.editor;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.story.Press;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoryEditorTest {
  private static final Texts TEXTS = Texts.of(StoryEditor.class);
  private static final String STORY =
      "# mine\nscene: One\nrule pn; nodes 3\nn1+1\nask: Why?\nn2+1\nscene: Two\nn3+1\n";

  @AutoClose private final Author user = new Author();
  private final StoryEditor editor = user.editor;

  StoryEditorTest() throws IOException {}

  @Test
  void correctedStepKeepsThePlaceAndTheLaterSteps() {
    user.play(STORY);
    assertThat(user.lab.caption().isShown()).isFalse();
    user.next();
    user.next();
    user.edit("n1+1", "n1+2\nn1+3");

    user.act(editor.revisions()::apply);

    assertThat(user.lab.value("n1")).isEqualTo(5);
    assertThat(editor.text().lineProperty().get()).isEqualTo(5);
    user.next();
    assertThat(user.lab.value("n2")).isEqualTo(1);
    assertThat(editor.text().lineProperty().get()).isEqualTo(7);
  }

  @Test
  void manualsLecturePastedOverClickedStepsStartsAtItsTitle() throws IOException {
    var lecture =
        Files.readString(Path.of("docs/writing-lectures.md")).split("```(text\\R)?", -1)[1];
    user.increment("n1");
    user.act(() -> user.model.links().isolate("n2"));
    user.act(user.model.links()::healAll);
    user.act(editor::open);

    editor.text().type(lecture);
    user.act(editor.revisions()::apply);

    assertThat(user.model.timeline().script().outline().press().map(Press::shownText))
        .contains("Counting likes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"explode n2", "n2+milk", "say:"})
  void mistakeNamesItsLineAndKeepsTextAndRun(String wrong) {
    user.play(STORY);
    var cluster = user.model.cluster();
    user.edit("n2+1", wrong);

    user.act(editor.revisions()::apply);

    assertThat(editor.text().mistakeProperty().get()).extracting("line").isEqualTo(6);
    assertThat(user.text()).contains(wrong);
    assertThat(user.model.cluster()).isSameAs(cluster);
  }

  @Test
  void applyKeepsTypedTextAndStepsClickedMeanwhile() {
    user.act(editor::open);
    user.increment("n1");
    user.increment("n3");
    user.edit("n1+1", "n1+5");
    user.increment("n2");
    assertThat(user.text()).endsWith("n1+5\nn3+1\nn2+1\n");

    user.act(editor.revisions()::apply);

    assertThat(user.question()).isEmpty();
    assertThat(user.text()).endsWith("n1+5\nn3+1\nn2+1\n");
    assertThat(user.lab.value("n1")).isEqualTo(7);
  }

  @Test
  void stepThatIsTakenBackAndReplacedLeavesTheTypedText() {
    user.increment("n1");
    user.edit("n1+1\n", "n1+1\nsay: Hel");
    user.increment("n2");
    user.act(user.model.steps()::back);
    user.increment("n3");

    assertThat(user.text()).endsWith("n1+1\nsay: Hel\nn3+1\n");
  }

  @Test
  void typedTextOfAnotherStoryReceivesNoSteps() {
    user.increment("n1");
    user.play(STORY);
    user.edit("Why?", "How?");
    user.act(user.model.steps()::back);
    user.increment("n2");

    assertThat(user.text()).isEqualTo(STORY.replace("Why?", "How?"));
  }

  @Test
  void typedTextKeepsASceneThatOutgrowsAStory() {
    user.increment("n1");
    user.edit("n1+1", "n1+1\nsay: Hello");
    user.act(() -> user.model.operations().operate("n3", 1_000_000));

    assertThat(user.text()).endsWith("n1+1\nsay: Hello\n");
  }

  @Test
  void titleTypedWhileTheNewSceneStartsIsKeptWithItsSteps() {
    user.play(STORY + "# next scene:\n");
    user.act(editor::open);
    var title = new AtomicInteger();

    editor.additions().addScene(title::set);
    user.act(() ->
        editor.text().type(new StringBuilder(user.text()).insert(title.get(), "Three").toString()));
    user.increment("n2");

    assertThat(user.text())
        .contains("n3+1\n\nscene: Three\nrule pn\n")
        .containsPattern("nodes 3\nshow graph\nn2\\+1");
  }

  @Test
  void storyWithoutARuleKeepsTheOneOnWhichItStarted() {
    user.act(() -> user.model.choice().startOver(Rule.VERSIONED));
    user.play("n1+1\nstart over with pn\nn2+1\n");
    user.next();
    user.next();
    user.edit("n2+1", "n2+2");

    user.act(editor.revisions()::apply);

    assertThat(user.model.timeline().script().outline().scenes())
        .extracting(it -> it.setup().rule())
        .containsExactly(Rule.VERSIONED, Rule.PN);
  }

  @Test
  void editsDoNotReplaceAnEarlierStoryThatBackHasReached() {
    user.increment("n1");
    user.play(STORY);
    user.edit("Why?", "How?");
    user.act(user.model.steps()::back);

    user.act(editor.revisions()::apply);

    assertThat(user.text()).contains("How?");
    user.act(user.model.steps()::back);
    assertThat(user.text()).contains("n1+1").doesNotContain("How?");
  }

  @Test
  void closingAsksOnlyAboutTextThatIsNotApplied() {
    user.play(STORY);
    user.edit("Why?", "How?");
    user.act(editor.revisions()::apply);
    user.act(editor::close);
    assertThat(editor.shownProperty().get()).isFalse();
    user.edit("How?", "Who?");

    user.act(editor::close);

    user.discard();
    user.act(editor::open);
    assertThat(user.text()).contains("How?");
  }

  @ParameterizedTest
  @CsvSource({"story, true", "story, false", "lesson, true", "reset, true", "reset, false"})
  void leavingAsksAboutUnsavedEdits(String way, boolean isApplied) {
    user.play(STORY);
    user.edit("Why?", "How?");
    if (isApplied) {
      user.act(editor.revisions()::apply);
    }
    var cluster = user.model.cluster();
    assertThat(user.mayQuit()).isFalse();

    switch (way) {
      case "story" -> user.play("n1+1");
      case "lesson" -> user.act(() -> user.model.lessons().opener().resume("one-click"));
      default -> user.act(user.model.run()::resetAll);
    }

    user.lab.until(() -> user.question().contains(TEXTS.get("unsaved.untitled")));
    assertThat(user.model.cluster()).isSameAs(cluster);
    user.discard();
    assertThat(user.model.cluster()).isNotSameAs(cluster);
    assertThat(user.mayQuit()).isTrue();
  }

  @Test
  void presentingNeedsNoQuestionAndResetBeginsANewStory() {
    user.play(STORY);
    user.next();
    user.increment("n3");
    assertThat(user.mayQuit()).isTrue();

    user.act(user.model.run()::resetAll);
    user.act(editor::open);

    assertThat(user.text()).contains("nodes 5").doesNotContain("scene:");
  }
}
