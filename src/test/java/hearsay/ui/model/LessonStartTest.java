package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.settings.GraphViewport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A lesson begins on the cluster that it needs, whatever was there.
class LessonStartTest {
  private static final Lesson RING = lesson("three-truths");
  private static final Lesson PART_ZERO = lesson("two-at-once");

  private static Lesson lesson(String id) {
    return LessonLibrary.open().find(id, 1).orElseThrow().lesson().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"1, PN", "1, VERSIONED", "60, VERSIONED"})
  @Tag("long")
  void itBeginsInALabOfAnySizeAndRule(int nodes, Rule rule) throws IOException {
    try (var lab = new PulsedLab(new ClusterSettings(nodes, rule, Topology.MESH, 0, 1))) {
      lab.model().lessons().opener().start(RING);

      assertBegins(lab, RING);
    }
  }

  @Test
  void itBeginsNowThoughAPastMomentWasShown() throws IOException {
    try (var lab = new PulsedLab()) {
      lab.model().timeline().toStart();
      lab.pulse();

      lab.model().lessons().opener().start(RING);

      assertBegins(lab, RING);
    }
  }

  @Test
  void itBeginsWithAllInViewHoweverNearSomebodyLooked() throws IOException {
    try (var lab = new PulsedLab()) {
      var sight = lab.model().appearance().viewportProperty();
      sight.set(GraphViewport.ALL.zoomed(3, 0, 0));

      lab.model().lessons().opener().start(RING);

      assertBegins(lab, RING);
      assertThat(sight.get()).isEqualTo(GraphViewport.ALL);
    }
  }

  @Test
  void itBeginsThoughARecordingWasOpen() throws IOException {
    try (var lab = new PulsedLab()) {
      var running = lab.model().timeline().journal();
      var journal = Journal.recorded(running.base(), running.read(0, Integer.MAX_VALUE));
      lab.model().recordings().show(new Recording(journal, List.of(), Map.of(), 0), "yesterday");
      lab.pulse();

      lab.model().lessons().opener().start(RING);

      assertBegins(lab, RING);
    }
  }

  @Test
  void ofTwoThatWereAskedForAtOnceTheLastBeginsOnItsOwnNodes() throws IOException {
    try (var lab = new PulsedLab()) {
      lab.model().lessons().opener().start(PART_ZERO);
      lab.model().lessons().opener().start(RING);

      assertBegins(lab, RING);
    }
  }

  private static void assertBegins(PulsedLab lab, Lesson lesson) {
    lab.until(() -> lab.model().lessons().viewProperty().get() instanceof View.Playing);
    lab.pulse();

    assertThat(((View.Playing) lab.model().lessons().viewProperty().get()).lesson())
        .isEqualTo(lesson);
    assertThat(lab.model().timeline().isLive()).isTrue();
    assertThat(lab.now().nodes()).hasSize(lesson.setup().nodes());
    assertThat(lab.now().rule()).isEqualTo(lesson.setup().rule());
    assertThat(lab.now().topology()).isEqualToIgnoringCase(lesson.setup().topology().name());
  }
}
