package hearsay.ui.model.editor;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.run.Outline;
import hearsay.story.Press;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Steps that are clicked in the middle of a scene. In the texts, `/` is a line end.
class InsertedClicksTest {
  private static final Texts TEXTS = Texts.of(StoryEditor.class);
  private static final String SETUP = "scene: A/nodes 3; manual off/";
  private static final String QUESTION = "ask: q/right: a/wrong: b/note: n/";

  @AutoClose private final Author user = new Author();
  @TempDir private Path directory;

  InsertedClicksTest() throws IOException {}

  private void editAfter(String story, int presses) {
    user.play(story.replace('/', '\n'));
    user.act(user.editor::open);
    IntStream.range(0, presses).forEach(_ -> user.next());
  }

  private String text() {
    return user.text().replace('\n', '/');
  }

  private Outline outline() {
    return user.model.timeline().script().outline();
  }

  private String words() {
    return outline().press().map(Press::text).orElse("improvised");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          at the start     | board: b/say: s/n1+1/                | 0 | board: b/n2+1/say: s/n1+1/
          between words    | say: s/say: t/                       | 1 | say: s/show graph/n2+1/say: t/
          comments         | n1+1 # one/note: n//# two/n1+2/      | 1 | n1+1 # one/note: n/n2+1//# two/n1+2/
          next board       | n1+1/board: b/show both/say: s/      | 1 | n1+1/n2+1/board: b/show both/say: s/
          next caption     | n1+1/caption: c/note: n/n1+2 n1+3/   | 1 | n1+1/n2+1/caption: c/note: n/n1+2 n1+3/
          after a caption  | caption: c/n1+2 n1+3/say: s/         | 1 | caption: c/n1+2 n1+3/n2+1/say: s/
          several steps    | n1+1 n1+2; cut n1-n3 # all/          | 1 | n1+1/n2+1/n1+2; cut n1-n3 # all/
          steps and words  | cut n1-n3; say: a; b/                | 1 | cut n1-n3/n2+1/say: a; b/
          before a restart | n1+1; start over; n1+2/              | 1 | n1+1/n2+1/start over; n1+2/
          after a restart  | n1+1/start over/n1+2/say: s/         | 3 | n1+1/start over/n1+2/n2+1/say: s/
          names and a step | names Ana Ben Cem; Ana+1/            | 0 | names Ana Ben Cem/Ben+1/Ana+1/
          named nodes      | names Ana Ben Cem/Ana+1/say: s/      | 1 | names Ana Ben Cem/Ana+1/Ben+1/say: s/
          """)
  void stepFollowsThePressShown(String kind, String story, int presses, String expected) {
    editAfter(SETUP + story, presses);

    user.increment("n2");

    assertThat(text()).as(kind).isEqualTo(SETUP + expected);
  }

  @Test
  void nextGoesOnWithTheRestOfTheScene() {
    editAfter(SETUP + QUESTION + "caption: c/n1+2/say: s/scene: B/", 1);
    user.increment("n2");

    user.next();

    assertThat(text()).isEqualTo(SETUP + QUESTION + "n2+1/caption: c/n1+2/say: s/scene: B/");
    assertThat(words()).isEqualTo("c");
    assertThat(user.lab.value("n3")).isEqualTo(3);
  }

  @Test
  void chipAfterAnInsertedStepLeadsToItsOwnPress() {
    editAfter(SETUP + "n1+1/say: s/say: t/", 1);
    user.increment("n2");
    var steps = user.model.steps();

    user.act(() -> steps.goTo(steps.listProperty().get().chips().getLast()));

    assertThat(words()).isEqualTo("t");
    assertThat(user.lab.value("n3")).isEqualTo(2);
  }

  @Test
  void stepAfterALastQuestionDoesNotMarkItsAnswerBeforeNext() {
    editAfter(SETUP + QUESTION, 1);
    user.increment("n2");

    user.act(user.editor.revisions()::apply);

    assertThat(text()).isEqualTo(SETUP + QUESTION + "show graph/n2+1/");
    assertThat(outline().press().orElseThrow().kind()).isEqualTo(Press.Kind.STEP);
    assertThat(outline().press().orElseThrow().question().isRevealed()).isFalse();
  }

  @Test
  void stepInsideACaptionLeavesTheCaptionOnBothParts() {
    editAfter(SETUP + "caption: c/n1+2 n1+4/", 1);
    user.act(() -> user.model.storyFiles().run().goToStep(1));
    user.increment("n2");

    user.next();

    assertThat(text()).isEqualTo(SETUP + "caption: c/n1+2/n2+1/caption: c/n1+4/");
    assertThat(user.lab.value("n3")).isEqualTo(7);
  }

  @Test
  void clickedMessageGetsANumberThatNoLaterLineUses() {
    editAfter("nodes 3/n1+1>m1/n3+4>m2/m2>n1/", 1);
    user.increment("n2");
    var waiting = user.lab.now().waiting().getFirst();
    user.act(() -> user.model.links().messages().deliver(waiting));

    user.next();
    user.next();

    assertThat(text()).isEqualTo("nodes 3/n1+1>m1/n2+1>m3/m3>n1/keep m3/n3+4>m2/m2>n1/");
    assertThat(user.lab.value("n1")).isEqualTo(6);
  }

  @Test
  void insertedUpdateIsOlderThanTheLaterOnes() {
    editAfter("rule lww; nodes 2; manual off/n1+milk/n1+eggs/", 1);
    user.lab.until(() -> user.model.cluster().journal().clockMillis() > 10);

    user.act(() -> user.model.operations().operateByKey("n2", false));

    assertThat(text()).matches(".*/n1\\+milk/n2\\+[a-z]+/n1\\+eggs/");
  }

  @Test
  void nodeThatJoinsDoesNotEnlargeTheSetup() {
    editAfter("manual off/n1+1/say: s/", 1);
    user.act(user.model.choice().shape()::addOne);

    user.increment("n2");

    assertThat(text()).isEqualTo("nodes 1/manual off/n1+1/join/n2+1/say: s/");
  }

  @Test
  void stepThatInvalidatesALaterLineBecomesAFurtherSceneAndSaysWhy() {
    var story = SETUP + "n1+1/say: s/n3+1/";
    editAfter(story, 1);

    user.act(() -> user.model.nodes().remove("n3"));

    assertThat(text()).startsWith(story + "/scene:/").endsWith("n1+1/leave n3/");
    var why = user.editor.text().statusProperty().get();
    assertThat(why).startsWith(TEXTS.get("apart", "")).contains("n3+1");
    user.next();
    assertThat(text()).endsWith("leave n3/");
    assertThat(words()).isEqualTo("s");
    assertThat(user.lab.caption().text()).isEqualTo(why);
  }

  @Test
  void stepThatWouldRenumberTheMessagesOfAQuorumIsNotInserted() {
    var story = "scene: A/nodes 3; consistency majority/say: s/n1+1/m1>n2/";
    editAfter(story, 1);

    user.increment("n3");

    assertThat(text()).startsWith(story + "/scene:/");
    assertThat(user.editor.text().statusProperty().get()).startsWith(TEXTS.get("apart", ""));
  }

  @Test
  void sceneWithAnotherDataTypeSurvivesAJumpToTheListedScene() {
    editAfter(SETUP + "say: s/scene: B/nodes 2/", 0);
    user.act(() -> user.model.choice().startOver(Rule.VERSIONED));
    user.increment("n2");

    user.act(() -> user.model.steps().goToScene(1));

    assertThat(text()).containsSubsequence("say: s", "rule versioned", "n2+1", "scene: B");
    assertThat(words()).isEqualTo("B");
  }

  @Test
  void goingBackThroughTheLastWordsLeavesAStepAfterThem() {
    editAfter(SETUP + "say: s/say: t/", 2);
    user.increment("n2");

    user.act(user.model.steps()::back);
    user.act(user.model.steps()::back);

    assertThat(text()).isEqualTo(SETUP + "say: s/say: t/show graph/n2+1/");
  }

  @Test
  void onlyTheStepsClickedBeforeTheEditorClosedOutlastAReturn() {
    editAfter(SETUP + "n1+1/say: s/", 1);
    user.increment("n2");
    user.act(user.editor::hide);
    user.increment("n3");

    user.act(user.model.steps()::returnToStory);

    assertThat(user.lab.value("n1")).isEqualTo(2);
    user.act(user.editor::open);
    assertThat(text()).isEqualTo(SETUP + "n1+1/n2+1/say: s/");
  }

  @ParameterizedTest
  @CsvSource({"true, n2+1/n1+2", "false, n1+2"})
  void openingTheEditorAsksBeforeItInsertsAnImprovisation(boolean isKept, String steps) {
    user.play((SETUP + QUESTION + "n1+2/say: s/").replace('/', '\n'));
    user.next();
    user.increment("n2");

    user.act(user.editor::open);

    assertThat(user.editor.shownProperty().get()).isFalse();
    if (isKept) {
      user.confirm();
    } else {
      user.discard();
    }
    assertThat(user.editor.shownProperty().get()).isTrue();
    assertThat(text()).isEqualTo(SETUP + QUESTION + steps + "/say: s/");
  }

  @Test
  void saveAsksBeforeItInsertsAnImprovisationInTheFile() throws IOException {
    var story = (SETUP + QUESTION + "n1+2/say: s/").replace('/', '\n');
    var file = Files.writeString(directory.resolve("mine.story"), story);
    user.act(() -> user.model.storyFiles().open(file));
    user.next();
    user.increment("n2");

    user.save(file);

    assertThat(user.question()).isEqualTo(TEXTS.get("save.insert", 1, "mine.story"));
    assertThat(file).hasContent(story);
    user.confirm();
    assertThat(file).hasContent(story.replace("n1+2", "n2+1\nn1+2"));
    assertThat(user.lab.caption().text()).contains(TEXTS.get("saved.inserted", 1, "1"));
    assertThat(outline().press().orElseThrow().question().isRevealed()).isFalse();
  }
}
