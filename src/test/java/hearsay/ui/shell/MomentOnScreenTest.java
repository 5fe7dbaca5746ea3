package hearsay.ui.shell;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.RandomStory;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.Moment;
import hearsay.ui.model.format.PointInTime;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Somebody else's link to a moment, and one's own.
@Tag("long")
class MomentOnScreenTest {
  @TempDir private static Path directory;

  @RegisterExtension
  private final LabOnScreen lab = new LabOnScreen(MomentOnScreenTest::open, DetailLevel.EXPLORE);

  private static LabViewModel open() throws IOException {
    var journal = Journal.recorded(ClusterSnapshot.EMPTY, entries());
    var file = directory.resolve("lesson.hearsay");
    RecordingFile.write(file, new Recording(journal, List.of(), Map.of(), 0), part -> {});
    var moment = new Moment(PointInTime.parse("#40"), "n2", "the update is lost here");
    var session = new LabOptions.FirstRecording(file, moment);
    return StartedLab.viewModel(
        LabOptions.of(
            LabOptions.Setup.SAVED,
            LabOptions.Network.LOCAL,
            new LabOptions.Source(session, null, null, null)),
        LabSettings.DEFAULT);
  }

  /// A hundred in a second.
  private static List<JournalEntry> entries() {
    return RandomStory.of(Rule.PN, 1, 300).entries().stream()
        .map(entry ->
            new JournalEntry(
                entry.position(),
                entry.position() * 10_000_000,
                1_000 + entry.position() * 10,
                entry.event()))
        .toList();
  }

  @Test
  void aRecordingOpensAtTheMomentWithWhatIsToBeSeenThereAndIsCopiedFromThere() {
    lab.until(() -> lab.text("#noteWords").equals("the update is lost here"));
    assertThat(lab.now().position()).isEqualTo(40);
    assertThat(lab.viewModel().selection().selectionProperty().get())
        .isEqualTo(new Selection.Node("n2"));

    lab.robot().press(KeyCode.CONTROL).type(KeyCode.L).release(KeyCode.CONTROL);

    lab.until(() ->
        lab.text("#captionText").matches(LAB.pattern("moment.copied", "lesson.hearsay", ANY)));
    assertThat(lab.onFx(() -> Clipboard.getSystemClipboard().getString()))
        .startsWith("hearsay " + directory)
        .contains(" --at=0:00.39 ")
        .endsWith(" --select=n2 --note='the update is lost here'");
  }

  @Test
  void aMomentBetweenTwoEventsIsShownAndPointedAtAsItIs() {
    lab.until(() -> lab.isShown("#noteWords"));
    var links = lab.viewModel().momentLinks();
    var between = new Moment(PointInTime.parse("0.506"), "", "");

    lab.run(() -> links.show(between));

    lab.until(() -> lab.now().position() == 51);
    assertThat(lab.onFx(links::current).at()).isEqualTo(between.at());
  }

  @Test
  void notesAreWrittenFoundAndTakenAwayByKeys() {
    lab.until(() -> lab.isShown("#noteWords"));
    lab.run(() -> lab.viewModel().timeline().seek(90));
    lab.until(() -> !lab.isShown("#noteWords"));
    lab.robot().type(KeyCode.B);
    lab.until(() -> lab.node("#bookmarkName").isFocused());
    lab.robot().type(KeyCode.P, KeyCode.S).type(KeyCode.ENTER);
    lab.until(() -> lab.text("#noteWords").equals("ps"));

    lab.robot().press(KeyCode.CONTROL).type(KeyCode.PAGE_UP).release(KeyCode.CONTROL);
    lab.until(() -> lab.now().position() == 40);
    lab.robot().press(KeyCode.CONTROL).type(KeyCode.PAGE_DOWN).release(KeyCode.CONTROL);
    lab.until(() -> lab.now().position() == 90 && lab.text("#noteWords").equals("ps"));

    var mark = lab.viewModel().timeline().bookmarks().getLast();
    lab.run(() -> lab.viewModel().timeline().bookmarkModel().remove(mark));
    lab.until(() -> lab.isShown("#captionAction"));
    lab.click("#captionAction");
    lab.until(() -> lab.viewModel().timeline().bookmarks().contains(mark));
  }
}
