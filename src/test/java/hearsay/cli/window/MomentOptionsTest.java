package hearsay.cli.window;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.ExpectedText;
import hearsay.cli.RootCommand;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.RandomStory;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingException;
import hearsay.journal.file.RecordingFile;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.Moment;
import hearsay.ui.model.format.PointInTime;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// A link to a moment is a command line.
class MomentOptionsTest {
  private static final ClusterSettings USUAL = new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1);

  @TempDir private Path directory;
  private Path file;

  @Command
  private static final class Opening {
    @Parameters private Path session;
    @Mixin private MomentOptions moment;
  }

  @BeforeEach
  void record() throws IOException {
    file = directory.resolve("Ada's 1st lesson.hearsay");
    var journal = new Journal(System::nanoTime);
    RandomStory.of(Rule.PN, 1, 300).entries().forEach(entry -> journal.append(entry.event()));
    RecordingFile.write(file, new Recording(journal, List.of(), Map.of(), 0), part -> {});
  }

  @ParameterizedTest
  @DisabledOnOs(OS.WINDOWS)
  @CsvSource(
      delimiter = '|',
      value = {
        "'#40' | n2 | the update is lost here",
        "'#41' | n1-n2 | $HOME isn't \"it\", `id` neither",
        "'#160' | '#12' | ''",
        "'#0' | '' | - nothing yet"
      })
  @Tag("long")
  void aCopiedLinkOpensWhatWasShown(String at, String selection, String note)
      throws IOException, RecordingException {
    try (var shown = open(new Moment(PointInTime.parse(at), selection, note))) {
      var copied = shown.momentLinks().copy(file, shown.momentLinks().current());
      assertThat(shown.selection().selectionProperty().get().equals(Selection.NONE))
          .isEqualTo(selection.isEmpty());

      var opening = new Opening();
      var command = new CommandLine(opening);
      command.parseArgs(words(copied).stream().skip(1).toArray(String[]::new));
      var session = opening.moment.of(command.getCommandSpec(), opening.session);

      assertThat(session.file()).isEqualTo(file);
      try (var opened = open(session.moment())) {
        assertThat(opened.snapshotProperty().get()).isEqualTo(shown.snapshotProperty().get());
        assertThat(opened.selection().selectionProperty().get())
            .isEqualTo(shown.selection().selectionProperty().get());
        assertThat(opened.timeline().bookmarks()).isEqualTo(shown.timeline().bookmarks());
        assertThat(opened.notices().shown()).isEmpty();
      }
    }
  }

  @Test
  @Tag("long")
  void aMomentAfterTheEndOrANodeThatIsNotThereIsToldAndTheNearestShown()
      throws IOException, RecordingException {
    try (var lab = open(new Moment(PointInTime.parse("99:00"), "n99", ""))) {
      assertThat(lab.snapshotProperty().get().position()).isEqualTo(lab.timeline().journal().end());
      assertThat(lab.notices().shown())
          .extracting(notice -> notice.text())
          .containsExactly(
              LAB.text("moment.outside", "1:39:00"), LAB.text("moment.unselected", "n99"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "lab x.hearsay --at noon | @LAB point.unreadable noon",
        "--at 3 | @CLI moment.unnamed",
        "lab --note here | @CLI moment.unnamed"
      })
  void whatPointsNowhereIsBadUsage(String line, String complaint) throws IOException {
    var err = new StringWriter();

    var exitCode =
        RootCommand.execute(
            new PrintWriter(new StringWriter()),
            new PrintWriter(err, true),
            Stream.of(line.split(" "))
                .map(word -> word.replace("x.hearsay", file.toString()))
                .toArray(String[]::new));

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString()).containsPattern(ExpectedText.pattern(complaint));
  }

  /// As the window does, without one.
  private LabViewModel open(Moment moment) throws IOException, RecordingException {
    var lab = new LabViewModel(USUAL, LabSettings.DEFAULT);
    lab.recordings().show(RecordingFile.read(file, part -> {}), file);
    lab.momentLinks().show(moment);
    lab.pulse(System.nanoTime());
    return lab;
  }

  /// What a shell makes of a line.
  private static List<String> words(String line) throws IOException {
    var shell = new ProcessBuilder("sh", "-c", "printf '%s\\n' " + line).start();
    return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
        .lines()
        .toList();
  }
}
