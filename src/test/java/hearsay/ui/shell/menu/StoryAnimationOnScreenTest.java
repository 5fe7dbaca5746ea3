package hearsay.ui.shell.menu;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.export.picture.GifFrames;
import hearsay.ui.model.TypedStory;
import hearsay.ui.shell.LabOnScreen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javafx.beans.property.SimpleBooleanProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class StoryAnimationOnScreenTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void quickPressesAreEachFollowedByARest(@TempDir Path folder) throws IOException {
    var model = lab.viewModel();
    lab.run(() -> TypedStory.open(model, "nodes 2; n1+1; n2+1; n1>n2; say: Merged."));
    lab.until(() -> model.timeline().run().scene().isStory() && !model.isBusy());
    for (int press = 0; press < 3; press++) {
      lab.run(model.steps()::next);
    }
    lab.until(() -> lab.values().contains(2L) && !model.isBusy());
    lab.until(() -> model.timeline().positionProperty().get() == model.timeline().journal().end());
    var exports =
        new FileMenu(
                model.recordings(),
                model.storyFiles(),
                model.lessons(),
                model.progressFiles(),
                model.presentation(),
                model.timeline(),
                model.appearance(),
                model.momentLinks(),
                new SimpleBooleanProperty(true))
            .exports(lab.stage());
    var gif = folder.resolve("story.gif");

    lab.run(() -> exports.animations().getFirst().write().accept(gif));

    lab.until(() -> Files.exists(gif));
    // The start, three steps and the end. The words have not been shown yet.
    assertThat(GifFrames.delays(gif)).filteredOn(centis -> centis >= 100).hasSize(5);

    lab.run(model.steps()::next);
    lab.until(() -> model.presentation().get().words().isPresent() && !model.isBusy());
    var worded = folder.resolve("worded.gif");
    lab.run(() -> exports.animations().getFirst().write().accept(worded));

    lab.until(() -> Files.exists(worded));
    assertThat(GifFrames.delays(worded)).filteredOn(centis -> centis >= 100).hasSize(6);
  }
}
