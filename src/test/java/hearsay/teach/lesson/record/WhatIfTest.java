package hearsay.teach.lesson.record;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.file.LessonFile;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class WhatIfTest {
  @Test
  void scenarioComesBetweenTheStudentsStepsAndTheReveal() throws IOException {
    try (var run = new RecordedStory()) {
      var text = LessonRecorder.text(run.tell("What now?", "add 1 at n1").recording(), "mine");
      var lesson = LessonFile.read(text, "mine.yaml", 0).lesson().orElseThrow();
      var journal = run.tell("Extra", "split n1 n2 | n3 n4", "add 20 at n4").recording().journal();
      long revealedAt = journal.end();
      run.tell("Reveal", "heal everything");
      var scenario =
          new AlternativeSetup(Rule.VERSIONED, null, null, null, List.of(new Step.Crash("n2")));

      var script = new WhatIf(lesson, 0, journal, revealedAt).scriptFor(scenario);

      assertThat(script.pages().stream().flatMap(Page::commands))
          .filteredOn(it -> !(it instanceof Command.Wait))
          .map(Command::toString)
          .containsExactly(
              "add 1 at n1", "split n1 n2 | n3 n4", "add 20 at n4", "crash n2", "heal everything");
    }
  }
}
