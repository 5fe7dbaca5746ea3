package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.base.text.Texts;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.StepTargets;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What becomes of a story and of earlier runs when the user does something else.
class ScenesTest {
  private static final String CART =
      "rule siblings; nodes 2; manual off; n1+milk; split n1 | n2; n1-milk; n2+eggs; heal"
          + " everything";

  private Presenter user;

  @BeforeEach
  void start() throws IOException {
    user = new Presenter(ClusterSettings.of(3).withHost(new MemoryHost()));
  }

  @AfterEach
  void stop() {
    user.close();
  }

  private void next(int times) {
    IntStream.range(0, times).forEach(_ -> user.next());
  }

  private List<Set<Item>> cartsAtN1() {
    return user.sides().stream()
        .map(side -> ((CartState) side.node("n1").orElseThrow().state()).items())
        .toList();
  }

  @Test
  void nextDoesNotRepeatThePlayedPartOfARefusedGroup() {
    user.open("nodes 3; manual off; crash n2; n1+1; meanwhile n2+1");

    next(4);

    assertThat(user.lab.value("n1")).isEqualTo(1);
    assertThat(user.list().steps()).as("the refused step is skipped").hasSize(2);
    assertThat(user.list().taken()).isEqualTo(2);
  }

  @Test
  void aComparisonPlaysTheStoryOnBothSides() {
    user.open(CART);
    next(4);

    user.act(it -> it.choice().askFor(ComparisonVariant.of(Rule.OR_SET)));
    assertThat(user.list().taken()).isEqualTo(4);
    user.next();

    assertThat(cartsAtN1()).containsExactly(Set.of(Item.MILK, Item.EGGS), Set.of(Item.EGGS));
  }

  @Test
  void nextReturnsToTheStoryThatWasOpenedLast() {
    user.open("nodes 3; manual off; n1+1; n1+1; n1+1");
    next(2);
    user.open("nodes 3; consistency majority; manual off; n2+5");

    user.back();
    assertThat(user.values()).containsOnly(2L);
    next(2);

    assertThat(user.lab.now().consistency()).isEqualTo(Consistency.MAJORITY);
    assertThat(user.values()).containsOnly(5L);
  }

  @Test
  void startOverRewindsTheSceneOfAStory() {
    user.open("nodes 2; manual off; n1+7; start over; n1+1; join; n2+2");
    next(4);

    user.act(it -> it.run().startOver());

    assertThat(user.values()).containsExactly(0L, 0L);
    next(3);
    assertThat(user.values()).containsExactly(3L, 3L, 3L);
  }

  @Test
  void backTakesBackStartOverIfTheUserHadImprovised() {
    user.open("nodes 2; manual off; n1+1; n1+2");
    user.next();
    user.increment("n2");
    user.act(it -> it.run().startOver());

    user.back();
    assertThat(user.values()).containsOnly(2L);
    user.back();
    user.next();

    assertThat(user.values()).containsOnly(3L);
  }

  @Test
  void backOverAChangeOfDataTypeReturnsToTheStoryAndItsLaterScenes() {
    user.open("nodes 2; manual off; n1+1; n1+2; start over with versioned; n1+4");
    user.next();
    user.act(it -> it.choice().askFor(Rule.OR_SET));
    assertThat(user.model.steps().scenesProperty().get().isAside()).isTrue();

    user.back();
    next(3);

    assertThat(user.lab.now().rule()).isEqualTo(Rule.VERSIONED);
    assertThat(user.values()).containsOnly(4L);
  }

  @Test
  void backAndNextCrossMoreScenesThanKeepTheirRuns() {
    user.open(
        IntStream.rangeClosed(1, 7)
            .mapToObj(it -> "n1+" + it + "; n2+10")
            .collect(Collectors.joining("; start over; ", "nodes 2; manual off; ", "")));
    var forward = new ArrayList<List<Long>>();
    for (int press = 0; press < 20; press++) {
      forward.add(user.values());
      user.next();
    }

    for (var values : forward.reversed()) {
      user.back();
      assertThat(user.values()).isEqualTo(values);
    }
    for (var values : forward) {
      assertThat(user.values()).isEqualTo(values);
      user.next();
    }

    assertThat(user.values()).containsOnly(17L);
    assertThat(user.model.timeline().script().runs()).hasSize(4);
  }

  @Test
  void anImprovisedSceneIsPlayedAgainFromItsSteps() {
    user.act(it -> it.links().isolate("n3"));
    for (int scene = 0; scene < 6; scene++) {
      user.increment("n1");
      user.act(it -> it.run().startOver());
    }

    IntStream.range(0, 11).forEach(_ -> user.back());

    assertThat(user.model.timeline().isLive()).isTrue();
    assertThat(user.values()).containsExactly(1L, 1L, 0L);
    user.increment("n2");
    user.back();
    next(2);
    assertThat(user.values()).containsOnly(1L);
  }

