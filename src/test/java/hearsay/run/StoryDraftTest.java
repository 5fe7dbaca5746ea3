package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.story.Story;
import hearsay.story.StoryException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Writes the whole story, and takes it back after an edit.
class StoryDraftTest {
  private final Lecturer lecturer = new Lecturer();
  private final RunController run = lecturer.run;

  @AfterEach
  void close() {
    lecturer.close();
  }

  private void add(int amount) {
    lecturer.take(new Step.Operate("n1", amount));
  }

  @Test
  void clickedScenesAreWrittenInOrderWithoutTheEmptyOnes() throws StoryException {
    lecturer.begin(lecturer.base);
    lecturer.take(new Step.Rewire(Topology.LINE));
    add(1);
    add(2);
    lecturer.begin(lecturer.base.withNodes(13));
    lecturer.begin(lecturer.base.withRule(Rule.VERSIONED));
    add(4);
    IntStream.range(0, 4).forEach(_ -> run.back());

    var draft = run.draft();
    lecturer.revise(draft.text());

    assertThat(draft.text().replace('\n', '/'))
        .isEqualTo(
            "scene:/rule pn/nodes 3/topology line/manual off/n1+1/n1+2//scene:/rule versioned/nodes"
                + " 3/manual off/n1+4/");
    assertThat(draft.omissions()).isEmpty();
    assertThat(draft.line()).isEqualTo(6);
    assertThat(lecturer.playAll())
        .containsExactly(
            "0 STEP [1, 1, 1]", "0 STEP [3, 3, 3]", "1 SCENE [0, 0, 0]", "1 STEP [4, 4, 4]");
  }

  @Test
  void aStepAfterTheEndOfASceneExtendsIt() throws StoryException {
    lecturer.open(Lecturer.EXAMPLE);
    lecturer.next(5);

    add(7);

    assertThat(run.draft().text()).isEqualTo(Lecturer.EXAMPLE.replace("on 2.\n", "on 2.\nn1+7\n"));
    assertThat(run.draft().improvised()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodes 2; n1+1>m1 m1>n2",
        "nodes 3\nn1+1>m1\nkeep m1\n",
        "nodes 2; manual off; add 1 at n2",
        "nodes 2; manual off\nask: Why?",
        "names P Q; P>Q=a",
        "rule versioned; n1+1 n2+1"
      })
  void anExtendedStoryStaysOneScene(String text) throws StoryException {
    lecturer.open(text);
    lecturer.playAll();
    add(7);
    var values = lecturer.values();

    lecturer.revise(run.draft().text());

    assertThat(run.draft().text()).startsWith(text).doesNotContain("scene:");
    assertThat(lecturer.values()).isEqualTo(values);
  }

  @Test
  void anEmptySceneTakesTheSetupThatTheUserChoosesInIt() throws StoryException {
    lecturer.open("scene:\nn1+1\nscene:\nnodes 2");
    lecturer.playAll();
    lecturer.begin(lecturer.base.withRule(Rule.VERSIONED));
    add(2);

    lecturer.revise(run.draft().text());

    assertThat(lecturer.shown()).isEqualTo("1 STEP [2, 2, 2]");
  }

  @Test
  void eachOpenedStoryIsWrittenWholeAndAlone() throws StoryException {
    lecturer.begin(lecturer.base);
    add(1);
    lecturer.open(Lecturer.EXAMPLE);
    lecturer.next(1);
    lecturer.open("n1+5");
    assertThat(run.draft().text()).isEqualTo("n1+5");

    run.back();

    assertThat(run.draft().text()).isEqualTo(Lecturer.EXAMPLE);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, KeptRuns.MAX_SCENES + 1})
  void aSceneThatNoStoryCanHoldIsReported(int laterScenes) {
    lecturer.begin(lecturer.base.withNodes(Story.MAX_NODES + 1).withTopology(Topology.STAR));
    add(1);
    for (int scene = 0; scene < laterScenes; scene++) {
      lecturer.begin(lecturer.base);
      add(2);
    }

    assertThat(run.draft().omissions()).hasSize(1);
    assertThat(run.draft().lecture().scenes()).hasSize(laterScenes);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n1+1          | n1+5                   | 0 ASK What will they show? [5, 5, 5]
          n1+1          | n1+1/say: More./n2+1   | 0 ASK What will they show? [2, 2, 2]
          n1+1          | ''                     | 0 ASK What will they show? [0, 0, 0]
          will they     | does n3                | 0 ASK What does n3 show? [1, 1, 1]
          ask:          | '#'                    | 0 STEP [1, 1, 1]
          A lost update | Likes                  | 0 ASK What will they show? [1, 1, 1]
          A lost update | Start/n1+1/scene: Next | 1 ASK What will they show? [1, 1, 1]
          """)
  void anEditReturnsToTheSamePlace(String old, String edited, String shown) throws StoryException {
    lecturer.open(Lecturer.EXAMPLE);
    lecturer.next(3);
    var story = run.script().story();

    lecturer.revise(Lecturer.EXAMPLE.replace(old, edited.replace('/', '\n')));

    assertThat(lecturer.playAll()).startsWith(shown).hasSize(5);
    assertThat(run.script().story()).isSameAs(story);
  }

  @Test
  void newWordsAndACorrectionInOneEditKeepThePlace() throws StoryException {
    lecturer.open("n1+1\nn1+2\nn1+4");
    lecturer.next(2);

    lecturer.revise("n1+1\nsay: And now.\nn1+20\nn1+4");

    assertThat(lecturer.shown()).isEqualTo("0 STEP [21]");
  }

  @Test
  void correctingTheOnlyStepKeepsThePlaceAndTheNodes() throws StoryException {
    lecturer.begin(lecturer.base);
    lecturer.take(new Step.Operate("n3", 1));

    lecturer.revise(run.draft().text().replace("n3+1", "n1+2"));

    assertThat(lecturer.shown()).isEqualTo("0 STEP [2, 2, 2]");
  }

  @Test
  void aNewStoryShowsNothingOfTheUnfinishedOne() throws StoryException {
    lecturer.open(Lecturer.EXAMPLE);
    lecturer.begin(lecturer.base);

    run.beginStory();

    assertThat(lecturer.outline().isAside()).isFalse();
    assertThat(lecturer.outline().scenes()).hasSize(1);
    assertThat(run.draft().text()).doesNotContain("scene:");
  }

  @Test
  void anUnrelatedTextOpensAtItsStart() throws StoryException {
    lecturer.open("n1+1 n1+2 n1+4");
    lecturer.next(2);

    lecturer.revise("n2+1 n2>n1 n2+1");

    assertThat(lecturer.shown()).isEqualTo("0 SCENE [0, 0]");
  }
}
