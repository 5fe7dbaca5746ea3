package hearsay.ui.model.editor;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.run.Outline;
import hearsay.story.Cue;
import hearsay.story.Lecture;
import hearsay.story.Press;
import hearsay.story.StoryException;
import hearsay.ui.model.Renames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// *Add words* and *Add question*. In the texts, `/` is a line end.
class AddedWordsTest {
  private static final String SETUP = "scene: A/nodes 3/";

  @AutoClose private final Author user = new Author();
  @TempDir private Path directory;

  AddedWordsTest() throws IOException {}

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

  private Press press() {
    return outline().press().orElseThrow();
  }

  private void back() {
    user.act(user.model.steps()::back);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          at the start     | n1+1/                           | 0 | say: new/n1+1/
          between words    | say: s/note: n/say: t/          | 1 | say: s/note: n/say: new/say: t/
          several steps    | n1+1 n1+2/                      | 1 | n1+1/say: new/n1+2/
          before a caption | n1+1/# c/caption: c/n1+2/       | 1 | n1+1/say: new/# c/caption: c/n1+2/
          after choices    | ask: q/right: a/wrong: b/       | 1 | ask: q/right: a/wrong: b/say: new/
          at the answer    | ask: q/right: a/wrong: b/       | 2 | ask: q/right: a/wrong: b/say: new/
          after its step   | ask: q/right: a/wrong: b/n1+1/  | 2 | ask: q/right: a/wrong: b/n1+1/say: new/
          at its mark      | ask: q/right: a/wrong: b/n1+1/  | 3 | ask: q/right: a/wrong: b/n1+1/say: new/
          before a question | ask: q/right: a/wrong: b/n1+1/note: n/ask: r/ | 2 | ask: q/right: a/wrong: b/n1+1/note: n/say: new/ask: r/
          a shared line    | ask: q/right: a/wrong: b/n1+1 n1+2/ | 2 | ask: q/right: a/wrong: b/n1+1/say: new/n1+2/
          a held question  | manual off/pause/n1+1/ask: q/right: a/wrong: b/play/ | 2 | manual off/pause/n1+1/ask: q/right: a/wrong: b/play/say: new/
          at a scene's end | n1+1//scene: B/n1+2/            | 1 | n1+1/say: new//scene: B/n1+2/
          in a later scene | scene: B/n1+1/start over/n1+2/  | 3 | scene: B/n1+1/start over/say: new/n1+2/
          """)
  void wordsFollowThePressShownAndApplyShowsThem(
      String kind, String story, int presses, String expected) {
    editAfter(SETUP + story, presses);

    user.addWords("new");
    user.act(user.editor.revisions()::apply);

    assertThat(text()).as(kind).isEqualTo(SETUP + expected);
    assertThat(press().text()).isEqualTo("new");
  }

  @Test
  void furtherAdditionsFollowEarlierOnesThatAreNotApplied() {
    editAfter(SETUP + "n1+1/say: old/", 1);

    user.addWords("one");
    user.addQuestion("q", "a", "b");
    user.addWords("two");
    user.addWords("three");

    assertThat(text())
        .isEqualTo(
            SETUP + "n1+1/say: one/ask: q/wrong: b/wrong: /right: a/say: two/say: three/say: old/");
  }

  @Test
  void wordsReachTheirStepsAfterClicksAndBack() {
    user.act(user.model.delivery()::toggle);
    user.act(user.editor::open);
    user.addQuestion("q", "a", "b");
    user.increment("n1");
    user.increment("n2");
    user.addWords("last");
    back();
    user.addWords("first");

    user.act(user.editor.revisions()::apply);

    assertThat(text())
        .containsSubsequence("ask: q/", "n1+1>m1/say: first/n2+1>m2/")
        .endsWith("say: last/");
    assertThat(press().text()).isEqualTo("first");
  }

  @Test
  void clickAfterWordsThatDivideALineRepeatsNoStep() {
    editAfter(SETUP + "manual off/n1+1 n1+2/", 1);
    user.addWords("new");

    user.increment("n2");

    assertThat(text()).isEqualTo(SETUP + "manual off/n1+1/say: new/n2+1/n1+2/");
  }

  @Test
  void nextShowsWordsThatAreNotApplied() {
    editAfter(SETUP + "n1+1/n1+2/", 1);
    user.addWords("one");
    user.addWords("two");

    user.next();

    assertThat(press().text()).isEqualTo("one");
    assertThat(user.lab.value("n1")).isEqualTo(1);
  }

  @Test
  void emptyChoicesAreSkippedAndTheRightOneChangesItsLetter() throws IOException {
    editAfter(SETUP, 0);
    user.addQuestion("first", "a", "b");
    user.addQuestion("second", "c", "d", "e");
    var file = directory.resolve("demo.story");

    user.save(file);

    assertThat(Files.readString(file)).isEqualTo(user.text());
    assertThat(user.model.timeline().script().place().run().presses())
        .filteredOn(it -> it.kind() == Press.Kind.ASK)
        .flatExtracting(it -> it.question().choices())
        .extracting(it -> it.text() + mark(it))
        .containsExactly("b", "a!", "d", "e", "c!");
  }

  private static String mark(Cue.Choice choice) {
    return choice.isRight() ? "!" : "";
  }

  @Test
  void lineThatIsLeftEmptyIsPointedOutInsteadOfAddingAnother() {
    editAfter(SETUP, 0);
    user.addWords("");

    user.act(() -> user.editor.additions().addWords(_ -> {}));

    assertThat(text()).isEqualTo(SETUP + "say: /");
    assertThat(user.editor.text().mistakeProperty().get()).extracting("line").isEqualTo(3);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a restart        | n1+1/crash n3/R/crash n2/        | 3 | n1+1/crash n3/pause/R/Q/play/crash n2/
          earlier words    | crash n3/n1+1/R/say: b/say: c/   | 4 | crash n3/n1+1/pause/R/say: b/Q/play/say: c/
          a heal           | isolate n1/n1+1/heal all/        | 3 | isolate n1/n1+1/pause/heal all/Q/play/
          hasty steps      | crash n3/n1+1/meanwhile R/       | 2 | crash n3/pause/n1+1/meanwhile R/Q/play/
          a shared line    | crash n3; n1+1; R; n1+3/         | 3 | crash n3; n1+1/pause/R/Q/play/n1+3/
          a caption        | crash n3/n1+1/caption: c/R/      | 3 | crash n3/n1+1/pause/caption: c/R/Q/play/
          after a play     | crash n3/pause/n1+1/play/R/      | 3 | crash n3/pause/n1+1/play/pause/R/Q/play/
          a spread update  | n1+1/crash n2/                   | 1 | n1+1/Q/crash n2/
          no step          | n1+1/                            | 0 | Q/n1+1/
          a quiet step     | n1+1/crash n2/                   | 2 | n1+1/crash n2/Q/
          a lone update    | isolate n1/n1+1/                 | 2 | isolate n1/n1+1/Q/
          manual mode      | manual on/n1+1>m1/m1>n2/         | 3 | manual on/n1+1>m1/m1>n2/Q/
          a pause          | pause/n1+1/play/                 | 1 | pause/n1+1/Q/play/
          steps that wait  | crash n3/caption: c/n1+1; R/     | 2 | crash n3/caption: c/n1+1; R/Q/
          an answer        | crash n3/n1+1/R/ask: a/say: b/   | 5 | crash n3/n1+1/R/ask: a/say: b/Q/
          an answering heal | isolate n1/n1+1/ask: a/right: a/wrong: b/heal all/ | 4 | isolate n1/n1+1/ask: a/right: a/wrong: b/heal all/Q/
          an answering restart | n1+1/crash n3/ask: a/right: a/wrong: b/R/ | 4 | n1+1/crash n3/ask: a/right: a/wrong: b/pause/R/Q/play/
          a held question  | pause/n1+1/ask: a/play/          | 2 | pause/n1+1/ask: a/play/Q/
          """)
  void questionHoldsTheMessagesOfItsStep(String kind, String story, int presses, String expected) {
    editAfter(SETUP + "manual off/" + story.replace("R", "restart n3"), presses);

    user.addQuestion("q", "a", "b", "c");

    assertThat(text().replaceFirst("ask: q/(\\w+: ./){3}", "Q/"))
        .as(kind)
        .isEqualTo(SETUP + "manual off/" + expected.replace("R", "restart n3"));
  }

