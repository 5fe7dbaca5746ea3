package hearsay.ui.model.format;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTimesTest {

  @Test
  void onlyWhatLiesBeforeAllThatIsKeptIsSaidToBeForgotten() {
    var whole = Story.of(Rule.PN, "n1", "n2").click("n1", 1).spread(1_000);
    long origin = whole.originMillis();
    var rest = new JournalTimes(Journal.recorded(whole.snapshotAt(3), whole.read(3, 9), origin));

    assertThat(rest.compactedMessage(origin + 2_999)).contains(LAB.text("time.forgotten", "0:03"));
    assertThat(rest.compactedMessage(origin + 3_000)).isEmpty();
    assertThat(new JournalTimes(whole).compactedMessage(origin - 1)).isEmpty();
  }

  @Test
  void aTimeMeansTheSameMomentWhenTheBeginningIsForgottenAndInAFileOfThat(@TempDir Path directory)
      throws Exception {
    var whole = Story.of(Rule.PN, "n1", "n2").click("n1", 1).click("n2", 1).spread(1_000);
    var rest = Journal.recorded(whole.snapshotAt(3), whole.read(3, 9), whole.originMillis());
    var file = directory.resolve("rest.hearsay");
    RecordingFile.write(file, new Recording(rest, List.of(), Map.of(), 0), progress -> {});
    var read = RecordingFile.read(file, progress -> {}).journal();

    for (var journal : List.of(whole, rest, rest.recordedUntil(rest.end()), read)) {
      assertThat(new JournalTimes(journal).textAt(5)).isEqualTo("0:04");
      assertThat(PointInTime.parse("0:04").positionIn(journal)).isEqualTo(5);
    }
  }
}
