package hearsay.ui.shell;

import static hearsay.base.text.Wording.RECORDING;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.LabOptions;
import hearsay.ui.model.format.Moment;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartedLabTest {
  @TempDir private Path directory;

  @Test
  void aRecordingThatCantBeReadOpensTheUsualLabWhichSaysWhy() throws IOException {
    var broken = Files.writeString(directory.resolve("lesson.hearsay"), "garbage");
    var session = new LabOptions.FirstRecording(broken, Moment.ANY);
    var options =
        LabOptions.of(
            LabOptions.Setup.of(2, null, null, null),
            LabOptions.Network.LOCAL,
            new LabOptions.Source(session, null, null, null));

    try (var lab = StartedLab.viewModel(options, LabSettings.DEFAULT)) {
      assertThat(lab.timeline().isLive()).isTrue();
      assertThat(lab.notices().shown())
          .singleElement()
          .extracting(notice -> notice.text())
          .asString()
          .contains("lesson.hearsay", RECORDING.text("no_session"));
    }
  }
}