  @Test
  void questionHoldsAnUpdateThatIsStillOnItsWay() {
    editAfter(SETUP + "manual off/faults everywhere latency 50 s/n1+1/", 1);
    user.model.steps().next();
    user.lab.until(() -> user.lab.value("n1") == 1);

    user.editor.additions().addQuestion(_ -> {});
    user.lab.pulse();

    assertThat(text()).containsSubsequence("pause/n1+1/ask: ", "play/");
  }

  @Test
  void clickedRepairWaitsForItsQuestionAfterSavingAndOpening() throws IOException {
    user.act(user.editor::newStory);
    user.increment("n1");
    user.act(() -> user.model.nodes().crash("n3"));
    user.act(() -> user.model.nodes().restart("n3"));
    assertThat(user.lab.value("n3")).isEqualTo(1);
    user.addWords("n3 comes back empty.");
    user.addQuestion("What will n3 show?", "1", "0");
    user.addWords("Its peers have repaired it.");
    var file = directory.resolve("demo.story");
    user.save(file);

    user.play(Files.readString(file));
    var shown = new ArrayList<String>();
    for (int press = 1; press <= 7; press++) {
      user.next();
      if (press >= 4) {
        shown.add(press().text() + " " + user.lab.value("n3"));
      }
    }

    assertThat(shown)
        .containsExactly(
            "n3 comes back empty. 0",
            "What will n3 show? 0",
            " 1",
            "Its peers have repaired it. 1");
    assertThat(press().question().isRevealed()).isTrue();
  }

