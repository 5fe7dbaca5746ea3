package hearsay.teach.lesson.play;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Command;
import hearsay.journal.event.JournalEvent;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.expression.Expression;
import java.util.List;
import org.junit.jupiter.api.Test;

class PausedRevealTest {
  @Test
  void revealResumesTheClusterBeforeItWaits() {
    var commands = List.of(LessonCommands.parse("add 1 at n1"), new Command.Wait());
    var reveal = new Page.Reveal(commands, Expression.ALWAYS, LocalizedText.NONE);
    var question =
        new Page.Task.Question(
            Page.Form.NUMBER,
            LocalizedText.NONE,
            List.of(),
            Expression.parse("total"),
            false,
            reveal);
    var stage = new StoryStage();
    stage.story.happens(new JournalEvent.Paused());
    var player =
        new LessonPlayer(
            Lessons.of(Lessons.page(List.of(), Expression.ALWAYS, question)), stage, 0);
    player.pulse(0);

    player.skip();

    assertThat(stage.asked).containsExactly("add 1 at n1", "play");
  }
}
