package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Settling;
import hearsay.ui.model.gossip.ShownCurve;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.shell.action.ActionSearch;
import hearsay.ui.shell.gossip.GossipPane;
import java.util.List;
import javafx.scene.control.ToggleButton;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class GossipOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          ClusterSettings.of(5).withDiscovery(new DiscoveryChoice.Embedded(0)),
          DetailLevel.LECTURE);

  @BeforeEach
  void openFromTheMenu() {
    assertThat(lab.onFx(() -> lab.stage().getScene().lookup("#gossipPane"))).isNull();
    lab.run(() -> lab.window().actions().get("network.gossip").run());
    lab.until(() -> lab.isShown("#treeFanout"));
  }

  @Test
  void newcomerRacesPullAgainstPushAndRepairsADeadRumour() {
    chooseStyle(GossipStyle.PUSH);
    choose("gossipNodes", 50);
    lab.until(() -> shown().nodes().size() == 50);
    var push = spreadUpdate(1);
    lab.click("#startOver");
    chooseStyle(GossipStyle.PULL);
    var pull = spreadUpdate(2);

    assertThat(pull.rounds()).isLessThan(push.rounds());
    assertThat(lab.node("#spreadCurves").getAccessibleText())
        .contains(push.description(), pull.description());
    lab.until(() -> lab.isShown("#gossipMeans"));

    chooseStyle(GossipStyle.PUSH);
    choose("gossipStop", 1);
    lab.until(() -> shown().rounds().mode().stops() && Settling.isSettled(shown()));
    var rumour = spreadUpdate(3);
    assertThat(rumour.points().getLast().informed()).isLessThan(50);
    lab.until(() -> lab.isShown("#gossipResidue"));

    chooseStyle(GossipStyle.PULL);
    lab.until(() -> curves().getLast().points().getLast().informed() == 50);
    assertThat(lab.values()).containsOnly(2L);
    assertThat(lab.onFx(this::curves)).startsWith(push, pull);
    assertThat(lab.onFx(this::curves).getLast().modes())
        .extracting(GossipMode::toString)
        .containsExactly("push stop after 1", "pull");
  }

  @Test
  void treeHasItsThreeSettings() {
    choose("treeFanout", 1);
    choose("syncInterval", "500 ms");
    choose("syncPeers", 7);

    lab.until(() -> shown().environment().gossip().equals(new GossipSettings(1, 500, 7)));
  }

  @Test
  void intervalIsShownAndChosenAsItPassesAtTheMessageDelay() {
    lab.run(() -> lab.viewModel().pace().setHopNanos(1_200_000_000L));
    var text = Texts.of(GossipPane.class).get("syncInterval", "6 s");
    lab.until(() -> lab.text("#syncInterval").equals(text));

    choose("syncInterval", "15 s");

    lab.until(() -> shown().environment().gossip().syncIntervalMillis() == 500);
  }

  @Test
  void refusedStyleIsNotShownAsChosen() {
    lab.run(() -> lab.viewModel().choice().consistency().set(Consistency.MAJORITY));
    lab.click("#gossip-push");
    lab.until(() -> !lab.viewModel().isBusy());

    assertThat(isChosen(GossipStyle.PUSH)).isFalse();
    assertThat(isChosen(GossipStyle.TREE)).isTrue();
  }

  @Test
  void backShowsTheEarlierStyle() {
    chooseStyle(GossipStyle.PUSH);
    chooseStyle(GossipStyle.PULL);
    lab.click("#stepBack");

    lab.until(() -> isChosen(GossipStyle.PUSH) && !isChosen(GossipStyle.PULL));
  }

  @Test
  void searchFindsThePanel() {
    for (var word : List.of("push", "pull", "rumour", "rumor", "gossip settings")) {
      var found = lab.onFx(() -> new ActionSearch(lab.window().actions()).find(word));
      assertThat(found.getFirst().action().id()).as(word).isEqualTo("network.gossip");
    }
  }

  private ShownCurve spreadUpdate(int number) {
    lab.click("#gossipUpdate");
    lab.until(() -> curves().size() == number && Settling.isSettled(shown()));
    return lab.onFx(this::curves).getLast();
  }

  private void chooseStyle(GossipStyle style) {
    lab.click("#gossip-" + style.keyword());
    lab.until(() -> isChosen(style) && !lab.viewModel().isBusy());
  }

  private boolean isChosen(GossipStyle style) {
    return ((ToggleButton) lab.node("#gossip-" + style.keyword())).isSelected();
  }

  private void choose(String id, Object value) {
    lab.choose("#" + id, Texts.of(GossipPane.class).get(id, value));
  }

  private ClusterSnapshot shown() {
    return lab.viewModel().snapshotProperty().get();
  }

  private List<ShownCurve> curves() {
    return lab.viewModel().gossip().curves();
  }
}
