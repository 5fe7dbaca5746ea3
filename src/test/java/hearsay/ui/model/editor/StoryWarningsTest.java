package hearsay.ui.model.editor;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.story.Lecture;
import hearsay.story.StoryException;
import hearsay.ui.model.message.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoryWarningsTest {
  private static final String STORY = "nodes 3; manual off\nsay: First n1 crashes,\ncrash n1\n";
  private static final String SLIP =
      "nodes 3; manual off\nask: q\nright: 7 likes\nwrong: 1\nn1+4\n";

  @AutoClose private final Author user = new Author();
  private final List<Notice> notices = user.model.notices().shown();
  private final String warning = Lecture.parse(STORY).warnings().getFirst().message();
  @TempDir private Path directory;

  StoryWarningsTest() throws IOException, StoryException {}

  private void openFile() throws IOException {
    var file = Files.writeString(directory.resolve("mine.story"), STORY);
    user.act(() -> user.model.storyFiles().open(file));
  }

  private void project(boolean isOn) {
    user.model.appearance().projectorProperty().set(isOn);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void applyAndSaveListWarningsAndGoAhead(boolean isSaved) {
    var file = directory.resolve("new.story");
    user.act(user.editor::open);
    user.act(() -> user.editor.text().type(STORY));
    assertThat(user.editor.text().warnings().textProperty().get()).isEmpty();

    if (isSaved) {
      user.save(file);
      assertThat(file).hasContent(STORY);
    } else {
      user.act(user.editor.revisions()::apply);
    }

    assertThat(user.editor.text().warnings().textProperty().get()).contains(warning);
    assertThat(user.editor.text().mistakeProperty().get()).isNull();
    assertThat(user.editor.text().isEdited()).isFalse();
  }

  @Test
  void openedFileWarnsAndLeadsToTheEditor() throws IOException {
    openFile();
    assertThat(notices).singleElement().extracting(Notice::text).asString().contains(warning);

    user.act(notices.getFirst().action());

    assertThat(notices).isEmpty();
    assertThat(user.editor.text().warnings().textProperty().get()).contains(warning);
  }

  private void awaitCheck() {
    user.lab.until(() -> !user.editor.text().warnings().isWaiting());
  }

  @Test
  void editorWarnsOfAnAnswerUntilAClickShowsIt() {
    user.play(SLIP);
    user.act(user.editor::open);
    awaitCheck();
    assertThat(user.editor.text().warnings().textProperty().get()).contains("7 likes");

    user.next();
    user.next();
    user.act(() -> user.model.operations().operate("n2", 3));
    awaitCheck();

    assertThat(user.text()).contains("n2+3");
    assertThat(user.editor.text().warnings().textProperty().get()).isEmpty();
  }

  @Test
  void sceneWithOtherWordsIsNotPlayedAgain() throws StoryException {
    user.editor.text().warnings().show(Lecture.parse(SLIP), List.of());
    assertThat(user.editor.text().warnings().textProperty().get()).isEmpty();
    awaitCheck();

    user.editor
        .text()
        .warnings()
        .show(Lecture.parse("say: s\n" + SLIP.replace('7', '8')), List.of());

    assertThat(user.editor.text().warnings().isWaiting()).isFalse();
    assertThat(user.editor.text().warnings().textProperty().get()).contains("8 likes");
  }

  @Test
  void typingDropsAWarningThatIsStillToCome() throws StoryException {
    user.editor.text().warnings().show(Lecture.parse(SLIP), List.of());

    user.editor.text().type("n1+1");
    awaitCheck();

    assertThat(user.editor.text().warnings().textProperty().get()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void openedFileWarnsOfAnAnswerUnlessAClassHasLookedSince(boolean wasProjected)
      throws IOException, StoryException {
    var file = Files.writeString(directory.resolve("mine.story"), SLIP);
    user.model.storyFiles().play(Lecture.parse(SLIP), file);
    var wasWaiting = new AtomicBoolean();

    user.model
        .storyFiles()
        .run()
        .submit(() -> {
          wasWaiting.set(user.editor.text().warnings().isWaiting());
          project(wasProjected);
          project(false);
        });
    awaitCheck();

    assertThat(wasWaiting).isTrue();
    assertThat(notices)
        .filteredOn(it -> it.text().contains("7 likes"))
        .hasSize(wasProjected ? 0 : 1);
  }

  @Test
  void storyThatIsNoFileOfTheUsersIsNotPlayed() {
    user.play(SLIP);
    awaitCheck();

    assertThat(notices).isEmpty();
  }

  @Test
  void presentingEndsTheNoticeForGood() throws IOException {
    openFile();

    project(true);
    assertThat(notices).isEmpty();
    project(false);
    assertThat(notices).isEmpty();
  }

  @Test
  void fileThatOpensBeforeAClassShowsNoWarning() throws IOException {
    project(true);

    openFile();

    assertThat(notices).isEmpty();
  }
}
