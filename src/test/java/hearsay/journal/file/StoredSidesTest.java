package hearsay.journal.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.NodeNames;
import hearsay.journal.sides.Group;
import hearsay.journal.sides.Seat;
import hearsay.journal.text.SideNames;
import hearsay.story.Stories;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredSidesTest {
  private static final String NAMED = "nodes 3; split West: n1 n2 | n3";

  private static List<String> names(Journal journal) {
    var now = journal.latest();
    return now.groups().stream().map(side -> SideNames.brief(now, side)).toList();
  }

  @Test
  void splitWithoutNamesStoresNone() throws Exception {
    var lines = SessionFixtures.lines(Stories.record(Rule.PN, "nodes 3; split n1 n2 | n3"));

    assertThat(lines).noneMatch(line -> line.contains("ames\""));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void namesAreReadBackFromEventsOrFromTheBase(boolean isCompacted) throws Exception {
    var whole = Stories.record(Rule.PN, NAMED).journal();
    var journal = isCompacted ? Journal.recorded(whole.latest(), List.of()) : whole;

    var lines = SessionFixtures.lines(SessionFixtures.of(journal));

    assertThat(names(SessionFixtures.read(lines).journal())).containsExactly("West", "B");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"n1\":\"West\"", "[\"West\""})
  void nameThatNoStoryCanGiveIsRefused(String place) throws Exception {
    var lines =
        SessionFixtures.lines(Stories.record(Rule.PN, NAMED)).stream()
            .map(line -> line.replace(place, place.replace("West", "<b>")))
            .toList();

    assertThatThrownBy(() -> SessionFixtures.read(lines)).hasMessageContaining("a side has a name");
  }

  /// A recording that has lost its first events, with three sides.
  private static Journal compacted() throws Exception {
    var whole = Stories.record(Rule.PN, "nodes 5; split n1 n4 n5 | n2 n3; isolate n5").journal();
    return Journal.recorded(whole.latest(), List.of());
  }

  @Test
  void theBaseKeepsTheOrderOfTheSides() throws Exception {
    var journal = compacted();

    var read = SessionFixtures.read(SessionFixtures.lines(SessionFixtures.of(journal))).journal();

    assertThat(read.base().seats()).isEqualTo(journal.base().seats());
    assertThat(read.base().seats()).map(Seat::index).containsExactly(0, 1, 2);
  }

  @Test
  void sidesThatWereStoredAsCThenAThenBKeepTheirLettersAndStandInTheirOrder() throws Exception {
    var sample = Path.of("src/test/resources/hearsay/released/format-15/seats.hearsay");

    assertThat(RecordingFile.read(sample, _ -> {}).journal().base().seats())
        .map(it -> Group.letter(it.index()) + " " + NodeNames.sorted(it.nodes()))
        .containsExactly("A [n1, n4]", "B [n2, n3]", "C [n5]");
  }

  @Test
  void aBaseWithoutAPartitionHasNoSeats() throws Exception {
    var whole = Stories.record(Rule.PN, "nodes 3; n1+1").journal();
    var journal = Journal.recorded(whole.latest(), List.of());

    assertThat(SessionFixtures.lines(SessionFixtures.of(journal)))
        .noneMatch(line -> line.contains("seats"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "1", "7"})
  void aSeatWithAWrongLetterIsRefused(String index) throws Exception {
    var lines =
        SessionFixtures.lines(SessionFixtures.of(compacted())).stream()
            .map(line -> line.replace("\"now\":[{\"index\":0", "\"now\":[{\"index\":" + index))
            .toList();

    assertThatThrownBy(() -> SessionFixtures.read(lines)).isInstanceOf(RecordingException.class);
  }

  @Test
  void storedSampleHasItsNames() throws Exception {
    var file = Path.of("src/test/resources/hearsay/released/format-14/sides.hearsay");

    assertThat(names(RecordingFile.read(file, _ -> {}).journal()))
        .containsExactlyInAnyOrder("Europe", "America", "C");
  }
}
