package hearsay.teach.lesson.record;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.file.Recording;
import hearsay.journal.snapshot.SpreadCurve;
import hearsay.story.Stories;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.play.LessonRun;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class RecordedRoundsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodes 14; seed 7; gossip push; n1+1; round; round; gossip pull; round",
        "nodes 14; seed 7; gossip push stop after 1; manual off; n1+1; gossip pull; n2+1",
        "nodes 5; seed 3; manual off; n1+1; gossip push-pull; join 9; n2+1"
      })
  void aRerunAndARecordedLessonHaveTheSameCurves(String story) throws Exception {
    var journal = Stories.record(Rule.PN, story).journal();

    var rerun = Rerun.of(journal).play();
    var text = LessonRecorder.text(new Recording(journal, List.of(), Map.of(), 0), "rounds");
    var read = LessonFile.read(text, "rounds.yaml", 0);

    assertThat(rerun.differences()).isEmpty();
    assertThat(curves(rerun.journal())).isEqualTo(curves(journal));
    assertThat(read.problems()).isEmpty();
    assertThat(curves(LessonRun.record(read.lesson().orElseThrow(), 0, _ -> {})))
        .as(text)
        .isEqualTo(curves(journal));
  }

  private static List<List<Integer>> curves(Journal journal) {
    return journal.latest().rounds().curves().stream().map(SpreadCurve::informed).toList();
  }
}
