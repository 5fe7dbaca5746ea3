package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.Bookmark;
import hearsay.journal.event.Step;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.steps.StoryBookmarks;
import hearsay.journal.text.StepText;
import hearsay.run.StoryRecorder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Names of several words, which have an underscore in notation and a space for people.
class SpacedNamesTest {
  private static final String STEPS =
      "n1+1>m1; m1>n2; n2>n3; read at n1; cut n1-n2; heal n1-n2; isolate n3;"
          + " split Far_West: n1 n2 | Team_York: n3; crash n1; restart n1; leave n2 n3";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "New_York São_Paulo York",
        "Server_2 Server Server_2_b",
        "Ana_Maria Maria_Luz Ana",
        "Νέα_Υόρκη Нью_Йорк תל_אביב"
      })
  void aStepMayBeWrittenAsTheWindowDescribesIt(String names) throws StoryException {
    var story = Story.parse("names " + names + "; " + STEPS);

    for (var language : Language.ALL) {
      var lines =
          story.entries().stream()
              .map(it -> Language.in(language, () -> StepText.of((Step) it.command())))
              .map(story.names()::in)
              .toList();
      var text = String.join("\n", lines);
      assertThat(text).doesNotContain("_");
      assertThat(Story.parse("names " + names + "\n" + text).entries())
          .as(text)
          .isEqualTo(story.entries());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "names New_York Oslo; NEW  york+1>m1 m1>Oslo Oslo>New York, names P Q; P+1>m1 m1>Q Q>P",
    "names Ana Ben Ana_Ben; split Ana Ben | Ana_Ben, split n1 n2 | n3",
    "names A_B B; B=a B+1, n2=a n2+1"
  })
  void wordsAreJoinedOnlyWhereTheyMeanOneNode(String text, String same) throws StoryException {
    assertThat(Story.parse(text).entries()).isEqualTo(Story.parse(same).entries());
  }

  @Test
  void whatHearsayWritesStaysNotation() throws Exception {
    var text = "rule pn; names New_York Oslo; New_York+1; split Far_West: New_York | Oslo";
    var recording = StoryRecorder.record(Story.parse(text), ClusterSettings.of(1));
    var journal = recording.journal();

    assertThat(StoryWriter.of(journal, journal.end()).line()).isEqualTo(text);
    assertThat(StoryWriter.of(journal, journal.end()).file()).contains("New_York+1");
    assertThat(recording.bookmarks()).map(Bookmark::text).contains("New_York+1");
    assertThat(StoryBookmarks.among(recording.bookmarks(), List.of(), journal.latest().names()))
        .isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "kill Oslo", "Oslo+", "keep m1", "meanwhile"})
  void anErrorSuggestsNotation(String command) {
    assertThatThrownBy(() -> Story.parse("names Oslo_Nord Oslo_Sør Oslo; " + command))
        .hasMessageContaining("Oslo_")
        .hasMessageNotContaining("Oslo Nord");
  }

  @Test
  void theDiagramKeepsTheNodesOfASideApart() throws Exception {
    var story = Story.parse("names New_York Oslo Bern; split n1 n2 | n3");
    var journal = StoryRecorder.record(story, ClusterSettings.of(1)).journal();
    var index = DiagramReader.readAll(journal, journal.end());
    index.classifyInFlight(journal.latest());

    assertThat(index.bands().bands())
        .map(it -> it.shortText(index::title))
        .contains("New York, Oslo | Bern");
  }

  @Test
  void aRenameFindsANameWithItsSpace() throws StoryException {
    var lecture = Lecture.parse("names New_York Oslo\nCrash New York\n");
    var renaming =
        Renaming.ofNode("n1", "São Paulo", lecture.stories().getFirst().names(), List.of());

    assertThat(
            renaming.in(lecture, lecture.scenes().getFirst()).stories().getFirst().prose().text())
        .isEqualTo("names São_Paulo Oslo\nCrash São_Paulo\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "names New York, Oslo | Crash New York | true",
        "names New York, Oslo | New York+1 | true",
        "names Oslo New York | Oslo>New York | true",
        "names Oslo New York | Oslo+1>m1; Receive m1 at New York | true",
        "names Oslo New York | Oslo>New York+x | false",
        "names Oslo New York | leave New York Bern | false"
      })
  void anErrorSaysThatANameWasReadAsTwo(String names, String line, boolean isSaid) {
    var hint = Texts.of(Story.class).get("names.split", "New York", "New_York");

    assertThatThrownBy(() -> Lecture.parse(names + "\n" + line))
        .satisfies(
            it -> assertThat(String.valueOf(it.getMessage()).endsWith(hint)).isEqualTo(isSaid));
  }
}