  @Test
  void predictedRestartOfAnErasedNodeIsSeenBeforeItsRepair() throws StoryException {
    user.act(user.editor::newStory);
    user.increment("n1");
    user.act(() -> user.model.nodes().crash("n3"));
    user.act(() -> user.model.nodes().erase("n3")); // the nodes have no logs yet
    user.addQuestion("What will n3 restart with?", "0", "1");
    user.act(() -> user.model.nodes().restart("n3"));
    user.addWords("It is empty.");

    assertThat(text())
        .startsWith("rule pn/nodes 3/log on/manual off/show graph/n1+1/crash n3/erase n3/ask: ")
        .endsWith("/pause/restart n3/say: It is empty./play/");
    assertThat(Lecture.parse(user.text()).warnings()).isEmpty();
  }

  @Test
  void clickedStepsLeaveTheirQuestionOpenUntilTheNextPress() {
    editAfter(SETUP + "manual off/isolate n1/n1+1/", 2);
    user.addQuestion("q", "2", "1");
    user.act(user.editor.revisions()::apply);
    user.increment("n2");
    user.act(user.editor.revisions()::apply);
    assertThat(press().question().isRevealed()).isFalse();
    user.increment("n3");
    user.act(user.editor.revisions()::apply);
    assertThat(press().question().isRevealed()).isFalse();

    user.next();

    assertThat(text()).endsWith("/n2+1/n3+1/");
    assertThat(press().question().isRevealed()).isTrue();
    assertThat(user.editor.text().lineProperty().get()).isEqualTo(user.text().lines().count());
    assertThat(user.model.steps().listProperty().get().chips().getLast().kind())
        .hasToString("ANSWER");
  }

