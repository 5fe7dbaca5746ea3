package hearsay.ui.model.editor;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.story.Lecture;
import hearsay.ui.model.recording.Recordings;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoryFilesTest {
  private static final Texts TEXTS = Texts.of(StoryEditor.class);
  private static final String STORY =
      "# mine\nscene: One\nrule pn; nodes 3\nn1+1\nask: Why?\nn2+1\nscene: Two\nn3+1\n";

  @AutoClose private final Author user = new Author();
  @TempDir private Path directory;

  StoryFilesTest() throws IOException {}

  private Path file() {
    return directory.resolve("demo.story");
  }

  private void open(String text) throws IOException {
    Files.writeString(file(), text);
    user.act(() -> user.model.storyFiles().open(file()));
  }

  @Test
  void everyClickedSceneIsSavedAndTheFileIsChosenOnce() {
    user.increment("n1");
    user.save(file());
    user.act(() -> user.model.choice().startOver(Rule.VERSIONED));
    user.increment("n2");
    user.act(user.model.steps()::back);
    user.act(user.model.steps()::back);

    user.save(file());

    assertThat(file()).content().containsSubsequence("n1+1", "scene:", "versioned", "n2+1");
    assertThat(user.dialogs).containsExactly("story");
    assertThat(user.lab.caption().text()).startsWith(TEXTS.get("saved", 2, "demo.story"));
  }

  @Test
  void editedTextGoesToItsOwnFileWithItsComments() throws IOException {
    open("\uFEFF" + STORY.replace("\n", "\r\n"));
    assertThat(user.model.activity().directory()).contains(directory);
    user.edit("Why?", "How?");

    user.save(file());
    user.act(user.editor::close);
    user.save(file());

    assertThat(file()).hasContent(STORY.replace("Why?", "How?"));
    assertThat(user.dialogs).isEmpty();
    assertThat(user.question()).isEmpty();
    assertThat(user.mayQuit()).isTrue();
  }

  @Test
  void aCommentThatIsNotUtf8IsNotOverwrittenWithoutAQuestion() throws IOException {
    var bytes = STORY.replace("mine", "Grüße").getBytes(StandardCharsets.ISO_8859_1);
    Files.write(file(), bytes);
    user.act(() -> user.model.storyFiles().open(file()));
    user.edit("Why?", "How?");

    user.save(file());

    assertThat(user.question()).contains(TEXTS.get("save.not_utf8", "demo.story", 1));
    assertThat(file()).hasBinaryContent(bytes);
  }

  @Test
  void typedTextIsSavedWithTheStepsClickedMeanwhile() throws IOException {
    open("scene: A\nnodes 2; manual off\nscene: B\nn1+5\n");
    user.edit("scene: B", "say: Hello\nscene: C");
    user.increment("n2");
    user.save(file());

    assertThat(user.question()).isEmpty();
    assertThat(file())
        .hasContent(
            "scene: A\nnodes 2; manual off\nsay: Hello\nshow graph\nn2+1\nscene: C\nn1+5\n");
  }

  @Test
  void textWithoutAFinalLineEndIsSavedAgainWithoutAQuestion() {
    user.play("n1+1");
    user.save(file());
    user.edit("n1+1", "n1+2");

    user.save(file());

    assertThat(user.question()).isEmpty();
    assertThat(file()).hasContent("n1+2");
  }

  @Test
  void aNewSceneHasTheCurrentSetupAndTakesTheNextClicks() {
    user.act(() -> user.model.choice().startOver(Rule.VERSIONED));
    user.play("nodes 4; manual off; n1+1");
    user.edit("n1+1", "n1+2");

    user.act(() -> user.editor.additions().addScene(_ -> {}));
    user.increment("n2");
    user.save(file());

    assertThat(file())
        .hasContent(
            """
            scene:
            rule versioned
            nodes 4; manual off; n1+2

            scene:\s
            rule versioned
            nodes 4
            manual off
            show graph
            n2+1
            """);
  }

  @Test
  void savedClicksBecomePartOfTheStory() throws IOException {
    open("scene: A\nnodes 2; manual off\nscene: B\nn1+5\n");
    user.increment("n2");
    user.save(file());

    user.act(() -> user.model.steps().goToScene(1));
    user.save(file());

    assertThat(file()).content().containsSubsequence("scene: A", "n2+1", "scene: B");
    assertThat(user.question()).isEmpty();
  }

  @Test
  void anotherStoryDoesNotInheritTheFile() throws IOException {
    open(STORY);
    user.play("n1+7");

    user.save(directory.resolve("other.story"));

    assertThat(file()).hasContent(STORY);
    assertThat(directory.resolve("other.story")).hasContent("n1+7");
  }

  @Test
  void wrongTextIsSavedAndCanBeRepairedLater() throws IOException {
    open(STORY);
    user.edit("n2+1", "explode");
    user.save(file());
    user.act(user.editor::close);
    user.save(file());
    assertThat(file()).content().contains("explode");

    user.act(() -> user.model.storyFiles().open(file()));
    user.act(user.model.notices().shown().getLast().action());
    user.edit("explode", "n2+2");
    user.save(file());

    assertThat(file()).hasContent(STORY.replace("n2+1", "n2+2"));
    assertThat(user.dialogs).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void fileThatDiffersFromTheOpenedTextIsReplacedOnlyOnRequest(boolean hasOtherRule)
      throws Exception {
    var onDisk = hasOtherRule ? STORY : STORY + "n1+9\n";
    var story = Lecture.parse(STORY);
    var played =
        hasOtherRule
            ? new Lecture(story.stories().stream().map(it -> it.withRule(Rule.VERSIONED)).toList())
            : story;
    user.act(() -> user.model.storyFiles().play(played, file()));
    Files.writeString(file(), onDisk);

    user.save(file());

    assertThat(file()).hasContent(onDisk);
    user.confirm();
    assertThat(file()).hasContent(played.text());
  }

  @Test
  void failedWriteLeavesTheEditsUnsaved() {
    user.play(STORY);
    user.edit("Why?", "How?");

    user.save(directory.resolve("absent/demo.story"));

    assertThat(user.model.notices().shown()).hasSize(1);
    assertThat(user.mayQuit()).isFalse();
  }

  @Test
  void sceneThatOutgrowsAStoryIsNotDroppedSilently() {
    user.increment("n1");
    user.act(user.model.run()::startOver);
    user.increment("n2");
    user.save(file());
    user.act(() -> user.model.operations().operate("n3", 1_000_000));
    user.act(user.editor::open);

    user.act(user.editor.revisions()::apply);
    assertThat(user.question()).isEqualTo(TEXTS.get("apply.omitted"));
    user.save(file());

    assertThat(file()).content().contains("n2+1");
    user.confirm();
    user.confirm();
    assertThat(user.dialogs).containsExactly("story", "recording");
  }

  @Test
  void runThatFitsNoStoryIsOfferedAsARecording() {
    user.act(() -> user.model.operations().operate("n3", 1_000_000));

    user.save(file());

    user.confirm();
    assertThat(user.dialogs).containsExactly("recording");
  }

  @Test
  void recordingIsSavedAsARecording() {
    user.increment("n1");
    user.act(() -> user.model.recordings().show(user.model.recordings().current(), "old"));

    user.save(file());

    assertThat(user.dialogs).containsExactly("recording");
  }

  @Test
  void failureToOpenNamesNoJavaClass() {
    var causes =
        List.of(
            new IllegalStateException(),
            new UncheckedIOException(new EOFException()),
            new IOException(new IOException("full")));

    assertThat(causes)
        .map(it -> Recordings.unopened(file(), it).text())
        .noneMatch(it -> it.contains("Exception"));
  }
}
