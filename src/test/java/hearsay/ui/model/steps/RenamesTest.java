package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Step;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.text.SideNames;
import hearsay.story.CommandParser;
import hearsay.story.Story;
import hearsay.ui.model.Renames.Target;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class RenamesTest {
  private static final String STORY =
      """
      scene: One
      nodes 3; manual off
      n1+1
      say: n1 has counted
      isolate n3 # the fault
      n3+2
      scene: Two
      n1+5
      """;

  private final Presenter user = new Presenter(ClusterSettings.of(3).withHost(new MemoryHost()));

  RenamesTest() throws IOException {}

  @AfterEach
  void close() {
    user.close();
  }

  private void take(String steps) {
    for (var step : steps.split("; ", -1)) {
      user.act(it -> it.gate().take((Step) CommandParser.parse(step)));
    }
  }

  private void rename(Target target, String name) {
    user.act(it -> {
      it.renames().begin(target);
      it.renames().commit(name);
    });
  }

  private void renameNode(String node, String name) {
    rename(Target.ofNode(node), name);
  }

  private void renameSide(String node, String name) {
    rename(new Target(node, /* isSide= */ true), name);
  }

  private List<String> nodes() {
    return user.sides().stream().map(it -> it.names().in("n1 n2 n3")).toList();
  }

  private List<String> sides() {
    return user.sides().stream()
        .flatMap(now -> now.groups().stream().map(side -> SideNames.brief(now, side)))
        .toList();
  }

  @Test
  void renameIsNoStepAndLeavesTheOldJournalAlone() {
    user.increment("n2");
    var run = user.model.timeline().run();

    renameNode("n2", "West 1");

    assertThat(user.model.renames().targetProperty().get()).isNull();
    assertThat(nodes()).containsExactly("n1 West 1 n3");
    assertThat(run.journal().latest().names().list()).isEmpty();
    assertThat(user.taken()).hasSize(1);
    assertThat(user.values()).containsExactly(1L, 1L, 1L);
    assertThat(user.copy()).isEqualTo("rule pn; nodes 3; names n1 West_1; manual off; West_1+1");
  }

  @Test
  void renameWorksInALongRunOfThirtyNodesAndBackUndoesIt() {
    user.act(it -> it.choice().askForNodes(30));
    for (int click = 0; click <= Story.MAX_STEPS; click++) {
      user.model.operations().operate("n1", 1);
      user.lab.pulse();
    }
    user.increment("n2");

    renameNode("n1", "Lima");

    assertThat(nodes()).containsExactly("Lima n2 n3");
    assertThat(user.values()).hasSize(30).containsOnly(Story.MAX_STEPS + 2L);
    assertThat(user.taken()).hasSize(Story.MAX_STEPS + 2);
    user.back();
    assertThat(nodes()).containsExactly("n1 n2 n3");
    assertThat(user.values()).hasSize(30).containsOnly(Story.MAX_STEPS + 2L);
  }

  @Test
  void nameHoldsInThePastInAnotherFutureAndAfterStartOver() {
    user.increment("n1");
    renameNode("n1", "Lima");
    user.increment("n3");

    user.back();
    user.back();
    assertThat(nodes()).containsExactly("Lima n2 n3");
    user.next();
    user.increment("n2");
    assertThat(user.copy()).endsWith("Lima+1 n2+1");
    user.act(it -> it.run().startOver());
    assertThat(user.taken()).isEmpty();
    assertThat(nodes()).containsExactly("Lima n2 n3");
  }

  @Test
  void renameInThePastKeepsThePlaceAndTheLaterSteps() {
    take("isolate n3");
    user.increment("n1");
    user.back();

    renameNode("n1", "Lima");
    renameSide("n3", "East");

    assertThat(nodes()).containsExactly("Lima n2 n3");
    assertThat(sides()).containsExactly("East", "B");
    assertThat(user.values()).containsExactly(0L, 0L, 0L);
    user.next();
    assertThat(user.values()).containsExactly(1L, 1L, 0L);
    assertThat(sides()).containsExactly("East", "B");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "split n1 n2 | n3",
        "isolate n3",
        "cut n1-n3; cut n2-n3",
        "cut n1->n3; cut n2->n3; cut n3->n1; cut n3->n2"
      })
  void namesGoOnTheStepThatMadeTheSides(String steps) {
    take(steps);
    user.increment("n3");

    renameSide("n1", "West-1");
    renameSide("n3", "East");

    assertThat(sides()).containsExactlyInAnyOrder("West 1", "East");
    assertThat(user.taken()).hasSize(steps.split(";", -1).length + 1);
    var story = user.copy();
    assertThat(story).contains("West_1: n1 n2", "East: n3").containsOnlyOnce("split");
    var picture = user.pictures();
    user.open(story);
    user.list().steps().forEach(_ -> user.next());
    assertThat(sides()).containsExactlyInAnyOrder("West 1", "East");
    assertThat(user.pictures()).isEqualTo(picture);
  }

  @Test
  void namedSideChangesAndLosesItsName() {
    take("split Far_West: n1 n2 | East: n3");

    renameSide("n1", "North");
    assertThat(sides()).containsExactly("North", "East");
    renameSide("n3", "");

    assertThat(sides()).containsExactly("North", "B");
    assertThat(user.copy()).endsWith("split North: n1 n2 | n3");
  }

  @Test
  void sameCutInAnotherFutureStaysACut() {
    take("cut n1-n2; cut n1-n3");
    user.back();
    user.back();
    take("cut n2-n3; cut n1-n3");
    renameSide("n3", "East");

    user.back();
    user.back();
    user.back();
    user.next();
    user.next();

    assertThat(user.copy()).endsWith("cut n1-n2; cut n1-n3");
  }

  @Test
  void sideThatNoSplitCouldMakeIsRefused() {
    take("cut n1->n3; cut n2->n3");

    renameSide("n3", "East");

    assertThat(user.model.renames().refusalProperty().get()).isNotEmpty();
    assertThat(user.copy()).doesNotContain("split");
  }

  @Test
  void refusedNameKeepsTheFieldOpen() {
    take("split West: n1 n2 | n3");

    renameNode("n1", "west");

    assertThat(user.model.renames().targetProperty().get()).isEqualTo(Target.ofNode("n1"));
    assertThat(user.model.renames().refusalProperty().get()).contains("west");
    assertThat(nodes()).containsExactly("n1 n2 n3");
  }

  @Test
  void bothSidesOfAComparisonHaveEarlierAndLaterNames() {
    take("isolate n3");
    renameNode("n1", "Lima");
    renameSide("n3", "East");
    user.act(it -> it.choice().askFor(ComparisonVariant.of(Rule.VERSIONED)));

    renameNode("n2", "Oslo");
    renameSide("n1", "West");

    assertThat(nodes()).containsExactly("Lima Oslo n3", "Lima Oslo n3");
    assertThat(sides()).containsExactly("East", "West", "East", "West");
    user.act(it -> it.editor().open());
    assertThat(user.model.editor().text().textProperty().get())
        .containsOnlyOnce("split")
        .contains("split East: n3 | West: Lima Oslo");
  }

  @Test
  void openedStoryGetsTheNamesInItsTextAndGoesOn() {
    user.open(STORY);
    user.next();
    user.next();
    user.next();

    renameNode("n1", "Lima");
    renameSide("n3", "East");

    assertThat(user.model.timeline().script().story().text())
        .isEqualTo(
            STORY
                .replace("One\n", "One\nnames Lima\n")
                .replace("n1+1", "Lima+1")
                .replace("isolate n3", "split East: n3 | Lima n2"));
    user.next();
    assertThat(user.values()).containsExactly(1L, 1L, 3L);
    user.act(it -> it.run().startOver());
    assertThat(nodes()).containsExactly("Lima n2 n3");
    List.of(1, 2, 3, 4).forEach(_ -> user.next());
    assertThat(sides()).containsExactly("East", "B");
    user.next();
    user.next();
    assertThat(user.values()).containsExactly(5L);
    assertThat(nodes()).containsExactly("n1 n2 n3");
    user.act(it -> it.editor().open());
    assertThat(user.model.editor().text().textProperty().get())
        .isEqualTo(user.model.timeline().script().story().text());
  }

  @Test
  void recordingHasTheNamesAndCannotBeRenamed(@TempDir Path folder) throws Exception {
    take("isolate n3");
    renameNode("n1", "Lima");
    renameSide("n3", "East");
    var file = folder.resolve("named.hearsay");

    RecordingFile.write(file, user.model.recordings().current(), _ -> {});
    var open = user.model.recordings().load(file, _ -> {});
    user.act(_ -> open.run());
    user.next();

    assertThat(nodes()).containsExactly("Lima n2 n3");
    assertThat(sides()).containsExactly("East", "B");
    assertThat(user.model.renames().targets()).isEmpty();
  }
}
