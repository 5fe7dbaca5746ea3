package hearsay.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Do the tests and the simulator find bugs? Each of those in `planted-bugs.md` is planted by
/// itself: the first few always, all with `-Dplanted=`, some with a part of their names behind it.
@Tag("long")
class PlantedBugsTest {
  private static final int FEW = 3;
  private static final int SCHEDULES = 10_000;
  private static final @Nullable String PART = System.getProperty("planted");

  static List<PlantedBug> bugs() throws IOException {
    var bugs = PlantedBug.all();
    return PART == null
        ? bugs.subList(0, FEW)
        : bugs.stream().filter(bug -> bug.name().contains(PART)).toList();
  }

  @Test
  void eachBugStillFindsItsPlace() throws IOException {
    for (var bug : PlantedBug.all()) {
      assertThat(bug.source()).isNotEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void aPlantedBugIsFound(PlantedBug bug, @TempDir Path directory) throws Exception {
    var loader = bug.plant(directory);

    if (bug.finder().equals(PlantedBug.SIMULATOR)) {
      var simulator = PlantedBug.simulator(loader);
      var seed =
          LongStream.range(0, SCHEDULES)
              .parallel()
              .filter(drawn -> !simulator.apply(drawn).isEmpty())
              .findFirst();
      assertThat(seed).as("seed of a schedule that finds: %s", bug).isPresent();
      var law = simulator.apply(seed.getAsLong());
      System.out.printf("| %s | simulator | %,d (%s) |%n", bug, seed.getAsLong() + 1, law);
    } else {
      assertThat(bug.isFoundByTest(loader)).as("%s finds: %s", bug.finder(), bug).isTrue();
    }
  }
}
