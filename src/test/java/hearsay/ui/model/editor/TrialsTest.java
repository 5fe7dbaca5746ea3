package hearsay.ui.model.editor;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.clock.Pace;
import hearsay.engine.crdt.Rule;
import hearsay.story.Press;
import hearsay.ui.model.message.Notice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Trying another setup leaves a story's text as it is, until its author keeps the change.
class TrialsTest {
  private static final String LECTURE =
      """
      scene: Two shops
      rule versioned; nodes 2; log on; manual off
      isolate n1 # the fault
      n1+1 n1+1 n2+1
      ask: What remains?
      right: 2
      wrong: 3
      heal all; say: One is lost.

      scene: Recap
      say: That is all.
      """;

  private final Author author = new Author();

  TrialsTest() throws IOException {}

  @AfterEach
  void close() {
    author.close();
  }

  private void playToTheAnswer(boolean hasEditor) {
    author.play(LECTURE);
    IntStream.range(0, 7).forEach(_ -> author.next());
    if (hasEditor) {
      author.act(author.editor::open);
    }
    assertThat(isMarked()).isTrue();
  }

  private boolean isMarked() {
    return author
        .model
        .presentation()
        .get()
        .question()
        .filter(Press.Question::isRevealed)
        .isPresent();
  }

  private void choose(Rule rule) {
    author.act(() -> author.model.choice().askFor(rule));
  }

  private void back() {
    author.act(author.model.steps()::back);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void trialChangesNoTextAndMarksNoAnswer(boolean hasEditor, @TempDir Path folder) {
    playToTheAnswer(hasEditor);

    choose(Rule.PN);

    assertThat(author.lab.value("n2")).isEqualTo(3);
    assertThat(isMarked()).isFalse();
    author.save(folder.resolve("talk.story"));
    assertThat(folder.resolve("talk.story")).hasContent(LECTURE);
    back();
    assertThat(author.lab.value("n2")).isEqualTo(2);
    assertThat(isMarked()).isTrue();
  }

  @Test
  void offersOutlastTheMergeThatTheTrialEndsIn() {
    author.act(() -> author.model.pace().change(Pace.LECTURE_HOP_NANOS));
    author.play("rule versioned; nodes 2; manual off; isolate n1; n1+2; pause; heal all; say: So.");
    IntStream.range(0, 3).forEach(_ -> author.next());

    choose(Rule.PN);
    author.model.pace().togglePause();
    IntStream.range(0, 40).forEach(_ -> ClickedDemo.idle(author, 0.25));

    assertThat(author.offer("change.keep")).isPresent();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nextReturnsToTheQuestionFromAllThatWasTried(boolean isCompared) {
    author.play(LECTURE);
    IntStream.range(0, 5).forEach(_ -> author.next());
    author.act(author.editor::open);
    choose(Rule.PN);

    author.act(
        isCompared ? author.offer("choice.compare").orElseThrow() : author.model.links()::healAll);
    assertThat(author.text()).isEqualTo(LECTURE);
    author.next();

    assertThat(author.text()).isEqualTo(LECTURE);
    assertThat(author.model.timeline().script().outline().press().map(Press::kind))
        .contains(Press.Kind.ASK);
    assertThat(author.lab.value("n2")).isEqualTo(1);
  }

  @Test
  void keepingARuleThatFalsifiesTheAnswerWarnsTheAuthor() {
    playToTheAnswer(/* hasEditor= */ false);
    choose(Rule.PN);

    author.act(author.offer("change.keep").orElseThrow());

    author.lab.until(() -> !author.editor.text().warnings().isWaiting());
    assertThat(author.model.notices().shown())
        .singleElement()
        .extracting(Notice::text)
        .asString()
        .contains("‘2’", "3");
  }

  @Test
  void logsReturnAfterARuleThatHasNone() {
    author.play(LECTURE);
    author.act(author.editor::open);

    choose(Rule.OPERATIONS.getFirst());
    choose(Rule.VERSIONED);

    assertThat(author.lab.now().environment().isLogged()).isTrue();
    assertThat(author.text()).isEqualTo(LECTURE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void keptChangeIsInTheTextUntilBack(boolean hasEditor) {
    playToTheAnswer(hasEditor);
    choose(Rule.PN);

    author.act(author.offer("change.keep").orElseThrow());

    assertThat(author.model.timeline().script().story().text())
        .isEqualTo(LECTURE.replace("rule versioned", "rule pn"));
    assertThat(author.lab.value("n2")).isEqualTo(3);
    assertThat(author.model.storyFiles().unsaved()).hasSize(1);
    back();
    assertThat(author.model.timeline().script().story().text()).isEqualTo(LECTURE);
    assertThat(author.model.storyFiles().unsaved()).isEmpty();
    assertThat(isMarked()).isTrue();
  }

  @Test
  void repeatedSceneFollowsWithTheStepsAndWithoutTheWords() {
    playToTheAnswer(/* hasEditor= */ true);
    choose(Rule.PN);

    author.act(author.offer("change.repeat").orElseThrow());

    assertThat(author.text())
        .isEqualTo(
            LECTURE.replace(
                "scene: Recap",
                """
                scene:
                rule pn; nodes 2; log on; manual off
                isolate n1
                n1+1 n1+1 n2+1
                heal all

                scene: Recap\
                """));
    assertThat(author.model.timeline().script().outline().index()).isEqualTo(1);
    assertThat(author.lab.value("n2")).isEqualTo(3);
  }

  @Test
  void wordsThatAreNotYetAppliedKeepTheirRule() {
    choose(Rule.VERSIONED);
    author.act(author.editor::newStory);
    author.increment("n1");
    author.addQuestion("What now?", "1", "2", "3");
    var typed = author.text();

    choose(Rule.PN);

    assertThat(author.lab.now().rule()).isEqualTo(Rule.PN);
    assertThat(author.text()).isEqualTo(typed);
  }

  @Test
  void wrongLineAddsNoScene() {
    playToTheAnswer(/* hasEditor= */ true);
    author.edit("isolate n1", "isolat n1");

    choose(Rule.PN);

    assertThat(author.text()).isEqualTo(LECTURE.replace("isolate n1", "isolat n1"));
  }

  @Test
  void emptySceneTakesTheRuleAtOnce() {
    author.play("scene: A cart\nnodes 2\n");
    author.act(author.editor::open);

    choose(Rule.OR_SET);

    assertThat(author.text()).isEqualTo("scene: A cart\nrule or-set\nnodes 2\n");
  }

  @Test
  void classIsOfferedNoEdit() {
    playToTheAnswer(/* hasEditor= */ false);
    author.model.appearance().projectorProperty().set(true);

    choose(Rule.PN);

    assertThat(author.offer("choice.compare")).isPresent();
    assertThat(author.offer("change.keep")).isEmpty();
  }

  @Test
  void settingUpAStoryCountsOneScene() {
    author.act(author.editor::newStory);
    choose(Rule.VERSIONED);
    author.act(() -> author.model.choice().askForNodes(4));
    author.increment("n1");
    author.act(author.editor::hide);
    choose(Rule.PN);

    assertThat(author.model.timeline().script().outline().scenes()).hasSize(1);
  }
}
