package hearsay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.Journal;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.node.Mistake;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CounterexampleTest {
  @Test
  void theLeastThatShowsAMistakeIsAsWrittenDownAndDoesNoHarmWhereTheLawIsKept() throws IOException {
    var lines = new ArrayList<String>();
    for (var mistake : EnumSet.complementOf(EnumSet.of(Mistake.NONE))) {
      var found = Counterexample.find(mistake).orElseThrow();
      lines.addAll(found.lines());
      lines.add("");

      var schedule = found.schedule();
      var lawful =
          new Schedule(
              schedule.settings().with(schedule.settings().topology(), Mistake.NONE),
              schedule.deeds());
      assertThat(Simulation.run(lawful).violation()).as("%s", mistake).isEmpty();
    }

    assertThat(String.join("\n", lines)).isEqualTo(written());
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void aDemonstrationGoesOnUntilItShowsWhatComesOfTheMistake(Mistake mistake) {
    var found = Counterexample.find(mistake).orElseThrow();

    var entries = Simulation.demonstrate(found.schedule());

    var verdict = Verdict.of(Journal.recorded(ClusterSnapshot.EMPTY, entries).latest());
    assertThat(verdict)
        .isInstanceOfAny(
            Verdict.AgreeButWrong.class, Verdict.DifferForGood.class, Verdict.LostToAmnesia.class);
  }

  private static String written() throws IOException {
    try (InputStream file = CounterexampleTest.class.getResourceAsStream("counterexamples.txt")) {
      return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
