package hearsay.ui.model.editor;

import hearsay.run.RunController;
import hearsay.story.Lecture;
import hearsay.story.LectureWriter;
import hearsay.story.StoryException;
import hearsay.story.WordsTemplate;
import java.util.function.IntConsumer;

/// *Add words*, *Add question* and *New scene*, which write lines for the user to fill in.
/// Application thread only.
public record StoryAdditions(RunController run, StoryText text, StoryRevisions revisions) {
  /// Inserts the line for a sentence after the press shown, and after any words typed there.
  ///
  /// @param atWords takes the position in the text at which the user types
  public void addWords(IntConsumer atWords) {
    add(/* isQuestion= */ false, atWords);
  }

  /// Like [#addWords], for a question and its choices.
  public void addQuestion(IntConsumer atWords) {
    add(/* isQuestion= */ true, atWords);
  }

  private void add(boolean isQuestion, IntConsumer atWords) {
    run.submit(() -> {
      text.update();
      text.parse().ifPresent(story -> add(story, isQuestion, atWords));
    });
  }

  private void add(Lecture story, boolean isQuestion, IntConsumer atWords) {
    var after = text.pressIn(story).orElseGet(story::end);
    try {
      boolean hasGossip = PressShown.hasGossip(run.script().place());
      var template =
          isQuestion
              ? WordsTemplate.question(story, after, hasGossip)
              : WordsTemplate.words(story, after, hasGossip);
      revisions.setAddedWords(true);
      if (template.base().lines().count() > story.text().lines().count()) {
        // As typing, a divided line would conflict with that of a step clicked at the same place.
        text.type(template.base());
        revisions.apply(() -> add(isQuestion, atWords));
      } else {
        text.type(template.text());
        atWords.accept(template.caret());
      }
    } catch (StoryException noPlace) {
      text.refuse(noPlace);
    }
  }

  /// Ends the text with an empty scene that has the current setup, and shows that scene.
  ///
  /// @param atTitle takes the position of the title in the text, before the scene starts
  public void addScene(IntConsumer atTitle) {
    run.submit(() -> {
      text.update();
      text.parse().ifPresent(story -> addScene(story, atTitle));
    });
  }

  private void addScene(Lecture story, IntConsumer atTitle) {
    try {
      var first = run.script().outline().scenes().getFirst().setup().rule();
      var longer = LectureWriter.addScene(story, first, run.setup());
      var last = longer.stories().getLast().prose().text();
      int end = longer.text().length() - last.length() + last.indexOf(':') + 1;
      text.type(new StringBuilder(longer.text()).insert(end, ' ').toString());
      atTitle.accept(end + 1);
      revisions.apply(() -> run.goToScene(run.script().outline().scenes().size() - 1));
    } catch (StoryException tooLarge) {
      text.refuse(tooLarge);
    }
  }
}
