package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.event.Consistency;
import hearsay.run.StepTargets;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConsistencyChoiceTest {
  private static final Texts TEXTS = Texts.of(LabViewModel.class, "consistency");
  private static final Consistency WRITE_TWO =
      new Consistency(ConsistencyLevel.of(2), ConsistencyLevel.ONE);

  private final PulsedLab lab = new PulsedLab();
  private final LabViewModel model = lab.model();

  ConsistencyChoiceTest() throws IOException {}

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void captionSaysWhetherQuorumsOverlap() {
    choose(WRITE_TWO);
    assertThat(lab.caption().text()).isEqualTo(TEXTS.get("overlap.none", 1, 2, 3));
    choose(Consistency.MAJORITY);
    assertThat(lab.caption().text()).isEqualTo(TEXTS.get("overlap", 2, 2, 3));
  }

  @Test
  void startOverKeepsTheLevelUnlessTheCounterTypeHasNoQuorums() {
    choose(WRITE_TWO);
    model.choice().startOver();
    lab.pulse();
    assertThat(model.cluster().consistency()).isEqualTo(WRITE_TWO);

    model.choice().startOver(Rule.VERSIONED);
    lab.pulse();
    choose(Consistency.MAJORITY);
    assertThat(model.cluster().consistency()).isEqualTo(Consistency.EVENTUAL);
    assertThat(lab.caption().text()).isEqualTo(TEXTS.get("unsupported"));
  }

  @Test
  void comparedLevelsCannotBeChanged() {
    var other = compareWith(ComparisonVariant.of(Consistency.MAJORITY));
    choose(WRITE_TWO);

    assertThat(lab.caption().text()).isEqualTo(Texts.of(StepTargets.class).get("sides.setting"));
    assertThat(other.cluster().consistency()).isEqualTo(Consistency.MAJORITY);
    assertThat(model.cluster().consistency()).isEqualTo(Consistency.EVENTUAL);
  }

  @Test
  void comparisonWithAVersionedCounterDiffersOnlyInCounterType() {
    choose(Consistency.MAJORITY);
    compareWith(ComparisonVariant.of(Rule.VERSIONED));

    assertThat(model.cluster().consistency()).isEqualTo(Consistency.EVENTUAL);
  }

  private void choose(Consistency consistency) {
    model.choice().consistency().set(consistency);
    lab.pulse();
  }

  private LabViewModel compareWith(ComparisonVariant variant) {
    model.choice().askFor(variant);
    lab.until(() -> model.comparison().shownProperty().get() != null);
    return Objects.requireNonNull(model.comparison().shownProperty().get());
  }
}
