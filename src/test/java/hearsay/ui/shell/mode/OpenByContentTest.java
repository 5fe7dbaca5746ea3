package hearsay.ui.shell.mode;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.story.FileKind;
import hearsay.ui.model.message.Notice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

@Tag("long")
class OpenByContentTest {
  @TempDir private Path folder;

  private void open(Path file, Consumer<TestWindow> check) throws Exception {
    FxToolkit.registerPrimaryStage();
    WaitForAsyncUtils.asyncFx(
            () -> {
              try (var window = new TestWindow(new MemoryHost(), folder)) {
                window.files.open(file);
                window.settle();
                check.accept(window);
                return true;
              }
            })
        .get();
  }

  @Test
  void aLectureInATextFileIsSavedToThatFile() throws Exception {
    var file = Files.writeString(folder.resolve("talk.txt"), "scene: One\r\nn1+1\r\n");

    open(
        file,
        window -> {
          window.lab.storyFiles().save(window);
          window.settle();
          assertThat(window.lab.recordings().activity().recentFiles()).containsExactly(file);
        });

    assertThat(file).content().contains("scene: One\nn1+1");
  }

  @Test
  void aFormattedDocumentIsRefusedWithAdvice() throws Exception {
    var file = Files.writeString(folder.resolve("talk.story"), "{\\rtf1 scene: One}");

    open(
        file,
        window ->
            assertThat(window.lab.notices().shown())
                .map(Notice::text)
                .anyMatch(text -> text.contains(FileKind.DOCUMENT.advice(file))));
  }
}
