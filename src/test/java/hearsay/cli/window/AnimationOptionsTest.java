package hearsay.cli.window;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class AnimationOptionsTest {
  @Test
  void onlyAnimationsWarnThatAtDoesNotApply(@TempDir Path directory) throws IOException {
    var file = directory.resolve("run.hearsay");
    var journal = Story.of(Rule.PN, "n1").spread(1);
    RecordingFile.write(file, new Recording(journal, List.of(), Map.of(), 0), _ -> {});

    for (var format : List.of("gif", "apng", "png")) {
      var err = new StringWriter();
      String[] args = {
        "export", file.toString(), "--as", format, "--at=0", "--width=640", "--height=400"
      };
      var exitCode =
          RootCommand.execute(
              new PrintWriter(new StringWriter()), new PrintWriter(err, true), args);

      assertThat(exitCode).as("%s", err).isZero();
      assertThat(directory.resolve("run." + format)).isNotEmptyFile();
      assertThat(err.toString().contains(CommandTexts.get("position.stretch")))
          .as(format)
          .isEqualTo(!format.equals("png"));
    }
  }
}
