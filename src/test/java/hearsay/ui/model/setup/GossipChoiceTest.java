package hearsay.ui.model.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import hearsay.base.text.Texts;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Consistency;
import hearsay.journal.verdict.Settling;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.WindowPreset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GossipChoiceTest {
  private static final Texts TEXTS = Texts.of(GossipChoice.class);
  private static final GossipMode RUMOUR = new GossipMode(GossipStyle.PUSH, 2, 1);
  private static final GossipMode PUSH = GossipMode.of(GossipStyle.PUSH);

  private PulsedLab lab;
  private LabViewModel model;

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab(ClusterSettings.of(5).withGossipMode(PUSH).withHost(new MemoryHost(1)));
    model = lab.model();
    lab.pulse();
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void whatRoundsDoNotAllowIsRefusedWithTheReason() {
    choose(RUMOUR);
    var choice = model.choice();
    var before = choice.setup();
    List<Runnable> commands =
        List.of(
            () -> choice.askFor(Rule.VERSIONED),
            () -> choice.askFor(Rule.OPERATIONS_CAUSAL),
            () -> choice.askFor(Rule.CARTS.getFirst()),
            () -> choice.askFor(InjectedBug.SUMS),
            () -> model.rules().askToOpen(Path.of("absent.py")));

    for (var command : commands) {
      model.captions().clear();
      press(command);
      assertThat(lab.caption().text()).startsWith(TEXTS.get("choice.gossip.first", ""));
      assertThat(choice.setup()).isEqualTo(before);
    }
  }

  @Test
  void quorumsAreRefusedInRounds() {
    press(() -> model.choice().consistency().set(Consistency.MAJORITY));

    var reason =
        ClusterSettings.gossipRefusal(PUSH, Rule.PN, InjectedBug.NONE, Consistency.MAJORITY);
    assertThat(lab.caption().text()).containsIgnoringCase(reason.orElseThrow());
    assertThat(lab.now().consistency()).isEqualTo(Consistency.EVENTUAL);
  }

  @Test
  void windowThatOtherProcessesMayJoinHasNoRounds() {
    var open = ClusterSettings.of(3).withDiscovery(new DiscoveryChoice.Embedded(7_000));
    try (var idle = new LabViewModel(open, LabSettings.DEFAULT)) {
      assertThat(idle.choice().gossip().isAvailable(PUSH)).isFalse();
      assertThat(idle.choice().gossip().isAvailable(GossipMode.TREE)).isTrue();
    }
  }

  @Test
  void roundsAreRefusedUnderQuorums() {
    choose(GossipMode.TREE);
    press(() -> model.choice().consistency().set(Consistency.MAJORITY));
    choose(PUSH);

    assertThat(lab.caption().text())
        .endsWith(ClusterSettings.gossipRefusal(PUSH, lab.now()).orElseThrow());
    assertThat(lab.now().rounds().isOn()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PN", "VERSIONED"})
  void raceStartsFromTheTreeAndOneBackReturns(Rule rule) {
    choose(GossipMode.TREE);
    press(() -> model.choice().askFor(rule));

    press(() -> model.choice().askForRace(PUSH, GossipStyle.PULL));
    assertThat(model.gate().snapshots())
        .map(it -> it.rounds().mode().style())
        .containsExactly(GossipStyle.PUSH, GossipStyle.PULL);

    press(model.steps()::back);
    assertThat(lab.now().rounds().isOn()).isFalse();
  }

  @Test
  void raceIsRefusedUnderQuorums() {
    choose(GossipMode.TREE);
    press(() -> model.choice().consistency().set(Consistency.MAJORITY));

    press(() -> model.choice().askForRace(PUSH, GossipStyle.PULL));

    assertThat(lab.caption().text())
        .endsWith(ClusterSettings.gossipRefusal(PUSH, lab.now()).orElseThrow());
    assertThat(model.comparison().isRunning()).isFalse();
  }

  @Test
  void quorumsCanBeComparedInASceneThatBeganInRounds() {
    choose(GossipMode.TREE);
    press(() -> model.choice().consistency().set(Consistency.MAJORITY));
    press(() -> model.choice().askFor(ComparisonVariant.of(Consistency.EVENTUAL)));

    assertThat(model.comparison().isRunning()).isTrue();
  }

  @Test
  void onlyARaceChangesTheGossipOfTheOtherSide() {
    var own = ClusterSettings.of(30).withGossipMode(RUMOUR).withManual(true);

    var others =
        ComparisonVariant.offers(own, 30).stream().map(it -> it.otherSettings(own)).toList();

    assertThat(others).allMatch(it -> it.gossip().equals(own.gossip()) && it.isManual());
    assertThat(others)
        .filteredOn(it -> !it.gossipMode().equals(RUMOUR))
        .containsExactly(
            own.withGossipMode(RUMOUR.withStyle(GossipStyle.PULL)),
            own.withGossipMode(RUMOUR.withStyle(GossipStyle.PUSH_PULL)));
  }

  @Test
  void roundCommandPlaysAWholeRoundWhicheverNodeIsSelected() {
    press(model.delivery()::toggle);
    press(() -> model.nodes().runRound("n2"));

    assertThat(lab.now().rounds().round()).isEqualTo(1);
  }

  @Test
  void presetKeepsTheMode(@TempDir Path directory) {
    var file = directory.resolve("rumour.preset");
    var presets = model.start().presets();
    choose(RUMOUR);
    presets.save(file);
    lab.until(() -> presets.known().contains(file));
    press(model.run()::resetAll);

    presets.open(file);

    lab.until(() -> lab.now().rounds().mode().equals(RUMOUR));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"gossip: shout", "gossip: pull stop after 1", "gossip: push\nrule: operations"})
  void unsuitablePresetIsRefused(String text, @TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("wrong.preset"), text);

    assertThatIOException()
        .isThrownBy(() -> WindowPreset.read(file))
        .withMessageContaining(TEXTS.get("preset.line", "1", ""));
  }

  private void choose(GossipMode mode) {
    press(() -> model.choice().gossip().changeMode(_ -> mode));
  }

  private void press(Runnable command) {
    command.run();
    lab.pulse();
    lab.until(() -> model.gate().snapshots().stream().allMatch(Settling::isSettled));
    lab.pulse();
  }
}
