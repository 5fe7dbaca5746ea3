package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.sides.Group;
import hearsay.run.RunController;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.LinkCommands;
import hearsay.ui.model.message.Captions;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PickedSideTest {
  private final Presenter user = new Presenter(ClusterSettings.of(5).withHost(new MemoryHost()));

  PickedSideTest() throws IOException {}

  @AfterEach
  void close() {
    user.close();
  }

  private void pick(String... nodes) {
    user.act(it -> it.links().makeSide(Set.of(nodes)));
  }

  private static void pickWith(RunController run, Control unlocked, String... nodes) {
    var captions = new Captions();
    new LinkCommands(new CommandGate(run, captions, () -> Set.of(unlocked)), captions, List::of)
        .makeSide(Set.of(nodes));
  }

  private List<String> sides() {
    return user.lab.now().groups().stream()
        .map(side -> String.join(" ", NodeNames.sorted(side.members())))
        .sorted()
        .toList();
  }

  @Test
  void pickedNodesAreSplitOffInOneStep() {
    pick("n1", "n4");

    assertThat(user.taken()).containsExactly("split n1 n4 | n2 n3 n5");
  }

  @Test
  void secondPickMakesAThirdSide() {
    pick("n1", "n4");
    pick("n2");

    assertThat(sides()).containsExactly("n1 n4", "n2", "n3 n5");
  }

  @Test
  void nodesFromSeveralSidesAreJoinedInOneStepThatAStoryCanRepeat() {
    pick("n1", "n4");
    pick("n1", "n2");
    assertThat(sides()).containsExactly("n1 n2", "n3 n5", "n4");
    assertThat(user.taken()).hasSize(2);

    user.open(user.copy());
    user.next();
    user.next();
    assertThat(sides()).containsExactly("n1 n2", "n3 n5", "n4");
  }

  @Test
  void cutThatDividesNothingStays() {
    user.act(it -> it.links().cut(Set.of(new Link("n1", "n2"))));
    pick("n1", "n2", "n3");

    assertThat(sides()).containsExactly("n1 n2 n3", "n4 n5");
    assertThat(user.lab.now().cutLinks()).contains(new Link("n1", "n2"));
  }

  @Test
  void lessonMustUnlockPartitionsAndAnyHealing() throws IOException {
    var settings = ClusterSettings.of(3).withHost(new MemoryHost());
    try (var cluster = Cluster.start(settings);
        var run = RunController.headless(cluster)) {
      pickWith(run, Control.HEAL, "n3");
      pickWith(run, Control.PARTITION, "n1");
      pickWith(run, Control.PARTITION, "n1", "n2");

      assertThat(run.latest().groups())
          .map(Group::members)
          .containsExactlyInAnyOrder(Set.of("n1"), Set.of("n2", "n3"));
    }
  }
}
