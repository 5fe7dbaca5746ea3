package hearsay.ui.model.editor;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.importer.RecordingLoader;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.expression.Value;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.mode.SaveDialogs;
import hearsay.ui.model.mode.WindowMode;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The question about unsaved work, and its three answers.
class UnsavedWorkTest implements SaveDialogs {
  private static final String STORY =
      """
      scene: One
      nodes 3; manual off
      n1+1
      scene: Two
      nodes 2
      """;

  @TempDir private Path directory;
  private final List<String> chosen = new ArrayList<>();
  private Author user;
  private Path file;
  private boolean cancelsDialogs;
  private boolean hasQuit;

  @Override
  public void chooseFile(String suggestedName, Consumer<Path> then) {
    chosen.add(suggestedName);
    if (!cancelsDialogs) {
      then.accept(directory.resolve(suggestedName));
    }
  }

  @BeforeEach
  void openStory() throws IOException {
    user = new Author();
    user.model.modes().setDialogs(this);
    file = Files.writeString(directory.resolve("mine.story"), STORY);
    user.act(() -> user.model.storyFiles().open(file));
    user.next();
  }

  @AfterEach
  void close() {
    user.close();
  }

  private void clickIntoStory() {
    user.act(user.editor::open);
    user.increment("n3");
  }

  private void quit() {
    hasQuit = user.model.run().mayQuit(() -> hasQuit = true);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void saveWritesClickedStepsBeforeQuitting(boolean isEditorClosed) {
    clickIntoStory();
    if (isEditorClosed) {
      user.act(user.editor::close);
    }

    quit();
    assertThat(user.question()).contains("mine.story");
    user.confirm();

    assertThat(hasQuit).isTrue();
    assertThat(file).content().contains("n3+1");
    assertThat(chosen).isEmpty();
  }

  @Test
  void discardLeavesTheFileAsItWas() {
    clickIntoStory();

    user.act(user.model.run()::resetAll);
    user.discard();

    assertThat(user.model.modes().get()).isEqualTo(new WindowMode.Lab());
    assertThat(file).hasContent(STORY);
    assertThat(user.mayQuit()).isTrue();
  }

  @Test
  void stepsThatAreTakenBackAreNotUnsaved() {
    clickIntoStory();

    user.act(user.model.steps()::back);

    assertThat(user.mayQuit()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"next", "return", "scene"})
  void movingOnKeepsClickedSteps(String way) {
    clickIntoStory();
    var steps = user.model.steps();

    user.act(
        switch (way) {
          case "next" -> steps::next;
          case "return" -> steps::returnToStory;
          default -> () -> steps.goToScene(1);
        });

    assertThat(user.text()).containsSubsequence("n1+1", "n3+1", "scene: Two");
    assertThat(steps.scenesProperty().get().index()).isEqualTo(way.equals("return") ? 0 : 1);
    assertThat(user.mayQuit()).isFalse();
  }

  @Test
  void oneQuestionSavesBookmarksAndAStoryButLeavesOutAnswers() throws Exception {
    var lessons = user.model.lessons();
    var quiz =
        SmallLesson.of(
            "rule: pn, nodes: 2",
            "- {say: Guess., ask: {form: number, answer: value(n1), reveal: {say: So.}}}\n");
    lessons.opener().open(Files.writeString(directory.resolve("small.yaml"), quiz));
    user.lab.until(() -> lessons.answer().isAskedFor(Page.Form.NUMBER));
    lessons.answer().draftProperty().set(new Value.Count(BigInteger.ONE));
    lessons.commit();
    user.act(() -> user.model.storyFiles().open(file));
    user.edit("One", "First");
    user.model.timeline().bookmarkModel().put(1, "mark");
    user.act(user.model.study().practice()::open);

    quit();
    assertThat(user.question().lines()).hasSize(3);
    assertThat(user.model.modes().get().isSolving()).isTrue();
    user.confirm();
    user.lab.until(() -> hasQuit);

    assertThat(file).content().contains("scene: First");
    assertThat(directory.resolve("small-answers.txt")).doesNotExist();
    assertThat(RecordingLoader.read(directory.resolve("session.hearsay"), _ -> {}).bookmarks())
        .hasSize(1);
  }

  @Test
  void cancellingTheFileDialogKeepsTheWork() {
    user.act(user.model.run()::resetAll);
    clickIntoStory();
    cancelsDialogs = true;

    quit();
    user.confirm();

    assertThat(chosen).containsExactly("demo.story");
    assertThat(hasQuit).isFalse();
    assertThat(user.mayQuit()).isFalse();
  }

  @Test
  void failedSaveDoesNotLeave() throws IOException {
    clickIntoStory();
    Files.delete(file);
    Files.createDirectories(file.resolve("in-the-way"));

    user.act(user.model.run()::resetAll);
    user.confirm();
    user.confirm(); // to replace what has changed on disk

    assertThat(user.model.notices().shown()).isNotEmpty();
    assertThat(user.text()).contains("n3+1");
  }
}
