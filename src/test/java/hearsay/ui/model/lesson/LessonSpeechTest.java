package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Wording;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.LessonDriver;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LessonSpeechTest {
  @Test
  void modelAnswerIsSpokenOnlyWhenRequestedOnTheSummaryPage() throws IOException {
    try (var user = new LessonDriver("corner")) {
      var summary = user.view().lesson().summary();
      var speech = new LessonSpeech(user.view().lesson(), "de");
      user.skipTo(0);
      user.lessons.hint();
      user.skipTo(1);
      var before = user.progress();
      assertThat(String.join("\n", speech.lines(before)))
          .contains(
              summary.terms().getFirst().definition().in("de"),
              summary.question().in("de"),
              summary.reference().in("de"))
          .doesNotContain(summary.answer().in("de"));

      user.lessons.hint();

      assertThat(speech.newLines(before, user.progress()))
          .singleElement()
          .asString()
          .endsWith(summary.answer().in("de"));
    }
  }

  @Test
  void lessonWithoutRevisionMaterialEndsWithItsIdea() {
    var text = "{format: 1, id: a, title: A, minutes: 1, idea: One., steps: [{say: Read.}]}";
    var lesson = LessonFile.read(text, "a.yaml", 0).lesson().orElseThrow();
    var end = new Progress(1, Phase.FINISHED, List.of(), false, true, List.of());

    assertThat(new LessonSpeech(lesson, "en").lines(end))
        .containsExactly(Wording.SPEECH.text("idea", "One."));
  }

  @Test
  void reviewStatesTheFactsOfThePagesThatItPassesOver() {
    var text =
        """
        format: 1
        id: a
        title: A
        minutes: 1
        idea: One.
        steps:
          - {say: "Asked before?", ask: {form: number, answer: total, reveal: {say: Yes.}}}
          - {say: Read this.}
          - say: "n1 has 2.5 likes. n2 has how many? Think."
            ask: {form: number, text: "One more. And now?", answer: total, reveal: {say: Secret.}}
          - {say: "Asked now?", ask: {form: number, answer: total, reveal: {say: Secret.}}}
          - {say: Later.}
        """;
    var lesson = LessonFile.read(text, "a.yaml", 0).lesson().orElseThrow();
    var visits = Progress.reviewOf(List.of(4)).visits();
    var speech = new LessonSpeech(lesson, "en");

    assertThat(speech.lines(new Progress(3, Phase.ASKING, visits, false, false, List.of(1, 4))))
        .containsExactly(
            Wording.SPEECH.text("review.question", 2, 2),
            Wording.SPEECH.text("earlier", "Read this. n1 has 2.5 likes. Think. One more."),
            "Asked now?",
            Wording.SPEECH.text("answer.number"));
  }

  @Test
  @Tag("long")
  void everyBuiltInLessonHasRevisionMaterial() {
    for (var id : LessonLibrary.open().ids()) {
      var summary = LessonDriver.builtIn(id).summary();

      assertThat(summary.terms()).as(id).isNotEmpty();
      assertThat(List.of(summary.question(), summary.answer(), summary.reference()))
          .as(id)
          .noneMatch(text -> text.isEmpty());
    }
  }
}
