package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.DetailLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DetailsPreferenceTest {
  @Test
  void huntHidesTheDetailsOnlyUntilItIsClosed() throws IOException {
    try (var lab = new PulsedLab()) {
      var model = lab.model();
      var level = model.appearance().levelProperty();
      level.set(DetailLevel.EXPLORE);
      model.lessons().opener().open(Path.of("assets/lessons/which-rule.yaml"));
      lab.until(() -> model.presentation().hides(Concealed.SETUP));
      assertThat(level.get()).isEqualTo(DetailLevel.LECTURE);

      level.set(DetailLevel.EXPLORE);
      lab.pulse();
      assertThat(level.get()).isEqualTo(DetailLevel.LECTURE);

      model.lessons().close();
      lab.pulse();
      assertThat(level.get()).isEqualTo(DetailLevel.EXPLORE);
    }
  }

  @Test
  void traceShowsTheDetailsOnlyUntilItIsClosed(@TempDir Path directory) throws IOException {
    var trace =
        Files.writeString(
            directory.resolve("a.jsonl"), "{\"time\":0,\"node\":\"a\",\"event\":\"tick\"}");
    try (var lab = new PulsedLab()) {
      var sessions = lab.model().recordings();
      var level = lab.model().appearance().levelProperty();
      sessions.open(trace);
      lab.until(() -> lab.now().isTraced());
      assertThat(level.get()).isEqualTo(DetailLevel.EXPLORE);

      sessions.close();
      lab.pulse();
      assertThat(level.get()).isEqualTo(DetailLevel.LECTURE);
    }
  }
}
