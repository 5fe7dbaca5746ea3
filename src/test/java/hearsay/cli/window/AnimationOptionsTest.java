package hearsay.cli.window;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import java.nio.file.Path;
import java.io.StringWriter;
import java.io.PrintWriter;
import java.io.IOException;
import java.util.Map;
import java.util.List;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.RootCommand;
import hearsay.journal.file.Session;
import hearsay.journal.file.SessionFile;
import hearsay.engine.crdt.CounterRule;
import hearsay.journal.Story;
import static org.assertj.core.api.Assertions.assertThat;

class AnimationOptionsTest {
  @Test
  void onlyAnimationsWarnThatAtDoesNotApply(@TempDir Path directory) throws IOException {
    var file = directory.resolve("run.hearsay");
    var journal = Story.of(CounterRule.PN, "n1").spread(1);
    SessionFile.write(file, new Session(journal, List.of(), Map.of(), 0), _ -> {});

    for (var format : List.of("gif", "apng", "png")) {
      var err = new StringWriter();
      String[] args = {"export", file.toString(), "--as", format, "--at=0", "--width=640", "--height=400"};
      var exitCode = RootCommand.execute(new PrintWriter(new StringWriter()), new PrintWriter(err, true), args);

      assertThat(exitCode).as("%s", err).isZero();
      assertThat(directory.resolve("run." + format)).isNotEmptyFile();
      assertThat(err.toString().contains(CommandTexts.get("position.stretch"))).as(format).isEqualTo(!format.equals("png"));
    }
  }
}