  @Test
  void applyingAHeldQuestionDoesNotShowItsAnswer() {
    editAfter(SETUP + "manual off/isolate n1/n1+1/heal all/", 3);
    user.addQuestion("q", "1", "0");

    user.act(user.editor.revisions()::apply);

    assertThat(text()).endsWith("/play/");
    assertThat(press().kind()).isEqualTo(Press.Kind.ASK);
  }

  @Test
  void otherClickAfterBackTakesThePlaceOfTheStepBeforeTypedWords() {
    user.act(user.editor::newStory);
    user.increment("n1");
    user.increment("n3");
    user.addWords("All show two.");

    back();
    user.increment("n2");

    assertThat(text()).endsWith("n1+1/n2+1/say: All show two./");
  }

  @Test
  void renameKeepsTypedWordsBetweenTheirSteps() {
    user.act(user.editor::newStory);
    user.increment("n1");
    user.increment("n1");
    user.addWords("Two.");
    user.increment("n3");
    user.addWords("Three.");

    user.model.renames().begin(Renames.Target.ofNode("n1"));
    user.act(() -> user.model.renames().commit("Rome"));

    user.increment("n2");

    assertThat(text()).endsWith("Rome+1/Rome+1/say: Two./n3+1/say: Three./n2+1/");
  }

  @Test
  void keptSetupChangesTheTextOfTheSceneShown() {
    editAfter("scene: A/n1+1/scene: B/rule versioned; manual off/n1+2/say: Two./", 4);

    user.act(() -> user.model.choice().askFor(Rule.PN));
    user.act(() -> user.model.choice().askForLog(true));
    user.act(user.offer("change.keep").orElseThrow());

    assertThat(text())
        .isEqualTo("scene: A/n1+1/scene: B/log on/rule pn; manual off/n1+2/say: Two./");
    assertThat(user.lab.now().environment().isLogged()).isTrue();
    assertThat(press().text()).isEqualTo("Two.");
  }

  @Test
  void demoThatHasJustBeenMadeIsPresentedFromItsStart() {
    user.act(user.editor::newStory);
    user.increment("n1");
    user.addWords("One.");
    var shown = new ArrayList<Press.Kind>();

    user.act(() -> user.editor.beforePresenting(() -> shown.add(press().kind())));

    assertThat(shown).containsExactly(Press.Kind.SCENE);
    assertThat(user.lab.value("n1")).isZero();
  }

  @Test
  void backWhilePresentingDoesNotShowAnEarlierStory() {
    user.play("n1+1\nsay: The answer.");
    user.next();
    user.next();
    user.play("scene: Second\nn1+2");
    user.model.appearance().projectorProperty().set(true);

    back();

    assertThat(press().text()).isEqualTo("Second");
  }

  @Test
  void newStoryHasOnlyTheSetupShown() {
    editAfter("scene: A/n1+1/scene: B/rule versioned/names Ana Ben/log on/Ana+3/join/", 4);

    user.act(user.editor::newStory);

    assertThat(user.editor.shownProperty().get()).isTrue();
    assertThat(text()).isEqualTo("rule versioned/nodes 3/names Ana Ben/log on/");
    assertThat(user.lab.value("n1")).isZero();
    assertThat(outline().scenes()).hasSize(1);
  }

  @Test
  void newStoryAsksAboutUnsavedWordsAndGetsAFileOfItsOwn() {
    user.increment("n1");
    user.act(user.editor::open);
    user.save(directory.resolve("old.story"));
    user.addWords("mine");

    user.act(user.editor::newStory);

    assertThat(text()).endsWith("n1+1/say: mine/");
    user.discard();
    assertThat(text()).isEqualTo("rule pn/nodes 3/manual off/");
    assertThat(user.model.storyFiles().file()).isEmpty();
  }
}
