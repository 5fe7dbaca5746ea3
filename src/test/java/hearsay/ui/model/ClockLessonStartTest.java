package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.journal.event.JournalEvent;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The diagram of a clock lesson has only the events that the lesson's answers count.
class ClockLessonStartTest {
  private static Lesson lesson(String id) {
    return LessonLibrary.open().find(id, 1).orElseThrow().lesson().orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"lamport-clocks", "vector-clocks"})
  @Tag("long")
  @Sweep.Sample(from = 2, every = 2)
  void theNodesDoNotGossipBeforeTheFirstPage(String id) throws IOException {
    try (var lab = new PulsedLab()) {
      var lessons = lab.model().lessons();

      lessons.opener().start(ReleasedLessons.of(id));
      lab.until(() ->
          lessons.viewProperty().get() instanceof View.Playing(_, var progress)
              && progress.phase() == Phase.READY);

      assertThat(lab.model().timeline().journal().read(0, Integer.MAX_VALUE))
          .extracting(entry -> entry.event())
          .anyMatch(JournalEvent.OperationsApplied.class::isInstance)
          .noneMatch(JournalEvent.FrameSent.class::isInstance)
          .doesNotContain(new JournalEvent.DeliveryChanged(false));
    }
  }

  @Test
  void aClockLessonOnTheCommandLineStartsWithManualDelivery() {
    assertThat(startsManual("lamport-clocks")).isTrue();
    assertThat(startsManual("three-truths")).isFalse();
  }

  private static boolean startsManual(String id) {
    var first = new LabOptions.FirstLesson(lesson(id), null, 1, "");
    var source = new LabOptions.Source(null, first, null, null);
    return LabOptions.of(LabOptions.Setup.SAVED, LabOptions.Network.LOCAL, source)
        .cluster(LabSettings.DEFAULT.start())
        .isManual();
  }
}
