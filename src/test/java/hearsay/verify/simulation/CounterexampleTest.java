package hearsay.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Approvals;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Journal;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CounterexampleTest {
  @Test
  void theLeastThatShowsAMistakeIsAsWrittenDownAndDoesNoHarmWhereTheLawIsKept() throws IOException {
    var lines = new ArrayList<String>();
    for (var mistake : EnumSet.complementOf(EnumSet.of(InjectedBug.NONE))) {
      var found = Counterexample.find(mistake).orElseThrow();
      lines.addAll(found.lines());
      lines.add("");

      var schedule = found.schedule();
      var lawful =
          new Schedule(
              schedule.settings().with(schedule.settings().topology(), InjectedBug.NONE),
              schedule.actions());
      assertThat(Simulation.run(lawful).violation()).as("%s", mistake).isEmpty();
    }

    Approvals.verify("counterexamples", String.join("\n", lines));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @Tag("long")
  void aDemonstrationGoesOnUntilItShowsWhatComesOfTheMistake(InjectedBug mistake) {
    var found = Counterexample.find(mistake).orElseThrow();

    var entries = Simulation.demonstrate(found.schedule());

    var verdict = Verdict.of(Journal.recorded(ClusterSnapshot.EMPTY, entries).latest());
    assertThat(verdict)
        .isInstanceOfAny(
            Verdict.AgreeButWrong.class, Verdict.Diverged.class, Verdict.LostToAmnesia.class);
  }
}
