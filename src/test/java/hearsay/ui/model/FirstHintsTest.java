package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Phrase;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.story.Lecture;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirstHintsTest {
  @Test
  void leadFromTheFirstUpdateToAHealedPartitionAndNeverReturn(@TempDir Path folder)
      throws IOException {
    var file = new SettingsFile(folder.resolve("settings.json"));
    try (var lab = new PulsedLab()) {
      var model = lab.model();
      assertThat(hint(lab)).isEmpty();
      converge(lab);
      awaitHint(lab, "invite.cut");
      model.links().toggle(new Link("n2", "n3"));
      assertThat(awaitHint(lab, "invite.detour").arguments()).containsExactly("n2");
      model.operations().operate("n2", 1);
      awaitHint(lab, "invite.reconnect");
      model.links().toggle(new Link("n2", "n3"));
      awaitHint(lab, "invite.partition");
      model.links().apply(model.partitions().halves().cut());
      model
          .operations()
          .operate((String) awaitHint(lab, "invite.diverge").arguments().getFirst(), 1);
      awaitHint(lab, "invite.heal");
      assertThat(lab.now().groups()).hasSize(2);
      assertThat(lab.now().isAgreed()).isFalse();
      model.links().healAll();
      lab.until(() -> lab.now().isAgreed());
      assertThat(hint(lab)).isEmpty();
      file.update(LabSettings.DEFAULT, model.settings());
    }
    try (var lab = new PulsedLab(ClusterSettings.of(3), file.load().settings())) {
      converge(lab);
      assertThat(hint(lab)).isEmpty();
    }
  }

  @Test
  void aCrowdIsAskedToDragAndThenToHeal() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(13).withHost(new MemoryHost(1)))) {
      var model = lab.model();
      converge(lab);
      awaitHint(lab, "invite.crowd.partition");
      assertThat(model.hints().splitDueProperty().get()).isTrue();
      model.links().apply(model.partitions().halves().cut());
      awaitHint(lab, "invite.crowd.diverge");
      model.operations().operate("n1", 1);
      awaitHint(lab, "invite.heal");
    }
  }

  @Test
  void theStrokeIsDueBetweenTheFirstConvergenceAndTheFirstCut() throws IOException {
    try (var lab = new PulsedLab()) {
      var isDue = lab.model().hints().splitDueProperty();
      assertThat(isDue.get()).isFalse();
      converge(lab);
      lab.until(isDue::get);

      lab.model().links().toggle(new Link("n2", "n3"));
      awaitHint(lab, "invite.detour");

      assertThat(isDue.get()).isFalse();
    }
  }

  @Test
  void aOneWayPartitionAsksForAnUpdateThatCannotCrossIt() throws IOException {
    try (var lab = new PulsedLab()) {
      lab.model().links().mute("n3");

      assertThat(awaitHint(lab, "invite.diverge").arguments()).containsExactly("n3");
    }
  }

  @Test
  void historyAndQuorumsHaveNoHints() throws IOException {
    try (var lab = new PulsedLab()) {
      converge(lab);
      awaitHint(lab, "invite.cut");
      lab.model().gate().take(new Step.SetConsistency(Consistency.MAJORITY));
      lab.pulse();
      assertThat(hint(lab)).isEmpty();

      lab.model().steps().back();
      lab.until(() -> lab.now().consistency().isEventual());
      assertThat(hint(lab)).isEmpty();
    }
  }

  @Test
  void aStoryNeitherShowsNorEndsHints() throws Exception {
    try (var lab = new PulsedLab()) {
      lab.model().storyPlayer().play(Lecture.parse("manual off\nadd 1 at n3\ncut n1-n2"));
      lab.pulse();
      lab.model().steps().next();
      lab.until(() -> lab.value("n1") == 1 && lab.now().isAgreed());
      assertThat(hint(lab)).isEmpty();
      lab.model().steps().next();
      lab.until(() -> !lab.now().cutLinks().isEmpty());

      assertThat(hint(lab)).isEmpty();
      assertThat(lab.model().activity().followedHints()).isEmpty();
    }
  }

  private static void converge(PulsedLab lab) {
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n1") == 1 && lab.now().isAgreed());
  }

  private static Optional<Phrase> hint(PulsedLab lab) {
    return lab.model().hints().dueProperty().get();
  }

  private static Phrase awaitHint(PulsedLab lab, String key) {
    lab.until(() -> hint(lab).filter(it -> it.key().equals(key)).isPresent());
    return hint(lab).orElseThrow();
  }
}
