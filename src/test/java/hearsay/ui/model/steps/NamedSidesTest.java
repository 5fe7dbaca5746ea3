package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.merge.Recovery;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.text.SideNames;
import hearsay.journal.text.StepText;
import hearsay.journal.verdict.Verdict;
import hearsay.story.CommandParser;
import hearsay.ui.model.narration.claim.PartitionStatus;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NamedSidesTest {
  private static final String SPLIT = "split West: n1 n2 | East: n3";

  private final Presenter user = new Presenter(ClusterSettings.of(3).withHost(new MemoryHost()));

  NamedSidesTest() throws IOException {}

  @AfterEach
  void close() {
    user.close();
  }

  private void take(String step) {
    user.act(it -> it.gate().take((Step) CommandParser.parse(step)));
  }

  /// Returns the names of the sides in each cluster that is shown.
  private List<String> names() {
    return user.sides().stream()
        .flatMap(now -> now.groups().stream().map(side -> SideNames.brief(now, side)))
        .toList();
  }

  @Test
  void namesFollowBackAndSurviveActingInThePast() {
    take(SPLIT);
    take("split North: n1 n2 | n3");
    assertThat(names()).containsExactly("North", "East");

    user.back();
    assertThat(names()).containsExactly("West", "East");
    user.increment("n3");
    assertThat(names()).containsExactly("West", "East");
    assertThat(user.copy()).contains(SPLIT).doesNotContain("North");
  }

  @Test
  void bothHalvesOfAComparisonHaveTheNames() {
    user.act(it -> it.choice().askFor(ComparisonVariant.of(Rule.VERSIONED)));
    take(SPLIT);

    assertThat(names()).containsExactly("West", "East", "West", "East");
  }

  @Test
  void copiedStoryHasTheNamesOfSidesAndNodes() {
    user.open("names Lima Köln; manual off; split America: Lima | Europe: Köln");
    user.next();

    assertThat(user.copy()).endsWith("split America: Lima | Europe: Köln");
  }

  @Test
  void refusedSplitNamesNothing() {
    take("split West: n1 | East: n9");

    assertThat(user.lab.now().environment().sideNames()).isNull();
  }

  @Test
  void namesAreInTheJournalBeforeTheFirstCut() {
    take(SPLIT);

    assertThat(user.model.timeline().journal().read(0, Integer.MAX_VALUE))
        .filteredOn(it ->
            it.event() instanceof JournalEvent.SidesNamed
                || it.event() instanceof JournalEvent.LinkFaultsChanged)
        .first()
        .matches(it -> it.event() instanceof JournalEvent.SidesNamed);
  }

  @Test
  void barAndStepUseTheNames() {
    take(SPLIT);
    user.increment("n3");

    assertThat(PartitionStatus.of(user.lab.now(), Recovery.NONE)).contains("West", "East");
    assertThat(((Verdict.Partitioned) Verdict.of(user.lab.now())).missing())
        .singleElement()
        .asString()
        .contains("West", "East");
    assertThat(StepText.label((Step) CommandParser.parse(SPLIT))).contains("West: n1", "East: n3");
  }

  @Test
  void diagramBeginsABandForEachNaming() {
    take(SPLIT);
    take("split North: n1 n2 | n3");

    var journal = user.model.timeline().journal();
    var index = new DiagramIndex(journal.base(), journal::snapshotAt);
    journal.read(0, Integer.MAX_VALUE).forEach(index::add);
    assertThat(index.bands().bands())
        .map(band -> band.shortText(node -> node))
        .containsExactly("West (n1 n2) | East (n3)", "North (n1 n2) | East (n3)");
  }
}