  @Test
  void aComparisonPlaysImprovisedStepsAndBackStillReturnsToTheStory() {
    user.open(CART);
    user.next();
    user.act(it -> it.operations().operate("n2", new Operation.Add(Item.BREAD)));

    user.act(it -> it.choice().askFor(ComparisonVariant.of(Rule.OR_SET)));
    assertThat(cartsAtN1()).hasSize(2).containsOnly(Set.of(Item.MILK, Item.BREAD));
    user.back();
    next(4);

    assertThat(cartsAtN1()).containsExactly(Set.of(Item.MILK, Item.EGGS), Set.of(Item.EGGS));
  }

  @Test
  void aComparisonEndsAtAStartOverOfAStory() {
    user.open("nodes 2; manual off; n1+1; start over; n1+2");
    user.act(it -> it.choice().askFor(ComparisonVariant.of(Rule.VERSIONED)));
    user.next();
    assertThat(user.sides()).hasSize(2);

    next(2);

    assertThat(user.sides()).hasSize(1);
    assertThat(user.values()).containsOnly(2L);
  }

  @Test
  void aComparisonEndsWithItsSceneOfALecture() {
    user.open("scene: A\nnodes 3; n1+1\nscene: B\nnodes 3; consistency majority");
    user.act(it -> it.choice().askFor(ComparisonVariant.of(Rule.VERSIONED)));
    user.act(it -> it.run().startOver());
    user.next();
    assertThat(user.sides()).hasSize(2);

    user.next();

    assertThat(user.sides())
        .extracting(it -> it.consistency())
        .containsExactly(Consistency.MAJORITY);
  }

  @Test
  void aComparisonDoesNotChangeTheSetupOfAStoryThatIsOpened() {
    user.act(it -> it.choice().askFor(ComparisonVariant.of(Rule.VERSIONED)));

    user.open("scene:\nnodes 3; consistency majority; n1+1");

    assertThat(user.sides())
        .extracting(it -> it.consistency())
        .containsExactly(Consistency.MAJORITY);
  }

  @Test
  void theComparedSettingHoldsFromTheStart() {
    user.act(it -> it.choice().consistency().set(Consistency.MAJORITY));
    user.increment("n1");

    user.act(it -> it.choice().askFor(ComparisonVariant.of(Consistency.EVENTUAL)));

    assertThat(user.sides())
        .map(ClusterSnapshot::consistency)
        .containsExactly(Consistency.MAJORITY, Consistency.EVENTUAL);
    assertThat(user.taken()).containsExactly("add 1 at n1");
  }

  @Test
  void aComparisonStopsAtAStepThatOneSideCannotTake() {
    user.open("nodes 3; manual off; n1+1; cut n2-n3; n1+1");
    next(3);

    user.act(it -> it.choice().askFor(ComparisonVariant.of(Topology.STAR)));

    assertThat(user.list().taken()).isEqualTo(1);
    assertThat(user.model.presentation().get().words().orElseThrow().text())
        .contains(Texts.of(StepTargets.class).get("sides.link", "n2–n3"));
  }

  @Test
  void nextPlaysAReplayedStepAtTheChosenDelay() {
    user.act(it -> it.pace().change(1_000_000_000));
    user.increment("n1");
    user.act(it -> it.choice().askFor(ComparisonVariant.of(Rule.VERSIONED)));
    user.back();

    user.model.steps().next();
    user.lab.pulse();

    assertThat(user.sides()).hasSize(2).map(ClusterSnapshot::hopNanos).containsOnly(1_000_000_000L);
    assertThat(user.values()).containsExactly(1L, 0L, 0L);
  }

  /// The limits are 4 scenes and 8 replaced runs.
  @ParameterizedTest
  @CsvSource({"300, 9", "25, 12"})
  @Tag("long")
  @Sweep.Sample(from = 2, every = 2)
  void replacedRunsAreFreed(int roundsPerScene, int kept) {
    var journals = Collections.newSetFromMap(new WeakHashMap<Journal, Boolean>());
    for (int round = 0; round < 300; round++) {
      if (round % roundsPerScene == 0) {
        user.act(it -> it.run().startOver());
      }
      journals.add(user.model.timeline().journal());
      user.increment("n1");
      user.back();
      user.act(it -> it.operations().operate("n1", -1));
      journals.add(user.model.timeline().journal());
    }
    user.model.cluster().settings().host().scheduler().sleep(Duration.ofSeconds(2));

    System.gc();

    assertThat(user.values()).containsOnly((long) -roundsPerScene);
    assertThat(journals.toArray()).hasSize(kept);
  }
}
