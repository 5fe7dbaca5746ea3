package hearsay.ui.export.picture;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Step;
import hearsay.journal.file.Recording;
import hearsay.journal.steps.TakenStep;
import hearsay.story.Lecture;
import hearsay.story.StoryException;
import hearsay.ui.export.picture.PictureExport.Options;
import hearsay.ui.export.picture.PictureExport.View;
import hearsay.ui.export.picture.Subtitles.Subtitle;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.spacetime.OffscreenDiagramView.DisplayOptions;
import java.io.IOException;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SubtitlesTest {
  private static final String ASK = "ask: How many?\nwrong: None\nright: Three\nnote: Secret.\n";

  private static Subtitles of(String story) throws StoryException {
    var scene = Lecture.parse("nodes 2\n" + story).scenes().getFirst();
    return new Subtitles(scene.presses(), scene.steps(), 0);
  }

  private static StepShot shot(int number) {
    return new StepShot(new TakenStep(new Step.Play(), 0, 0), number, "step", 0, 0, true, 1, 1);
  }

  private static String text(Subtitle subtitle) {
    return String.join(" ", subtitle.lines());
  }

  @Test
  void aSceneWithoutWordsKeepsItsNarration() throws StoryException {
    var subtitles = of("n1+1\nnote: Secret.");

    assertThat(subtitles.during(shot(1))).isEqualTo(Subtitle.NARRATION);
    assertThat(subtitles.after(1, "step")).isEmpty();
  }

  @Test
  void wordsFollowTheirSteps() throws StoryException {
    var subtitles = of("caption: Both\nn1+1; n2+1\nsay: One.\nsay: Two.\nn1+1");

    assertThat(List.of(1, 2, 3))
        .map(it -> subtitles.during(shot(it)).lines().getFirst())
        .containsExactly("Both", "Both", "step");
    assertThat(subtitles.after(2, "step"))
        .map(it -> it.lines().getFirst())
        .containsExactly("Both", "One.", "Two.");
  }

  @Test
  void theAnswerWaitsUntilItsStepIsOver() throws StoryException {
    var subtitles = of(ASK + "n1+3");
    var asked = subtitles.after(0, "").getLast();

    assertThat(asked.shown().hides(Concealed.STATUS)).isTrue();
    assertThat(List.of(asked, subtitles.during(shot(1))))
        .allSatisfy(it -> assertThat(text(it)).contains("How many?", "A: None", "B: Three"))
        .noneMatch(it -> text(it).contains("Secret"));
    assertThat(text(subtitles.after(1, "step").getLast()))
        .contains("B: Three")
        .doesNotContain("None");
  }

  @Test
  void wordsAfterPlayWaitForTheMessages() throws StoryException {
    var subtitles = of("manual off; pause; n1+3\n" + ASK + "play\nsay: Arrived.");
    int last = subtitles.steps().size();

    assertThat(text(subtitles.during(shot(last)))).contains("A: None").doesNotContain("Arrived.");
    assertThat(text(subtitles.after(last, "step").getLast())).contains("Arrived.");
  }

  @Test
  @Tag("long")
  void aFrameHasTheWordsAndNoTime() throws IOException, StoryException {
    Recording recording = RecordedStory.recording(2);
    long end = recording.journal().end();
    var subtitles = of("say: Look.");
    var said = subtitles.after(0, "").getLast();
    var options =
        new Options(
            800, 500, 1, false, end, 0, 0, end, DisplayOptions.DEFAULT, "Talk", true, subtitles);
    FxThread.start();

    var frames =
        FxThread.get(() -> {
          var graph = new OffscreenGraph(recording, View.GRAPH, options, /* isStill= */ false);
          graph.open(List.of(graph.words()));
          graph.seek(end, 0);
          var narrated = lines(graph.scene());
          graph.show(said);
          var diagram = new OffscreenDiagram(recording, options, List.of(end), List.of(said));
          return List.of(narrated, lines(graph.scene()), lines(diagram.at(end, said)));
        });

    assertThat(frames.getFirst()).hasSizeGreaterThan(1).noneMatch(it -> it.contains("2023"));
    assertThat(frames.subList(1, 3)).containsOnly(List.of("Talk", "Look."));
  }

  private static List<String> lines(Scene scene) {
    return List.of(
            ".picture-caption .label", ".picture-verdict", ".picture-story", ".picture-detail")
        .stream()
        .flatMap(it -> scene.getRoot().lookupAll(it).stream())
        .map(it -> ((Label) it).getText())
        .filter(it -> !it.isEmpty())
        .toList();
  }
}
